/** Each kind of claim gives the same verdict in seeded runs and in the search. */
import { describe, expect, it } from 'vitest';
import { getVerdict, listEvents, loadBody } from '../../../testing/authoring/user-protocol.ts';

function expectOutcome(body: string, expected: 'holds' | 'violated', claim = 'claim'): void {
  const protocol = loadBody(body);
  expect(protocol.countViolations('no-errors', 20)).toBe(0);
  expect(protocol.countViolations(claim, 20) > 0 ? 'violated' : 'holds').toBe(expected);
  const finding = protocol.find(claim);
  expect(finding.outcome).toBe(expected);
  if (expected === 'holds') return;
  const { outcome, sentence } = getVerdict(protocol.replayCounterexample(claim, finding), claim);
  expect(outcome).toBe('violated');
  expect(sentence).not.toMatch(/has an error/);
}

describe('a claim about states', () => {
  const terms = (claim: string) => `
    const a = sim.role('a', { state: { term: 0 } });
    a.run((me) => {
      for (const any of [[1, 3], [2], [2], [4]]) { me.sleep(5); me.state.term = me.choose(any); }
    });
    ${claim};`;

  it.each([
    [`sim.always('claim', () => a.state.term !== 3)`, 'violated'],
    [`sim.atEnd('claim', () => a.state.term !== 3)`, 'holds'],
    [`sim.atEnd('claim', () => a.state.term !== 4)`, 'violated'],
    [`sim.possible('claim', () => a.state.term === 3)`, 'violated'],
    [`sim.possible('claim', () => a.state.term === 5)`, 'holds'],
    [`sim.everyStep('claim', a, (before, after) => after.term >= before.term)`, 'violated'],
    [`sim.everyStep('claim', a, (before, after) => after.term >= before.term - 1)`, 'holds'],
    [`sim.everyStep('claim', a, (before, after) => after.term !== before.term)`, 'holds'],
  ] as const)('%s: %s', (claim, expected) => {
    expectOutcome(terms(claim), expected);
  });

  it('treats a crash as a change', () => {
    const claim = `sim.crash(a, { at: 7 });
      sim.everyStep('claim', a, (_, after) => after.term > 0)`;
    expectOutcome(terms(claim), 'violated');
  });

  it('reports a claim that remembers the past in a variable', () => {
    const protocol = loadBody(
      terms(`let top = 0; sim.always('claim', () => (top = Math.max(top, a.state.term)) >= 0)`),
    );
    const error = /Line 5: “top” is declared outside the nodes, and a claim changes it/;
    expect(getVerdict(protocol.run(), 'claim').sentence).toMatch(error);
    expect(getVerdict(protocol.replayCounterexample('claim'), 'claim').sentence).toMatch(error);
  });

  it('quotes the fields that it read, and points to the steps that set them', () => {
    const result = loadBody(`
      const nodes = sim.role('node', { count: 2, state: { leads: false, other: 0 } });
      nodes.run((me) => { me.sleep(5 + me.index); me.state.leads = true; });
      sim.always('one leader', () => nodes.states.some(({ leads }) => !leads));`).run();
    expect(getVerdict(result, 'one-leader')).toMatchObject({
      sentence: '“one leader” is false: N1.leads = true, N2.leads = true.',
      headline: '“one leader” is false',
      witness: listEvents(result, 'step').flatMap(({ type, index }) =>
        type === 'sleep' ? index : [],
      ),
    });
  });

  it('may read states through a getter that is declared outside the nodes', () => {
    const claim = `const view = { get term() { return a.state.term; } };
      sim.always('claim', () => view.term !== 3)`;
    expectOutcome(terms(claim), 'violated');
  });

  it('is checked on every node, although the nodes behave alike', () => {
    const body = `
      const nodes = sim.role('node', { count: 3, state: { done: false } });
      nodes.run((me) => { me.sleep([1, 9]); me.state.done = true; });`;
    for (const [first, second] of [
      [0, 1],
      [1, 2],
      [2, 0],
    ]) {
      const claim = `nodes.states[${first}].done || !nodes.states[${second}].done`;
      expectOutcome(`${body} sim.always('claim', () => ${claim});`, 'violated');
    }
  });
});

describe('a claim about messages in flight', () => {
  const token = (faults: string) => `
    const [a, b] = [sim.role('a'), sim.role('b', { state: { has: false } })];
    a.onStart((me) => me.send(b, 'token', { from: 'mint' }));
    b.on('token', (me) => { me.state.has = true; });
    ${faults};
    const flying = () => sim.inFlight.filter((m) => m.from === 'a' && m.body.from === 'mint');
    sim.always('claim', () => flying().length + Number(b.state.has) === 1);`;

  it.each([
    ['', 'holds'],
    ['sim.pause(b, { at: 0, for: 50 })', 'holds'],
    ['sim.network({ lossRate: 0.5 })', 'violated'],
    ['sim.network({ duplicationRate: 0.5 })', 'violated'],
  ] as const)('with “%s”: %s', (faults, expected) => {
    expectOutcome(token(faults), expected);
  });
});

