/** What a link carries of the declarations and members outside all functions. */
import { describe, expect, test } from 'vitest';
import { readCarried } from '../../../sim-core/spec/read-carried.ts';
import { toStarter } from '../../../sim-core/teaching/students-copy.ts';
import { bundle, check, checkFile, listFailures, SETTINGS, toCases } from '../testing/carried.ts';
import { writeProtocol } from '../testing/project.ts';

test('a link has only the used constant and the used field, on their own lines', () => {
  const imports = `import { LIMIT } from './a.ts'; import { n } from './s.json';`;
  const source = bundle(imports, 'LIMIT + n', {
    'a.ts': `// Keys\nexport const TOKEN = 'abc';\nexport const LIMIT = 0; // at most\n`,
    's.json': '{"n":3,"password":"abc"}',
  });
  expect(readCarried(source).value.files.map(({ text }) => text)).toEqual([
    '\n\nexport const LIMIT = 0;',
    '{"n":3 }',
  ]);
  expect(source.startsWith(writeProtocol(imports, 'LIMIT + n'))).toBe(true);
});

test('an imported function that only returns its argument hides no unused field', () => {
  const text = `import { define } from './b.ts'; export const { n } = define(${SETTINGS});`;
  const files = { 'a.ts': text, 'b.ts': 'export function define(one) { return one; }' };
  check(`import { n } from './a.ts';`, 'n', files);
});

test.each([
  'const f = (c) => { c.n += c.m; return c; };',
  'let f = (c) => c; f = (c) => ({ n: c.n + c.m });',
  'const d = { n: 3 }, f = (c) => d;',
  'const f = (c, d = (c.n += c.m)) => c;',
])('a function that does more gets all of its argument: %s', (text) => {
  checkFile(`${text} export const n = f({ n: 1, m: 2 }).n;`);
});

test('a function that returns another object keeps that object’s field', () => {
  checkFile('const d = { n: 3 }, f = (c) => d; export const n = f({ m: d.n, n: 0 }).n;');
  checkFile('const d = {}, f = (c) => d; f({}).n = 3; export const n = d.n;');
});

describe.each([
  ['s.json', SETTINGS],
  ['s.ts', `export default ${SETTINGS} as const;`],
  ['s.ts', `const all = Object.freeze(${SETTINGS}); export { all as default };`],
  ['s.ts', `const define = <T>(one: T) => one; export default define(${SETTINGS});`],
  ['s.cjs', `module.exports = ${SETTINGS};`],
  ['s.ts', `export { default } from './s.json';`],
  ['s.ts', `import base from './s.json' with { type: 'json' }; export default { ...base };`],
])('of the object in %s (%#)', (name, text) => {
  test.each([
    ['', 's.n'],
    ['', `'n' in s && !('m' in s) && s.n`],
    ['', `s?.db && s['db'].n`],
    ['', 's.hosts[0].n + s.hosts.length - 2'],
    ['const { db: { n } } = s;', 'n'],
    ['const db = s.db;', 'db.n'],
    ['const { password, ...safe } = s.db;', 'Object.values(safe)[0]'],
  ])('a link has only what “%s %s” reads', (start, value) => {
    check(`import s from './${name}'; ${start}`, value, { [name]: text });
  });
});

