/** Every mutant must still apply to the current sources. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readMutants } from './list.ts';

const MUTANTS = readMutants();

it('each mutant matches its file exactly once', () => {
  const lost = MUTANTS.flatMap(({ name, edits }) =>
    edits
      .filter(({ file, find }) => readFileSync(file, 'utf8').split(find).length !== 2)
      .map(({ file }) => `${name}: ${file}`),
  );
  expect(lost).toEqual([]);
});

it('each mutant changes something, and names tests that exist', () => {
  expect(MUTANTS.length).toBeGreaterThan(400);
  expect(
    MUTANTS.filter(({ edits, tests, sweep }) => !edits.length || !(tests.length || sweep)),
  ).toEqual([]);
  expect(MUTANTS.flatMap(({ tests }) => tests).filter((test) => !existsSync(test))).toEqual([]);
});
