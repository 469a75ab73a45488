import { expect, it } from 'vitest';
import { toSource, unwrap } from '../../../testing/authoring/user-protocol.ts';
import { loadTrustedProgram } from '../load-trusted.ts';
import { withSettlingTest } from './read-code.ts';

const rising = (start, change) => [
  { kind: 'value', isInside: false, low: start, high: start, change, noise: 1, steps: change },
];

/** `n` has grown from 700 to 1,400. `last` follows it, and `goal` is ahead but slower. */
const OBSERVATIONS = {
  fields: new Map([
    ['n', rising(700, 700)],
    ['last', rising(699, 700)],
    ['goal', rising(1500, 600)],
    ['at', [{ ...rising(69_950, 70_000)[0], noise: 100 }]],
    ['streak', [{ ...rising(0, 0)[0], high: 7, noise: 0, isLoose: true }]],
  ]),
  clocks: [{ ...rising(70_000, 70_000)[0], noise: 100, steps: 20_000 }],
  iterations: 100,
  draws: 1000,
  tries: 1000,
};

const hasSettled = (code) => readTests(code).hasSettled;

function readTests(code) {
  const source = toSource(`sim.role('s').onTimer('t', (me) => {
    const { n, last, goal, at } = me.state; ${code} });`);
  const program = withSettlingTest(unwrap(loadTrustedProgram(source)), source);
  return unwrap(program.build({ variant: null, parameters: {} })).readTests(OBSERVATIONS);
}

it.each([
  ['if (n > 3);', 'if (n > 3000);'],
  ['let end = 5; if (n > (end ||= 3));', 'let end = 5000; if (n > (end ||= 3));'],
  ['if (n > last);', 'if (n > goal);'],
  ['if (n - last > 50);', 'if (n - last > 5000);'],
  ['if (n % 7 === 0);', 'if (n % 7000 === 0);'],
  ['if (n % 7 && n % 11);', 'if (n % 101 && n % 103);'],
  ['if (Math.floor(n / 10));', 'if (Math.floor(n / 9000));'],
  ['const is = (a) => a === 2 ** 3; is(n);', 'const is = (a) => a === 2 ** 12; is(n);'],
  ['new Set([5, 6]).has(n);', 'new Set([5, 6000]).has(n);'],
  ['delete { 5: true }[n];', 'delete { 5000: true }[n];'],
  ['me.sleep(Math.log(n));', 'if (Math.log(n) > 10);'],
  ['me.note(`at ${n}`);', 'me.helper(n);'],
  ['for (let i = 0; i < 30; i++);', 'for (let i = 0; i < 30; i++) for (let j = 0; j < 30; j++);'],
  ['if (me.random(1, 20) === 1);', 'if (me.random(1, 20) === 1 && me.random(1, 20) === 1);'],
  ['if (me.now() % 100 < 10);', 'if (me.now() % 100 < 0.01);'],
  ['if (Math.floor(me.now()) % 100 === 7);', 'if (me.now() % 100 === 7);'],
  ['if (me.now() - at === 0);', 'if (me.now() - at === 50);'],
  [51, 50.01].map((end) => `const age = me.now() - at; if (age > 50 && age < ${end});`),
  [5, 12].map(
    (limit) => `me.state.streak = n ? me.state.streak + 1 : 0; if (me.state.streak > ${limit});`,
  ),
])('settles %s but not %s', (settled, open) => {
  expect([hasSettled(settled), hasSettled(open)]).toEqual([true, false]);
});

it('lets one jump of the clock pass a deadline, but not a cycle', () => {
  const listWaits = (code) => readTests(code).crossings.map(({ wait }) => wait);
  expect(listWaits('if (me.now() > 3_600_000);')).toEqual([expect.any(Number)]);
  expect(listWaits('if (Math.floor(me.now() / 3_600_000) === 0);')).toEqual([null, null]);
});

it.each(['role: 1, onTimer: {}', 'role() {}, onTimer() {}'])(
  'reads the handlers of a protocol that has its own %s',
  (fields) => {
    const test = (limit) => hasSettled(`void { ${fields} }; if (n > ${limit});`);
    expect([test(3), test(3000)]).toEqual([true, false]);
  },
);

it.each([
  'for (let i = 0; i < K; i++) if (me.random(0, 1)) return;',
  'for (let i = 0; i < K; i++) if (me.chance(0.5)) return;',
  'for (let i = 0; i < K; i++) if (me.choose([true, false])) return;',
  'const flip = () => me.random(0, 1) === 1; for (let i = 0; i < K; i++) if (flip()) return;',
  'let heads = 0; while (heads < K) heads = me.random(0, 1) ? ++heads : 0;',
  'let heads = 0; for (let i = 0; i < K; i++) heads += me.random(0, 1); if (heads === K);',
  'for (const one of [ITEMS]) if (me.random(0, 1)) return;',
  '[ITEMS].every(() => me.random(0, 1));',
  'const flip = () => me.random(0, 1) === 1; [FLIPS];',
])('settles a short streak of draws but not a long one: %s', (code) => {
  const test = (length) => {
    const [items, flips] = ['1', 'flip()'].map((one) => Array(length).fill(one).join());
    return hasSettled(code.replaceAll('K', length).replace('ITEMS', items).replace('FLIPS', flips));
  };
  expect([test(2), test(9)]).toEqual([true, false]);
});

it.each([
  'for (let i = 0; i < 9; i++) if (me.chance(0.1)) me.send(me.name, `x`);',
  'for (const one of [1, 2, 3, 4, 5, 6, 7, 8, 9]) if (me.random(0, 1)) me.note(one);',
  'for (let i = 0; i < 9; i++) if (me.choose(me.peers.filter((one) => one))) return;',
  'for (let i = 0; i < 9; i++) if ([5, 6, 7][me.random(0, 2)] > 9) return;',
])('sees no streak in %s', (code) => {
  expect(hasSettled(code)).toBe(true);
});
