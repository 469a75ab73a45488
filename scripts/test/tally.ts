/** Counts of passed, failed and skipped tests, parsed from test runner reports. */
import type { CommandResult } from '../tools/command.ts';

export interface TestCounts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

export const NONE: TestCounts = { passed: 0, failed: 0, skipped: 0 };
const ONE_PASSED: TestCounts = { ...NONE, passed: 1 };
export const ONE_FAILED: TestCounts = { ...NONE, failed: 1 };

export function add(a: TestCounts, b: TestCounts): TestCounts {
  return {
    passed: a.passed + b.passed,
    failed: a.failed + b.failed,
    skipped: a.skipped + b.skipped,
  };
}

/** Formats counts as `12 passed, 1 failed`. Skipped tests are mentioned only if there are any. */
export function formatCounts({ passed, failed, skipped }: TestCounts): string {
  const text = `${passed} passed, ${failed} failed`;
  return skipped === 0 ? text : `${text}, ${skipped} skipped`;
}

/** Counts a command as a single check. */
export function countCheck({ code }: Pick<CommandResult, 'code'>): TestCounts {
  return code === 0 ? ONE_PASSED : ONE_FAILED;
}

/** Parses Vitest's report, which has one entry per file, each with one entry per test. */
export function countVitest(
  result: Pick<CommandResult, 'code'>,
  report: string | null,
): TestCounts {
  const parsed = parseReport<VitestReport>(report);
  if (!parsed) return ONE_FAILED;
  return withExitCode(result, {
    passed: parsed.numPassedTests,
    // A file that fails to load has no tests, but counts as a failure.
    failed: parsed.numFailedTests + parsed.testResults.filter(hasFailedToLoad).length,
    skipped: parsed.numPendingTests + parsed.numTodoTests,
  });
}

/** Parses Playwright's report. A test that passed on a retry counts, and the summary lists it. */
export function countPlaywright(
  result: Pick<CommandResult, 'code'>,
  report: string | null,
): TestCounts {
  const parsed = parseReport<PlaywrightReport>(report);
  if (!parsed) return ONE_FAILED;
  const { expected, unexpected, flaky, skipped } = parsed.stats;
  return withExitCode(result, { passed: expected + flaky, failed: unexpected, skipped });
}

export interface VitestReport {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly numPendingTests: number;
  readonly numTodoTests: number;
  readonly testResults: readonly VitestFile[];
}

interface VitestFile {
  readonly name: string;
  readonly status: string;
  readonly assertionResults: readonly { readonly status: string }[];
}

interface PlaywrightReport {
  readonly stats: {
    readonly expected: number;
    readonly unexpected: number;
    readonly flaky: number;
    readonly skipped: number;
  };
}

function hasFailedToLoad({ status, assertionResults }: VitestFile): boolean {
  return status === 'failed' && assertionResults.every((test) => test.status !== 'failed');
}

/**
 * Counts one failure if the runner failed without naming a test (it was killed, or ran nothing).
 */
function withExitCode({ code }: Pick<CommandResult, 'code'>, tally: TestCounts): TestCounts {
  return code !== 0 && tally.failed === 0 ? { ...tally, failed: 1 } : tally;
}

export function parseReport<Report>(report: string | null): Report | null {
  if (report === null) return null;
  try {
    return JSON.parse(report) as Report;
  } catch {
    return null; // The runner was killed while writing its report.
  }
}
