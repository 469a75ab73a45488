/** A scheduler that replays the given choices and then ends the run. */
import { assert } from '../base/assert.ts';
import type { Scheduler, ScheduledChoice } from '../kernel/schedule/scheduler.ts';

/** Throws if a choice names an entry that is not pending. */
export function replayOrder(choices: readonly ScheduledChoice[]): Scheduler {
  const remaining = [...choices];
  return {
    next(pending) {
      const choice = remaining.shift();
      if (!choice || 'fault' in choice) return choice ?? null;
      const entry = pending.findIndex(({ name }) => name === choice.take);
      assert(entry >= 0, `${choice.take} must be pending`);
      return { entry, fate: choice.fate ?? 'deliver' };
    },
  };
}
