/**
 * Upper limits of a swarm. A timer's budget only limits the size of a model, so a swarm raises it.
 * A fault budget may be an assumption of the claims, so a swarm raises it only as far as the model
 * `tolerates` that fault.
 */
import { FAULT_BUDGETS, isMessage, NO_FAULTS, type Budgets } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';

export interface SwarmLimits {
  /** The model's own budgets. */
  readonly own: Budgets;
  /** No search exceeds these budgets. */
  readonly budgets: Budgets;
}

const EXTRA_TIMEOUTS = 2;

/** @param given replaces the limit of each fault, and of each key in `timeouts`, that it has */
export function getSwarmLimits(config: MinimalModel, given: Partial<Budgets> = {}): SwarmLimits {
  const own = { ...NO_FAULTS, ...config.budgets };
  const raised = Object.entries(own.timeouts).map(([timer, max]) => [timer, max + EXTRA_TIMEOUTS]);
  const named: Budgets['timeouts'] = { ...Object.fromEntries(raised), ...given.timeouts };
  // A timer that the model disables may fire once, because a run with many timeouts is costly.
  const enabled = config.disabled
    .filter((entry) => !isMessage(entry))
    .map((timer) => [timer.replace(/#[^/]*/, ''), Math.min(1, named['*'] ?? 1)] as const);
  const timeouts = { ...Object.fromEntries(enabled), ...named };
  const faults = FAULT_BUDGETS.flatMap((fault) => {
    const tolerated = config.tolerates?.[fault] ?? 0;
    return tolerated > (own[fault] ?? 0) ? [[fault, tolerated] as const] : [];
  });
  return { own, budgets: { ...own, ...Object.fromEntries(faults), ...given, timeouts } };
}
