/** A variant's bug: the claims that it is expected to violate, and whether a run shows that. */
import { NO_ERRORS } from '../conventions/no-errors.ts';
import type { Verdict } from '../checkers/claims/claim.ts';
import type { Lesson, Variant } from './lesson.ts';
import { isObservationIn } from './observation.ts';

type Claims = Pick<Lesson, 'claims'>;

/** A user's variant has no kind. It is buggy if it names a claim that it breaks. */
export function isBuggy(lesson: Claims, variant: Variant): boolean {
  if (variant.kind === undefined) return listExpectedFailures(lesson, variant).length > 0;
  return variant.kind === 'buggy' || variant.kind === 'tempting';
}

/**
 * Returns the claims whose violation shows the variant's bug. If the variant is expected to violate
 * none, its bug needs an edit, and any claim counts. An observation never counts.
 */
export function listBugClaims(lesson: Claims, variant: Variant): readonly string[] {
  const expected = listExpectedFailures(lesson, variant);
  return expected.length > 0 ? expected : listGuarantees(lesson, variant);
}

/** True if the variant is buggy, but these verdicts do not show its bug. */
export function isBugHidden(
  lesson: Claims,
  variant: Variant,
  verdicts: readonly Pick<Verdict, 'claim' | 'outcome' | 'code'>[],
): boolean {
  const claims = listBugClaims(lesson, variant);
  const isShown = verdicts.some(
    (one) => one.outcome === 'violated' && claims.includes(one.claim) && !isClaimError(one),
  );
  return isBuggy(lesson, variant) && !isShown;
}

/** An error in a claim's own code is never the bug of a variant. */
export function isClaimError({ code }: Pick<Verdict, 'code'>): boolean {
  return code === 'claim-error';
}

export function listExpectedFailures(lesson: Claims, variant: Variant): readonly string[] {
  const fails = (claim: string) => (variant.expect[claim]?.is ?? 'holds') !== 'holds';
  return listGuarantees(lesson, variant).filter(fails);
}

function listGuarantees(lesson: Claims, variant: Variant): readonly string[] {
  const names = lesson.claims.map(({ name }) => name);
  return names.filter((claim) => !isObservationIn(lesson, variant, claim));
}

/** True if the variant does not declare that its code may throw. */
export function forbidsErrors({ variants }: Pick<Lesson, 'variants'>, variant: string): boolean {
  return variants.find(({ id }) => id === variant)?.expect[NO_ERRORS]?.is === 'holds';
}
