/** What the test runner prints: progress, flaky tests and the commands that repeat failures. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../tools/command.ts';
import { startProgress } from './progress.ts';
import { listFailedBrowserFiles, listFailedUnitFiles, listFlakyTests } from './reports.ts';
import { formatFailures, formatSummary } from './summary.ts';

const FAILED = {
  name: 'browser tests',
  seconds: 61,
  command: 'npm run test:slow -- --commit 1a2b3c4',
  tally: { passed: 2, failed: 1, skipped: 0 },
  output: '\u001B[1A\u001B[2K[1/3] first\nExpected 1\n',
};

it('lists a test that needed a retry as a defect, and says how to repeat a failure', () => {
  const spec = (title, status) => ({ title, tests: [{ status }] });
  const group = { title: 'a phone', specs: [spec('races', 'flaky')] };
  const report = JSON.stringify({
    suites: [
      { title: 'a.test.ts', specs: [spec('passes', 'expected')], suites: [group] },
      { title: 'b.test.ts', specs: [spec('fails', 'unexpected')] },
    ],
  });
  const found = { flaky: listFlakyTests(report), failedFiles: listFailedBrowserFiles(report) };
  expect(formatSummary([{ ...FAILED, ...found }], 62)).toBe(`
Summary
  browser tests         2 passed, 1 failed (1 min 1 s)

Defects: these browser tests passed only on a retry.
  e2e/a.test.ts: a phone › races

To repeat the failures:
  npm run test:slow -- --commit 1a2b3c4 e2e/b.test.ts

The tests took 1 min 2 s.
2 passed, 1 failed`);
});

it('prints every command with the failures, and keeps the summary within a screen', () => {
  const testResults = Array.from({ length: 50 }, (_, n) => {
    return { name: join(ROOT, `cli/${n}.test.ts`), status: n < 40 ? 'failed' : 'passed' };
  });
  const result = { ...FAILED, failedFiles: listFailedUnitFiles(JSON.stringify({ testResults })) };
  expect(formatFailures(result).match(/1a2b3c4 cli\/\d+\.test\.ts/g)).toHaveLength(40);
  expect(formatSummary([result], 1).split('\n').length).toBeLessThan(24);
});

it('repeats the whole stage if no file failed, and omits the progress from its output', () => {
  expect(formatFailures(FAILED)).toMatch(/^\nExpected 1\n[^]* 1a2b3c4 "browser tests"\n$/);
});

it('logs the progress once for each tenth', () => {
  const lines = [];
  const progress = startProgress('tests', { write: (line) => lines.push(line) });
  for (let done = 1; done <= 50; done++) progress.show(`[${done}/200] a test\n`);
  expect(lines.map((line) => line.split(/\s+/)[1])).toEqual(['running', '10%', '20%']);
});
