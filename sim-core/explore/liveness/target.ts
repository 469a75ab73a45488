/** The model and the claims of a liveness search, for the terminal and the page alike. */
import { quoted } from '../../base/text/quoted.ts';
import { suggest } from '../../base/text/nearest.ts';
import { err, ok, type Result } from '../../base/result.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { isObservation } from '../../lesson/observation.ts';
import { getLivenessModel, type MinimalModel, type Scenario } from '../../lesson/scenario.ts';
import { getConfiguration } from '../../run/prepare.ts';
import { withSteps } from '../../spec/steps.ts';
import type { LassoSteps } from '../../run/lasso/judge-lasso.ts';
import type { RunSpec } from '../../spec/spec.ts';

export interface LivenessTarget {
  readonly model: MinimalModel;
  readonly claims: readonly string[];
}

/**
 * @param requested defaults to the *eventually* claims that are not observations. A classic has the
 * same default as its file in the playground, which is every `atEnd` claim.
 */
export function findLivenessTarget(
  scenario: Scenario,
  spec: Pick<RunSpec, 'variant' | 'parameters'>,
  requested?: readonly string[],
): Result<LivenessTarget> {
  const { config, isMinimalModel } = getConfiguration(scenario, spec);
  if (!isMinimalModel) return err('This variant has no minimal model to search for livelocks.');
  const built = getLivenessModel(config);
  if (!built.ok) return built;
  const model = built.value;
  const known = model.claims.filter(({ kind }) => kind === 'eventually').map(({ name }) => name);
  const wrong = requested?.find((claim) => !known.includes(claim));
  if (wrong !== undefined) {
    const problem = `This model has no eventually claim ${quoted(wrong)}.`;
    return err(`${problem} ${suggest(wrong, known)}`.trimEnd());
  }
  const isDefault = (claim: string) =>
    model.derived !== undefined || !isObservation(scenario.lesson, spec.variant, claim);
  const claims = requested ?? known.filter(isDefault);
  const reasons = model.claims.filter(({ name }) => claims.includes(name)).map(whyUnsearchable);
  if (reasons.includes(null)) return ok({ model, claims });
  if (claims.length > 0) return err(`${claims[0]} cannot be searched. ${reasons[0]}`);
  const advice = model.derived ? ' Add one with sim.atEnd.' : '';
  return err(`This model has no eventually claim that a livelock could violate.${advice}`);
}

/** Returns null if the search can tell in which states the claim is unmet. */
export function whyUnsearchable({ memory }: Claim): string | null {
  if (typeof memory === 'object') return null;
  return memory === undefined
    ? 'The claim declares no memory, so no state can repeat.'
    : 'This claim depends on elapsed time, which model checking ignores.';
}

/** Returns the spec of a lasso's run. Its seed must be that of the search. */
export function toLassoSpec(spec: RunSpec, { steps, loop }: LassoSteps): RunSpec {
  return withSteps({ ...spec, interventions: [] }, steps, { smallest: true, loop });
}
