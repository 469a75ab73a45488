/** Outcome counts, over the runs to which the question applies. */
import type { SeedOutcome } from '../../sim-core/explore/often.ts';
import type { HowOften } from '../../sim-core/run/question.ts';

export interface Counted {
  readonly yes: number;
  readonly no: number;
}

export function countOf(found: readonly SeedOutcome[], { counts }: HowOften): Counted {
  const asked = found.filter(({ right }) => right !== null);
  const yes = asked.filter(({ right }) => counts.includes(right ?? -1)).length;
  return { yes, no: asked.length - yes };
}