describe('a claim about the history', () => {
  const relay = (claim: string) => `
    const [a, b, c] = ['a', 'b', 'c'].map((name) => sim.role(name));
    a.onStart((me) => { me.mark('first'); me.send([b, c], 'go'); });
    for (const role of [b, c]) role.on('go', (me) => me.mark('next', me.name));
    sim.forAllPairs('claim', (x, y) => ${claim});`;

  it.each([
    [`x.label !== 'first' || sim.happensBefore(x, y)`, 'holds'],
    ['sim.happensBefore(x, y) || sim.happensBefore(y, x)', 'violated'],
  ] as const)('%s: %s', (claim, expected) => {
    expectOutcome(relay(claim), expected);
  });

  const register = (write: string, declare = `sim.linearizable('register', { initial: 0 })`) => `
    ${declare};
    const [writer, reader] = [sim.role('writer'), sim.role('reader')];
    const server = sim.role('server', { state: { value: 0 } });
    server.on('put', (me) => { me.state.value = 1; me.reply('done'); });
    server.on('get', (me) => me.reply('done', me.state));
    writer.on('done', () => {});
    writer.run((me) => { me.invoke('write', { key: 'k', value: 1 }); ${write}; });
    reader.run((me) => {
      me.sleep(1);
      me.invoke('read', { key: 'k' });
      me.ok(me.call(server, 'get', {}, { reply: 'done' }).body.value);
    });`;
  const WAITS = `me.call(server, 'put', {}, { reply: 'done' }); me.ok()`;
  const HURRIES = `me.send(server, 'put'); me.ok()`;

  it.each([
    [WAITS, 'holds'],
    [HURRIES, 'violated'],
    [`me.send(server, 'put'); me.unknown()`, 'holds'],
    [`me.send(server, 'put'); me.fail('refused')`, 'violated'],
  ] as const)('is linearizable or not after %s: %s', (write, expected) => {
    expectOutcome(register(write), expected, 'linearizable');
  });

  it.each([
    [WAITS, 'holds'],
    [HURRIES, 'violated'],
  ] as const)('can order operations, after %s: %s', (write, expected) => {
    const claim = `sim.always('claim', ({ operations }) => operations.every((x) =>
      operations.every((y) => !sim.precedes(x, y) || y.value !== 0)))`;
    expectOutcome(register(write, claim), expected);
  });

  it('reports an operation that never returns', () => {
    const verdict = getVerdict(loadBody(register('')).run(), 'every-operation-returns');
    expect(verdict.sentence).toBe('writer’s write never returned.');
  });
});

it('reports a misspelt field in a claim instead of letting the claim hold', () => {
  const protocol = loadBody(`
    const a = sim.role('a', { state: { mode: 'held' } });
    sim.always('claim', () => a.states.every((state) => state.mod !== 'held'));`);
  expect(getVerdict(protocol.run(), 'claim').sentence).toContain('Did you mean “mode”?');
  expect(protocol.find('claim').outcome).toBe('violated');
});

it('notes a message that a wait takes out of the mailbox', () => {
  const protocol = loadBody(`
    const a = sim.role('a');
    const b = sim.role('b');
    a.onStart((me) => me.send(b, 'early'));
    b.run((me) => { me.sleep(50); me.receive('early'); });`);
  const notes = listEvents(protocol.run(), 'note').map(({ data }) => data);
  expect(notes).toEqual(['takes early from a out of its mailbox']);
});

it.each([
  ['marks', `me.mark('here')`],
  ['operations', `me.invoke('read')`],
])('lists concurrent %s in the order of occurrence, and searches both orders', (list, action) => {
  const protocol = loadBody(`
    sim.role('a').run((me) => { me.sleep(50); ${action}; });
    sim.role('b').run((me) => { me.sleep(1); ${action}; });
    for (const node of 'ab') sim.atEnd(node, (history) => history.${list}[0].node === node);`);
  expect(['a', 'b'].map((claim) => protocol.countViolations(claim, 3))).toEqual([3, 0]);
  expect(['a', 'b'].map((claim) => protocol.find(claim).outcome)).toEqual(['violated', 'violated']);
});

it.each([
  ['a.nodes', 'A node'],
  ['history.marks', 'A mark'],
  ['history.operations', 'An operation'],
  ['sim.inFlight', 'A message'],
])('reports a misspelt field of %s', (list, subject) => {
  const protocol = loadBody(`
    const a = sim.role('a'); a.on('hello', () => {});
    a.run((me) => { me.mark('here'); me.invoke('read'); me.send(a, 'hello'); });
    sim.always('claim', (history) => !${list}.some((one) => one.bad));`);
  expect(getVerdict(protocol.run(), 'claim').sentence).toContain(
    `Line 3: ${subject} has no field “bad”.`,
  );
});

it('sees no message in flight on the tcp link of a crashed node', () => {
  const protocol = loadBody(`
    const [a, b] = [sim.role('a'), sim.role('b')];
    a.onStart((me) => me.send(b, 'hello'));
    b.on('hello', () => {});
    sim.network({ link: 'tcp', latency: 10 });
    sim.crash(a, { at: 5 });
    sim.always('claim', () => a.nodes[0].isUp || sim.inFlight.length === 0);`);
  expect(protocol.countViolations('claim', 1)).toBe(0);
  expect(protocol.find('claim').outcome).toBe('holds');
});
