/**
 * Verdict tones. A tone says what an outcome means in the lesson. Rejected and noticed conflicts
 * have their own tones. The absence of an optional event is not shown as a failure. An unexercised
 * claim never counts as holding.
 */
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import { isExercised, type Verdict } from '../../checkers/claims/claim.ts';
import type { Lesson, Variant } from '../lesson.ts';
import { isObservationIn } from '../observation.ts';

export type Tone =
  | 'violated'
  | 'unknown'
  | 'noticed'
  | 'refused'
  | 'observed'
  | 'holds'
  | 'absent'
  | 'untested';

interface TonedClaim {
  readonly claim: string;
  readonly tone: Tone;
  readonly isLiteral?: boolean;
  readonly code?: Verdict['code'];
}

/** Tones from most to least severe. */
const ORDER: readonly Tone[] = [
  'violated',
  'unknown',
  'noticed',
  'refused',
  'observed',
  'holds',
  'absent',
  'untested',
];

/**
 * In a user's protocol, observations and `no-errors` rank just below a claim that holds. A
 * pending claim ranks just above.
 */
export function getRank({ tone, claim, isLiteral, code }: TonedClaim): number {
  if (code === 'pending') return ORDER.indexOf('holds') - 0.5;
  const isQuiet = isLiteral && (tone === 'observed' || (tone === 'holds' && claim === NO_ERRORS));
  return isQuiet ? ORDER.indexOf('holds') + (tone === 'holds' ? 0.3 : 0.6) : ORDER.indexOf(tone);
}

/** @param isLiteral true for a user's protocol */
export function getTone(
  { claim, kind, outcome, premises, lasso, code }: Verdict,
  lesson: Pick<Lesson, 'claims'>,
  variant: Pick<Variant, 'expect'>,
  isLiteral = false,
): Tone {
  // The `never` claims of a user's protocol are possibilities, which need not occur in a run.
  if (isLiteral && kind === 'never' && outcome === 'holds') return 'absent';
  if (lasso) return outcome;
  const conflict = lesson.claims.find(({ name }) => name === claim)?.conflict;
  const shown = conflict?.when === outcome && premises > 0 ? conflict.is : null;
  if (shown === 'noticed' || shown === 'refused') return shown;
  if (!isExercised({ outcome, premises })) return 'untested';
  if (outcome === 'violated' && isObservationIn(lesson, variant, claim, code)) {
    return kind === 'eventually' ? 'absent' : 'observed';
  }
  // An event is optional only if some runs have it. If no run has it, its absence stays a
  // violation. So does an absence that needs rare faults, as with the bugs of a live system.
  const expected = variant.expect[claim];
  const isOptional = kind === 'eventually' && expected?.is === 'sometimes' && !expected.isOptional;
  return outcome === 'violated' && isOptional && !isLiteral ? 'absent' : outcome;
}
