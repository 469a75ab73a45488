/** Misspelt types and fields of messages, and the rare ones that resemble them. */
import { describe, expect, test } from 'vitest';
import { createScenario } from '../scenario.ts';
import { openStrict, toProtocol } from '../testing/strict.ts';

test('each call refuses a misspelt type at once, and suggests the right one', async () => {
  const scenario = await openStrict('live/rpc');
  const { link } = scenario;
  for (const call of ['messages', 'waitForMessage', 'drop', 'hold', 'release']) {
    const attempt = async () => scenario[call]({ message: 'replay' });
    await expect(attempt()).rejects.toThrow('no message type “replay”. Did you mean reply');
  }
  expect(scenario.link).toBe(link);
});

test('a test that is not strict gets a warning', async () => {
  const warnings = [];
  const { scenario } = createScenario(async () => {}, { warn: (one) => warnings.push(one) });
  await scenario.open('live/store');
  expect(scenario.messages({ message: 'putt' })).toEqual([]);
  expect(warnings).toEqual([expect.stringContaining('Did you mean put')]);
});

test.each([
  [
    'live/raft',
    ['InstallSnapshot', 'PreVote', 'clientreply'],
    ['AppendEntry', 'heartbeat', 'write'],
  ],
  ['live/store', ['reply', 'compare_and_swap'], ['result', 'command']],
  ['live/kvs', ['kvs.dropcache', 'kvs.load response'], ['kvs.comit', 'kvs.comit response']],
  ['live/rpc', ['request', 'tcp.fin'], ['deposit', 'ClientReply', 'recv', '']],
  ['raft/election', ['TimeoutNow'], ['RequestVotes']],
  ['classics/two-phase-commit', ['decision'], ['decisions', 'promise']],
])('%s has %j, but not %j', async (id, right, wrong) => {
  const scenario = await openStrict(id, { until: 0 });
  for (const message of right) expect(scenario.messages({ message })).toEqual([]);
  for (const message of wrong) expect(() => scenario.messages({ message })).toThrow('no message');
});

describe('a branch of a protocol that never runs', () => {
  const open = (code) =>
    openStrict(
      toProtocol(`
        const a = sim.role('shop', { state: { mood: 'calm' } }), b = sim.role('b');
        const tell = (me, type) => type;
        a.onStart((me) => { if (me.state.mood !== 'calm') { ${code} } });`),
    );

  test.each([
    ["me.send(b, 'alarm');", 'alarm', ['alarms', 'calm', 'shop']],
    ["me.broadcast(me.index ? 'yes' : /* else */ 'no');", 'no', ['not', 'calm']],
    ['me.reply(`ack-${me.index}`);', 'ack-7', ['akc-7']],
    ["me.send(b, me.name + ':' + 'gone');", 'shop:gone', ['shop:gon']],
    ["me.call(b, 'ask', {}, { reply: ['granted', 'denied'] });", 'denied', ['deny']],
    ["const TYPE = 'alarm'; me.send(b, TYPE);", 'alarm', ['alram']],
    ['for (const type in { alarm: 1 }) me.send(b, tell(me, type));', 'alarm', ['alram']],
  ])('declares the type in %s', async (code, right, wrong) => {
    const scenario = await open(code);
    expect(scenario.messages({ message: right })).toEqual([]);
    for (const message of wrong) expect(() => scenario.messages({ message })).toThrow('no message');
  });

  test.each([
    ['', '{ refund: object }'],
    ['interface Messages { refund: { sum: number } }', 'Messages'],
  ])('is not needed if the types declare the message', async (before, type) => {
    const protocol = `export default protocol<${type}>('p', (sim) => { sim.role('a'); });`;
    const source = `import { protocol } from 'lightcone';\n${before}\n${protocol}`;
    const scenario = await openStrict({ source });
    expect(scenario.messages({ message: 'refund' })).toEqual([]);
    expect(() => scenario.messages({ message: 'sum' })).toThrow('no message type');
  });
});

describe('a field of a body', () => {
  test('of a protocol may be rare, but not misspelt or of another type', async () => {
    const source = toProtocol(`
      const a = sim.role('a', { state: { stock: 1 } }), b = sim.role('b');
      b.on('offer', () => {});
      a.onStart((me) => {
        if (me.state.stock > 0) me.send(b, 'offer', { price: 3 });
        else me.send(b, 'offer', { soldOut: true });
      });`);
    const scenario = await openStrict(source, { until: '1us' });
    const list = (body) => scenario.messages({ message: 'offer', body });
    expect(list({ price: 3 })).toHaveLength(1);
    expect([list({ price: 4 }), list({ soldOut: true })]).toEqual([[], []]);
    expect(() => list({ prize: 3 })).toThrow('Did you mean price');
    expect(() => list({ stock: 1 })).toThrow('field “stock”');
    expect(() => list({ price: '3' })).toThrow('is a number, and not a string');
  });

  test('may be nested', async () => {
    const scenario = await openStrict('live/rpc');
    await scenario.command('A', 'deposit', 5);
    const reply = (body) => ({ message: 'reply', body: { body } });
    await expect(scenario.drop(reply({ reslt: 5 }))).rejects.toThrow('Did you mean result');
    await scenario.hold(reply({ result: 5 }));
    expect(scenario.messages(reply({ result: 6 }))).toEqual([]);
    expect(() => scenario.messages(reply({ reslt: 5 }))).toThrow('“body.reslt”');
  });
});
