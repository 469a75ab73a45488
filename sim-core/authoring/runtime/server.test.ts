/** Served requests. Every message takes 1 ms and keeps its order. */
import { describe, expect, it } from 'vitest';
import { describeSteps } from '../../run/steps/describe-steps.ts';
import {
  getRunTrace,
  getVerdict,
  listEvents,
  loadBody,
} from '../../testing/authoring/user-protocol.ts';

/** U1 and U2 each call `api` once, and note its reply. `db` echoes a `get`. */
function load(handler: string, others = '') {
  return loadBody(`
    const users = sim.role('user', { count: 2 });
    const api = sim.role('api', { state: { n: 0, items: [], isLocked: false } });
    const db = sim.role('db');
    api.serve('book', (me, { id }, { from }) => { ${handler} });
    users.run((me) => {
      me.sleep(me.index + 1);
      me.note(me.name + ' got ' + me.call(api, 'book', { id: me.index }, { reply: 'ok' }).body.n);
    });
    db.on('get', (me, { n }) => me.reply('value', { n }));
    sim.network({ link: 'fifo', latency: 1 });
    ${others}`);
}

const GET = (n: string) => `me.call(db, 'get', { n: ${n} }, { reply: 'value' }).body.n`;

const sendAt = (time: number, ...numbers: number[]) =>
  `db.run((me) => { me.sleep(${time}); [${numbers}].map((n) => me.send(api, 'go', { n })); });`;

const getError = (handler: string, others = '') =>
  getVerdict(load(handler, others).run(), 'no-errors').sentence;

describe('overlapping requests', () => {
  it('get the replies to their own calls, and reply to their own callers', () => {
    const notes = load(`me.reply('ok', { n: ${GET('id + 5')} + ${GET('10')} });`).listNotes();
    expect(notes).toEqual(['U1 got 15', 'U2 got 16']);
  });

  it('have their own timers', () => {
    const handler = `me.sleep(id ? 2 : 10);
      me.reply('ok', { n: me.receive('never', { timeout: 5 }) ?? me.now() });`;
    expect(load(handler).listNotes()).toEqual(['U2 got 10', 'U1 got 17']);
  });

  it('share the state, so a condition can be a lock', () => {
    const update = `const { n } = me.state; me.sleep(5); me.state.n = n + 1;`;
    const reply = `me.reply('ok', { n: me.state.n });`;
    expect(load(update + reply).listNotes()).toEqual(['U1 got 1', 'U2 got 1']);
    const lock = `me.waitUntil(() => !me.state.isLocked); me.state.isLocked = true;`;
    const locked = `${lock} ${update} me.state.isLocked = false; ${reply}`;
    expect(load(locked).listNotes()).toEqual(['U1 got 1', 'U2 got 2']);
  });

  it('wake each other and the script, within one step', () => {
    const handler = `me.waitUntil(() => me.state.n === (id ? 1 : 3)); me.state.n++;
      me.reply('ok', { n: me.now() });`;
    const script = `api.run((me) => {
      me.sleep(9); me.state.n++; me.waitUntil(() => me.state.n === 2); me.state.n++; });`;
    expect(load(handler, script).listNotes().sort()).toEqual(['U1 got 9', 'U2 got 9']);
  });

  it('each have a bar, unless they never wait', () => {
    const listBars = (handler: string) =>
      listEvents(load(handler).run(), 'fact').map(({ data }) => `${data.shape}: ${data.name}`);
    expect(listBars(`me.reply('ok');`)).toEqual([]);
    expect(listBars(`me.sleep(5); me.reply('ok');`)).toEqual([
      'span start: book from U1',
      'span start: book from U2',
      'span end: book from U1',
      'span end: book from U2',
    ]);
  });

  it('may have the same sender', () => {
    const others = `db.onStart((me) => [7, 8].forEach((n) => me.send(api, 'job', { n })));
      api.serve('job', (me, { n }) => { me.sleep(20 - n); me.note(n); });`;
    const notes = load(`me.reply('ok', { n: id });`, others).listNotes();
    expect(notes).toEqual(['U1 got 0', 'U2 got 1', '8', '7']);
  });

  it('can call their own node', () => {
    const handler = `me.reply('ok', me.call(api, 'twice', { id }, { reply: 'value' }).body);`;
    const others = `api.serve('twice', (me, { id }) =>
      me.reply('value', { n: ${GET('2 * id')} }));`;
    expect(load(handler, others).listNotes()).toEqual(['U1 got 0', 'U2 got 2']);
  });

  it('are named in the steps that resume them', () => {
    const steps = describeSteps(getRunTrace(load(`me.reply('ok', { n: ${GET('id')} });`).run()));
    expect(steps.map(({ sentence }) => sentence)).toContain(
      'api receives value (n: 1) from db: api resumes “book from U2” and sends ok (n: 1) to U2',
    );
  });

  it('die in a crash, and ignore the replies to their calls', () => {
    const others = `sim.crash(api, { at: 3.5, for: 0.1 });`;
    const discard = 'discards value from db: the call needs no more replies from it';
    expect(load(`me.reply('ok', { n: ${GET('1')} });`, others).listNotes()).toEqual([
      discard,
      discard,
    ]);
  });
});

describe('a message', () => {
  const RELAY = `me.reply('ok', { n: me.receive('go').body.n });`;

  it('goes to the request that has waited longest', () => {
    const notes = load(`me.sleep(id ? 1 : 5); ${RELAY}`, sendAt(20, 1, 2)).listNotes();
    expect(notes.sort()).toEqual(['U1 got 2', 'U2 got 1']);
  });

  it('goes to the script first, and to a handler last', () => {
    const others = `${sendAt(20, 1, 2, 3, 4)}
      api.run((me) => me.note('script ' + me.receive('go').body.n));
      api.on('go', (me, { n }) => me.note('handler ' + n));`;
    const notes = load(RELAY, others).listNotes();
    expect(notes).toEqual(['script 1', 'handler 4', 'U1 got 2', 'U2 got 3']);
  });

  it('stays in the mailbox until a request takes it', () => {
    const handler = `me.reply('ok', me.receive('go', { where: ({ body }) => body.n > id }).body);`;
    const notes = load(handler, sendAt(0.1, 0, 1, 2)).listNotes();
    expect(notes).toEqual(['U1 got 1', 'U2 got 2']);
  });
});

describe('a mistake', () => {
  it.each([
    [`me.sleep(1); me.state.other = 1;`, 'Line 4: The role’s state does not declare'],
    [`me.invoke('book'); me.sleep(5); me.ok();`, 'Call me.invoke in the client.'],
    [`me.call(db, 'get', {}, { reply: 'row' });`, 'but the call lists only “row”'],
  ])('in “%s” is explained', (handler, error) => {
    expect(getError(handler)).toContain(error);
  });

  it('of relying on a list that another request changes is found', () => {
    const handler = `const { items } = me.state, n = items.push(id);
      me.sleep(5); if (items.length > n) me.state.n = 1; me.reply('ok');`;
    const protocol = load(handler, `sim.always('alone', () => api.state.n === 0);`);
    expect(protocol.find('alone').outcome).toBe('violated');
  });

  it('of waiting in `on` points to serve', () => {
    const others = `${sendAt(1, 1)} api.on('go', (me) => me.sleep(1));`;
    expect(getError('', others)).toContain('write serve instead of on');
  });

  it('of having both `on` and `serve` stops the file from loading', () => {
    expect(() => load('', `api.on('book', () => {});`)).toThrow('already has a handler for “book”');
  });
});
