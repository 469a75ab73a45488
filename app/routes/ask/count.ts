/** Outcome counts, over the runs to which the question applies. */
import type { RateQuestion } from '../../../sim-core/lesson/question.ts';
import type { SeedOutcome } from '../../../sim-core/reports/sample.ts';

export interface OutcomeCounts {
  readonly yes: number;
  readonly no: number;
}

export function countOutcomes(
  outcomes: readonly SeedOutcome[],
  { counts }: RateQuestion,
): OutcomeCounts {
  const applicable = outcomes.filter(({ right }) => right !== null);
  const yes = applicable.filter(({ right }) => counts.includes(right ?? -1)).length;
  return { yes, no: applicable.length - yes };
}
