/**
 * The `bug` job, which finds a run that shows a variant's bug. It prefers the run that is most like
 * the given one: another seed, then the default parameters, then a model checker's counterexample,
 * and last one of the guided search.
 */
import { assert } from '../base/assert.ts';
import { mapInterim, type Computation } from '../base/computation.ts';
import { ok } from '../base/result.ts';
import { findDeepViolation } from '../explore/deep-violation.ts';
import {
  searchProtocol,
  toModelSpec,
  type FoundSteps,
} from '../explore/exhaustive/search-protocol.ts';
import { findFailingSeed } from '../explore/shrink-protocol.ts';
import { isBugHidden, isClaimError, listBugClaims } from '../lesson/bug.ts';
import type { Variant } from '../lesson/lesson.ts';
import type { Scenario } from '../lesson/scenario.ts';
import { DEFAULT_EFFORT } from '../reports/guided.ts';
import { run } from '../run/run.ts';
import { withoutEdits, type RunSpec } from '../spec/spec.ts';
import { createSingleTaskJob, type JobFactory } from './job.ts';
import type { JobOptions, JobResult } from './schemas.ts';

export const openBug: JobFactory<'bug'> = ({ scenario, spec }, limits) =>
  createSingleTaskJob<JobResult<'bug'>>(function* () {
    return ok({ report: yield* findBug(scenario, withoutEdits(spec), limits) });
  });

/** The number of seeds to try where they may never show the bug. */
const FEW_SEEDS = 50;

function* findBug(
  scenario: Scenario,
  spec: RunSpec,
  { seeds, states, effort = DEFAULT_EFFORT }: JobOptions<'bug'>,
): Computation<JobResult<'bug'>['report'], never> {
  const variant = scenario.lesson.variants.find(({ id }) => id === spec.variant);
  assert(variant !== undefined, 'a prepared spec names a variant');
  const claims = listBugClaims(scenario.lesson, variant);
  const isRare = claims.every((claim) => {
    const expected = variant.expect[claim];
    return expected?.is === 'sometimes' && expected.isOptional;
  });
  const few = Math.min(seeds, FEW_SEEDS);
  const hasParameters = Object.keys(spec.parameters).length > 0;
  const seeded =
    (hasParameters ? yield* trySeeds(scenario, variant, spec, few) : null) ??
    (yield* trySeeds(scenario, variant, { ...spec, parameters: {} }, isRare ? few : seeds));
  if (seeded || states === 0) return seeded && { spec: seeded };
  const modelled = scenario.minimalModel?.(variant.id)?.claims.map(({ name }) => name) ?? [];
  const searched = claims.filter((claim) => modelled.includes(claim));
  if (searched.length === 0) return null;
  const options = { claims: searched, states, endsAtFirst: true };
  const search = yield* searchProtocol(scenario, variant.id, options);
  const toBugSpec = (found: FoundSteps | null | undefined): RunSpec | null => {
    if (!found) return null;
    const steps = toModelSpec(scenario, variant.id, found);
    const { verdicts } = run(scenario, steps, { skipFingerprint: true });
    return verdicts.some((one) => one.claim === found.claim && isClaimError(one)) ? null : steps;
  };
  const violations = search.findings.filter((one) => one.outcome === 'violated');
  const shortest = toBugSpec(violations.find(({ isError }) => !isError));
  if (shortest) return { spec: shortest };
  const deep = yield* findDeepViolation(scenario, variant.id, search, { states, effort });
  const guided = toBugSpec(deep);
  return guided && { spec: guided, isGuided: true };
}

/** Tries the spec's own seed, the lesson's seed, and then the seeds from 1. */
function* trySeeds(
  scenario: Scenario,
  variant: Variant,
  spec: RunSpec,
  seeds: number,
): Computation<RunSpec | null, never> {
  const { lesson } = scenario;
  for (const seed of new Set([spec.seed, lesson.seed])) {
    const { verdicts } = run(scenario, { ...spec, seed }, { skipFingerprint: true });
    if (!isBugHidden(lesson, variant, verdicts)) return { ...spec, seed };
    yield {};
  }
  const claims = listBugClaims(lesson, variant);
  const seed = yield* mapInterim(
    findFailingSeed(scenario, spec, claims, { seeds, counts: (one) => !isClaimError(one) }),
  );
  return seed === null ? null : { ...spec, seed };
}
