/** Counting of test reports, especially when a runner fails without naming a test. */
import { describe, expect, it } from 'vitest';
import { add, formatCounts, NONE, countCheck, countPlaywright, countVitest } from './tally.ts';

const success = { code: 0 };
const failure = { code: 1 };

describe('a check', () => {
  it('counts as one', () => {
    expect(formatCounts(countCheck(success))).toBe('1 passed, 0 failed');
    expect(formatCounts(countCheck(failure))).toBe('0 passed, 1 failed');
  });

  it('fails if it was killed', () => {
    expect(countCheck({ code: null }).failed).toBe(1);
  });
});

describe("Vitest's report", () => {
  const report = (numbers: object, testResults: object[] = []) =>
    JSON.stringify({
      numPassedTests: 0,
      numFailedTests: 0,
      numPendingTests: 0,
      numTodoTests: 0,
      testResults,
      ...numbers,
    });

  it('counts each test', () => {
    const text = report({ numPassedTests: 7, numFailedTests: 2 });
    expect(formatCounts(countVitest(failure, text))).toBe('7 passed, 2 failed');
  });

  it('counts skipped tests', () => {
    const text = report({ numPassedTests: 7, numPendingTests: 1, numTodoTests: 1 });
    expect(formatCounts(countVitest(success, text))).toBe('7 passed, 0 failed, 2 skipped');
  });

  it('counts a file that does not load as one failed', () => {
    const broken = { status: 'failed', assertionResults: [] };
    const text = report({ numPassedTests: 3 }, [broken]);
    expect(formatCounts(countVitest(failure, text))).toBe('3 passed, 1 failed');
  });

  it('does not count a failed test twice for its file', () => {
    const file = { status: 'failed', assertionResults: [{ status: 'failed' }] };
    expect(countVitest(failure, report({ numFailedTests: 1 }, [file])).failed).toBe(1);
  });
});

describe("Playwright's report", () => {
  const report = (stats: object) =>
    JSON.stringify({ stats: { expected: 0, unexpected: 0, flaky: 0, skipped: 0, ...stats } });

  it('counts each test, and a flaky one as passed', () => {
    const text = report({ expected: 5, unexpected: 1, flaky: 1, skipped: 1 });
    expect(formatCounts(countPlaywright(failure, text))).toBe('6 passed, 1 failed, 1 skipped');
  });
});

describe('a runner that crashes', () => {
  it.each([
    ['without a report', null],
    ['in the middle of its report', '{"stats": {'],
  ])('%s counts as one failure', (_, text) => {
    expect(formatCounts(countVitest(failure, text))).toBe('0 passed, 1 failed');
    expect(formatCounts(countPlaywright(failure, text))).toBe('0 passed, 1 failed');
  });

  it('fails even with exit code 0', () => {
    expect(countVitest(success, null).failed).toBe(1);
  });

  it('fails even if its report has no failures', () => {
    const text = JSON.stringify({ stats: { expected: 9, unexpected: 0, flaky: 0, skipped: 0 } });
    expect(formatCounts(countPlaywright(failure, text))).toBe('9 passed, 1 failed');
  });
});

it('counts add up', () => {
  const some = { passed: 1, failed: 2, skipped: 3 };
  expect(add(add(NONE, some), some)).toEqual({ passed: 2, failed: 4, skipped: 6 });
});
