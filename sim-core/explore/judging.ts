/**
 * Fast evaluation of one claim over thousands of runs of one spec. The fingerprint, measures, other
 * claims and payload texts are skipped, and the state machines are built once.
 */
import { ok, wrong, type Result } from '../base/result.ts';
import { isExercised, type Claim, type Verdict } from '../checkers/claim.ts';
import { NEEDS_TIME } from '../checkers/memory.ts';
import { standardStepper } from '../kernel/stepper.ts';
import { builtOf, runBuilt, type RunOptions } from '../run/run.ts';
import type { Built, Scenario } from '../run/scenario.ts';
import type { RunSpec } from '../run/spec.ts';

/** `untested` means that the claim holds but its premise was never met. */
export type Ending = Verdict['outcome'] | 'untested';

interface Judged {
  readonly ending: Ending;
  /** Index of the last witness event, or -1. */
  readonly lastWitness: number;
  readonly events: number;
}

export interface Judge {
  /** True if a violation in a prefix of a run is also a violation of the whole run. */
  readonly isFinal: boolean;
  /** @param most event limit; if omitted, the run continues to its end */
  run(seed: number, options?: RunOptions, most?: number): Judged;
}

/** Returns an error if the spec's variant has no such claim. */
export function judgeOf(scenario: Scenario, spec: RunSpec, name: string): Result<Judge> {
  const { measures: _, ...whole } = builtOf(scenario, spec);
  const claim = whole.claims.find((one) => one.name === name);
  if (!claim) return wrong(`The variant ${spec.variant} has no claim “${name}”.`);
  const built: Built = { ...whole, claims: [claim] };
  const quick = { stepper: standardStepper(), skipFingerprint: true, skipPayloadText: true };
  return ok({
    isFinal: isFinal(claim),
    run(seed, options, most) {
      const bounded = most ? { ...built, bounds: { ...built.bounds, events: most } } : built;
      const { verdicts, events } = runBuilt(bounded, { ...spec, seed }, { ...quick, ...options });
      const [verdict] = verdicts;
      return { ending: endingOf(verdict), lastWitness: verdict?.witness.at(-1) ?? -1, events };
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
