/**
 * Random functions give the same result and the same errors when pruned. After an edit that reads
 * something else, they still do, or the edit is refused.
 */
import { createContext, runInContext } from 'node:vm';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkEdit, PRUNED } from '../../../sim-core/authoring/source/unread-edits.ts';
import { byDepth } from '../../../sim-core/testing/depth.ts';
import { pruneFiles } from './prune.ts';

/** V is a variable, E an expression, K a key, and S a string that occurs nowhere else. */
const VALUES = `V | V | V | V.K | V.K | V?.K?.K | S | S | 0 | 7 | null | undefined | '' | 'K'
  | { x: E, y: E } | { x: E, y: S, z: V } | { ...E, K: E } | { K: E, ...V } | { [E]: E, K: S }
  | { x: E, y: S, m(a) { return this.K ?? a; } } | { x: E, y: S, m(a) { this.K = a; } }
  | { x: S, get K() { return this.x; }, set z(a) { this.x = a; } } | { get K() { log += 'g'; } }
  | { y: S, toString() { return this.y; } } | { __proto__: V, K: E } | { undefined: E, true: S }
  | { x: E, *[Symbol.iterator]() { yield this.x; } } | { m() { return super.K; }, __proto__: V }
  | [E, E] | [...E, S] | [S, , V] | V[0] | V[1] | V[E] | V[V.K] | V.length | V.K?.[0]
  | E ?? E | E || E | E && E | E ? E : E | (E, E) | !E | typeof E | E + E | \`a\${E}S\` | -E
  | E === E | E == E | E == null | E < E | 'K' in V | E in V | V instanceof Base
  | (a) => E | (a) => a.K | (a, b = E) => b | ({ K }) => K | (...a) => a[1] | ([, a]) => a
  | function (a) { return this.K; } | function () { return arguments[1]; } | V(E, E) | V(...V)
  | V.m(E) | V.K(E) | V[E](E) | V.m?.(E) | V.call(V, E) | V.m.bind(V) | new V(E) | tag\`S\${E}\`
  | same(E) | wrap(E) | get(E, 'K') | get(E, E) | set(V, 'K', E) | set(V, E, E) | either(E)
  | either(E, E) | down(E, 2) | safe(E) | counter(E) | ((a) => (b) => a ?? b)(E) | [...pair(E)]
  | new Base(E) | new Child(E, E) | new Plain(E) | new Swap(E) | new Old(E) | new Failure(E)
  | Base.make(E) | Child.x | V.constructor | V.own?.() | class extends V { K = E; }
  | Object.keys(E) | Object.values(E) | Object.entries(E)[1] | Object.assign(V, E)
  | Object.assign({}, E, E) | Object.freeze(E) | Object.seal(E) | Object.create(V)
  | Object.hasOwn(V, 'K') | V.hasOwnProperty('K') | Object.getPrototypeOf(V) | JSON.stringify(E)
  | Array.isArray(E) | String(E) | Number(E) | Boolean(E) | V.trim() | V.slice(1) | V.split(E)
  | V.replace(S, E) | V.replace(/s/, V) | V.startsWith(E) | V.join(E) | V.at(-1) | V.pop()
  | V.shift() | V.reverse() | V.concat(E) | V.includes(E) | V.map(V) | V.map((a) => a?.K)
  | V.map((a, i, all) => all) | V.map(function () { return this.K; }, V) | V.filter((a) => a?.K)
  | V.find((a) => a !== E) | V.some(V) | V.filter(Boolean)
  | V.reduce((a, b) => b ?? a) | V.reduce(either, E)
  | new Map([['x', E], [E, E]]) | new Map(V) | new Map(Object.entries(V)) | V.get('K') | V.get(E)
  | V.sort() | V.sort(V) | V.toSorted((a, b) => (a?.K > b?.K ? -1 : 1)) | V.unshift(E)
  | V.flatMap((a) => a?.K) | V.indexOf(E) | [...V.entries()][0] | [...V.values()] | V.apply(E, E)
  | V.m.call(E, E) | Object.fromEntries([['x', E], E]) | JSON.parse(JSON.stringify(E))
  | { x: E, toJSON() { return this.x; } } | { x: S, hasOwnProperty() { return this.x; } }
  | ((a) => (typeof a === 'object' ? a : a + S))(E) | ((a) => typeof a !== 'object' && a)(E)
  | ((a) => (!(typeof a === 'object' || a) ? S : a))(E) | Object.isFrozen(E)
  | ((a) => { if (typeof a !== 'object' && E) return; return a; })(E)
  | V.bind(E) | V.bind(V, E) | V.m.bind(E)(E) | new (Old.bind(V))(E) | V.splice(E, 1, E)
  | V.splice(0, 1) | Array.from(V) | Array.from(V, V) | V.flat()
  | V.set(E, E) | V.has(E) | V.size | (V.K = E) | (V.K ??= E) | (V.K += E)`;

const STATEMENTS = `V = E | V = E | V = E | V = E | V = E | V = E | V = E | V = E | V = E
  | V.K = E | V.K.K = E | V[E] = E | V.push(E) | V.length = 1 | delete V.K | V.K++ | V.m(E)
  | ({ K: V } = E) | ({ K: V = E, ...V } = E) | [V, V] = E | [, ...V] = E | [V.K] = E
  | ({ [E]: V } = V) | if (E) V = E | for (const a of E) V = a | for (const a in E) log += a
  | for (V.K of E); | V.forEach((a) => (V = a)) | switch (E) { case E: log += 'c'; }
  | try { throw E; } catch (a) { V = a; } | { const a = E, b = { a, K: S }; V = b; }
  | Base.prototype.K = E | Old.prototype = E | Base.x = E
  | Object.defineProperty(V, 'K', { value: E, enumerable: E }) | Object.defineProperty(V, E, V)
  | Object.defineProperty(V, 'K', { get: () => V, set(a) { V = a; } })
  | Object.defineProperty(Old.prototype, 'z', { get() { return this.x; } })`;

