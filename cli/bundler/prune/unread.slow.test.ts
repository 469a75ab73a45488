/** What a link carries of the values that functions make, take and return. */
import { expect, test } from 'vitest';
import { readCarried } from '../../../sim-core/spec/read-carried.ts';
import { toStarter } from '../../../sim-core/teaching/students-copy.ts';
import { bundle, check, checkFile, listFailures, toCases } from '../testing/carried.ts';

const CONFIG = `export function load(key = 'secret') {
  const db = { host: 'h', password: 'secret' };
  if (!key) throw new Error('No key');
  return { n: 3, db, size: Object.keys(db).length, id: () => 'secret', tag: \`secret-\${key}\` };
}
export class Client {
  token = 'secret';
  constructor(options) { this.n = options.n; this.user = 'secret'; }
  connect() { return 'secret'; }
}
export const all = Object.assign({}, { n: 3, stop: () => void load('secret') });`;

test('a function keeps its lines, with a placeholder for each value that nothing reads', () => {
  const source = bundle(`import { load } from './a.ts';`, 'load().n', { 'a.ts': CONFIG });
  expect(readCarried(source).value.files[0].text.split('\n')).toEqual([
    'export function load(key = "<text left out>") {',
    '  const db = { host: "<left out>", password: "<left out>" };',
    "  if (!key) throw new Error('No key');",
    '  return { n: 3, size: Object.keys(db).length, tag: `<text left out>${key}` };',
    '}',
  ]);
});

test.each([
  [`import { load } from './a.ts'; const config = load();`, 'config.n'],
  [`import * as a from './a.ts'; const read = (from) => from.load().n;`, 'read(a)'],
  [`import s from './s.json'; import { Client } from './a.ts';`, 'new Client(s.db).n'],
  [`import s from './s.json'; const get = ({ db }, key) => db[key];`, `get(s, 'n')`],
  [`import load from './b.cjs';`, 'load().n'],
  [`import { load } from './index.ts';`, 'load().n'],
])('a value is followed into the protocol’s file: %s', (imports, value) => {
  const files = {
    'a.ts': CONFIG,
    'b.cjs': `const s = require('./s.json'); module.exports = () => ({ ...s, key: 'secret' });`,
    'index.ts': `export * from './a.ts';`,
  };
  check(imports, value, files);
});

