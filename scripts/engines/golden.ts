/**
 * The fingerprints that this repository promises: each family's `fingerprints.txt`, one line per
 * variant with a hash over all of its runs' fingerprints and the first few of them in full. Links
 * carry fingerprints, so a line changes with a cause, and by `npm run test:engines -- --update`
 * only.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Hash64 } from '../../sim-core/base/hash.ts';
import { sortedByName } from '../../sim-core/base/names.ts';
import { ENGINE_FORMAT } from '../../sim-core/trace/fingerprint.ts';
import { ROOT } from '../command.ts';
import { SEEDS, type Fingerprinted } from './specs.ts';

/** Where a family's are, from the root. */
function goldenOf(family: string): string {
  return `scenarios/${family}/fingerprints.txt`;
}

/** The fingerprints of one variant, in the order of their seeds. */
export interface VariantPrints {
  readonly scenario: string;
  readonly variant: string;
  readonly rows: readonly Fingerprinted[];
}

/** How many are spelled out: enough to see which run changed, few enough to read. */
const SPELLED_OUT = 3;

function goldenText(variants: readonly VariantPrints[]): string {
  const lines = variants.map(({ scenario, variant, rows }) => ({
    name: `${scenario} ${variant}`,
    prints: [hashOf(rows), ...rows.slice(0, SPELLED_OUT).map((row) => row.fingerprint)],
  }));
  const width = Math.max(0, ...lines.map(({ name }) => name.length));
  const sorted = sortedByName(lines);
  return [
    `# Fingerprints of every variant, in format ${ENGINE_FORMAT}; links carry them.`,
    `# A hash over seeds 1 to ${SEEDS}, and the first ${SPELLED_OUT} in full.`,
    '# Written by `npm run test:engines -- --update` only.',
    ...sorted.map(({ name, prints }) => [name.padEnd(width), ...prints].join('  ')),
    '',
  ].join('\n');
}

/** One hash over a variant's fingerprints. */
export function hashOf(rows: readonly Fingerprinted[]): string {
  const hash = new Hash64();
  for (const { spec, fingerprint } of rows) {
    hash.number(spec.seed);
    hash.text(fingerprint);
  }
  return hash.digest();
}

/** What each file should hold, by its path from the root. */
export function goldenFiles(variants: readonly VariantPrints[]): ReadonlyMap<string, string> {
  const families = new Set(variants.map(({ scenario }) => familyOf(scenario)));
  return new Map(
    [...families].map((family) => {
      const own = variants.filter(({ scenario }) => familyOf(scenario) === family);
      return [goldenOf(family), goldenText(own)];
    }),
  );
}

function familyOf(scenario: string): string {
  return scenario.slice(0, scenario.indexOf('/'));
}

/** What they hold. */
export function readGolden(): ReadonlyMap<string, string> {
  const paths = readdirSync(join(ROOT, 'scenarios')).map(goldenOf);
  return new Map(
    paths
      .filter((path) => existsSync(join(ROOT, path)))
      .map((path) => [path, readFileSync(join(ROOT, path), 'utf8')]),
  );
}

export function writeGolden(files: ReadonlyMap<string, string>): void {
  for (const [path, text] of files) writeFileSync(join(ROOT, path), text);
}

/** What is in one and not, or not the same, in the other: a sentence for each variant. */
export function goldenChanges(
  before: ReadonlyMap<string, string>,
  after: ReadonlyMap<string, string>,
): string[] {
  const [old, now] = [before, after].map((files) => linesOf([...files.values()].join('\n')));
  if (!old || !now) return [];
  const sentences: string[] = [];
  for (const name of new Set([...old.keys(), ...now.keys()])) {
    const [was, is] = [old.get(name), now.get(name)];
    if (was === is) continue;
    if (was === undefined) sentences.push(`${name} is new.`);
    else if (is === undefined) sentences.push(`${name} is gone.`);
    else sentences.push(`${name} has other fingerprints.`);
  }
  return sentences;
}

function linesOf(text: string): Map<string, string> {
  const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  return new Map(
    lines.map((line) => {
      const [name = '', ...prints] = line.split(/ {2,}/);
      return [name, prints.join(' ')];
    }),
  );
}
