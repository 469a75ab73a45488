/**
 * Cross-engine test, in each JavaScript engine on this machine. First it runs every variant over 20
 * seeds, and compares the results with each other and with the stored fingerprints. Some small
 * protocols must also have QuickJS's results. Then it uses the built page in each browser. Exits
 * with 1 on any difference or failure, if a browser fails to start, or if there is no browser.
 *
 *     npm run test:engines                       does both
 *     npm run test:engines -- raft store         only compares these families
 *     npm run test:engines -- raft --update      writes their fingerprints.txt, if all agree
 *     npm run test:engines -- page               only uses the page
 *     npm run test:engines -- page/sketch        only does this task of `engines/page/tasks.ts`
 *     npm run test:engines -- page --screenshots screens       also saves each task's last screen
 */
import { parseArgs } from 'node:util';
import { SCENARIOS } from '../scenarios/all.ts';
import { assert } from '../sim-core/base/assert.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { findDifferingSpecs, describeDivergence } from './engines/agreement.ts';
import { bundleProgram } from './engines/bundle.ts';
import {
  loadEngine,
  type Engine,
  type EngineLauncher,
  type OpenedEngine,
} from './engines/engine.ts';
import { firefox } from './engines/firefox.ts';
import {
  describeChanges,
  hashRows,
  printFingerprints,
  printHashes,
  readFingerprints,
  type FingerprintTable,
} from '../scenarios/testing/stored/fingerprints.ts';
import { node } from './engines/node.ts';
import { runTasks } from './engines/page/run-tasks.ts';
import { TASKS } from './engines/page/tasks.ts';
import { systemChromium } from './engines/playwright.ts';
import { listVariantRuns, SEEDS } from '../scenarios/testing/stored/variant-runs.ts';
import { webkit } from './engines/webkit.ts';
import { writeFiles } from './update/files.ts';

const { values: options, positionals: words } = parseArgs({
  options: { update: { type: 'boolean' }, screenshots: { type: 'string' } },
  allowPositionals: true,
});
const tasks = TASKS.filter(({ name }) => {
  if (words.length === 0) return !options.update;
  return words.includes('page') || words.includes(`page/${name}`);
});
const families = words.filter((word) => {
  return word !== 'page' && !tasks.some(({ name }) => word === `page/${name}`);
});
const unknown = families.filter((family) => !SCENARIOS.some(isInFamily(family)));
if (unknown.length > 0) throw new Error(`Unknown family or task: ${unknown.join(', ')}.`);
const scenarios = SCENARIOS.filter((scenario) => {
  return families.length === 0 || families.some((family) => isInFamily(family)(scenario));
});

const LAUNCHERS: readonly EngineLauncher[] = [node, systemChromium, firefox, webkit];

/** Maximum number of divergences to print, because one bug changes many runs. */
const MAX_DIVERGENCES = 5;

const opened = new Map<string, OpenedEngine>();
try {
  process.exitCode = (await testEngines()) ? 0 : 1;
} finally {
  await Promise.all([...opened.values()].map(({ evaluator }) => evaluator.close()));
}

async function testEngines(): Promise<boolean> {
  const broken: string[] = [];
  for (const launcher of LAUNCHERS) if (!(await open(launcher))) broken.push(launcher.name);
  if (![...opened.values()].some(({ tab }) => tab)) {
    print('Nothing to test. This test needs at least one browser.');
    return false;
  }
  const agrees = (words.length > 0 && families.length === 0) || (await compareEngines());
  const works = tasks.length === 0 || (await runTasks(tasks, opened, print, options.screenshots));
  if (broken.length > 0) print(`The test fails, because ${broken.join(' and ')} did not start.`);
  return agrees && works && broken.length === 0;
}

/** Opens an engine and prints its version. Returns false if it is installed but fails to start. */
async function open(launcher: EngineLauncher): Promise<boolean> {
  const name = launcher.name.padEnd(9);
  try {
    const engine = await launcher.open();
    if (engine) opened.set(launcher.name, engine);
    const found = engine && `${engine.evaluator.version.padEnd(14)} ${engine.where}`;
    print(`${name} ${found ?? 'not found on this machine'}`);
    return true;
  } catch (error) {
    print(`${name} is installed but failed to start: ${String(error)}`);
    return false;
  }
}

/** Returns true if all engines agree with each other and with the stored fingerprints. */
async function compareEngines(): Promise<boolean> {
  const bundle = await bundleProgram();
  const engines: Engine[] = [];
  for (const [name, { evaluator }] of opened)
    engines.push(await loadEngine(name, evaluator, bundle));
  const [first, ...others] = engines;
  assert(first !== undefined, 'a browser is open');
  const hashes = new Map<string, string>();
  const divergences: string[] = [];
  for (const engine of engines) {
    if (!(await engine.reportsLines()))
      print(`${engine.name} reports no source lines, so the page uses QuickJS for users' code.`);
    divergences.push(...(await engine.differences()).map((one) => `${engine.name}: ${one}`));
  }
  const variants = listVariantRuns(scenarios);
  const row = createRowFormatter(Math.max(...variants.map(formatName).map(({ length }) => length)));
  print('', row(`${SEEDS} seeds each`, '', ...engines.map(({ name }) => name)));
  for (const { scenario, variant, specs } of variants) {
    const rows = await first.fingerprints(specs);
    hashes.set(formatName({ scenario, variant }), printHashes(rows));
    const marks: string[] = [];
    for (const other of others) {
      const [one, ...more] = findDifferingSpecs(rows, await other.fingerprints(specs));
      marks.push(one ? `✕ ${more.length + 1}` : '✓');
      if (one) divergences.push(await describeDivergence(one, first, other));
    }
    print(row(formatName({ scenario, variant }), hashRows(rows), '✓', ...marks));
  }
  print('', ...divergences.slice(0, MAX_DIVERGENCES));
  if (divergences.length > MAX_DIVERGENCES)
    print(`And ${divergences.length - MAX_DIVERGENCES} more.`);
  if (divergences.length > 0) return false;
  const names = engines.map(({ name }) => name).join(', ');
  print(`${hashes.size * SEEDS} runs are bit-identical in ${names}.`);
  return compareWithStored(hashes);
}

function compareWithStored(hashes: FingerprintTable): boolean {
  const stored = readFingerprints();
  const others = [...stored].filter(([name]) => {
    return families.length > 0 && !families.some((family) => name.startsWith(`${family}/`));
  });
  const current = new Map([...others, ...hashes]);
  const changes = describeChanges(stored, current);
  if (options.update) {
    writeFiles(printFingerprints(current));
    print(...changes);
    return true;
  }
  if (changes.length === 0) {
    print('They match the stored fingerprints.');
    return true;
  }
  print(
    'They do not match the stored fingerprints. Shared links will report a mismatch too.',
    ...changes,
    'If that is intended, run: npm run update -- <lesson>',
  );
  return false;
}

function isInFamily(family: string): (scenario: Scenario) => boolean {
  return ({ lesson }) => lesson.id.startsWith(`${family}/`);
}

function formatName({ scenario, variant }: { scenario: string; variant: string }): string {
  return `${scenario} ${variant}`;
}

function createRowFormatter(width: number) {
  return (name: string, hash: string, ...marks: readonly string[]): string =>
    [name.padEnd(width), hash.padEnd(16), ...marks.map((mark) => mark.padEnd(8))]
      .join('  ')
      .trimEnd();
}

function print(...lines: readonly string[]): void {
  for (const line of lines) process.stdout.write(`${line}\n`);
}
