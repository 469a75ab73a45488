/** The `liveness` job, which searches a variant for livelocks. */
import { formatNumber } from '../base/text/format.ts';
import { ok } from '../base/result.ts';
import { LivenessSearch } from '../explore/liveness/search.ts';
import { findLivenessTarget, toLassoSpec } from '../explore/liveness/target.ts';
import { withFixed } from '../explore/exhaustive/search-protocol.ts';
import { MEGABYTE } from '../reports/search.ts';
import { createSingleTaskJob, type JobFactory } from './job.ts';
import type { JobResult } from './schemas.ts';
import { getSearchSeed } from '../lesson/search-seed.ts';

export const openLiveness: JobFactory<'liveness'> = ({ scenario, spec }, { options }) => {
  const target = findLivenessTarget(scenario, spec, options.claims);
  if (!target.ok) return target;
  const { model, claims } = target.value;
  return createSingleTaskJob<JobResult<'liveness'>>(function* () {
    const search = new LivenessSearch(model, {
      seed: getSearchSeed(scenario.lesson),
      ...options,
      claims,
    });
    const result = () => {
      const report = search.report();
      const examples = report.findings
        .filter((one) => 'loop' in one)
        .map((one) => ({
          claim: one.claim,
          spec: withFixed(toLassoSpec({ ...spec, seed: report.seed }, one), model),
        }));
      return { report, examples };
    };
    const text = (): string => {
      const { states, maxStates, bytes } = search.report();
      const size = `${formatNumber(states)} of at most ${formatNumber(maxStates)} states`;
      return `${size}; ${Math.ceil(bytes / MEGABYTE)} MB`;
    };
    while (search.advance()) yield { text, result };
    return ok(result());
  });
};
