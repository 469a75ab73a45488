/** The stages of the two test tiers, in order. No stage has a time limit. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findBrowser, findOrInstallFirefox } from '../browser.ts';
import { runCommand, tool, type ToolCommand } from '../command.ts';
import { findOrInstallGo } from '../go.ts';
import { readPlaywrightTimes, readVitestTimes, type FileTimes } from './cpu-report.ts';
import { ONE_FAILED, countCheck, countPlaywright, countVitest, type TestCounts } from './tally.ts';

export interface Tier {
  readonly name: 'quick' | 'slow';
  readonly stages: readonly Stage[];
}

export interface Stage {
  readonly name: string;
  /** Static checks only read files and use about one core each, so they all start at once. */
  readonly isStatic?: true;
  run(): Promise<Outcome>;
}

export interface Outcome {
  readonly tally: TestCounts;
  /** Shown in full if something failed. */
  readonly output: string;
  /** Always shown. */
  readonly sentence?: string;
  readonly times?: FileTimes;
}

/** Tests of the CLI start five times as fast with an up-to-date build. */
const BUILD = check('build', { program: process.execPath, args: ['scripts/prepare.js'] });

export const TIERS: readonly Tier[] = [
  {
    name: 'quick',
    stages: [
      // This project has no host types. Each project checks the engine again, so there are few.
      staticCheck('types of the engine', checkTypes('scenarios')),
      staticCheck('types of examples', checkTypes('examples')),
      staticCheck('types of the rest', checkTypes('.')),
      staticCheck('lint', tool('oxlint', '--deny-warnings')),
      staticCheck('format', tool('oxfmt', '--check')),
      staticCheck('unused code', tool('knip', '--no-progress')),
      BUILD,
      { name: 'unit tests', run: () => runVitest('--project=quick*') },
      { name: 'browser smoke tests', run: () => runBrowserTests('--grep=@smoke') },
    ],
  },
  {
    name: 'slow',
    stages: [
      BUILD,
      { name: 'slow unit tests', run: runSlowUnitTests },
      staticCheck('test-only code', tool('knip', '--no-progress', '--production')),
      { name: 'other browser tests', run: runOtherBrowserTests },
    ],
  },
];

/**
 * The projects are checked side by side, so more threads would only repeat each other's work. The
 * compiler is a Go program, and frees little until it exits, so it collects garbage less often.
 */
function checkTypes(project: string): ToolCommand {
  return { ...tool('tsc', '-p', project, '--singleThreaded'), env: { GOGC: '300' } };
}

function staticCheck(name: string, command: ToolCommand): Stage {
  return { ...check(name, command), isStatic: true };
}

function check(name: string, command: ToolCommand): Stage {
  return {
    name,
    async run() {
      const result = await runCommand(command);
      return { tally: countCheck(result), output: result.output };
    },
  };
}

/** The tests of the benchmark, the soak and `test:engines` start browsers. Others need Go. */
async function runSlowUnitTests(): Promise<Outcome> {
  const { path } = await findBrowser();
  await findOrInstallFirefox();
  await findOrInstallGo();
  return runVitest('--project=slow*', path === null ? {} : { LIGHTCONE_BROWSER: path });
}

async function runVitest(projects: string, env: Record<string, string> = {}): Promise<Outcome> {
  return withReportFile(async (file) => {
    const reporter = '--reporter=./scripts/test/cpu-reporter.ts';
    const reports = ['--reporter=minimal', reporter, `--outputFile.json=${file}`];
    const vitest = tool('vitest', 'run', projects, '--no-color', '--update=none', ...reports);
    const result = await runCommand({ ...vitest, env });
    const report = readIfExists(file);
    return {
      tally: countVitest(result, report),
      times: readVitestTimes(report),
      output: result.output,
      sentence: extractMeasurements(result.output),
    };
  });
}

/** Extracts measurements, which are shown even on success. Tests print them as `Label: numbers`. */
function extractMeasurements(output: string): string {
  const frame = /^\s*(?:RUN|Test Files|Tests|Start at|Duration|JSON report)\b/;
  const lines = output.split('\n').filter((line) => line.trim() !== '' && !frame.test(line));
  return lines.filter((line) => /^(?!\w*Error)[A-Z][^:]*: .*\d/.test(line)).join('\n');
}

/** Without Firefox, the tests that need it fail, and the others still run. */
async function runOtherBrowserTests(): Promise<Outcome> {
  const firefox = await findOrInstallFirefox();
  const outcome = await runBrowserTests('--grep-invert=@smoke');
  return { ...outcome, sentence: `${outcome.sentence}\n${firefox.sentence}` };
}

async function runBrowserTests(...filters: readonly string[]): Promise<Outcome> {
  const browser = await findBrowser();
  if (browser.path === null) return { tally: ONE_FAILED, output: '', sentence: browser.sentence };
  const LIGHTCONE_BROWSER = browser.path;
  return withReportFile(async (file) => {
    const env = { LIGHTCONE_BROWSER, PLAYWRIGHT_JSON_OUTPUT_NAME: file };
    const playwright = tool('playwright', 'test', '--reporter=dot,json', ...filters);
    const result = await runCommand({ ...playwright, env });
    const report = readIfExists(file);
    return {
      tally: countPlaywright(result, report),
      times: readPlaywrightTimes(report),
      output: result.output,
      sentence: browser.sentence,
    };
  });
}

/**
 * Gives the task a temporary file for its report. On stdout, the report would be mixed with test
 * output.
 */
async function withReportFile<T>(task: (file: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-test-'));
  try {
    return await task(join(folder, 'report.json'));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function readIfExists(file: string): string | null {
  return existsSync(file) ? readFileSync(file, 'utf8') : null;
}
