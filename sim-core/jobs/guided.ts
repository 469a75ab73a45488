/** The `guided` job: the coverage-guided search of one variant. A task is one search. */
import { mapInterim } from '../base/computation.ts';
import { err, ok } from '../base/result.ts';
import { planSearches, reportSearches, type GuidedTask } from '../explore/guided/plan.ts';
import { searchGuided } from '../explore/guided/search.ts';
import { listTargets } from '../explore/guided/targets.ts';
import type { GuidedSearchResult } from '../reports/guided.ts';
import { toSeedSpec } from '../run/steps/example.ts';
import { toExamples } from './explore.ts';
import { takeShard, type Job, type JobFactory } from './job.ts';
import type { JobResult } from './schemas.ts';

export const openGuided: JobFactory<'guided'> = ({ scenario, spec }, options) => {
  const { effort, searchSeed = 1 } = options;
  const config = scenario.minimalModel?.(spec.variant);
  if (!config?.derived) return err('Only a protocol that has code has a guided search.');
  const { seed } = scenario.lesson;
  const targets = listTargets(scenario, spec.variant, options.claims);
  const tasks = planSearches(effort).slice(0, options.until);
  const toResult = (results: readonly GuidedSearchResult[]): JobResult<'guided'> => {
    const report = reportSearches(config, results);
    const examples = toExamples(
      toSeedSpec(scenario, spec.variant, seed),
      report.violations,
      config,
    );
    return { report, claims: targets.claims, planned: tasks.length, examples };
  };
  return ok<Job<JobResult<'guided'>, GuidedTask, readonly GuidedSearchResult[]>>({
    plan: (shard) => takeShard(tasks, shard),
    *run(task) {
      const searching = searchGuided(config, { ...targets, seed, searchSeed }, task);
      // There is no other result until the first search ends.
      const toInterim = (share: number) => ({ ...toResult([]), share });
      return [yield* mapInterim(searching, task.search === 1 ? toInterim : undefined)];
    },
    isFinal: (results) => results.some(({ isFinal }) => isFinal),
    merge: (parts) => parts.flat(),
    conclude: (results) => ok(toResult(results)),
  });
};
