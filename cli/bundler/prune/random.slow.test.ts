/** Random files whose objects alias and change each other give the same value when pruned. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { byDepth } from '../../../sim-core/testing/depth.ts';
import { pruneFiles } from './prune.ts';

/** A and B stand for earlier variables, and K and L for keys. Every value is an object. */
const VALUES = `{ x: A, y: B, n: 1 } | { ...A, K: B } | { K: A, ...B } | A | A.K | A.K.L
  | A[pick('K')] | same(A) | A.n ? A : B
  | { x: A, y: B, n: 2, m() { this.K.n++; return this.L; } } | A.m?.() ?? B | make(A)
  | [A, B][1] | Object.assign(A, { K: B }) | Object.assign({}, A) | bump(A) | new Box(A)
  | { x: A, y: bump(B), get n() { return this.x.n; } } | list.pop() ?? A | map.get('K') ?? A | held
  | { x: A, y: B, n: ++count } | { x: A, y: B, n: A.n + count } | Object.values(A)[0] | Box.x
  | { x: A, y: B, m: () => bump(B) } | class { static x = A; static y = B; static n = 4; }
  | { x: A, y: B, m: A.m } | hooks[0]?.() ?? A | Object.create(A) | (A.K = B) | list[0] ?? B
  | [bump(A), B][1]`;

const STATEMENTS = `A.n = 7 | A.K.n++ | A.K = B | A.K.L = B | bump(A) | A.m?.() | list.push(A)
  | map.set('K', A) | held = A | held.n++ | list.forEach(bump) | hooks.push(() => bump(A))
  | hooks.forEach((hook) => hook()) | for (const one of list) one.K = B | delete A.n | count++
  | A.m = function () { return bump(this.K); } | Box.x = A | [A.K] = [B] | if (A.n > 1) B.n = 9
  | A[pick('K')].n++ | A[pick('K')] = B | Object.assign(A, { m: () => bump(B) })
  | globalThis.shared = A | globalThis.shared && bump(shared)`;

const PATTERNS = `V | V | V | V | V | { K: V } | { K: V = B } | { K: _V, ...V }
  | { K: V, L: _V = bump(B) }`;
const RESULTS = ['A.n', 'A.K.n', 'A.K.L.n', 'A.m?.().n', 'Object.keys(A)', 'held.n', 'count'];

const START = `const pick = (key) => key, same = (one) => one;
  const list = [], hooks = [], map = new Map();
  const make = (x) => ({ x, y: x, n: 0, m: () => bump(x) });
  const bump = (one) => (one.n++, one);
  class Box { constructor(x) { this.x = this.y = x; this.n = 5; }
    m() { return bump(this.x); } }
  const v0 = { x: { x: { n: 1 }, y: { n: 2 }, n: 3 }, y: { x: { n: 4 }, n: 6 }, n: 7 };
  const v1 = { x: { n: 8 }, y: { n: 9 }, n: 0 };
  let count = 0, held = v1;`;

const split = (text) => text.split(/\s+\| /);

function writeFile([first, ...lines]) {
  let variables = 2;
  const choose = (list, index) => list[index % list.length];
  const fill = (text, [, , , a, b, k, l]) => {
    const words = {
      A: `v${a % variables}`,
      B: `v${b % variables}`,
      K: 'xy'[k % 2],
      L: 'xy'[l % 2],
    };
    return text.replace(/\b[ABKL]\b/g, (one) => words[one]).replace(/V\b/g, `v${variables}`);
  };
  const body = lines.map((line) => {
    if (line[0] % 5 < 2) return `${fill(choose(split(STATEMENTS), line[1]), line)};`;
    const text = fill(
      `const ${choose(split(PATTERNS), line[2])} = ${choose(split(VALUES), line[1])};`,
      line,
    );
    variables++;
    return text;
  });
  return [START, ...body, `export const n = ${fill(choose(RESULTS, first[1]), first)};`].join('\n');
}

function evaluate(text) {
  delete globalThis.shared;
  try {
    return { n: new Function(`'use strict';${text.replace('export const n =', 'return')}`)() };
  } catch {
    return null;
  }
}

test('pruning never changes the value that a protocol reads', async () => {
  const line = fc.array(fc.noBias(fc.nat(9999)), { minLength: 7, maxLength: 7 });
  const main = {
    name: '',
    text: `import { n } from 'a'; use(n);`,
    imports: new Map([['a', 'a.js']]),
  };
  const check = (lines) => {
    const text = writeFile(lines);
    const expected = evaluate(text);
    fc.pre(expected !== null);
    const pruned = pruneFiles([main, { name: 'a.js', text, imports: new Map() }]).get('a.js').text;
    expect(evaluate(pruned), `${text}\n${pruned}`).toEqual(expected);
  };
  await fc.assert(
    fc.property(fc.array(line, { minLength: 2, maxLength: 10, size: 'max' }), check),
    {
      numRuns: byDepth(200, 10_000),
    },
  );
});