test.each(
  toCases(`
export function loadConfig() { return { retries: 3, password: 'secret' }; }
export const n = loadConfig().retries;

function load() { const password = process.env.PW ?? 'secret', host = 'secret.example';
const db = { host, password, url: \`postgres://u:\${password}@\${host}/secret\` };
return Object.freeze({ retries: 3, db }); } export const n = load().retries;

const env = (name, fallback) => ({})[name] ?? fallback;
const load = () => ({ n: Number(env('N', '3')), key: env('KEY', 'secret').trim(),
port: parseInt(env('P', 'secret'), 10) }); export const { n } = load();

function need(name, v) { if (!v) throw new Error(\`\${name} is missing\`); return v; }
const load = () => ({ n: need('n', 3), key: need('key', 'secret') }); export const n = load().n;

const s = { n: 3, key: 'secret' }; function backoff(cfg) { return cfg.n * 1; }
export const n = backoff(s);

const s = { n: 3, key: 'secret' }; const make = (o = {}) => ({ n: 1, token: 'secret', ...o });
export const n = make(s).n;

class Client { constructor(private cfg, readonly token = 'secret') {}
retries() { return this.cfg.n; } connect() { return 'secret' + this.token; } }
export const n = new Client({ n: 3, key: 'secret' }).retries();

class Config { #key = 'secret'; static #one; constructor() { this.n = 3; this.key = 'secret'; }
static get() { return (Config.#one ??= new Config()); } get key2() { return this.#key; } }
export const n = Config.get().n;

namespace S { export const n = 3; export const KEY = 'secret';
export function f() { return 'secret'; } export namespace In { export const K = 'secret'; } }
export const n = S.n;

namespace S { export let n = 3; export let KEY = 'secret'; } export const n = S.n;

enum E { A = 1 + 2, KEY = 'secret' } export const n = E.A;

const all = { dev: { n: 3, key: 'secret' }, prod: { n: 5, key: 'secret', pin: 'secret' } };
const pick = (env) => all[env]; export const n = pick('dev').n;

const all = { dev: { n: 3, key: 'secret' }, prod: { n: 5, key: 'secret' }, token: 'secret' };
export const n = all[['d', 'ev'].join('')].n;

const s = { n: 3, key: 'secret' }; const get = (k) => s[k]; export const n = get('n');

const users = [{ name: 'a', pw: 'secret' }, { name: 'bc', pw: 'secret' }];
export const n = users.map((u) => u.name).join('').length;

const users = [{ id: 1, pw: 'secret' }, { id: 2, pw: 'secret' }]; let n = 0;
for (const { id } of users) n += id; export { n };

const users = [{ id: 1, pw: 'secret' }, { id: 3, pw: 'secret' }];
export const n = users.find((u) => u.id > 1).id + users.filter((u) => u.id > 5).length;

const keys = { a: 'secret', b: 'secret', c: { d: 'secret' } };
export const n = Object.keys(keys).length;

const hosts = { a: { w: 1, pw: 'secret' }, b: { w: 2, pw: 'secret' } };
export const n = Object.values(hosts).reduce((sum, h) => sum + h.w, 0);

const hosts = { a: { w: 1, pw: 'secret' }, b: { w: 2, pw: 'secret' } }; let n = 0;
for (const [k, h] of Object.entries(hosts)) n += h.w; export { n };

const table = new Map([['n', 3], ['key', 'secret']]); table.set('other', 'secret');
export const n = table.get('n');

const hosts = new Map([['a', { w: 1, pw: 'secret' }]]); let n = 0;
for (const [name, { w }] of hosts) n += w + name.length; hosts.forEach((h) => { n += h.w; });
export { n };

const hosts = new Map([['a', { w: 3, pw: 'secret' }]]);
export const n = Array.from(new Map(hosts).values())[0].w;

class Client { key = 'secret'; m = 3; constructor() { this.get = this.get.bind(this); }
get() { return this.m; } } const { get } = new Client(); export const n = get();

const all = [{ id: 1, pw: 'secret' }]; const [old] = all.splice(0, 1, { id: 2, pw: 'secret' });
export const n = old.id + all[0].id;

function load() { try { return { m: 3, db: new URL('db://secret@h') }; } catch { return {}; } }
export const n = load().m;

const TEXT = '{"key": "secret"}', f = () => ({ m: 3, all: JSON.parse(TEXT) });
const g = () => { try { return f().m; } catch { return 0; } }; export const n = g();

const users = [{ id: 3, pw: 'secret' }]; export const [n] = Array.from(users, (u) => u.id);

const regions = { eu: [{ id: 1, pw: 'secret' }], us: [[{ id: 2, pw: 'secret' }]] };
export const n = Object.values(regions).flat(2).reduce((sum, one) => sum + one.id, 0);

const c = { db: { n: 3, key: 'secret' } }; export const n = structuredClone(c).db.n;

const s = Object.assign({}, { n: 1, key: 'secret' }, { n: 3 }); export const n = s.n;

let cached = null; const get = () => (cached ??= { n: 3, key: 'secret' });
export const n = get().n;

export const s = (() => { const key = 'secret'; return { n: 3, sign: (m) => m + key }; })(),
n = s.n;

const hosts = [3]; export const n = hosts[0], url = hosts.reduce((all, h) => { all[h] = 'secret';
return all; }, {});

const define = (c) => c; export const n = define({ n: 3, url: new URL('postgres://secret') }).n;

class B { constructor(o) { this.n = o.n; this.pw = o.pw; } }
class C extends B { constructor() { super({ n: 3, pw: 'secret' }); } } export const n = new C().n;

function load(env = 'dev') { if (env === 'prod') return { n: 5, pw: 'secret' };
return { n: 3, pw: 'secret' }; } export const n = load().n;

const s = {}; s.n = 3; function init() { s.key = 'secret'; s.n = 3; } init();
export const n = s.n;

const load = () => ({ n: 3, hosts: 'secret,b'.split(',').map((h) => h.trim()),
keys: new Set(['secret']), at: new Date('secret'), re: new RegExp('secret'), r: /secret/ });
export const n = load().n;

const load = () => ({ n: 3, hosts: ['secret'].sort(), all: ['secret'].concat(['x']),
auth: JSON.stringify({ k: 'secret' }), b: ['secret'].includes('x') }); export const n = load().n;

class Builder { o = {}; n(v) { this.o.n = v; return this; } key(v) { this.o.key = v; return this;
} build() { return { ...this.o }; } } export const n = new Builder().n(3).key('secret').build().n;

const all = [{ id: 'a', n: 3, key: 'secret' }, { id: 'b', n: 4, key: 'secret' }];
const byId = Object.fromEntries(all.map((one) => [one.id, one])); export const n = byId.a.n;

const all = [{ n: 4, key: 'secret' }].concat({ n: 3, key: 'secret' });
const by = (key) => (a, b) => a[key] - b[key]; export const n = [...all].sort(by('n'))[0].n;

const c = { n: 3, key: 'secret' }, load = () => JSON.parse(JSON.stringify(c));
export const n = load().n;

const c = Object.create({ n: 1, key: 'secret' }); function f(a) { return this.n + a.n; }
export const n = c.hasOwnProperty('key') ? 0 : f.call(c, { n: 2, key: 'secret' });

function freeze(o) { for (const v of Object.values(o)) if (v && typeof v === 'object') freeze(v);
return Object.freeze(o); } export const n = freeze({ n: 3, db: { key: 'secret' } }).n;

const freeze = (o) => { if (typeof o !== 'object' || Object.isFrozen(o)) return;
Object.values(Object.freeze(o)).forEach(freeze); };
const c = { n: 3, db: { key: 'secret' } }; freeze(c); export const n = c.n;

export const n = [null, { n: 3, key: 'secret' }].filter(Boolean)[0].n;

const f = () => ({ ...{ n: 3, pw: 'secret' }, pw: '' }); export const n = f().pw + f().n - 0;

const get = (o) => o.n; Array.from([], get); export const n = get({ n: 3, pw: 'secret' });

const same = (a) => a, load = () => ({ a: same(1), b: same(1), key: same('secret'), c: same(1) });
const { a, b, c } = load(); export const n = a + b + c;

function f() { const g = () => { return 'secret'; }
[1].length
return 3 } export const n = f();
`),
)('a link leaves out what is unread in: %s', checkFile);

