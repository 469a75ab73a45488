/**
 * `npm run test:engines`: every variant over 20 seeds, in every JavaScript engine there is on this
 * machine, and against the fingerprints that the repository promises. Exits 1 on any difference,
 * and if there was no browser to compare Node with.
 *
 *     npm run test:engines                       compares
 *     npm run test:engines -- raft store         these families alone
 *     npm run test:engines -- raft --update      writes their fingerprints.txt, if all agree
 */
import { SCENARIOS } from '../scenarios/all.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import { differing, partingOf } from './engines/agreement.ts';
import { bundleProgramme } from './engines/bundle.ts';
import { loadEngine, type Engine, type EngineLauncher } from './engines/engine.ts';
import { firefox } from './engines/firefox.ts';
import {
  describeChanges,
  hashOf,
  printFingerprints,
  printHashes,
  readFingerprints,
  type FingerprintTable,
} from './engines/golden.ts';
import { node } from './engines/node.ts';
import { systemChromium } from './engines/playwright.ts';
import { catalogueRuns, SEEDS } from './engines/specs.ts';
import { webkit } from './engines/webkit.ts';
import { writeFiles } from './update/files.ts';

const families = process.argv.slice(2).filter((word) => word !== '--update');
const unknown = families.filter((family) => !SCENARIOS.some(isOf(family)));
if (unknown.length > 0) throw new Error(`There is no family ${unknown.join(', ')}.`);
const scenarios = SCENARIOS.filter((scenario) => {
  return families.length === 0 || families.some((family) => isOf(family)(scenario));
});

const WAYS: readonly EngineLauncher[] = [node, systemChromium, firefox, webkit];

/** Told in full: one mistake moves many runs. */
const MOST_PARTINGS = 5;

const bundle = await bundleProgramme();
const engines: Engine[] = [];
try {
  for (const way of WAYS) await open(way);
  process.exitCode = (await compareEngines()) ? 0 : 1;
} finally {
  for (const engine of engines) await engine.close();
}

/** Says of every engine whether it is there, and which. */
async function open(way: EngineLauncher): Promise<void> {
  try {
    const opened = await way.open();
    if (!opened) return say(`${way.name.padEnd(9)} not found on this machine`);
    engines.push(await loadEngine(way.name, opened.evaluator, bundle));
    say(`${way.name.padEnd(9)} ${opened.evaluator.version.padEnd(14)} ${opened.where}`);
  } catch (error) {
    say(`${way.name.padEnd(9)} is here and could not be used: ${String(error)}`);
  }
}

/** Whether all is as it should be. */
async function compareEngines(): Promise<boolean> {
  const [first, ...others] = engines;
  if (!first || others.length === 0) {
    say('There is nothing to compare: it takes Node and at least one browser.');
    return false;
  }
  const prints = new Map<string, string>();
  const partings: string[] = [];
  const variants = catalogueRuns(scenarios);
  const row = rowOf(Math.max(...variants.map(nameOf).map(({ length }) => length)));
  say('', row(`${SEEDS} seeds each`, '', ...engines.map(({ name }) => name)));
  for (const { scenario, variant, specs } of variants) {
    const rows = await first.fingerprints(specs);
    prints.set(nameOf({ scenario, variant }), printHashes(rows));
    const marks: string[] = [];
    for (const other of others) {
      const [one, ...more] = differing(rows, await other.fingerprints(specs));
      marks.push(one ? `✕ ${more.length + 1}` : '✓');
      if (one) partings.push(await partingOf(one, first, other));
    }
    say(row(nameOf({ scenario, variant }), hashOf(rows), '✓', ...marks));
  }
  say('', ...partings.slice(0, MOST_PARTINGS));
  if (partings.length > MOST_PARTINGS) say(`And ${partings.length - MOST_PARTINGS} more.`);
  if (partings.length > 0) return false;
  const names = engines.map(({ name }) => name).join(', ');
  say(`${prints.size * SEEDS} runs are the same, to the last bit, in ${names}.`);
  return compareWithStored(prints);
}

function compareWithStored(prints: FingerprintTable): boolean {
  const stored = readFingerprints();
  const others = [...stored].filter(([name]) => {
    return families.length > 0 && !families.some((family) => name.startsWith(`${family}/`));
  });
  const current = new Map([...others, ...prints]);
  const changes = describeChanges(stored, current);
  if (process.argv.includes('--update')) {
    writeFiles(printFingerprints(current));
    say(...changes);
    return true;
  }
  if (changes.length === 0) {
    say(`They are those that the repository promises.`);
    return true;
  }
  say(
    `They are not those that the repository promises. Links that were shared say so, too.`,
    ...changes,
    'If that is intended, run: npm run update -- <lesson>',
  );
  return false;
}

function isOf(family: string): (scenario: Scenario) => boolean {
  return ({ lesson }) => lesson.id.startsWith(`${family}/`);
}

function nameOf({ scenario, variant }: { scenario: string; variant: string }): string {
  return `${scenario} ${variant}`;
}

function rowOf(width: number) {
  return (name: string, hash: string, ...marks: readonly string[]): string =>
    [name.padEnd(width), hash.padEnd(16), ...marks.map((mark) => mark.padEnd(8))]
      .join('  ')
      .trimEnd();
}

function say(...lines: readonly string[]): void {
  for (const line of lines) process.stdout.write(`${line}\n`);
}
