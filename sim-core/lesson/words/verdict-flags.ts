/** The JSON fields that qualify a verdict's `outcome`. Each is present only where it applies. */
import { getDetails } from '../../base/result.ts';
import { isExercised, type Verdict, type VerdictDetails } from '../../checkers/claims/claim.ts';
import type { Lesson } from '../lesson.ts';
import { isObservation } from '../observation.ts';

export interface VerdictFlags extends VerdictDetails {
  /** The claim holds only because its premise never occurred. */
  readonly exercised?: false;
  /** The claim is not a safety property of this variant, so neither outcome is a failure. */
  readonly observation?: true;
}

export function flagVerdict(verdict: Verdict, lesson: Lesson, variant: string): VerdictFlags {
  return {
    ...(isExercised(verdict) ? {} : { exercised: false }),
    ...(isObservation(lesson, variant, verdict.claim, verdict.code) ? { observation: true } : {}),
    ...getDetails(verdict),
  };
}
