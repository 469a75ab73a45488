/** Faults that a budget of `sim.explore` allows, and that no draw of a timed run gives. */
import type { TraceEvent } from '../../kernel/events/event.ts';
import { NO_FAULTS } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { PlayedRun } from '../../run/timed/play.ts';
import type { Intervention } from '../../spec/spec.ts';
import type { Dice } from '../states/dice.ts';

/** Returns one such fault for this run, or null if there is none. */
export function drawBudgetedFault(
  { budgets, derived, downLimits }: MinimalModel,
  dice: Dice,
  { result }: PlayedRun,
  deliveries: readonly TraceEvent[],
): Intervention[] | null {
  if (!derived || deliveries.length === 0) return null;
  const { crashes, mortal, losses, duplicates } = { ...NO_FAULTS, ...budgets };
  const { peer, node, type, n, copy, at: now } = dice.pick(deliveries);
  const message = { from: peer, to: node, type, n, copy };
  const faults: Intervention[][] = [];
  if (losses > 0 && !derived.hasRate('losses')) faults.push([{ do: 'drop', ...message }]);
  if (duplicates > 0 && !derived.hasRate('duplicates'))
    faults.push([{ do: 'duplicate', ...message }]);
  if (crashes > 0 && mortal === null && !downLimits?.length) {
    const at = now + 1 + (dice.isOneIn(2) ? 0 : dice.below(result.ends - now + 1));
    faults.push([
      { do: 'fault', at, fault: { type: 'crash', node } },
      { do: 'fault', at: at + 1, fault: { type: 'restart', node } },
    ]);
  }
  return faults.length > 0 ? dice.pick(faults) : null;
}