test.each(
  toCases(`
let n = 0; const f = () => ({ a: n++, b: [n++], get c() { return n++; } }); ({ ...f() });
export { n };

let count = 0; const STEP = 1, next = (by) => (count += by), ids = [next(STEP)];
export const n = ids.length + count + 1;

const table = {}, add = (key) => (table[key] = key); export const all = [add('a'), add('bc')];
export const n = Object.keys(table).join('').length;

const fail = () => { throw new Error('No key'); }, s = { n: 3, key: 'k' };
export const { n, key = fail() } = s;

function f() { let n = 2; const g = (key = n++) => {}; g(void 0); g(1); return n; }
export const n = f();

const f = () => Object.keys({ ...{ b: 1, a: 2 }, a: 3, b: 4 }); export const n = f()[0] < 'b' || 3;

let n = 0; const f = () => ({ ...{ get a() { n = 3; } }, a: 1 }); f(); export { n };

const f = () => Object.assign('id', { m: 3 }); export const n = f().m;

const f = () => [{ up: true }, { up: false }].filter((one) => one.up);
export const n = f().length + 2;

function f() { const o = {}, all = Array.of(o), set = () => { o.m = 3; }, call = (g) => g();
call(() => call(set)); return all[0].m; } export const n = f();

function F() { this.m = 3; } Reflect.set(F.prototype, 'get', function () { return this.m; });
Object.setPrototypeOf(F.prototype, { get n() { return this.k; } });
const f = new F(); f.k = 3; export const n = f.n;

function f(a) { try { const b = { c: a.b.c }; } catch { return 3; } } export const n = f({});

function f() { try { const b = JSON.parse('{'); } catch { return 3; } } export const n = f();

const encode = () => encodeURIComponent('\\ud800');
function f() { try { encode(); return 0; } catch { return 3; } } export const n = f();

const isPattern = () => { const pattern = new RegExp('('); };
function f() { try { isPattern(); return 0; } catch { return 3; } } export const n = f();

function f() { try { const name = process.env.NO_NAME.trim(); } catch { return 3; } }
export const n = f();

const TEXT = '{', load = () => JSON.parse(TEXT + ',');
function f() { try { load(); return 0; } catch { return 3; } } export const n = f();

const load = () => ({ m: 0, all: JSON.parse('{') }); let n = 3; try { n = load().m; } catch {}
export { n };

const load = () => { const day = new Date('never').toISOString(); };
const f = (g) => { try { g(); } catch { return 3; } }; export const n = f(load);

function get(a) { return this.m + a.k; } const f = get.bind({ m: 1 }).bind({ m: 7 });
export const n = f.call({ m: 9 }, { k: 2 });

const f = (a, b) => a.m + b.m; export const n = f.bind(null, { m: 1 })({ m: 2 });

function F() { this.m = 3; } F.prototype.get = function () { return this.m; };
const G = F.bind(null); export const n = new G().get();

function f(k) { return k ? f.bind(this)(k - 1) : this.m; } export const n = f.call({ m: 3 }, 2);

const f = () => { const a = [0, { m: 3 }]; a.splice(0, 1); return a[0].m; }; export const n = f();

function f() { const a = [1, 2, 3, 4], b = a.pop(); return a.length; } export const n = f();

const f = () => Array.from({ length: 1 }, function () { return this.m; }, { m: 3 });
export const [n] = f();

const f = (g) => Array.from([{ m: 3 }], g); export const n = f()[0].m;

const f = () => [['a', 'b'], 'c', []].flat(); export const n = f().length;

const f = () => [[[3]]].flat(); export const n = f()[0][0];

function f() { let sum = 0; const all = new Map([[{ k: 1 }, { m: 2 }]]);
all.forEach((v, key, map) => { sum = key.k + map.get(key).m; }); return sum; } export const n = f();

function f() { return arguments[1].n; } export const n = f(0, { n: 3 });

const f = () => ({ m: 3, valueOf() { return this.m; } }); export const n = f() + 0;

const f = () => ({ true: 1, undefined: 2 }), get = (key) => f()[key];
export const n = get(true) + get();

function f(key) { const all = {}; all[key] = 3; return all[key]; } export const n = f();

const f = () => Object.keys(Object.assign({}, 'abc')).length; export const n = f();

const f = () => ({ m: 3 }); export const n = JSON.parse(JSON.stringify(f())).m;

const f = (a) => { const m = a; return eval('m'); }; export const n = f(3);

const { prototype } = Object, p = Object.prototype, f = () => ({ m: 3 });
p.own = function () { return this.m; }; export const n = f().own(); delete prototype.own;

class A { static [Symbol.hasInstance](one) { return one.m === 3; } }
const f = () => ({ m: 3 }); export const n = f() instanceof A ? 3 : 0;

function F() { this.m = 3; } const get = function () { return this.m; };
Object.defineProperties(F.prototype, { n: { get } }); export const n = new F().n;

const t = { m: 3 }; class A { constructor() { return t; } } export const n = new A().m;

import { set, get } from 'p'; const f = () => set({ m: () => 3 }); f(); export const n = get().m();
`),
)('a link keeps what is read in: %s', checkFile);

