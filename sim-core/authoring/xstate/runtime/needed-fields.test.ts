/** What a machine reads through a helper, a copy, its context or an ignored action's `params`. */
import { describe, expect, test } from 'vitest';
import { send, writeMachine } from '../../../testing/authoring/user-machine.ts';
import { getVerdict, loadSource } from '../../../testing/authoring/user-protocol.ts';

const PASSES = /without an error/;

const HELPERS = `import { client } from 'analytics';
  const isLarge = (one) => one.m > 1;
  function isSmall(one) { return !isLarge(one); }
  const isSet = (one) => (one.m ?? 0) > 1;
  const read = (one, key) => one[key];
  const rules = { isHuge({ m }) { return m > 9; }, isGiven: (one) => !!one.m };`;

function judge(config: string, options = '', rest = send('go')): string {
  const protocol = loadSource(HELPERS + writeMachine(config, options, rest));
  return getVerdict(protocol.run(), 'no-errors').sentence;
}

describe('a field that an event lacks', () => {
  const guard = (code: string) => `{ context: { m: null }, on: { go: { guard: ${code} } } }`;

  test.each([
    '({ event }) => isLarge(event)',
    '({ event }) => isSmall(event)',
    '({ event }) => rules.isHuge(event)',
    `({ event }) => read(event, 'm') > 1`,
    '({ context, event }) => event.m + (context.m ?? 0) > 1',
    '({ context: { m }, event }) => event.m + (m ?? 0) > 1',
    '({ event }) => { const m = event.m; return m > 1; }',
    '({ event }) => { const { type, ...order } = event; return order.m > 1; }',
    '({ event: { type, ...order } }) => order.m > 1',
    '({ event }) => { const order = { ...event }; return order.m > 1; }',
  ])('is an error in %s', (code) => {
    expect(judge(guard(code))).toMatch(/reads event.m, which “go” lacks/);
    expect(judge(guard(code), `ignore: ['event.m']`)).toMatch(PASSES);
  });

  test.each([
    '({ event }) => isSet(event)',
    '({ event }) => rules.isGiven(event)',
    '({ event }) => event.m && isLarge(event)',
    '({ event }) => { const m = isSet(event); return m > 0; }',
    '({ event }) => { const m = event.m; return m ? m > 1 : false; }',
    '({ context, event }) => (event.m ?? 0) > context.m',
    '({ event: { type, ...order } }) => order.n > (order.m ?? 0)',
    '({ event }) => { const order = { m: 0, ...event }; return order.m > 1; }',
  ])('is no error in %s', (code) => {
    expect(judge(guard(code))).toMatch(PASSES);
  });
});

describe('a field that the context lacks', () => {
  const write = (transition: string, other = '{}') =>
    `{ context: ({ input }) => ({ ...input }), on: { go: ${transition}, other: ${other} } }`;

  test.each([
    '{ guard: ({ context, event }) => event.n > context.m }',
    '{ guard: ({ context: { m } }) => m > 1 }',
    '{ guard: ({ context }) => { const { m } = context; return m > 1; } }',
    '{ guard: ({ context }) => isLarge(context) }',
    '{ actions: x.assign(({ context }) => ({ isOver: context.m > 1 })) }',
  ])('is an error in %s', (transition) => {
    expect(judge(write(transition))).toMatch(/reads context.m, .*ignore: \['context.m'\]/);
    expect(judge(write(transition), `ignore: ['context.m']`)).toMatch(PASSES);
    expect(judge(write(transition), 'input: { m: 1 }')).toMatch(PASSES);
    expect(judge(write(transition, '{ actions: x.assign({ m: 1 }) }'))).toMatch(PASSES);
  });

  test.each(['(context.m ?? 0) > 1', 'isSet(context)', 'context.name === 1 && context.m > 1'])(
    'is no error in %s',
    (code) => {
      expect(judge(write(`{ guard: ({ context }) => ${code} }`))).toMatch(PASSES);
    },
  );
});

describe.each([
  (action: string) => action,
  (action: string) => `x.enqueueActions(({ enqueue }) => enqueue(${action}))`,
])('the params of an ignored action (%#)', (wrap) => {
  const write = (value: string) => `{ context: () => ({ user: null, list: [1, 2] }), on: { go: {
    actions: ${wrap(`{ type: 'track', params: ({ context, event }) => ${value} }`)} } } }`;

  test.each(['context.user.id', 'client.id()'])('fail with %s', (value) => {
    const ignore = `ignore: ['track', 'track.params']`;
    expect(judge(write(value), `ignore: ['track']`)).toContain(ignore);
    expect(judge(write(value), ignore)).toMatch(PASSES);
  });

  test('may change the context, and read a missing field', () => {
    const claim = `${send('go')} sim.atEnd('a', () => m.state.context.list.length === 1);`;
    const source = writeMachine(write('[context.list.pop(), event.m]'), `ignore: ['track']`, claim);
    const outcomes = loadSource(source)
      .run()
      .verdicts.map(({ outcome }) => outcome);
    expect(outcomes).toEqual(['holds', 'holds']);
  });
});

test.each([
  ['{ n: 0 }', '[]', /Line \d+: This code changes a child machine’s initial context in place/],
  ['() => ({ n: 0 })', '[]', PASSES],
  ['{ n: 0 }', 'x.assign({ n: 1 })', PASSES],
])('a child with the context %s and the entry %s changes it in place', (context, entry, text) => {
  const child = `x.createMachine({ context: ${context}, entry: ${entry},
    on: { go: { actions: x.log(({ context }) => ++context.n) } } })`;
  expect(judge(`{ invoke: { id: 'k', src: ${child} } }`, '', send('k/go'))).toMatch(text);
});
