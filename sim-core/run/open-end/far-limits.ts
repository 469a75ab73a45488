/** Limits in the code that no copy of a run reaches, such as a count to a million. */
import type { Crossing, LimitEffect, Trends } from '../../conventions/courses.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import { MAX_RUN_TIME, type Micros } from '../../base/time.ts';

export interface FarLimit extends LimitEffect {
  readonly site: object;
  /** The time that is left until it is reached. */
  readonly wait: Micros;
  /** True if a copy can skip to it (`deadlines.ts`). */
  readonly isClock: boolean;
}

/**
 * Returns the crossings that may affect a claim.
 * @param lasts the time in which the trends were measured
 */
export function toFarLimits(
  trends: Trends,
  crossings: readonly Crossing[],
  lasts: Micros,
): FarLimit[] {
  return crossings.flatMap((crossing) => {
    const { site, time, isFixed } = crossing;
    const isClock = crossing.wait !== null;
    const wait = Math.ceil(isClock ? crossing.wait * 1000 : ((time - 1) / 2) * lasts);
    const effect = isFixed && wait <= MAX_RUN_TIME ? trends.findEffect(crossing) : null;
    return effect?.isOpen || effect?.claims.length ? { ...effect, site, wait, isClock } : [];
  });
}

export function affects({ claims, isOpen }: FarLimit, claim: string): boolean {
  return claims.includes(claim) || (isOpen && claim !== NO_ERRORS);
}
