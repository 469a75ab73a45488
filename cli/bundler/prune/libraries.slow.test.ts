/** Real libraries, imported as if they were the user's own files, work the same when pruned. */
import { buildSync, transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { chooseShare } from '../../../sim-core/testing/depth.ts';
import { pruneFiles } from './prune.ts';

function evaluate(text, value) {
  const module = { exports: {} };
  new Function('module', transformSync(text, { format: 'cjs' }).code)(module);
  return new Function('L', `return ${value}`)(module.exports);
}

test.each(
  chooseShare('libraries', [
    ['d3-array', '[L.quantile([1, 5, 3], 0.4), L.rollups([1, 1, 2], (a) => a.length, (a) => a)]'],
    ['d3-scale', `[L.scaleLinear([0, 10], ['red', 'blue'])(3), L.scaleLog().ticks(3)]`],
    ['jsonc-parser', `L.applyEdits('{"a":1}', L.modify('{"a":1}', ['b'], L.parse('[2]'), {}))`],
    ['fflate', '[...L.inflateSync(L.deflateSync(new Uint8Array([1, 2, 3, 3, 3, 3])))]'],
    ['zod/mini', '[L.safeParse(L.object({ a: L.string() }), { a: 1 }).error.issues[0].code]'],
    ['@lezer/javascript', `L.parser.parse('let a = 1').toString()`],
    ['fast-check', 'L.sample(L.array(L.nat(9)), { seed: 1, numRuns: 3 })'],
    [
      'xstate',
      `L.createActor(L.createMachine({ initial: 'a', states: { a: {} } })).getSnapshot().value`,
    ],
  ]),
)('%s', (name, value) => {
  const stdin = { contents: `export * from '${name}';`, resolveDir: import.meta.dirname };
  const { text } = buildSync({ stdin, bundle: true, format: 'esm', write: false }).outputFiles[0];
  const pruned = pruneFiles([
    { name: '', text: `import * as L from 'a'; use(${value});`, imports: new Map([['a', 'a.js']]) },
    { name: 'a.js', text, imports: new Map() },
  ]).get('a.js').text;
  expect(pruned.length).toBeLessThan(text.length);
  expect(evaluate(pruned, value)).toEqual(evaluate(text, value));
});
