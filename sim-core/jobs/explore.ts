/** The `explore` job, which searches a variant and audits the result, and the `models` job. */
import { mapInterim } from '../base/computation.ts';
import { suggest } from '../base/text/nearest.ts';
import { quoted } from '../base/text/quoted.ts';
import { err, ok } from '../base/result.ts';
import { applyDoubts, findError, findViolatingSeeds, listFirstSeeds } from '../explore/doubts.ts';
import { findLivenessTarget } from '../explore/liveness/target.ts';
import { advanceSearch, type SearchSnapshot } from '../explore/exhaustive/advance-search.ts';
import { searchGrowing } from '../explore/exhaustive/grow-budgets.ts';
import { withModelSteps } from '../explore/exhaustive/search-protocol.ts';
import type { FoundSteps } from '../explore/exhaustive/search-protocol.ts';
import { auditSearch } from '../explore/exhaustive/audit.ts';
import { searchStates } from '../explore/exhaustive/search.ts';
import { mergeShards, toShardResult, type ShardResult } from '../explore/exhaustive/shards.ts';
import { findSymmetricGroups } from '../explore/states/symmetry.ts';
import { NO_FAULTS } from '../lesson/budgets.ts';
import { isObservationInSearch } from '../lesson/observation.ts';
import { findPublished } from '../lesson/published.ts';
import type { MinimalModel, Scenario } from '../lesson/scenario.ts';
import { getSearchSeed } from '../lesson/search-seed.ts';
import type { ModelSummary, SearchOptions } from '../reports/search.ts';
import { getStoredDoubts, whyNotModelChecked } from '../run/display/claim-coverage.ts';
import { getConfiguration } from '../run/prepare.ts';
import { getParameters } from '../run/run.ts';
import { withSteps } from '../spec/steps.ts';
import type { RunSpec } from '../spec/spec.ts';
import { createSingleTaskJob, takeShard, type Job, type JobFactory } from './job.ts';
import type { JobResult } from './schemas.ts';

/** The search of the whole state space, or the searches of some shards. */
type ExplorePart = readonly (SearchSnapshot | ShardResult)[];

/** A shard does not report the cost of its search. */
const NO_COST = { steps: 0, expected: null, bytes: 0, mostBytes: 0, varying: null };

export const openExplore: JobFactory<'explore'> = ({ scenario, spec }, request) => {
  const { options, growth, ...limits } = request;
  const { config, isMinimalModel } = getConfiguration(scenario, spec);
  const known = config.claims.map(({ name }) => name);
  const unknown = options.claims?.find((claim) => !known.includes(claim));
  if (unknown !== undefined)
    return err(`The search has no claim ${quoted(unknown)}. ${suggest(unknown, known)}`);
  // A depth-bounded search continues after a violation, as every shard does.
  const settings = {
    seed: getSearchSeed(scenario.lesson),
    endsAtViolation: options.depth === undefined,
    ...options,
  };
  const canSplit =
    options.depth !== undefined && !options.symmetry && !limits.states && !limits.until;
  const toResult = ({ report, expanded }: SearchSnapshot): JobResult<'explore'> => {
    const violations = report.findings.filter((one) => one.outcome === 'violated');
    const examples = toExamples(
      { ...spec, seed: report.seed },
      violations,
      isMinimalModel ? config : null,
    );
    return { report, expanded, symmetric: findSymmetricGroups(config, report.budgets), examples };
  };
  return ok<Job<JobResult<'explore'>, Pick<SearchOptions, 'shard'>, ExplorePart>>({
    plan: (shard) => (shard && canSplit ? [{ shard }] : takeShard([{}], shard)),
    *run(task) {
      if (task.shard) {
        const search = searchStates(config, { ...settings, ...task });
        yield* mapInterim(advanceSearch(search, spec.variant, limits), toResult);
        return [toShardResult(search)];
      }
      const subject = { lesson: scenario.lesson, variant: spec.variant, model: config };
      const searching = searchGrowing(subject, settings, limits, growth);
      const { report, expanded } = yield* mapInterim(searching, toResult);
      // The user saw a stopped search before its audit, and its link must show the same.
      const isStopped = expanded === limits.until && report.reach === 'under way';
      const audited = isStopped ? report : auditSearch(config, report);
      // Shards could not repeat the comparison of a search with a depth limit.
      if (report.reach !== 'all' || canSplit) return [{ report: audited, expanded }];
      const undone = scenario.findUndoneChange?.(spec.variant, Infinity)?.error;
      const stall = scenario.findStall?.(spec.variant, listFirstSeeds(Infinity)) ?? null;
      const seeds = findViolatingSeeds(scenario, subject, audited, growth?.fixed ?? []);
      const hasError = yield* findError(subject, settings, audited);
      return [{ report: applyDoubts(audited, { undone, stall, seeds, hasError }), expanded }];
    },
    merge: (parts) => parts.flat(),
    conclude(part) {
      const snapshot = part.find((one) => 'report' in one);
      if (snapshot) return ok(toResult(snapshot));
      const merged = mergeShards(part.filter((one) => 'names' in one));
      return ok(toResult({ report: auditSearch(config, { ...merged, ...NO_COST }), expanded: 0 }));
    },
  });
};

/**
 * @param spec has the seed of the search
 * @param model null if the search had the lesson's own cluster
 */
export function toExamples(
  spec: RunSpec,
  violations: readonly FoundSteps[],
  model: MinimalModel | null,
) {
  return violations.map((found) => ({
    claim: found.claim,
    spec: model ? withModelSteps(spec, model, found) : withSteps(spec, found.steps),
  }));
}

export const openModels: JobFactory<'models'> = ({ scenario, spec }) =>
  createSingleTaskJob<JobResult<'models'>>(function* () {
    yield {};
    return ok({ models: listModels(scenario, spec) });
  });

function listModels(scenario: Scenario, spec: RunSpec): ModelSummary[] {
  const published = findPublished(scenario, getParameters(scenario, spec));
  return scenario.lesson.variants.map(({ id: variant }): ModelSummary => {
    const { config, isMinimalModel } = getConfiguration(scenario, { ...spec, variant });
    const liveness = findLivenessTarget(scenario, { ...spec, variant });
    return {
      variant,
      isMinimalModel,
      ...(config.derived && { parameters: config.derived.parameters }),
      hasSymmetry: (config.symmetric ?? []).length > 0,
      ...(published && { published }),
      hasScript: config.script.length > 0,
      disabled: config.disabled,
      whenIdle: config.whenIdle ?? [],
      observations: scenario.lesson.claims
        .map(({ name }) => name)
        .filter((name) => isObservationInSearch(scenario.lesson, variant, name)),
      doubts: getStoredDoubts(scenario, variant),
      leftOut: whyNotModelChecked(scenario, variant),
      nodes: config.nodes.map(({ name }) => name),
      budgets: { ...NO_FAULTS, ...config.budgets },
      claims: config.claims.map(({ name, kind }) => ({ name, kind })),
      ...(!liveness.ok && { whyNoLiveness: liveness.error }),
    };
  });
}
