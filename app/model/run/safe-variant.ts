/** The variant with which a run's race is compared. */
import { findMainClaim } from './race-rates.ts';
import type { OpenRun } from './open-run.ts';

/**
 * Returns a variant without this race for comparison, or null if this variant has no race. Prefers
 * a variant that violates no other safety claim either.
 */
export function findSafeVariant({ lesson, variant }: Pick<OpenRun, 'lesson' | 'variant'>) {
  const mainClaim = findMainClaim(lesson, variant);
  if (mainClaim === null) return null;
  const safe = lesson.variants.filter(({ expect }) => expect[mainClaim]?.is === 'holds');
  return safe.find((one) => findMainClaim(lesson, one) === null) ?? safe[0] ?? null;
}
