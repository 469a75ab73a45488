/** CPU time per test file, read from the reports of Vitest and Playwright. */
import { parseReport } from './tally.ts';

/** CPU seconds by path. */
export type FileTimes = Readonly<Record<string, number>>;

export function readVitestTimes(report: string | null): FileTimes {
  return parseReport<{ readonly cpuSeconds: FileTimes }>(report)?.cpuSeconds ?? {};
}

/** Each browser test has a `cpu` annotation. The outermost suites are the files. */
export function readPlaywrightTimes(report: string | null): FileTimes {
  const files = parseReport<Suite>(report)?.suites ?? [];
  return Object.fromEntries(files.map((file) => [`e2e/${file.title}`, sumSuite(file)]));
}

/** Lists the files, the most expensive first. Those below `minimum` seconds share one line. */
export function formatTimes(times: FileTimes, minimum: number): string {
  const files = Object.entries(times).toSorted(([, a], [, b]) => b - a);
  const rows = files.filter(([, seconds]) => seconds >= minimum);
  const rest = files.slice(rows.length).map(([, seconds]) => seconds);
  if (rest.length > 0) rows.push([`${rest.length} more (add “cpu” to list them)`, sum(rest)]);
  if (files.length > 0) rows.push(['in all', sum(Object.values(times))]);
  return rows.map(([name, time]) => `${time.toFixed(2).padStart(10)} CPU s  ${name}\n`).join('');
}

interface Suite {
  readonly title: string;
  readonly suites?: readonly Suite[];
  readonly specs: readonly { readonly tests: readonly BrowserTest[] }[];
}

interface BrowserTest {
  readonly annotations: readonly { readonly type: string; readonly description?: string }[];
}

function sumSuite({ specs, suites = [] }: Suite): number {
  const own = specs
    .flatMap(({ tests }) => tests)
    .flatMap(({ annotations }) => annotations)
    .filter(({ type }) => type === 'cpu')
    .map(({ description }) => Number(description));
  return sum([...own, ...suites.map(sumSuite)]);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((a, b) => a + b, 0);
}
