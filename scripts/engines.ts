/**
 * Cross-engine determinism test. Runs every variant over 20 seeds in each JavaScript engine on this
 * machine, and compares the results with each other and with the stored fingerprints. Some small
 * protocols must also have QuickJS's results. Exits with 1 on any difference, or if there is no
 * browser to compare Node with.
 *
 *     npm run test:engines                       compares
 *     npm run test:engines -- raft store         compares only these families
 *     npm run test:engines -- raft --update      writes their fingerprints.txt, if all agree
 */
import { SCENARIOS } from '../scenarios/all.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { findDifferingSpecs, describeDivergence } from './engines/agreement.ts';
import { bundleProgram } from './engines/bundle.ts';
import { loadEngine, type Engine, type EngineLauncher } from './engines/engine.ts';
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
import { systemChromium } from './engines/playwright.ts';
import { listVariantRuns, SEEDS } from '../scenarios/testing/stored/variant-runs.ts';
import { webkit } from './engines/webkit.ts';
import { writeFiles } from './update/files.ts';

const families = process.argv.slice(2).filter((word) => word !== '--update');
const unknown = families.filter((family) => !SCENARIOS.some(isInFamily(family)));
if (unknown.length > 0) throw new Error(`Unknown family: ${unknown.join(', ')}.`);
const scenarios = SCENARIOS.filter((scenario) => {
  return families.length === 0 || families.some((family) => isInFamily(family)(scenario));
});

const LAUNCHERS: readonly EngineLauncher[] = [node, systemChromium, firefox, webkit];

/** Maximum number of divergences to print, because one bug changes many runs. */
const MAX_DIVERGENCES = 5;

const bundle = await bundleProgram();
const engines: Engine[] = [];
try {
  for (const launcher of LAUNCHERS) await open(launcher);
  process.exitCode = (await compareEngines()) ? 0 : 1;
} finally {
  for (const engine of engines) await engine.close();
}

/** Opens an engine, and prints its version or why it is unavailable. */
async function open(launcher: EngineLauncher): Promise<void> {
  try {
    const opened = await launcher.open();
    if (!opened) return print(`${launcher.name.padEnd(9)} not found on this machine`);
    engines.push(await loadEngine(launcher.name, opened.evaluator, bundle));
    print(`${launcher.name.padEnd(9)} ${opened.evaluator.version.padEnd(14)} ${opened.where}`);
  } catch (error) {
    print(`${launcher.name.padEnd(9)} is installed but failed to start: ${String(error)}`);
  }
}

/** Returns true if all engines agree with each other and with the stored fingerprints. */
async function compareEngines(): Promise<boolean> {
  const [first, ...others] = engines;
  if (!first || others.length === 0) {
    print('Nothing to compare. This test needs Node and at least one browser.');
    return false;
  }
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
  if (process.argv.includes('--update')) {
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
