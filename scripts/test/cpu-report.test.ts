/** CPU time per test file: what counts, and how it is printed. */
import { expect, it } from 'vitest';
import { formatTimes, readPlaywrightTimes, readVitestTimes } from './cpu-report.ts';
import { sumProcessTree } from './cpu-time.ts';

it('counts running and exited descendants, and no other process', () => {
  const stats = [
    '1 (init) S 0 1 1 0 -1 0 9 9 9 9 7000 0 0 0 20',
    '5 (a) renderer) S 30 1 1 0 -1 0 9 9 9 9 1000 0 0 0 20',
    '20 (node) R 1 1 1 0 -1 0 9 9 9 9 1 2 4 8 20',
    '30 (browser) S 20 1 1 0 -1 0 9 9 9 9 100 0 0 0 20',
  ];
  expect(sumProcessTree(20, stats)).toBe(11.15);
});

it('adds up the browser tests of a file, in groups too', () => {
  const annotations = [{ type: 'slow' }, { type: 'cpu', description: '1.5' }];
  const specs = [{ tests: [{ annotations }] }];
  const suites = [{ title: 'a.test.ts', specs, suites: [{ title: 'group', specs }] }];
  expect(readPlaywrightTimes(JSON.stringify({ suites }))).toEqual({ 'e2e/a.test.ts': 3 });
});

it('prints the most expensive file first, and the total last', () => {
  const report = JSON.stringify({ cpuSeconds: { a: 0.75, b: 2, c: 30 } });
  expect(formatTimes(readVitestTimes(report)).trimEnd().split('\n')).toEqual([
    '     30.00 CPU s  c',
    '      2.00 CPU s  b',
    '      0.75 CPU s  a',
    '     32.75 CPU s  in all',
  ]);
});

it('prints nothing if the runner left no report', () => {
  expect(formatTimes({ ...readVitestTimes(null), ...readPlaywrightTimes('{') })).toBe('');
});
