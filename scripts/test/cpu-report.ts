/** CPU time per test file, read from the reports of Vitest and Playwright. */
import { listBrowserTests } from './reports.ts';
import { parseReport } from './tally.ts';

/** CPU seconds by path. */
export type FileTimes = Readonly<Record<string, number>>;

export function readVitestTimes(report: string | null): FileTimes {
  return parseReport<{ readonly cpuSeconds: FileTimes }>(report)?.cpuSeconds ?? {};
}

/** Each browser test has a `cpu` annotation. */
export function readPlaywrightTimes(report: string | null): FileTimes {
  const times: Record<string, number> = {};
  for (const { file, annotations } of listBrowserTests(report)) {
    const seconds = annotations.find(({ type }) => type === 'cpu')?.description ?? 0;
    times[file] = (times[file] ?? 0) + Number(seconds);
  }
  return times;
}

/** Lists the files, the most expensive first. */
export function formatTimes(times: FileTimes): string {
  const rows = Object.entries(times).toSorted(([, a], [, b]) => b - a);
  if (rows.length > 0) rows.push(['in all', rows.reduce((sum, [, seconds]) => sum + seconds, 0)]);
  return rows.map(([name, time]) => `${time.toFixed(2).padStart(10)} CPU s  ${name}\n`).join('');
}
