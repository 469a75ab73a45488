/** One run of Vitest in a copy of the sources. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { JsonTestResults } from 'vitest/node';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { DEPTH } from '../../sim-core/testing/depth.ts';
import { runCommand, tool } from '../tools/command.ts';

export interface TestSetup {
  /** The folder of the copy. */
  readonly root: string;
  /** Vitest's own timeout cannot end an endless loop, so the process has a time limit. */
  readonly limitSeconds: number;
  /** A value of `LIGHTCONE_DEPTH`. Defaults to the share of the present commit. */
  readonly depth?: string;
}

export interface TestResult {
  readonly file: string;
  readonly name: string;
  readonly hasPassed: boolean;
}

/**
 * Returns the tests that ran. It is an error if Vitest fails although no test does, as it does for
 * a syntax error.
 */
export async function runTests(
  { root, limitSeconds, depth = DEPTH }: TestSetup,
  args: readonly string[],
): Promise<Result<TestResult[]>> {
  const report = join(root, '.cache/report.json');
  rmSync(report, { force: true });
  const options = [
    '--reporter=json',
    `--outputFile.json=${report}`,
    // By default both caches are in `node_modules`, which the copy shares with the working tree.
    `--fsModuleCachePath=${join(root, '.cache/modules')}`,
    '--no-cache',
  ];
  const { code, output, late } = await runCommand({
    ...tool('vitest', 'run', ...args, ...options),
    // The copy has no commit of its own.
    env: { CI: 'true', LIGHTCONE_DEPTH: depth },
    cwd: root,
    limitSeconds,
  });
  if (late) return err(`the tests did not end within ${limitSeconds} s`);
  if (!existsSync(report)) return err(`Vitest wrote no report: ${output.trim()}`);
  const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as JsonTestResults;
  const tests = testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status === 'passed' || status === 'failed')
      .map(({ status, ancestorTitles, title }) => {
        // This is the name that `--testNamePattern` matches.
        const fullName = [...ancestorTitles, title].join(' > ');
        return { file: relative(root, name), name: fullName, hasPassed: status === 'passed' };
      }),
  );
  if (code === 0 || tests.some(({ hasPassed }) => !hasPassed)) return ok(tests);
  const reason = testResults.find(({ message }) => message !== '')?.message ?? output.trim();
  return err(`Vitest failed outside any test: ${reason}`);
}
