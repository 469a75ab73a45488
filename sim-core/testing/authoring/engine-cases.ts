/**
 * Code whose result could depend on the JavaScript engine. Each case has declarations, which are in
 * line 2 of its file, an expression for a handler in line 5, and QuickJS's result.
 */
import type { Scenario } from '../../lesson/scenario.ts';
import { toSeedSpec } from '../../run/steps/example.ts';
import { run } from '../../run/run.ts';

type EngineCase = readonly [declarations: string, expression: string, result: string];

const TIED = '[{ t: 0, v: 1 }, { t: 0, v: 2 }]';
const DEEP = 'const f = (n) => (n === 0 ? 0 : 1 + f(n - 1));';
const MAPPED = 'const f = (n) => (n ? [n - 1].map((m) => f(m))[0] : 0);';
const COPIES = `JSON.parse('["a", "b", "a"]')`;
const S1 = 'new Set([3, 2, 1])';
const S2 = 'new Set([1, 4, 3])';

/** The host runs these itself. */
export const NATIVE_CASES: readonly EngineCase[] = [
  ['', `${TIED}.sort((a, b) => (a.t < b.t ? -1 : 1))[0].v`, '2'],
  [`const first = ${TIED}.toSorted(() => -1)[0];`, 'first.v', '1'],
  ['', '[3, 1, 2].sort((a, b) => a > b)', '1,2,3'],
  ['', 'Uint8Array.of(1, 2, 3).toSorted(() => 1)', '3,2,1'],
  ['', "new TextEncoder().encode('a').length", 'error in line 5'],
  [
    '',
    '[typeof process, typeof (URL), typeof self, typeof Intl]',
    'undefined,undefined,undefined,undefined',
  ],
  ['', "[typeof globalThis.atob, 'Buffer' in globalThis]", 'undefined,false'],
  ['const process = 1, name = 2;', '[typeof process, name]', 'number,2'],
  ['', 'new Set([1]).union(new Set([1])).size', '1'],
  ['', `[...${S1}.intersection(${S2}), ...${S1}.intersection(new Set([1, 3]))]`, '3,1,1,3'],
  ['', `[...${S1}.difference(${S2}), ...${S1}.symmetricDifference(${S2})]`, '2,2,4'],
  [
    '',
    `[${S1}.isSubsetOf(${S1}), ${S1}.isSupersetOf(${S2}), ${S1}.isDisjointFrom(${S2})]`,
    'true,false,false',
  ],
  ['', '[Object.groupBy([1, 2, 3], (n) => n % 2)[1], Map.groupBy([1], String).size]', '1,3,1'],
  [
    '',
    '[10 ** -5, Math.pow(5, 23), (-2) ** 3 ** 2, 2n ** 3n]',
    '0.000009999999999999999,11920928955078124,-512,8',
  ],
  ['', '[32, 33, 64, 70].map((bits) => BigInt.asUintN(bits, -1n) >> BigInt(bits - 2))', '3,3,3,3'],
  ['class Clock extends Map { static zero = 0; }', 'new Clock().size + Clock.zero', '0'],
  [DEEP, 'f(1000)', '1000'],
  [DEEP, 'f(1100)', 'error in line 2'],
  [MAPPED, 'f(335)', '0'],
  [MAPPED, 'f(345)', 'error in line 2'],
  ["const f = (n) => (n ? 'a'.replace(/a/, () => f(n - 1)) : 0);", 'f(210)', 'error in line 2'],
  ['const loop = { toString() { return `${loop}`; } };', 'loop', 'error in line 2'],
  ['', 'JSON.parse(\'["b", "a", "b"]\').sort((a, b) => (a < b ? -1 : 1))', 'a,b,b'],
  [
    'const copy = structuredClone([Uint8Array.of(1), new Error("no")]);',
    '[copy[0].length, copy[1].message]',
    '1,no',
  ],
  ['function f(n) { return n && f.call(null, n - 1); }', 'f(1000)', 'error in line 2'],
  ['const f = (o) => {\nconst { a } = o; };', 'f(null)', 'error in line 3'],
  ['const f = () => g();\nconst g = () => f();', 'f()', 'error in line 3'],
  ['', '[1]\n.map((n) => n).nothing.more', 'error in line 6'],
];

