/** TypeScript that is more than types: it runs, or it is refused with its line. */
import { expect, onTestFinished, test } from 'vitest';
import { loadTrustedProgram, whyQuickJS } from '../source/load-trusted.ts';

/** The code starts in line 2, and the value becomes the title. */
const load = (code, value = '0') =>
  loadTrustedProgram(`import { protocol } from 'lightcone';
    ${code}
    export default protocol('is ' + (${value}), () => {});`);

test.each([
  ['namespace Q { export const size = 2; }', 'Q.size', '2'],
  ['export namespace A.B { export enum E { X, Y } }', 'A.B.E.Y', '1'],
  ['namespace A { export class A { constructor(readonly n: 1) {} } }', 'new A.A(1).n', '1'],
  ['namespace A { export let n = 1; export const get = () => n; } A.n = 2;', 'A.get()', '2'],
  ['namespace A { export const { a, b: c } = { a: 1, b: 2 }; }', 'Object.keys(A)', 'a,c'],
  [
    `namespace A { export const f = () => [n, { n }.n, ((n) => n)(7)]; }
     namespace A { export const n = 3; export namespace B { export const all = f(); } }`,
    'A.B.all',
    '3,3,7',
  ],
  ['function f() {} namespace f { export const n = 1; }', 'f.n', '1'],
  ['namespace T { export type N = 1; } const T = 1 satisfies T.N;', 'T', '1'],
  ['declare namespace D { const n: 1; } const text = "namespace A { 1 }";', 'text.length', '17'],
  ['export const a: Map<1, 2> | 1 = 1,\nb = [a, 2], { c } = { c: 3 };', '[b, c]', '1,2,3'],
  ['class A { f = () => 1; }', 'new A().f.name', 'f'],
  ['function* count() { yield 1; yield 2; }', '[...count()]', '1,2'],
])('%s', (code, value, expected) => {
  expect(load(code, value)).toMatchObject({ ok: true, value: { title: `is ${expected}` } });
});

test.each([
  ['namespace\tA\n{\nexport\nconst n = null.n; }', 5, 'TypeError'],
  ['class A { @logged m() {} }', 2, 'cannot use decorators'],
  ['class A { accessor n = 1; }', 2, 'cannot use “accessor”'],
  ['{ using file = open(); }', 2, 'cannot use “using”'],
  ['a.run(async (me) => { await me.sleep(5); });', 2, 'a.run((me) => { me.sleep(5); });'],
])('%s', (code, line, message) => {
  expect(load(code)).toMatchObject({ ok: false, line, error: expect.stringContaining(message) });
});

const attempt = (handler) => `class Late extends Error {} try {} catch (e) { ${handler} }`;
const GENERATOR = 'toArray' in [].values() ? null : 'a generator';

test.each([
  ['Math.log(2);', 'this use of “Math.log”'],
  ['(0.5).toString(3);', 'this use of “toString”'],
  [attempt('f(e.message)'), 'the text of a caught error'],
  [attempt('if (e instanceof Error) f(e.message)'), 'the text of a caught error'],
  [attempt('if (e instanceof Late); else f(e.message)'), 'the text of a caught error'],
  [attempt('console.log(f(e))'), 'the text of a caught error'],
  [attempt('if (e instanceof Late) f(e.message, e.name)'), null],
  [attempt('console.log(`failed: ${e.message}`, e)'), null],
  ['function* g() { yield* g(); } const all = [...g()];', null],
  ['class A { *[Symbol.iterator]() {} }', null],
  ['function* g() {} g().map(f);', GENERATOR],
  ['export function* g() {}', GENERATOR],
])('the reason to run %s in QuickJS is %s', (code, feature) => {
  const start = `Line 2: JavaScript engines may differ on ${feature}, so`;
  expect(whyQuickJS(`\n${code}`)).toEqual(feature && expect.stringContaining(start));
});

test('an engine whose stack traces have no lines leaves every protocol to QuickJS', () => {
  const { prepareStackTrace } = Error;
  onTestFinished(() => void Object.assign(Error, { prepareStackTrace }));
  expect(whyQuickJS('')).toBeNull();
  // WebKit prints evaluated code like this.
  Error.prepareStackTrace = () => 'eval code@\neval@[native code]';
  expect(whyQuickJS('')).toMatch(/^This engine's stack traces have no lines, so .* QuickJS/);
});
