/** A temporary copy of the sources, in which mutants are applied and undone one at a time. */
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { runCommand, tool } from '../command.ts';
import { applyEdit, type Edit, type Mutant } from './list.ts';

/** The files that the tests need. */
const COPIED = [
  'sim-core',
  'scenarios',
  'app',
  'cli',
  'quickjs',
  'examples',
  'scripts',
  'package.json',
  'tsconfig.base.json',
  'vitest.config.ts',
];

export interface MutantCopy {
  /**
   * Returns the first test that catches the mutant, or null. Throws if the mutant no longer
   * applies, or if the tests already fail on the unchanged sources.
   */
  caught(mutant: Mutant): Promise<string | null>;
  remove(): void;
}

export function createMutantCopy(): MutantCopy {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-mutants-'));
  for (const path of COPIED) cpSync(path, join(folder, path), { recursive: true });
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
  /** Test files that are known to pass without a mutant. */
  const passing = new Set<string>();
  return {
    async caught(mutant) {
      const untried = mutant.tests.filter((test) => !passing.has(test));
      if (untried.length > 0) {
        const failed = await findFailingTest(folder, untried);
        if (failed !== null) throw new Error(`fails without a mutant: ${failed}`);
        for (const test of untried) passing.add(test);
      }
      const undo = applyEdits(folder, mutant.edits);
      try {
        return await findFailingTest(folder, mutant.tests);
      } finally {
        undo();
      }
    },
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}

/** Makes the edits, and returns a function that undoes them. */
function applyEdits(folder: string, edits: readonly Edit[]): () => void {
  const before = new Map<string, string>();
  for (const edit of edits) {
    const path = join(folder, edit.file);
    const source = readFileSync(path, 'utf8');
    if (!before.has(path)) before.set(path, source);
    writeFileSync(path, applyEdit(source, edit));
  }
  return () => before.forEach((source, path) => writeFileSync(path, source));
}

interface Report {
  readonly testResults: readonly {
    readonly message: string;
    readonly assertionResults: readonly { readonly status: string; readonly fullName: string }[];
  }[];
}

async function findFailingTest(folder: string, tests: readonly string[]): Promise<string | null> {
  const file = join(folder, 'report.json');
  rmSync(file, { force: true });
  const reports = ['--reporter=json', `--outputFile.json=${file}`];
  const vitest = tool('vitest', 'run', '--root', folder, ...reports, ...tests);
  await runCommand({ ...vitest, env: { CI: 'true' } });
  const { testResults } = JSON.parse(readFileSync(file, 'utf8')) as Report;
  const testCases = testResults.flatMap((result) => result.assertionResults);
  if (testCases.length === 0)
    throw new Error(`no test ran: ${testResults[0]?.message ?? tests.join()}`);
  return testCases.find(({ status }) => status === 'failed')?.fullName ?? null;
}
