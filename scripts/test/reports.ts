/** The failed files and the flaky tests in the JSON reports of Vitest and Playwright. */
import { relative, sep } from 'node:path';
import { ROOT } from '../tools/command.ts';
import { parseReport, type VitestReport } from './tally.ts';

export interface BrowserTest {
  readonly file: string;
  readonly title: string;
  readonly status: 'expected' | 'unexpected' | 'flaky' | 'skipped';
  readonly annotations: readonly { readonly type: string; readonly description?: string }[];
}

interface Suite {
  readonly title: string;
  readonly suites?: readonly Suite[];
  readonly specs: readonly {
    readonly title: string;
    readonly tests: readonly Pick<BrowserTest, 'status' | 'annotations'>[];
  }[];
}

export function listFailedUnitFiles(report: string | null): string[] {
  return (parseReport<VitestReport>(report)?.testResults ?? [])
    .filter(({ status }) => status === 'failed')
    .map(({ name }) => relative(ROOT, name).replaceAll(sep, '/'));
}

export function listFailedBrowserFiles(report: string | null): string[] {
  const failed = listBrowserTests(report).filter(({ status }) => status === 'unexpected');
  return [...new Set(failed.map(({ file }) => file))];
}

export function listFlakyTests(report: string | null): string[] {
  return listBrowserTests(report)
    .filter(({ status }) => status === 'flaky')
    .map(({ file, title }) => `${file}: ${title}`);
}

/** The outermost suites are the files. */
export function listBrowserTests(report: string | null): BrowserTest[] {
  const files = parseReport<Suite>(report)?.suites ?? [];
  return files.flatMap((suite) => listSuite(suite, `e2e/${suite.title}`, ''));
}

function listSuite({ specs, suites = [] }: Suite, file: string, groups: string): BrowserTest[] {
  return [
    ...specs.flatMap(({ title, tests }) =>
      tests.map((test) => ({ ...test, file, title: groups + title })),
    ),
    ...suites.flatMap((suite) => listSuite(suite, file, `${groups}${suite.title} › `)),
  ];
}
