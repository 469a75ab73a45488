/**
 * Scheduling limits of a minimal model: which steps are disabled, eager, or taken only when idle.
 */
import { matchNames, type NameTest } from '../../kernel/schedule/match-names.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';

export interface Limits {
  readonly disabled: NameTest;
  readonly eager: NameTest;
  readonly whenIdle: NameTest;
  /** True if the search orders the timers by their times. Each timer that is set is then a move. */
  readonly isTimed?: boolean;
}

export function getLimits({ disabled, eager = [], whenIdle = [] }: MinimalModel): Limits {
  return {
    disabled: matchNames(disabled),
    eager: matchNames(eager),
    whenIdle: matchNames(whenIdle),
  };
}
