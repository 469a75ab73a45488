/** What a search with zones can have against a proof that relies on long timers. */
import type { Claim } from '../../checkers/claims/claim.ts';
import type { DerivedModel, Gap } from '../../lesson/derived-model.ts';
import { toTimedSteps, type TimedSteps } from '../../run/steps/timed-example.ts';
import type { RunSpec } from '../../spec/spec.ts';

/** A violation, or the reason why the claim is not checked. */
export type ZoneFinding = TimedSteps | Gap;

/** Zones allow a little more than timed runs do, such as either order of two events at one time. */
const UNCONFIRMED: Gap = {
  why:
    'Without longTimers, the declared times seem to allow a violation, but no timed run confirms ' +
    'it. It may need two events at the same instant. Give the long timers a larger margin.',
  isDeclared: false,
};

export const TOO_MANY_ZONES: Gap = {
  why:
    'No violation was found, but the model is too large to compare longTimers with the declared ' +
    'times. Make it smaller, or remove longTimers.',
  isDeclared: false,
};

export const UNDECIDED_IN_TIME: Gap = {
  why:
    'No violation was found, but a long timer can fire early within the declared times, and the ' +
    'search cannot decide every such run. Give the long timers a larger margin.',
  isDeclared: false,
};

/** Returns the timed run that repeats a violation, or `UNCONFIRMED`. */
export function confirmInTime(derived: DerivedModel, claim: Claim, spec: RunSpec): ZoneFinding {
  const run = derived.confirm(claim, spec, !derived.hasOnlyRate('losses'));
  return (run && toTimedSteps(derived.timed, claim, run, derived.parameters)) ?? UNCONFIRMED;
}
