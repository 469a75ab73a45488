/**
 * Observations: claims that report what happened in a run but guarantee nothing. For example, a
 * compare-and-swap works correctly whether or not it is rejected, so neither outcome is a failure.
 */
import { CALLS_RETURN } from '../conventions/calls-return.ts';
import type { ClaimKind, VerdictDetails } from '../checkers/claims/claim.ts';
import type { Lesson, Variant } from './lesson.ts';

/**
 * True if the claim is an observation in this variant: either its expectation says so, or the claim
 * only reports that a conflict was rejected or noticed. A claim that is expected to hold is never
 * an observation. Neither is a verdict with the code `stuck`.
 */
export function isObservationIn(
  { claims }: Pick<Lesson, 'claims'>,
  { expect }: Pick<Variant, 'expect'>,
  claim: string,
  code?: VerdictDetails['code'],
): boolean {
  const expected = expect[claim];
  if (expected?.is === 'holds' || code === 'stuck') return false;
  if (expected?.isObservation) return true;
  const claimInfo = claims.find(({ name }) => name === claim);
  if (!claimInfo?.conflict || claimInfo.conflict.is === 'silent') return false;
  return claimInfo.kind === 'eventually' || claimInfo.conflict.when === 'violated';
}

/** Like `isObservationIn`, but takes a variant id. */
export function isObservation(
  lesson: Pick<Lesson, 'claims' | 'variants'>,
  variantId: string,
  claim: string,
  code?: VerdictDetails['code'],
): boolean {
  const variant = lesson.variants.find(({ id }) => id === variantId);
  return variant !== undefined && isObservationIn(lesson, variant, claim, code);
}

/** A search reports an open operation only if it is stuck. */
export function isObservationInSearch(
  lesson: Pick<Lesson, 'claims' | 'variants'>,
  variantId: string,
  claim: string,
): boolean {
  return claim !== CALLS_RETURN && isObservation(lesson, variantId, claim);
}

/** Describes an observation that would count as violated if it were a guarantee. */
export function describeObservation(kind: ClaimKind, where = 'in some runs'): string {
  const verb = kind === 'never' ? 'happens' : 'does not happen';
  return `${verb} ${where}; this variant is correct either way`;
}
