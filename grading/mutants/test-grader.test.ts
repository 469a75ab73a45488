/** Mutants and their reasons, with a grader that only reads the source. */
import { expect, test } from 'vitest';
import { listMutants } from './mutate.ts';
import { listProblems } from './report.ts';
import { testGrader } from './test-grader.ts';

const mark = (code) => `const before = 1;\n// BEGIN SOLUTION\n${code}\n// END SOLUTION\nafter();`;
const mutate = (code) =>
  listMutants(mark(code), [{ begin: 1, end: 2 + code.split('\n').length }]).map(({ to }) => to);

test.each([
  ['const a = b <= c;', ['b < c', 'b >= c', 'true', 'false']],
  ['const a = b && !c;', ['b || !c', 'b', '!c', 'c']],
  ['a = b;', [';', 'a ??= b']],
  ['if (a) return;', ['(true)', '(false)', ';']],
  ['const a: 1 | 2 = Math.max(b, c);', ['Math.min(b, c)', 'b', 'c']],
  ['const a = b.filter(c);', ['b']],
  ["const a = b ? 'x' : 'y';", ["'x'", "'y'", "'y'", "'x'"]],
  ['while (a) b--;', ['if (a) b--;', ';', 'b++']],
  ['const a = [0, true];', ['1', '(-1)', 'false']],
])('mutates %s', (code, expected) => expect(mutate(code)).toEqual(expected));

test('a mutant keeps the numbers of the lines', () => {
  const [{ source }] = listMutants(mark('call(\n  a,\n);'), [{ begin: 1, end: 5 }]);
  expect(source).toBe(mark(';\n\n'));
});

async function report(code, passes) {
  const gradeAll = async (tasks) =>
    tasks.map(({ source }) => ({ mark: passes.test(source) ? 'right' : 'wrong', sentence: 'No.' }));
  return (await testGrader({ id: '' }, mark(code), gradeAll)).value;
}

test('a reason belongs to the next line that has its mutant', async () => {
  const code = '// SURVIVOR `a < b`: They\n//   differ.\nlet x = a <= b;\nlet y = a <= b;';
  const found = await report(code, /x = a <=? b;\nlet y = a <=? b/);
  expect(found.survivors).toMatchObject([
    { line: 5, to: 'a < b', reason: 'They differ.' },
    { line: 6, to: 'a < b', reason: null },
  ]);
  expect(listProblems(found)).toEqual([expect.stringMatching(/^1 survivor has no reason/)]);
});

test.each([
  ['let x = true;', /never/, /solution does not pass/],
  ['let x = true;', /true|Your code/, /starter passes/],
  ['// SURVIVOR `false`: No.\nlet x = true;', /true/, /comment in line 3 names no survivor/],
  ['let x;', /x;/, /no code that can be mutated/],
])('reports a problem of %s', async (code, passes, problem) => {
  expect(listProblems(await report(code, passes))).toEqual([expect.stringMatching(problem)]);
});

test('needs a marked solution', async () => {
  expect((await testGrader({ id: '' }, 'let x;', null)).error).toMatch(/BEGIN SOLUTION/);
});
