/** Scripts: waits, the mailbox, calls and rounds. Every message takes 1 ms and keeps its order. */
import { describe, expect, it } from 'vitest';
import { loadBody } from '../../testing/authoring/user-protocol.ts';

/** Runs a script on the node `a`, and returns the notes. `b` has the nodes B1 to B3. */
function runScript(script: string, others = ''): string[] {
  return load(script, others).listNotes();
}

function load(script: string, others = '') {
  return loadBody(`
    const a = sim.role('a', { state: { n: 0, items: [] } });
    const b = sim.role('b', { count: 3, state: { kept: [] } });
    const senders = (messages) => messages.map(({ from }) => from).join();
    sim.network({ link: 'fifo', latency: 1 });
    a.run((me) => { ${script} });
    ${others}`);
}

const sendAll = (...types: string[]) => `b.onStart((me) => {
  if (me.index === 0) ${JSON.stringify(types)}.forEach((type, n) => me.send(a, type, { n }));
});`;

describe('the mailbox', () => {
  it('keeps a message that arrives while the script waits for another', () => {
    const protocol = load(
      `me.receive('x'); me.receive('y'); me.state.n = 1;`,
      `${sendAll('y', 'x')} sim.atEnd('done', () => a.state.n === 1);`,
    );
    expect(protocol.countViolations('done', 1)).toBe(0);
    expect(protocol.find('done').outcome).toBe('holds');
  });

  it('gives the oldest message that matches', () => {
    const script = `me.sleep(5);
      me.note(me.receive('x', { where: ({ body }) => body.n > 0 }).body.n);
      for (const _ of 'abc') me.note(me.receive(['x', 'y']).body.n);`;
    expect(runScript(script, sendAll('x', 'y', 'x', 'x'))).toEqual(['2', '0', '1', '3']);
  });

  it('yields to a waiting script first and to a handler second', () => {
    const handler = `a.on('x', (me, { n }) => me.note('handler ' + n));`;
    const script = `me.note('script ' + me.receive('x').body.n); me.sleep(5);
      me.note(me.receive('x', { timeout: 5 }));`;
    expect(runScript(script, sendAll('x', 'x') + handler)).toEqual([
      'script 0',
      'handler 1',
      'undefined',
    ]);
  });

  it('is erased by a crash', () => {
    const script = `me.sleep(10); me.note(me.receive('x', { timeout: 5 }));`;
    expect(runScript(script, `${sendAll('x')} sim.crash(a, { at: 5, for: 1 });`)).toEqual([
      'undefined',
    ]);
  });

  it('says so when it discards a message after the script has ended', () => {
    expect(runScript(`if (me.index > 0) me.receive('x');`, sendAll('x'))).toEqual([
      'discards x from B1: its script has ended',
    ]);
  });
});

describe('gather', () => {
  const VOTES = `b.run((me) => { me.sleep(30 - 10 * me.index);
    me.send(a, 'vote'); me.send(a, 'vote'); });`;

  it('counts each sender once, sorts by sender, and keeps the rest', () => {
    const script = `for (const n of [2, 3, 1]) me.note(senders(me.gather(n, 'vote')));`;
    expect(runScript(script, VOTES)).toEqual(['B2,B3', 'B1,B2,B3', 'B1']);
  });

  it('returns fewer messages after the timeout', () => {
    const script = `console.log(senders(me.gather(3, 'vote', { timeout: 25 })), me.now());
      me.sleep(99);`;
    expect(runScript(script, VOTES)).toEqual(['B2,B3 25']);
  });
});

describe('a call', () => {
  const SLOW_ECHO = `
    b.on('ask', (me, body, message) => {
      me.state.kept.push(message);
      me.setTimer('work', 10, message.callId);
    });
    b.onTimer('work', (me) => {
      const next = me.state.kept.shift();
      me.replyTo(next, 'answer', next.body);
    });`;
  const ask = (n: string, timeout: number) =>
    `me.note(me.call('B1', 'ask', { n: ${n} }, { reply: 'answer', timeout: ${timeout} })?.body.n);`;
  const LATE = 'discards answer from B1: the call needs no more replies from it';

  it('does not take the late reply to an earlier call', () => {
    expect(runScript(ask('1', 5) + ask('2', 50), SLOW_ECHO)).toEqual(['undefined', LATE, '2']);
  });

  it('does not take the reply to a call from before a crash', () => {
    const crash = 'sim.crash(a, { at: 3, for: 2 });';
    expect(runScript(ask('me.now()', 50), SLOW_ECHO + crash)).toEqual([LATE, '5']);
  });

  it('counts one reply from each node, and only replies to itself', () => {
    const twice = `b.on('ask', (me, body) => [1, 2].forEach(() => me.reply('answer', body)));`;
    const script = `for (const n of [1, 2]) {
      const replies = me.callMany(b, 'ask', { n }, { reply: 'answer', count: 2 });
      console.log(senders(replies), replies.map(({ body }) => body.n));
    }`;
    const notes = runScript(script, twice).filter((note) => !note.startsWith('discards'));
    expect(notes).toEqual(['B1,B2 [1, 1]', 'B1,B2 [2, 2]']);
  });

  it('can go to the caller itself, even if request and reply have one type', () => {
    const script = `me.note(me.call(a, 'ask', { n: 1 }, { reply: 'ask' }).body.n);`;
    expect(runScript(script, `a.on('ask', (me) => me.reply('ask', { n: 2 }));`)).toEqual(['2']);
  });

  it('can be served by a script', () => {
    const server = `b.repeat((me) => me.reply('answer', me.receive('ask').body));`;
    expect(runScript(ask('1', 9) + ask('2', 9), server)).toEqual(['1', '2']);
  });

  it('can be followed by an exchange of plain replies', () => {
    const server = `b.on('ask', (me) => me.reply('offer'));
      b.on('accept', (me) => me.reply('done'));`;
    const script = `me.call('B1', 'ask', {}, { reply: 'offer' }); me.reply('accept');
      me.note(me.receive('done').type);`;
    expect(runScript(script, server)).toEqual(['done']);
  });
});

