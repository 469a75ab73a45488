/** The stages of the test tiers, in order. No stage has a time limit. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findBrowser, findOrInstallFirefox } from '../tools/browser.ts';
import { runCommand, tool, type ToolCommand } from '../tools/command.ts';
import { findOrInstallGo } from '../tools/go.ts';
import { readPlaywrightTimes, readVitestTimes, type FileTimes } from './cpu-report.ts';
import { listFailedBrowserFiles, listFailedUnitFiles, listFlakyTests } from './reports.ts';
import { ONE_FAILED, countCheck, countPlaywright, countVitest, type TestCounts } from './tally.ts';

export interface Tier {
  readonly name: 'quick' | 'slow' | 'deep';
  readonly stages: readonly Stage[];
}

export interface Stage {
  readonly name: string;
  /** Static checks only read files and use about one core each, so they all start at once. */
  readonly isStatic?: true;
  /** Matches the paths of the stage's test files. */
  readonly pattern?: RegExp;
  /** The files to run, if not all. */
  readonly files?: readonly string[];
  run(options: StageOptions): Promise<Outcome>;
}

interface StageOptions {
  /** Empty for all files. */
  readonly files: readonly string[];
  readonly shard: string | undefined;
  readonly onOutput: ToolCommand['onOutput'];
}

export interface Outcome {
  readonly tally: TestCounts;
  /** Shown in full if something failed. */
  readonly output: string;
  /** Always shown. */
  readonly sentence?: string;
  readonly times?: FileTimes;
  readonly failedFiles?: readonly string[];
  /** The tests that passed only on a retry. */
  readonly flaky?: readonly string[];
}

/** Tests of the CLI start five times as fast with an up-to-date build. */
const BUILD = check('build', { program: process.execPath, args: ['scripts/prepare.js'] });

const SLOW_UNIT_FILES = /^(?!e2e\/).*\.slow\./;
const OTHER_BROWSER_FILES = /^e2e\/(?!smoke\.)/;

export const TIERS: Readonly<Record<Tier['name'], Tier>> = {
  quick: {
    name: 'quick',
    stages: [
      staticCheck('lint', tool('oxlint', '--deny-warnings')),
      BUILD,
      {
        name: 'unit tests',
        pattern: /^(?!e2e\/|.*\.slow\.)/,
        run: (options) => runVitest('quick', options),
      },
      // It runs beside the unit tests, so that no core waits for it.
      staticCheck('types', checkTypes('.')),
      {
        name: 'browser smoke tests',
        pattern: /^e2e\/smoke\./,
        run: (options) => runBrowserTests(['--project=smoke'], options),
      },
    ],
  },
  slow: {
    name: 'slow',
    stages: [
      staticCheck('format', tool('oxfmt', '--check')),
      staticCheck('types of examples', checkTypes('examples')),
      // This project has no host types, so the engine cannot use a host's API.
      staticCheck('types of the engine', checkTypes('scenarios')),
      staticCheck('unused code', tool('knip', '--no-progress')),
      staticCheck('test-only code', tool('knip', '--no-progress', '--production')),
      BUILD,
      { name: 'slow unit tests', pattern: SLOW_UNIT_FILES, run: runSlowUnitTests },
      { name: 'other browser tests', pattern: OTHER_BROWSER_FILES, run: runOtherBrowserTests },
    ],
  },
  // `select.ts` limits these stages to the files that have two depths.
  deep: {
    name: 'deep',
    stages: [
      BUILD,
      { name: 'deep unit tests', pattern: SLOW_UNIT_FILES, run: runSlowUnitTests },
      {
        name: 'deep browser tests',
        pattern: OTHER_BROWSER_FILES,
        run: (options) => runOtherBrowserTests(options, '--grep=@deep'),
      },
    ],
  },
};

/**
 * Static checks run side by side, and more threads would only repeat each other's work. The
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
async function runSlowUnitTests(options: StageOptions): Promise<Outcome> {
  const { path } = await findBrowser();
  await findOrInstallFirefox();
  await findOrInstallGo();
  return runVitest('slow', options, path === null ? {} : { LIGHTCONE_BROWSER: path });
}

async function runVitest(
  tier: 'quick' | 'slow',
  { files, shard, onOutput }: StageOptions,
  env: Record<string, string> = {},
): Promise<Outcome> {
  return withReportFile(async (file) => {
    const reporter = '--reporter=./scripts/test/cpu-reporter.ts';
    const reports = ['--reporter=minimal', reporter, `--outputFile.json=${file}`];
    const part = shard === undefined ? [] : [`--shard=${shard}`, '--passWithNoTests'];
    const filters = [...files, `--project=${tier}*`, ...part];
    const vitest = tool('vitest', 'run', ...filters, '--no-color', '--update=none', ...reports);
    const result = await runCommand({ ...vitest, env, onOutput });
    const report = readIfExists(file);
    return {
      tally: countVitest(result, report),
      times: readVitestTimes(report),
      failedFiles: listFailedUnitFiles(report),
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
async function runOtherBrowserTests(options: StageOptions, ...flags: string[]): Promise<Outcome> {
  const firefox = await findOrInstallFirefox();
  const outcome = await runBrowserTests(['--project=other', ...flags], options);
  return { ...outcome, sentence: `${outcome.sentence}\n${firefox.sentence}` };
}

async function runBrowserTests(
  flags: readonly string[],
  { files, shard, onOutput }: StageOptions,
): Promise<Outcome> {
  const browser = await findBrowser();
  if (browser.path === null) return { tally: ONE_FAILED, output: '', sentence: browser.sentence };
  const LIGHTCONE_BROWSER = browser.path;
  return withReportFile(async (file) => {
    const env = { LIGHTCONE_BROWSER, PLAYWRIGHT_JSON_OUTPUT_NAME: file };
    const filters = [...files, ...flags, ...(shard === undefined ? [] : [`--shard=${shard}`])];
    const playwright = tool('playwright', 'test', '--reporter=line,json', ...filters);
    const result = await runCommand({ ...playwright, env, onOutput });
    const report = readIfExists(file);
    return {
      tally: countPlaywright(result, report),
      times: readPlaywrightTimes(report),
      failedFiles: listFailedBrowserFiles(report),
      flaky: listFlakyTests(report),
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
