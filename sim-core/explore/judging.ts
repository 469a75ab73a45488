/**
 * Thousands of runs of one spec, for the outcome of one claim. Nothing else is worked out: no
 * fingerprint, no measure, no other claim, no text of a message. Charts are built once.
 */
import { ok, wrong, type Result } from '../base/result.ts';
import { isExercised, type Claim, type Verdict } from '../checkers/claim.ts';
import { NEEDS_TIME } from '../checkers/memory.ts';
import { standardStepper } from '../kernel/stepper.ts';
import { builtOf, runBuilt, type RunOptions } from '../run/run.ts';
import type { Built, Scenario } from '../run/scenario.ts';
import type { RunSpec } from '../run/spec.ts';

/** *Untested*: it holds, and its premise was never met. */
export type Ending = Verdict['outcome'] | 'untested';

interface Judged {
  readonly ending: Ending;
  /** The last event that shows it; -1 for none. */
  readonly shownBy: number;
  readonly events: number;
}

export interface Judge {
  /** Whether what violates the claim in the beginning of a run violates it in all of the run. */
  readonly isFinal: boolean;
  /** @param most events after which the run is cut off; left out: it goes to its end */
  run(seed: number, options?: RunOptions, most?: number): Judged;
}

/** Refused with a sentence where the spec's variant has no such claim. */
export function judgeOf(scenario: Scenario, spec: RunSpec, name: string): Result<Judge> {
  const { measures: _, ...whole } = builtOf(scenario, spec);
  const claim = whole.claims.find((one) => one.name === name);
  if (!claim) return wrong(`The variant ${spec.variant} has no claim “${name}”.`);
  const built: Built = { ...whole, claims: [claim] };
  const quick = { stepper: standardStepper(), isAnonymous: true, isTerse: true };
  return ok({
    isFinal: isFinal(claim),
    run(seed, options, most) {
      const bounded = most ? { ...built, bounds: { ...built.bounds, events: most } } : built;
      const { verdicts, events } = runBuilt(bounded, { ...spec, seed }, { ...quick, ...options });
      const [verdict] = verdicts;
      return { ending: endingOf(verdict), shownBy: verdict?.witness.at(-1) ?? -1, events };
    },
  });
}

export function endingOf(verdict: Verdict | undefined): Ending {
  if (!verdict) return 'unknown';
  return isExercised(verdict) ? verdict.outcome : 'untested';
}

function isFinal({ memory }: Claim): boolean {
  return memory !== undefined && memory !== NEEDS_TIME && !memory.isAboutTheEnd;
}
