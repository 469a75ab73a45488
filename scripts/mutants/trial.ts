/** Trials of mutants. A test catches a mutant if it fails with the mutant and passes without. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { applyEdit, type Mutant } from './list.ts';
import { runTests, type TestResult, type TestSetup } from './run-tests.ts';

/** Keeps a command line below the 32,767 characters that Windows allows. */
const TESTS_PER_RUN = 100;

/** Plants a mutant, and removes it again. Returns the first test that fails, or null. */
export async function tryMutant(
  setup: TestSetup,
  { edits, tests, sweep }: Pick<Mutant, 'edits' | 'tests' | 'sweep'>,
): Promise<Result<TestResult | null>> {
  const originals = new Map<string, string>();
  try {
    for (const edit of edits) {
      const path = join(setup.root, edit.file);
      const source = readFileSync(path, 'utf8');
      if (!originals.has(path)) originals.set(path, source);
      writeFileSync(path, applyEdit(source, edit));
    }
    return await findFailingTest(setup, tests, sweep);
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  } finally {
    for (const [path, source] of originals) writeFileSync(path, source);
  }
}

/** Runs only these tests, without a mutant. Returns the reason for each that does not pass. */
export async function findFalseCatches(
  setup: TestSetup,
  catches: readonly TestResult[],
): Promise<Map<TestResult, string>> {
  const reasons = new Map<TestResult, string>();
  for (let first = 0; first < catches.length; first += TESTS_PER_RUN) {
    const tests = catches.slice(first, first + TESTS_PER_RUN);
    const files = new Set(tests.map(({ file }) => file));
    const names = tests.map(({ name }) => name.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
    const ran = await runTests({ ...setup, limitSeconds: setup.limitSeconds * files.size }, [
      ...files,
      `--testNamePattern=^(?:${names.join('|')})$`,
    ]);
    for (const test of tests) {
      const reason = ran.ok ? describeFailure(test, ran.value) : ran.error;
      if (reason !== null) reasons.set(test, `without the mutant, ${reason}`);
    }
  }
  return reasons;
}

function describeFailure({ file, name }: TestResult, ran: readonly TestResult[]): string | null {
  const same = ran.filter((test) => test.file === file && test.name === name);
  if (same.length === 0) return `“${name}” does not run`;
  return same.every(({ hasPassed }) => hasPassed) ? null : `“${name}” fails too`;
}

/** Runs the files of the slow tier only if those of the quick tier pass, and the sweeps last. */
async function findFailingTest(
  setup: TestSetup,
  files: readonly string[],
  sweep: string | undefined,
): Promise<Result<TestResult | null>> {
  const tiers = [false, true].map((isSlow) =>
    files.filter((file) => file.includes('.slow.') === isSlow),
  );
  if (sweep !== undefined) tiers.push(['/sweep.slow.test.ts', `--testNamePattern=${sweep}`]);
  for (const tier of tiers) {
    if (tier.length === 0) continue;
    const ran = await runTests(setup, [...tier, '--bail=1', '--maxWorkers=1']);
    if (!ran.ok) return ran;
    const failed = ran.value.find(({ hasPassed }) => !hasPassed);
    if (failed) return ok(failed);
  }
  return ok(null);
}
