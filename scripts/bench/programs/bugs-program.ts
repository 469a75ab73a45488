/**
 * Time to each published bug in a folder, in CPU seconds of one thread: for the model checker with
 * the limit of `check`, and for the guided search and the swarm with five search seeds each. A
 * claim that the guided search cannot test is left to seeds.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadTrustedScenario } from '../../../sim-core/authoring/source/load-trusted.ts';
import { finish } from '../../../sim-core/base/computation.ts';
import { planSearches } from '../../../sim-core/explore/guided/plan.ts';
import { searchGuided } from '../../../sim-core/explore/guided/search.ts';
import { listTargets } from '../../../sim-core/explore/guided/targets.ts';
import { getModel, searchProtocol } from '../../../sim-core/explore/exhaustive/search-protocol.ts';
import { findFailingSeed } from '../../../sim-core/explore/shrink-protocol.ts';
import { Swarm } from '../../../sim-core/explore/swarm/swarm.ts';
import { listBugClaims } from '../../../sim-core/lesson/bug.ts';
import { DEFAULT_CHECK_SEEDS, DEFAULT_CHECK_STATES } from '../../../sim-core/lesson/coverage.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { DEFAULT_EFFORT } from '../../../sim-core/reports/guided.ts';
import { SWARM_DEFAULTS } from '../../../sim-core/reports/swarm.ts';
import { toSeedSpec } from '../../../sim-core/run/steps/example.ts';
import { cpuStopwatch, median, printFigures } from '../measure/figure.ts';
import { pickCases, pickSize } from '../measure/workload.ts';

/** About ten CPU minutes. */
const EFFORT = pickSize(20, 0.1);
const SWARM_SECONDS = pickSize(30, 0.5);
const [folder = '', firstSeed] = process.argv.slice(2);
const SEARCH_SEEDS = pickCases([0, 1, 2, 3, 4]).map((index) => Number(firstSeed) + index);

interface Bug {
  readonly name: string;
  readonly scenario: Scenario;
  readonly variant: string;
  readonly claims: readonly string[];
}

const FILES = readdirSync(folder).sort();
const QUICK = ['redlock.ts', 'three-phase.ts', 'tcc.ts'];

for (const file of pickSize(
  FILES,
  FILES.filter((name) => QUICK.includes(name)),
)) {
  for (const bug of listBugs(file)) {
    if (listTargets(bug.scenario, bug.variant, bug.claims).claims.length === 0) benchSeeds(bug);
    else benchSearches(bug);
  }
}

function listBugs(file: string): Bug[] {
  const loaded = loadTrustedScenario(readFileSync(join(folder, file), 'utf8'));
  if (!loaded.ok) throw new Error(`${file}: ${loaded.error}`);
  const scenario = loaded.value;
  return scenario.lesson.variants.slice(1).map((variant) => ({
    name: `bugs.${file.replace(/\.ts$/, '')}.${variant.id}`,
    scenario,
    variant: variant.id,
    claims: listBugClaims(scenario.lesson, variant),
  }));
}

function benchSeeds({ name, scenario, variant, claims }: Bug): void {
  const elapsed = cpuStopwatch();
  const spec = toSeedSpec(scenario, variant, 1);
  const seed = finish(findFailingSeed(scenario, spec, claims, { seeds: DEFAULT_CHECK_SEEDS }));
  printFigures({ [`${name}.seeds.firstFailing`]: seed ?? 0, [`${name}.seeds.seconds`]: elapsed() });
}

function benchModelChecker({ name, scenario, variant, claims }: Bug): void {
  const elapsed = cpuStopwatch();
  const options = { claims, states: pickSize(DEFAULT_CHECK_STATES, 500), endsAtFirst: true };
  const { findings } = finish(searchProtocol(scenario, variant, options));
  const found = Number(findings.some(({ outcome }) => outcome === 'violated'));
  printFigures({ [`${name}.exhaustive.found`]: found, [`${name}.exhaustive.seconds`]: elapsed() });
}

function benchSearches(bug: Bug): void {
  benchModelChecker(bug);
  const guided = SEARCH_SEEDS.flatMap((seed) => timeGuided(bug, seed) ?? []);
  printTimes(
    `${bug.name}.guided`,
    guided.map(({ seconds }) => seconds),
  );
  const byDefault = guided.filter(({ search }) => search <= planSearches(DEFAULT_EFFORT).length);
  printFigures({ [`${bug.name}.guided.foundByDefault`]: byDefault.length });
  printTimes(
    `${bug.name}.swarm`,
    SEARCH_SEEDS.flatMap((seed) => timeSwarm(bug, seed) ?? []),
  );
}

/** The times are those of the search seeds that found the bug. */
function printTimes(name: string, seconds: readonly number[]): void {
  printFigures({ [`${name}.found`]: seconds.length });
  if (seconds.length === 0) return;
  printFigures({
    [`${name}.fastestSeconds`]: Math.min(...seconds),
    [`${name}.medianSeconds`]: median(seconds),
    [`${name}.slowestSeconds`]: Math.max(...seconds),
  });
}

/** Both searches stop at the first claim that they violate, and their times include shortening. */
function timeGuided({ scenario, variant, claims }: Bug, searchSeed: number) {
  const elapsed = cpuStopwatch();
  const options = { claims, expectedToHold: claims, seed: scenario.lesson.seed, searchSeed };
  for (const task of planSearches(EFFORT)) {
    const { isFinal } = finish(searchGuided(getModel(scenario, variant), options, task));
    if (isFinal) return { seconds: elapsed(), search: task.search };
  }
  return null;
}

function timeSwarm({ scenario, variant, claims }: Bug, swarmSeed: number): number | null {
  const elapsed = cpuStopwatch();
  const options = { ...SWARM_DEFAULTS, swarmSeed, seed: scenario.lesson.seed, claims };
  const swarm = new Swarm(getModel(scenario, variant), options);
  for (let search = 1; elapsed() < SWARM_SECONDS; search++) {
    if (swarm.search(search).violations.length > 0) return elapsed();
  }
  return null;
}
