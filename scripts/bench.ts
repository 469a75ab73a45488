/**
 * Benchmark. `npm run bench -- [section]... [--json] [--against commit]` prints each figure as it
 * is measured. With `--json` those lines go to stderr, and stdout gets one object with all figures.
 * `--speed-ups` runs only the comparisons with the earlier commit. `--tiny` uses small workloads,
 * whose times mean nothing. `--seed` chooses the random screens of the legibility section, and the
 * first search seed of the bugs section.
 */
import { parseNumber, readArguments } from '../cli/input/arguments.ts';
import { MAX_SEED } from '../sim-core/base/random/rng.ts';
import { roundFigure } from './bench/measure/figure.ts';
import type { BenchOptions } from './bench/sections.ts';
import { enableTinyWorkloads } from './bench/measure/workload.ts';

const NAME_WIDTH = 64;

const args = readArguments(process.argv.slice(2), {
  switches: ['json', 'speed-ups', 'tiny'],
  values: ['against', 'seed'],
});
if (args.ok && args.value.switches.has('tiny')) enableTinyWorkloads();
// The benchmarks choose their sizes when they are loaded.
const { SECTIONS, SPEED_UPS } = await import('./bench/sections.ts');
const sections = args.ok && args.value.switches.has('speed-ups') ? SPEED_UPS : SECTIONS;
const sectionNames = Object.keys(sections);
const unknown = args.ok ? args.value.names.find((name) => !sectionNames.includes(name)) : undefined;
const seed = (args.ok ? parseNumber(args.value.values.get('seed')) : undefined) ?? 1;
const isSeed = typeof seed === 'number' && seed >= 0 && seed <= MAX_SEED;
if (args.ok && unknown === undefined && isSeed) {
  const { names, switches, values } = args.value;
  const against = values.get('against');
  await runSections(names.length > 0 ? names : sectionNames, switches.has('json'), {
    against,
    seed,
  });
} else {
  const mistake = isSeed
    ? `Unknown section "${unknown}".`
    : `--seed should be a whole number from 0 to ${MAX_SEED}, not "${seed}".`;
  const problem = args.ok ? mistake : args.error;
  process.stderr.write(
    `${problem} Usage: npm run bench -- [${sectionNames.join('|')}]... ` +
      '[--json] [--against commit] [--seed n] [--speed-ups] [--tiny]\n',
  );
  process.exitCode = 2;
}

async function runSections(
  names: readonly string[],
  asJson: boolean,
  options: BenchOptions,
): Promise<void> {
  const allFigures: Record<string, number> = {};
  const progress = asJson ? process.stderr : process.stdout;
  for (const [section, measure] of Object.entries(sections)) {
    if (!names.includes(section)) continue;
    const started = performance.now();
    for await (const figures of measure(options)) {
      for (const [name, value] of Object.entries(figures)) {
        allFigures[name] = roundFigure(value);
        progress.write(`${name.padEnd(NAME_WIDTH)}  ${allFigures[name].toLocaleString('en-GB')}\n`);
      }
    }
    const seconds = Math.round((performance.now() - started) / 1000);
    process.stderr.write(`The ${section} section took ${seconds} s.\n`);
  }
  if (asJson) process.stdout.write(`${JSON.stringify(allFigures, null, 2)}\n`);
}
