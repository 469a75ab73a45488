/** Sampling jobs, which run one spec with many seeds. */
import { formatNumber } from '../base/text/format.ts';
import { ok } from '../base/result.ts';
import { sampleOutcomes } from '../explore/seeds/outcome-rates.ts';
import { createSeedSampler } from '../explore/seeds/seeds.ts';
import { sumTallies } from '../explore/seeds/serialized-tally.ts';
import { measureCoverage } from '../explore/exhaustive/coverage.ts';
import { tallyRuns, type Tally } from '../explore/seeds/tally.ts';
import type { ClaimTally, SeedRange } from '../reports/sample.ts';
import { createSingleTaskJob, splitSeeds, takeShard, type Job, type JobFactory } from './job.ts';
import type { JobResult } from './schemas.ts';

export const openSample: JobFactory<'sample'> = ({ scenario, spec }, { seeds }) =>
  createSeedJob(
    seeds,
    (range) => omitMeasures(tallyRuns(scenario, spec, range)),
    (parts) => omitMeasures(sumTallies(parts.map((part) => ({ ...part, measured: {} })))),
  );

export const openEndings: JobFactory<'endings'> = ({ scenario, spec }, { seeds, claim }) => {
  const sampler = createSeedSampler(scenario, spec, claim);
  if (!sampler.ok) return sampler;
  return createSeedJob(seeds, sampler.value, (parts) => ({
    by: parts.find(({ by }) => by)?.by ?? null,
    runs: parts.flatMap(({ runs }) => runs).sort(bySeed),
  }));
};

export const openOutcomes: JobFactory<'outcomes'> = ({ scenario, spec }, { seeds }) =>
  createSeedJob(
    seeds,
    (range) => ({ outcomes: sampleOutcomes(scenario, spec, range) }),
    (parts) => ({ outcomes: parts.flatMap(({ outcomes }) => outcomes).sort(bySeed) }),
  );

/** Whether a state is new depends on all earlier seeds, so this job has one task. */
export const openCoverage: JobFactory<'coverage'> = ({ scenario, spec }, { seeds }) =>
  createSingleTaskJob<JobResult<'coverage'>>(function* () {
    const coverage = measureCoverage(scenario, spec);
    const result = () => ({ report: coverage.report() });
    for (let seed = 1; coverage.advance(1) && seed < seeds; seed++) {
      yield { text: () => `Counting states: ${describeSeeds(seed, seeds)}`, result };
    }
    return ok(result());
  });

function createSeedJob<Part>(
  seeds: SeedRange,
  sample: (range: SeedRange) => Part,
  merge: (parts: readonly Part[]) => Part,
) {
  return ok<Job<Part, SeedRange, Part>>({
    plan: (shard) => takeShard(splitSeeds(seeds), shard),
    *run(range) {
      yield { text: () => describeSeeds(range.first - 1, seeds.last) };
      return sample(range);
    },
    merge,
    conclude: ok,
  });
}

function describeSeeds(done: number, seeds: number): string {
  return `${formatNumber(done)} of ${formatNumber(seeds)} seeds`;
}

function omitMeasures({ runs, claims }: Tally): ClaimTally {
  return { runs, claims };
}

function bySeed(a: { seed: number }, b: { seed: number }): number {
  return a.seed - b.seed;
}