const READS = `V | V.K | V.K | V.K.K | V.K.K | V[0] | V[1].K | V.m() | V(1) | V.get('K') | !V.K
  | Object.keys(V) | V.length | V.K.length | typeof V.K | 'K' in V | V.own()`;

const START = `let log = '';
  const same = (a) => a, wrap = (x) => ({ x, y: 'wy', z: 'wz' }), get = (a, key) => a[key];
  const set = (a, key, b) => ((a[key] = b), a), either = (a, b = 'e') => b || a;
  const down = (a, n) => (n ? down({ x: a, y: 'dy' }, n - 1) : a), tag = (a, b) => a[0] + b;
  const safe = (a) => { try { const unused = { y: a.x.y }; return 'ok'; } catch { return 'no'; } };
  const counter = (x) => ({ m: (a) => ([x, a] = [a, x])[1] });
  function* pair(a) { yield a; yield 'p'; }
  function Old(a) { this.x = a; this.y = 'oy'; }
  Old.prototype.m = function () { return this.x; };
  class Base { static x = 'bs'; static make(a) { return new this(a); } y = 'by'; #own = 'bo';
    constructor(a) { this.x = a; } m(a) { return a ?? this.x; } own() { return this.#own; }
    get z() { return this.y; } set z(a) { this.#own = a; } }
  class Child extends Base { z = this.x; constructor(a, b) { super(a); this.y = b; }
    m() { return super.m(this.y); } }
  class Plain extends Base { x = 'px'; }
  class Swap extends class { constructor(a) { return a; } } { y = 'sy'; }
  class Failure extends Error { x = 'fx'; toString() { return this.x; } }
  let v0 = { x: { x: 'a', y: 'b', z: 1 }, y: 'c', z: ['d'] }, v1 = [{ x: 'e', y: 'f' }, 'g'];
  let v2 = new Base({ x: 'h', y: 'i' }), v3 = 'j', v4 = { x: 'y', y: 'x', m: same };`;

/** Each number decides one choice. After the last, every choice is the first. */
function createWriter(numbers) {
  let index = 0;
  const choose = (list) => list[(numbers[index++] ?? 0) % list.length];
  const write = (templates, depth) => {
    const all = templates.split(/\s+\| /);
    const template = choose(depth < 0 ? all.slice(0, 15) : all);
    const key = choose('xyz');
    return template.replace(/\b[VEKS]\b/g, (word) => {
      if (word === 'E') return `(${write(VALUES, depth - 1)})`;
      if (word === 'K') return template.includes('{ K }') ? key : choose('xyz');
      return word === 'V' ? `v${choose('01234')}` : `'s${index++}'`;
    });
  };
  return write;
}

function writeFile(write, length) {
  const body = Array.from({ length }, () => `try { ${write(STATEMENTS, 1)} } catch { log += 1; }`);
  const end = 'return { v0, v1, v2, v3, v4, log };';
  return `export function f() {\n${START}\n${body.join('\n')}\n${end} }`;
}

// A pruned function has another text, which these programs may compare or cut up.
const realm = createContext();
runInContext(
  `Function.prototype.toString = () => 'function';
  for (const type of [Object, Function, Array, Map, String, Number, Boolean, Error, TypeError])
    for (const one of [type, type.prototype]) Object.freeze(one);`,
  realm,
);

function evaluate(text, read) {
  const code = `'use strict'; ${text.replace('export', '')} ${writeUse(read)}`;
  const results = [];
  try {
    runInContext(`(use) => { ${code} }`, realm)((value) => results.push(JSON.stringify(value)));
  } catch (error) {
    results.push(error.name);
  }
  return results;
}

const writeUse = (read) => `const r = f(); use(r.log); use(${read.replaceAll(/\bv\d/g, 'r.$&')});`;
const writeMain = (read) => `import { f } from 'a'; ${writeUse(read)}`;

function isRefused(read, { text, gaps }) {
  const files = [{ name: 'a.js', text, imports: gaps ? { [PRUNED]: JSON.stringify(gaps) } : {} }];
  try {
    checkEdit(writeMain(read), { imports: { a: 'a.js', [PRUNED]: '' }, files });
    return false;
  } catch (error) {
    expect(error.message, text).toContain('does not carry');
    return true;
  }
}

test('pruning changes no result, and an edit gets the true result or none', async () => {
  const check = (numbers, length) => {
    const write = createWriter(numbers);
    const read = write(READS, 0);
    const edit = write(READS, 0);
    const text = writeFile(write, length);
    const pruned = pruneFiles([
      { name: '', text: writeMain(read), imports: new Map([['a', 'a.js']]) },
      { name: 'a.js', text, imports: new Map() },
    ]).get('a.js');
    const message = `${read} | ${edit}\n${text}\n${pruned.text}`;
    expect(isRefused(read, pruned), message).toBe(false);
    for (const one of isRefused(edit, pruned) ? [read] : [read, edit])
      expect(evaluate(pruned.text, one), message).toEqual(evaluate(text, one));
  };
  const numbers = fc.array(fc.noBias(fc.nat(99_999)), { minLength: 200, maxLength: 200 });
  const property = fc.property(numbers, fc.integer({ min: 1, max: 8 }), check);
  await fc.assert(property, { numRuns: byDepth(200, 10_000) });
});
