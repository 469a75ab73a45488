/**
 * The test of a counterexample's clock readings. A search has no time, so its nodes may read values
 * that no real run gives them. A violation that depends on a reading needs a timed run.
 */
import type { Claim } from '../../checkers/claims/claim.ts';
import type { Step, Steps } from '../../kernel/schedule/interventions.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { withSteps } from '../../spec/steps.ts';
import { dependsOnClock } from '../../run/timed/clock-dependence.ts';
import { toTimedSteps, type TimedSteps } from '../../run/steps/timed-example.ts';
import { toBareSpec } from '../../run/timed/play.ts';
import type { RunSpec } from '../../spec/spec.ts';

export interface FoundCounterexample {
  readonly steps: readonly Step[];
  readonly continuation?: Pick<Steps, 'loop' | 'goesOn'> | undefined;
}

/** The steps to report. A counterexample with a continuation keeps its own. */
export type PossibleSteps = Pick<TimedSteps, 'steps'> & Partial<TimedSteps>;

/** A search reports its findings many times. */
const results = new WeakMap<readonly Step[], PossibleSteps | null>();

/** Returns null if only impossible readings are known to give this violation. */
export function checkReadings(
  config: MinimalModel,
  claim: Claim,
  seed: number,
  found: FoundCounterexample,
): PossibleSteps | null {
  const { steps, continuation } = found;
  const known = results.get(steps);
  if (known !== undefined) return known;
  const { derived } = config;
  const spec = toFoundSpec(seed, found);
  let result: PossibleSteps | null = { steps };
  if (derived && dependsOnClock({ ...config, claims: [claim] }, spec)) {
    const run = derived.confirm(claim, spec);
    if (!run) result = null;
    else if (!continuation) result = toTimedSteps(derived.timed, claim, run, derived.parameters);
  }
  results.set(steps, result);
  return result;
}

/** Returns the run of these steps in the model's cluster. */
export function toFoundSpec(seed: number, { steps, continuation }: FoundCounterexample): RunSpec {
  const { loop, goesOn } = continuation ?? {};
  const ending = { ...(loop !== undefined && { loop }), ...(goesOn && { goesOn }) };
  return withSteps(toBareSpec({ seed, interventions: [] }), steps, { smallest: true, ...ending });
}