test('a JSON file that is one string stays JSON', () => {
  check(`import key from './key.json';`, 'key ? 3 : 0', { 'key.json': '"secret"' });
});

test('an unread value still fails where the protocol’s data makes it fail', () => {
  const files = { 'a.ts': `export const f = (a) => ({\n  n: 3,\n  name: a.user.name,\n});` };
  const source = bundle(`import { f } from './a.ts';`, 'f(me.state).n', files);
  expect(listFailures(source)[0]).toContain('Line 3 of a.ts: TypeError');
});

test('the students’ copy has what a function gives its starter, for any argument', () => {
  const value = `\n// BEGIN SOLUTION\nget('a')\n// STARTER: get('b')\n// END SOLUTION\n`;
  const files = { 'a.ts': 'export const get = (key) => ({ a: 3, b: 3 })[key];' };
  const copy = toStarter(bundle(`import { get } from './a.ts';`, value, files)).value;
  expect(listFailures(copy)).toEqual([]);
});

test.each([
  [`load('other').n`, null],
  ['new Client(load()).n', null],
  ['load().db', '“db”'],
  ['load().id()', '“id”'],
  ['JSON.stringify(load())', 'all of an object'],
  ['load().tag', 'what was left out of line 1'],
  ['new Client(all).token', '“token”'],
  ['new Client(all).connect()', '“connect”'],
  ['new Client(all).user', '“user”'],
  ['void all.stop()', 'what was left out of line 11'],
])('an edit to %s gets an error only for what was left out', (edit, missing) => {
  const value = '[load().n, new Client(all).n, typeof all.stop].join()';
  const source = bundle(`import { load, Client, all } from './a.ts';`, value, { 'a.ts': CONFIG });
  expect(listFailures(source.replace(value, edit))).toEqual(
    missing ? [expect.stringContaining(`does not carry ${missing} of “a.ts”`)] : [],
  );
});
