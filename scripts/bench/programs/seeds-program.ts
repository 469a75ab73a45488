/**
 * Race detection and seed sweep benchmark. From a cold start, it swaps each pair of racing messages
 * in a run of about 300 events. It then times 10,000 seeds of the slowest lesson on two threads.
 * Each thread runs this file.
 */
import { once } from 'node:events';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { finish } from '../../../sim-core/base/computation.ts';
import { exploreRaces } from '../../../sim-core/explore/seeds/races.ts';
import { createSeedSampler } from '../../../sim-core/explore/seeds/seeds.ts';
import type { SeedRange } from '../../../sim-core/reports/sample.ts';
import { prepareRun, type PreparedRun } from '../../../sim-core/run/prepare.ts';
import { run } from '../../../sim-core/run/run.ts';
import { cpuStopwatch, printFigures, type Figures } from '../measure/figure.ts';
import { pickSize } from '../measure/workload.ts';

/** The slowest race detection among the lessons' runs of 250 to 350 events. */
const RACED = { scenario: 'ring/resize', variant: 'as-written' };
/**
 * The slowest variant, with about 11,000 events per run. Half of all variants have fewer than 350.
 */
const SLOWEST = { scenario: 'ring/jobs', variant: 'on-raft' };
/**
 * Seeds per thread. The estimate is the warm-up time plus the sample's time, scaled to the
 * remaining seeds.
 */
const SEEDS = pickSize(
  { all: 5000, warmUp: 100, sample: 400 },
  { all: 5000, warmUp: 1, sample: 1 },
);

if (isMainThread) {
  printFigures(benchRaces());
  printFigures(await benchSeeds());
} else {
  const { scenario, spec, cluster } = prepare(SLOWEST);
  const endings = createSeedSampler(scenario, spec, cluster.claims[0]?.name ?? '');
  if (!endings.ok) throw new Error(endings.error);
  parentPort?.on('message', (seeds: SeedRange) => {
    endings.value(seeds);
    parentPort?.postMessage('done');
  });
}

function benchRaces(): Figures {
  const { scenario, spec } = prepare(RACED);
  const started = performance.now();
  const { races } = finish(exploreRaces(scenario, spec));
  return {
    'explore.pairs.seconds': (performance.now() - started) / 1000,
    'explore.pairs.pairs': races,
    'explore.pairs.eventsOfTheRun': run(scenario, spec).events,
  };
}

async function benchSeeds(): Promise<Figures> {
  const threads = [0, 1].map(() => new Worker(new URL(import.meta.url)));
  const warmUp = await timeSeeds(threads, 0, SEEDS.warmUp);
  const sample = await timeSeeds(threads, SEEDS.warmUp, SEEDS.sample);
  await Promise.all(threads.map((thread) => thread.terminate()));
  const scale = (SEEDS.all - SEEDS.warmUp) / SEEDS.sample;
  return {
    'explore.tenThousandSeeds.slowest.seconds': warmUp.seconds + scale * sample.seconds,
    'explore.tenThousandSeeds.slowest.cpuSeconds': warmUp.cpuSeconds + scale * sample.cpuSeconds,
  };
}

async function timeSeeds(threads: readonly Worker[], skipped: number, count: number) {
  const started = performance.now();
  const cpuSeconds = cpuStopwatch();
  threads.forEach((thread, n) => {
    const before = n * SEEDS.all + skipped;
    thread.postMessage({ first: before + 1, last: before + count } satisfies SeedRange);
  });
  await Promise.all(threads.map((thread) => once(thread, 'message')));
  return { seconds: (performance.now() - started) / 1000, cpuSeconds: cpuSeconds() };
}

function prepare(named: typeof SLOWEST): PreparedRun {
  const found = prepareRun(SCENARIOS, { ...named, parameters: {}, interventions: [] });
  if (!found.ok) throw new Error(found.error);
  return found.value;
}
