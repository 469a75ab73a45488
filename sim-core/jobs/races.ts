/** The `races` and `probability` jobs, which repeat one run with small changes. */
import { ok } from '../base/result.ts';
import { estimateProbabilities } from '../explore/seeds/probability.ts';
import { exploreRaces } from '../explore/seeds/races.ts';
import { createSingleTaskJob, type JobFactory } from './job.ts';

export const openRaces: JobFactory<'races'> = ({ scenario, spec }, { most }) =>
  createSingleTaskJob(function* () {
    return ok(yield* exploreRaces(scenario, spec, most));
  });

export const openProbability: JobFactory<'probability'> = ({ scenario, spec }, { claim, most }) =>
  createSingleTaskJob(() => estimateProbabilities(scenario, spec, claim, most));
