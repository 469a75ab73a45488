/** An edit of the protocol gets the true result, or an error if it reads what was left out. */
import { expect, test } from 'vitest';
import { bundle, listFailures, SETTINGS } from '../testing/carried.ts';

function listFailuresOfEdit(text, value, edit) {
  const source = bundle(`import * as a from './a.ts';`, value, { 'a.ts': text });
  expect(listFailures(`/**/${source}`)).toEqual([]);
  return listFailures(source.replace(`= ${value};`, `= ${edit};`));
}

const SETTER = 'export class C { n = 3; get m() { return 3; } set m(to) { this.n = to; } }';

test.each([
  ['export const o = { n: 1, m: 3 }, p = { ...o, n: 3 };', 'a.p.m && a.p.n', 'a.o.n', '“n”'],
  ['export const o = { n: 3, m: 1 }, { n, m = 0 } = o;', 'a.n', 'a.o.m', '“m”'],
  ['export const o = { n: 3, m: 1 }, { m = 0, ...p } = o;', 'a.p.n', 'a.o.m', '“m”'],
  ['export const o = { n: 3, m: 1 }, p = { ...o };', 'a.p.n', 'a.p.m', '“m”'],
  ['export const o = {}; o.n = 3; o.m = 1;', 'a.o.n', 'a.o.m', '“m”'],
  ['export const o = {}; o.n = 3; o.m = 1;', 'a.o.n', 'Object.keys(a.o)', 'all of an object'],
  ['export function f() {} f.n = 3; f.m = 1;', 'a.f.n', 'a.f.m', '“m”'],
  ['exports.n = 3; if (exports.n) exports.m = 1;', 'a.n', 'a.m', '“m”'],
  ['export const all = []; all.push(1);', 'a.all && 3', 'a.all.length', '“length”'],
  ['export const all = [...[1, 2]];', 'a.all && 3', 'a.all.length', '“length”'],
  [SETTER, 'new a.C().n', 'new a.C().m', '“m”'],
  [SETTER, 'new a.C().n', '(new a.C().m = 3)', 'what was left out of line 1'],
])('%s carries %s, but not %s', (text, value, edit, missing) => {
  expect(listFailuresOfEdit(text, value, edit)).toEqual([
    expect.stringContaining(`does not carry ${missing} of “a.ts”`),
  ]);
});

test.each([
  ['export const all = [3, 2, 1];', 'a.all[0]', 'a.all.length'],
  ['export const o = { n: 3, m: 1 };', 'a.o.n', '({ ...a.o, m: a.o.n }).m'],
  ['export const o = { f: () => 3, m: 1 };', 'a.o.f()', 'Array.from([], a.o.f) && a.o.f()'],
  ['export const max = Math.max, m = 1;', 'a.max && 3', 'a.max(3)'],
])('%s carries %s, and so %s', (text, value, edit) => {
  expect(listFailuresOfEdit(text, value, edit)).toEqual([]);
});

test.each([
  ['s.db.n + a.n - a.m', null],
  ['s.absent ?? 3', null],
  ['s.db.password', '“password” of “s.json”'],
  ['{ const { db } = s; return db.password; }', '“password” of “s.json”'],
  ['Object.keys(s.db)', 'all of an object of “s.json”'],
  ['s.hosts[1]', '“1” of “s.json”'],
  ['a.KEY', '“KEY” of “a.ts”'],
  ['a.C.KEY', '“KEY” of “a.ts”'],
  ['a.E.KEY', '“KEY” of “a.ts”'],
  ['a.d.key', '“key” of “a.ts”'],
  ['Object.keys(a.d)', 'all of an object of “a.ts”'],
])('an edit to %s gets an error only for what was left out', (edit, missing) => {
  const value = '[s.db.n, s.absent, s.hosts[0].n, a.n, a.C.N, a.E.N, a.d.n]';
  const source = bundle(`import s from './s.json'; import * as a from './a.ts';`, value, {
    's.json': `\n ${SETTINGS}`,
    'a.ts': `type T = 1; export const KEY = 1, m: T = 1, n = m;
      export class C { static N = 1; static KEY = 1; }
      export enum E { N, KEY } class D { n = 1; key = 1; } export const d = new D();`,
  });
  expect(listFailures(source.replace(value, `(() => ${edit})()`))).toEqual(
    missing ? [expect.stringContaining(`does not carry ${missing}`)] : [],
  );
});