test.each(
  toCases(`
const SECRET = 'x'; export const n = 3, secretToo = SECRET; /* secret */ // secret

/*! secret */ export const n = [/* secret */ 3, // secret
][0]; //# sourceMappingURL=secret/a.map

export function secret() {} export class Secret {} export default 'secret'; export const n = 3;

type A = 'secret'; interface Secret {} enum Secrets { A } export const n: 3 | 'secret' = 3;

namespace Secret { export const a = 1; } enum E { N = 3 } export const n = E.N;

enum E { A = 2, /* secret */ N, KEY = 'secret', Secret = 9 } export const n = E.N;

class Settings { n = 3; key = process.env.K ?? 'secret'; static K = 'secret'; secret() {} }
export const settings = Object.freeze(new Settings()), n = settings.n;

export const n = 3, url = new URL('postgres://u:secret@h'), key = process.env.K ?? 'secret';

export const n = 3; const a = Object.freeze({ k: 'secret' }), b = atob('secret').split(':').sort();

const password = 'secret'; export const n = ((password) => password)(3);

import s from './s.json'; export const { n, secretKey, other = 'secret' } = s;

import * as s from './s.json'; export const n = s.db.n; console.log(s, JSON.stringify(s));

const c = { n: 3, key: 'secret', get() { return this.n; } }; export const n = c.get();

const c = { m: 3, url: String('secret'), get n() { return this.m; } }; export const { n } = c;

const base = { n: 'secret', f: () => 3 }, c = { ...base, n: 0 }; export const n = c.f() + c.n;

class C { static N = 3; static KEY = 'secret'; secret() {} } export const n = C.N;

const c = { n: 3 }; c.key = 'secret'; globalThis.KEY = 'secret'; export const n = c.n;

const c = { n: 3 }; export const n = c.n, all = Object.assign({}, c, { key: 'secret' });

const join = (c, key) => { const parts = []; parts.push(c.n, key); return parts.length + 1; };
const c = { n: 1 }; export const n = join(c, ''), url = join(c, 'secret');

let opened = 0; const db = { n: 3, key: 'secret' };
class Client { constructor(db) { this.db = db; } open() { opened++; this.db.n = 0; } }
export const client = new Client(db), n = db.n + opened;

class Base { all = []; put(x) { return this.all.push(x); } } class Log extends Base {}
const other = new Log(); other.put('secret'); export const n = new Log().put(1) + 2;

import { Pool } from 'p'; import s from './s.json';
export const n = s.db.n, pool = new Pool(s.db);

import { get } from 'p'; const env = [get()].map((n) => ({ n }))[0];
export const n = env.n + 3, url = \`\${env.n}:secret\`;

import { Pool } from 'p'; const c = { n: 3, key: 'secret' }, pool = new Pool({ key: c.key });
pool.open('secret'); export const n = c.n;

import { z } from 'zod'; export const n = z.number().parse(3), S = z.string().default('secret');

class Table { constructor() { this.map = new Map(); } } const hosts = [3];
export const urls = hosts.map((host) => host + 'secret').sort(), n = hosts[0];

const KEY = 'secret'; if (!KEY) throw new Error('No key'); export const n = 3;

const table = new Map(); table.set('a', 3); const find = (key) => table.get(key);
export const n = find('a'), other = find('secret');

const KEY = 'secret', load = async () => fetch(KEY); export const n = [load].length + 2;

import { createMachine } from 'xstate'; export const m = createMachine({ id: 'secret' });
import { log } from 'not-installed'; export const n = [log()].length + 2;
`),
)('a link leaves out what is unused in: %s', checkFile);