/** Each would count on if its state outlived a step. The name is the one in the error. */
export const COUNTERS: readonly (readonly [name: string, declarations: string, next: string])[] = [
  ['#n', 'class Ids { #n = 0; next() { return ++this.#n; } } const ids = new Ids();', 'ids.next()'],
  ['#n', 'const { next } = class C { static #n = 0; static next = () => ++C.#n };', 'next()'],
  [
    '#all',
    'const ids = new (class { #all = []; next() { return this.#all.push(0); } })();',
    'ids.next()',
  ],
  ['this', 'const { next } = new (class { n = 0; next = () => ++this.n })();', 'next()'],
  ['n', 'export let n = 0;', '++n'],
  ['Ids', 'class Ids { static n; }', '(Ids.prototype.n = (Ids.prototype.n ?? 0) + 1)'],
  ['next', 'function next() { return (next.n = (next.n ?? 0) + 1); }', 'next()'],
  ['box', 'const next = ((box) => () => ++box.n)({ n: 0 });', 'next()'],
  ['n', 'let next; for (let n = 0; !next; ) next = () => ++n;', 'next()'],
  ['weak', 'const weak = new WeakMap();', 'weak.set(weak, (weak.get(weak) ?? 0) + 1).get(weak)'],
  ['weak', 'const weak = new WeakMap(); weak.set(weak, { n: 0 });', '++weak.get(weak).n'],
  ['box', 'const key = Symbol(), box = { [key]: 0 };', '++box[key]'],
  ['box', "const box = Object.defineProperty({}, 'n', { value: 0, writable: true });", '++box.n'],
  ['box', `const box = ${'['.repeat(12)}0${']'.repeat(12)};`, `++box${'[0]'.repeat(12)}`],
  ['box', 'const box = Object.create({ all: [] });', 'box.all.push(0)'],
  ['digit', 'const digit = /\\d/g;', "digit.exec('123')[0]"],
  ['ids', 'const ids = [1, 2, 3].values();', 'ids.next().value'],
  [
    'view',
    'const view = new DataView(new ArrayBuffer(1));',
    '(view.setInt8(0, view.getInt8(0) + 1), view.getInt8(0))',
  ],
  ['globalThis', 'globalThis.count = 0;', '++count'],
];

/** Only QuickJS gives these the reference result. */
export const QUICKJS_CASES: readonly EngineCase[] = [
  ['', '[Math.exp(1), Math.log10(2)]', '2.718281828459045,0.3010299956639812'],
  ['', `${COPIES}.sort((a, b) => (a.length < b.length ? -1 : 1))`, 'a,b,a'],
  [
    'const rank = { a: 0, b: 0 }, by = (a, b) => rank[a] - rank[b] || 1;',
    `${COPIES}.sort(by)`,
    'a,b,a',
  ],
  ['const { hypot } = Math;', 'hypot(3, 4)', '5'],
  ['Array.prototype.count = 0;', '++Array.prototype.count', '1'],
  [
    "Object.defineProperty(Set.prototype, 'one', { value: 1, configurable: true });",
    'new Set().one',
    '1',
  ],
  [
    'const f = () => { try { null.x; } catch (e) { return e.message; } };',
    'f()',
    "cannot read property 'x' of null",
  ],
  ['', "[eval('typeof process'), Function('return typeof URL')()]", 'undefined,undefined'],
  [
    '',
    '[typeof Error.captureStackTrace, typeof Array.fromAsync, RegExp.$1]',
    'undefined,undefined,',
  ],
  ['', "new RegExp('(?i:a)').test('A')", 'true'],
  ['', 'new Map().getOrInsert(1, 2)', '2'],
  ['', 'Iterator.from([1, 2]).drop(1).toArray()', '2'],
  ['const next = function () { return ++this.n; }.bind({ n: 0 });', 'next()', '1'],
];

/** Two nodes evaluate the expression, and each records its value as an operation's result. */
export function toCaseSource(declarations: string, expression: string): string {
  return `import { protocol } from 'lightcone';
${declarations}
export default protocol('Case', (sim) => {
  sim.role('node', { count: 2 }).onStart((me) => {
    const value = String(${expression});
    me.invoke('get');
    me.ok(value);
  });
});`;
}

/** Returns the distinct results of two runs, and their fingerprints. */
export function observeCase(scenario: Scenario): { result: string; fingerprints: string[] } {
  const results = new Set<string>();
  const fingerprints = [1, 2].map((seed) => {
    const { fingerprint, verdicts } = run(scenario, toSeedSpec(scenario, 'main', seed), {
      recorder: {
        event: ({ kind, data }) => void (kind === 'end' && results.add(readValue(data))),
      },
    });
    const failure = verdicts.find(({ outcome }) => outcome === 'violated');
    if (failure) results.add(`error in line ${failure.line}`);
    return fingerprint;
  });
  return { result: [...results].join(' or '), fingerprints };
}

function readValue(data: unknown): string {
  return String(typeof data === 'object' && data && 'value' in data ? data.value : data);
}