describe('a wait', () => {
  const COUNTS = `${sendAll('x', 'x')}
    a.on('x', (me) => { me.state.n++; me.state.items.push('handler'); });`;

  it('ends when handlers make its condition true, or at its timeout', () => {
    const script = `for (const n of [2, 1, 3])
      console.log(me.waitUntil(() => me.state.n >= n, { timeout: 20 }), me.now());`;
    expect(runScript(script, COUNTS)).toEqual(['true 1', 'true 1', 'false 21']);
  });

  it('cancels its timeout when it ends', () => {
    const script = `me.receive('x', { timeout: 5 }); me.sleepUntil(40);
      me.sleepUntil(9); me.note(me.now());`;
    expect(runScript(script, sendAll('x'))).toEqual(['40']);
  });

  it('keeps the changes of both the script and the handlers', () => {
    const script = `const { state } = me; state.items.push('before'); me.sleep(5);
      state.items.push('after'); me.sleep(5); me.note(state.items);`;
    expect(runScript(script, COUNTS)).toEqual(['before,handler,handler,after']);
  });

  it('runs a finally block once, and no catch block', () => {
    const script = `
      try { me.sleep(5); me.sleep(5); } catch { me.state.n += 10; me.note('caught'); }
      finally { me.state.n++; me.note('finally'); }
      try { me.sleep(5); throw 'own'; } catch (error) { console.log(error, me.state.n); }`;
    expect(runScript(script)).toEqual(['finally', 'own 1']);
  });

  it('works in a loop that catches everything', () => {
    const script = `for (;;) try { me.note(me.receive('x').body.n); } catch {}`;
    expect(runScript(script, sendAll('x', 'x'))).toEqual(['0', '1']);
  });

  it('remembers choices, draws and clock readings', () => {
    const script = `const values = [me.choose([1, 2, 3]), me.random(0, 1e6), me.now()];
      me.note(values); me.sleep(5); me.note(values);`;
    const [, before, after] = runScript(script);
    expect(after).toBe(before);
  });
});

describe('repeat', () => {
  const rounds = (until: string, faults = '') =>
    loadBody(`
      const a = sim.role('a', { state: { n: 0 }, durable: ['n'] });
      a.repeat((me) => { me.note(++me.state.n); me.sleep(5); }, { until: ({ n }) => ${until} });
      sim.always('idle', () => a.state.n === 0); ${faults}`);

  it('asks `until` before the first round', () => {
    expect(rounds('true').listNotes()).toEqual([]);
    expect(rounds('true').find('idle').outcome).toBe('holds');
  });

  it('asks `until` after a restart', () => {
    expect(rounds('n >= 2', 'sim.crash(a, { at: 50, for: 1 });').listNotes()).toEqual(['1', '2']);
  });

  it('keeps the mailbox between rounds', () => {
    const notes = loadBody(`
      const a = sim.role('a', { mayWaitForever: true });
      a.onStart((me) => [1, 2, 3].forEach((n) => me.send(a, 'job', { n })));
      a.repeat((me) => { me.note(me.receive('job').body.n); me.sleep(50); });
      sim.network({ link: 'fifo' });`).listNotes();
    expect(notes).toEqual(['1', '2', '3']);
  });
});

it('keeps the fields of a state and of a body apart from those of the API', () => {
  const protocol = loadBody(`
    const a = sim.role('a', { state: { index: 7, name: 'mine' } });
    a.run((me) => {
      me.send(a, 'transfer', { from: 'checking', type: 'wire', request: 1, replyTo: 2 });
      const { from, body } = me.receive('transfer');
      me.note([me.index, me.name, ++me.state.index, me.state.name]);
      me.note([from, body.from, body.type, body.request, body.replyTo]);
    });`);
  expect(protocol.listNotes()).toEqual(['0,a,8,mine', 'a,checking,wire,1,2']);
});