test.each(
  toCases(`
export let n = 0; n = 3;

export let n = 3; const c = { id: 1 }, { id = ++n } = c;

const c = { url: 'a', n: 3 }, fail = () => { throw new Error('No'); };
function f() { const { url = fail(), n } = c; return n; } export const n = f();

let n = 1; n *= 1 + 1; n += 1
export { n, n as m };

export let n = 0; const next = () => ++n; const a = next(), b = { c: next(), d: 'secret' }; next();

export let n = 0; class A { constructor() { n++; } static a = n++; static { n++; } }
const a = new A();

export let n = 0; for (var i = 0; i < 3; i++) n += 1

const t = []; const add = (x) => t.push(x); export const a = add(1), b = add(2), n = t.length + 1;

const c = { n: 0 }; function fix(o) { o.n = 3; } const done = fix(c); export const n = c.n;

const c = { n: 0 }; const done = Object.assign(c, { n: 3 }); export const n = c.n;

const c = { n: 0 }, { assign } = Object; assign(c, { n: 3 }); export const n = c.n;

const c = { d: { n: 0 } }, { d } = c; d.n = 3; export const n = c.d.n;

const c = { n: 0 }, all = []; all.push(c); all.forEach((o) => { o.n = 3; }); export const n = c.n;

const c = { n: 0 }, box = { c: {} }; box.c = c; box.c.n = 3; export const n = c.n;

const c = { n: 0 }; let alias; alias = c; alias.n = 3; export const n = c.n;

const c = { n: 0 }, box = ((c) => ({ c }))(c); box.c.n = 3; export const n = c.n;

const c = { n: 0 }; for (const o of [c]) o['n' + ''] = 3; export const n = c.n;

export let n = 1; const hooks = []; hooks.push(() => n++); hooks.forEach((h) => h()); hooks[0]();

export let n = 0; class P { init() { n = 3; } }
const all = new Set(); all.add(new P()); for (const p of all) p.init();

const next = ((i) => () => ++i)(0); const a = next(), b = next(); export const n = next();

class Ids { #i = 0; get next() { return ++this.#i; } }
const ids = new Ids(), a = ids.next, b = ids.next; export const n = ids.next;

class R { all = []; put(x) { this.all.push(x); } }
const r = new R(), a = r.put(1); export const n = r.all.length + 2;

class R { static all = []; static put() { this.all.push(1); } } R.put();
export const n = R.all.length + 2;

const ids = (function* () { yield* [1, 3]; })(); const [first] = [ids.next()];
export const n = ids.next().value;

const t = []; Array.prototype.push.apply(t, [1, 2, 3]); export const n = t.length;

globalThis.LIMIT = 3; export const n = LIMIT;

(function (g) { g.LIMIT = 3; })(globalThis); export const n = globalThis.LIMIT;

function F() {} F.make = function () { return this.m; }; F.m = 3; export const n = F.make();

function F() {} F.prototype.get = function () { return 3; }; export const n = new F().get();

const c = { a: 1 }; Object.freeze(c); export const n = Object.isFrozen(c) ? 3 : 0;

const c = { a: 1, b: 2, c: 3 }; export const n = Object.keys(c).length;

const c = { a: 1, b: 3 }, key = 'b'; export const n = c[key];

const c = { a: 1 }; export const n = c.hasOwnProperty('a') && 'a' in c ? 3 : 0;

const c = { m: 3, f: () => 0 }; c.f = function () { return this.m; }; export const n = c.f();

const wrap = (f) => function () { return f.call(this); };
const c = { m: 3, f: wrap(function () { return this.m; }) }; export const n = c.f();

const a = { m: 0, f() { const self = this; return self.m; } }, b = { ...a, m: 3 };
export const n = b.f();

const a = { m: 3 }, b = { __proto__: a }; export const n = b.m;

class A { static m = 0; static up() { A.m = 3; } } class B extends A {} B.up();
export const n = A.m;

class A { static m = 3; } class B extends A { static k = 1; } export const n = B.m;

class A { static m = 2; constructor() { this.constructor.m++; } } const a = new A();
export const n = A.m;

class A { static m = 2; constructor() { new.target.m++; } } const a = new A(); export const n = A.m;

class A { m = 2; up = () => { this.m++; }; } const a = new A(); a.up(); export const n = a.m;

class A extends Map { put(k) { super.set(k, 3); } } const a = new A(); a.put('k');
export const n = a.get('k');

class A { up() { this.m++; } } const c = { m: 2 }; new A().up.call(c); export const n = c.m;

class A { #all = []; values() { return this.#all; } } const a = new A(); a.values().push(3);
export const n = a.values()[0];

const t = [], c = {}; c.values = () => t; c.values().push(3); export const n = t[0];

const t = []; class A { constructor() { return t; } } new A().push(3); export const n = t[0];

export let n = 0; class A { up() { n = 3; } } for (const { up } of [new A()]) up();

export let n = 0; class A { up() { n = 3; } } Reflect.get(new A(), 'up')();

const s = new Set(); [1, 2, 3].forEach(s.add, s); export const n = s.size;

function make() { const t = []; return { t, put: t.push.bind(t) }; } const c = make(); c.put(3);
export const n = c.t[0];

const t = [], { push } = Array.prototype; push.call(t, 3); export const n = t[0];

const c = {}; [c].forEach(Object.freeze); export const n = Object.isFrozen(c) ? 3 : 0;

const bytes = new Uint8Array(1); new DataView(bytes.buffer).setUint8(0, 3);
export const n = bytes[0];

const c = { n: 0 }, p = new Proxy(c, {}); p.n = 3; export const n = c.n;

let i = 1; const p = new Proxy({}, { get: () => ++i }), a = p.x; export const n = p.y;

export let n = 1; const c = { get id() { return ++n; } }, a = { ...c }, b = Object.values(c);

export let n = 0; const groups = Object.groupBy([1, 2, 3], () => n++);

const rest = [1, 3].values(), [first] = rest; export const n = [...rest][0];

enum E { A, B = 'b', C = 5 } export const n = Object.keys(E).length - E[0].length - 1;

enum E { A = 1 } enum E { B = 2 } enum F { A = 1, B = A * 2 } export const n = E.A + E.B * F.B - 2;

class A { m = 3; n = this.m; } class B { m = 3; get n() { return this.m; } }
export const n = (new A().n + new B().n) / 2;

let i = 2; class A { id = ++i; other = i; } export const n = new A().other;

class A { a = 1; b = 2; c = 3; } const a = new A(); export const n = a.a * Object.keys(a).length;

const m = 3; export const n = eval('m');

import { set, get } from 'p'; const done = set(3); export const n = get();

import { assign } from 'p'; const c = { n: 0 }, done = assign(c, { n: 3 }); export const n = c.n;

let m = 1
const secret = 0
;[1, 2].forEach(() => m++)
function secretToo() {}
(() => m)()
export const n = m

const text = \`a
  // b  \${1}
\`; export const n = text.split('\\n').length + text.indexOf('// b  1') - 4;
`),
)('a link keeps what the protocol depends on in: %s', checkFile);

