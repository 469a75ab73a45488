/** `npm run mutants` gives each mutant its verdict, whatever happened to the one before it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findFalseCatches, tryMutant } from './mutants/trial.ts';
import { linkPackages, withTemporaryFolder } from './tools/source-copy.ts';
import { runNpmScript } from './testing/npm-script.ts';

const DIGITS = 'const LONG_DIGITS = 16;';
const EDITS = {
  outdated: ['no such text', ''],
  malformed: [DIGITS, 'const = ;'],
  wrong: [DIGITS, 'const LONG_DIGITS = 99;'],
  equivalent: [DIGITS, 'const LONG_DIGITS = 15;'],
};

test('reports broken, caught and surviving mutants in one run', async () => {
  const module = 'sim-core/formats/imports/json-documents';
  const entries = Object.entries(EDITS).map(
    ([name, [find, replace]]) =>
      `mutant ${name}\ntest ${module}.test.ts\nfile ${module}.ts\n-${find}\n+${replace}\n`,
  );
  const { code, output } = await withTemporaryFolder((folder) => {
    writeFileSync(join(folder, 'list.txt'), entries.join('\n'));
    return runNpmScript('mutants', '--list', join(folder, 'list.txt'));
  });
  expect(output).toContain('outdated: BROKEN, found 0 times');
  expect(output).toContain('malformed: BROKEN, Vitest failed outside any test');
  expect(output).toContain('wrong: caught by “');
  expect(output).toContain('equivalent: SURVIVED\n1 caught, 1 survived, 2 broken\n');
  expect(code).toBe(1);
});

test('a catch counts only if its test runs and passes without the mutant', async () => {
  const tests = ['passes (1+1)', 'fails', 'is gone'].map((name) => ({
    file: FILE,
    name,
    hasPassed: false,
  }));
  const reasons = await withProject((root) => findFalseCatches({ root, limitSeconds: 600 }, tests));
  expect([...reasons.values()]).toEqual([
    'without the mutant, “fails” fails too',
    'without the mutant, “is gone” does not run',
  ]);
});

test('a mutant with an endless loop is stopped', async () => {
  const mutant = { tests: [FILE], edits: [{ file: FILE, find: 'return;', replace: 'for (;;);' }] };
  expect(await withProject((root) => tryMutant({ root, limitSeconds: 2 }, mutant))).toMatchObject({
    error: 'the tests did not end within 2 s',
  });
});

const FILE = 'sample.test.js';
const SOURCE = `import { test } from 'vitest';
test('passes (1+1)', () => { return; });
test('fails', () => { throw new Error(); });`;

function withProject<T>(work: (root: string) => Promise<T>): Promise<T> {
  return withTemporaryFolder((root) => {
    linkPackages(root);
    writeFileSync(join(root, FILE), SOURCE);
    return work(root);
  });
}
