/**
 * Scheduling limits of a minimal model: which steps are disabled, eager, or taken only when idle.
 */
import { matchNames, type NameTest } from '../kernel/match-names.ts';
import type { MinimalModel } from '../lesson/scenario.ts';

export interface Limits {
  readonly disabled: NameTest;
  readonly eager: NameTest;
  readonly whenIdle: NameTest;
}

export function getLimits({ disabled, eager = [], whenIdle = [] }: MinimalModel): Limits {
  return {
    disabled: matchNames(disabled),
    eager: matchNames(eager),
    whenIdle: matchNames(whenIdle),
  };
}