test.each([
  ['a namespace', `import * as a from './a.ts';`, 'a.f()', {}],
  ['unused names', `import { f, KEY } from './a.ts'; import type { T } from './t.ts';`, 'f()', {}],
  [
    'barrels',
    `import { g, inner } from './index.ts';`,
    'g() + inner.f() - 3',
    {
      'index.ts': `export * from './secret.ts'; export * from './b.ts'; export * from 'p';
        export * as inner from './a.ts'; export { KEY as SECRET } from './a.ts';`,
      'b.ts': `import { f, KEY } from './a.ts'; export { f as g, KEY as secretToo };`,
      'secret.ts': 'export const other = 1;',
    },
  ],
  [
    'CommonJS',
    `import { n } from './b.cjs';`,
    'n',
    {
      'b.cjs': `const { m, secret } = require('./c.cjs'); exports.key = secret; exports.n = m;`,
      'c.cjs': `exports.m = exports.k = 3; module.exports.secret = 'x';`,
    },
  ],
  [
    'compiled CommonJS',
    `import b from './b.js';`,
    'b.n',
    {
      'b.js': `"use strict"; Object.defineProperty(exports, "__esModule", { value: true });
        exports.KEY = exports.default = void 0; exports.KEY = 'secret';
        exports.default = { n: 3, key: 'secret' };`,
    },
  ],
  [
    'a file that is there only for its effect',
    `import { n } from './b.ts'; import { all } from './all.ts';`,
    'n + all.length',
    {
      'b.ts': `import { KEY } from './c.ts'; export const n = 2, secret = KEY;`,
      'c.ts': `import { all } from './all.ts'; all.push(1); export const KEY = 'secret';`,
      'all.ts': 'export const all = [];',
    },
  ],
  [
    'a package that only unused code imports',
    `import { n } from './b.ts';`,
    'n',
    {
      'b.ts': `import q from 'q'; export const n = 3, other = q.make();`,
      'node_modules/q/index.js': `exports.make = () => 'secret';`,
    },
  ],
  [
    'JSX',
    `import { all } from './b.tsx';`,
    'all.map(() => 3)[0]',
    { 'b.tsx': `export const all = [() => <><b id="a">b</b></>], Secret = () => <i />;` },
  ],
])('a link leaves out what is unused behind %s', (_, imports, value, files) => {
  const a = `export const f = () => 3, KEY = 'secret';`;
  check(imports, value, { 'a.ts': a, 't.ts': `export type T = 'secret';`, ...files });
});

test.each([
  ['const n = 3;\nif (n > 2) throw new Error("No");\nexport { n };', 'Line 3 of a.ts: Error: No.'],
  ['export const n = 3;\nthrow new Error("No");', 'Line 3 of a.ts: Error: No.'],
  ['export const a = {\n  b: 1,\n}, n = null.x;', 'Line 4 of a.ts: TypeError'],
])('an error keeps its line in: %s', (text, error) => {
  const source = bundle(`import { n } from './a.ts';`, 'n', { 'a.ts': `type T = 1;\n${text}` });
  expect(listFailures(source)).toEqual([expect.stringContaining(error)]);
});

test('only an edit of what the protocol uses changes its source', () => {
  const [first, unused, used] = ['3, k = 1', '3, k = 2', '4, k = 1'].map((values) =>
    bundle(`import { n } from './a.ts';`, 'n', { 'a.ts': `export const n = ${values};` }),
  );
  expect(unused).toBe(first);
  expect(used).not.toBe(first);
});

test('the students’ copy has what its starter uses, and no solution of an imported file', () => {
  const value = `\n// BEGIN SOLUTION\nn\n// STARTER: a.start(1)\n// END SOLUTION\n`;
  const imports = `import { n } from './a.ts'; import * as a from './a.ts';`;
  const text = `export const start = (k) => k + 2, KEY = 'secret';\n`;
  const copy = toStarter(bundle(imports, value, { 'a.ts': `${text}export const n = 3;` })).value;
  expect(copy).not.toContain('secret');
  expect(listFailures(copy)).toEqual([]);
  const solved = `${text}// BEGIN SOLUTION\nexport const n = 3;\n// END SOLUTION`;
  expect(toStarter(bundle(imports, value, { 'a.ts': solved })).error).toContain('has a solution');
});
