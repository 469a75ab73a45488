/** Model checking of a protocol's variant, and the runs of its findings. */
import { assert } from '../../base/assert.ts';
import { mapInterim, type Computation } from '../../base/computation.ts';
import type { Step, Steps } from '../../kernel/schedule/interventions.ts';
import { isObservation } from '../../lesson/observation.ts';
import { isRestClaim, type MinimalModel, type Scenario } from '../../lesson/scenario.ts';
import { getSearchSeed } from '../../lesson/search-seed.ts';
import type { TimedExample } from '../../lesson/timed-run.ts';
import { withSteps } from '../../spec/steps.ts';
import { withTimedExample } from '../../run/steps/timed-example.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { Continuation, SearchOptions, SearchReport } from '../../reports/search.ts';
import { toSeedSpec } from '../../run/steps/example.ts';
import type { SearchLimits } from './advance-search.ts';
import { searchGrowing } from './grow-budgets.ts';
import { auditSearch } from './audit.ts';

/** The default budgets grow within the limit on states. */
export function* searchProtocol(
  scenario: Scenario,
  variant: string,
  options: SearchLimits & Pick<SearchOptions, 'claims'> & { readonly states: number },
): Computation<SearchReport, never> {
  const fixed = { seed: getSearchSeed(scenario.lesson), symmetry: true, endsAtViolation: true };
  const subject = { lesson: scenario.lesson, variant, model: getModel(scenario, variant) };
  const growth = { states: options.states, fixed: [] };
  const searching = searchGrowing(subject, { ...options, ...fixed }, options, growth);
  return (yield* mapInterim(searching)).report;
}

/** The search of `check`, whose `holds` findings are audited. */
export function* checkModel(
  scenario: Scenario,
  variant: string,
  states: number,
): Computation<SearchReport, never> {
  const toNotices = (claims: readonly string[]) => describeFindings(scenario, variant, claims);
  const report = yield* searchProtocol(scenario, variant, { states, toNotices });
  return auditSearch(getModel(scenario, variant), report);
}

/** Returns one line for each claim whose violation is a bug. */
export function describeFindings(
  { lesson }: Scenario,
  variant: string,
  claims: readonly string[],
): string[] {
  const expect = lesson.variants.find(({ id }) => id === variant)?.expect ?? {};
  return claims
    .filter((claim) => claim in expect && !isObservation(lesson, variant, claim))
    .map(
      (claim) =>
        `${variant} violates ${claim}${expect[claim]?.is === 'holds' ? '' : ', as it declares'}.`,
    );
}

export function getModel(scenario: Scenario, variant: string): MinimalModel {
  const model = scenario.minimalModel?.(variant);
  assert(model !== undefined && model !== null, 'every variant of a protocol has a model');
  return model;
}

/** Returns the run that takes the steps of a finding. */
export function toModelSpec(scenario: Scenario, variant: string, found: FoundSteps): RunSpec {
  const spec = toSeedSpec(scenario, variant, getSearchSeed(scenario.lesson));
  return withModelSteps(spec, getModel(scenario, variant), found);
}

export interface FoundSteps {
  readonly claim: string;
  readonly steps: readonly Step[];
  readonly continuation?: Continuation | undefined;
  readonly timed?: TimedExample | undefined;
}

/** Only the full cluster has a verdict for a claim about rest. It gets the model's parameters. */
export function withModelSteps(spec: RunSpec, model: MinimalModel, found: FoundSteps): RunSpec {
  if (found.timed) return withTimedExample(spec, found.timed);
  const claim = model.claims.find(({ name }) => name === found.claim);
  const smallest = withSteps(spec, found.steps, { smallest: true, ...getEnding(found) });
  if (!claim || !isRestClaim(claim)) return withFixed(smallest, model);
  return withSteps({ ...smallest, parameters: model.derived?.parameters ?? {} }, found.steps);
}

/** Adds the values that the model has in place of its own to the spec of one of its runs. */
export function withFixed(spec: RunSpec, { derived, fixed = {} }: MinimalModel): RunSpec {
  return derived ? { ...spec, parameters: fixed } : spec;
}

/** Returns the options that make a run continue as its finding does. */
export function getEnding({ continuation }: FoundSteps): Pick<Steps, 'loop' | 'goesOn'> {
  const { from: _, ...ending } = continuation ?? { from: 0 };
  return ending;
}
