/** Fault budgets for model checking. Without these limits the state space would be infinite. */
import type { NodeId } from '../base/names.ts';

export interface Budgets {
  /**
   * Maximum number of times that a timer may fire. The key is `part/timer` for a limit per node,
   * `node/part/timer` for one node, or `*` for all other timers. A timer without a budget may fire
   * whenever it is set.
   */
  readonly timeouts: { readonly [timer: string]: number };
  /** Maximum crashes per run. A crashed node may restart at any later point. */
  readonly crashes: number;
  /** The nodes that may crash, or null for all nodes. */
  readonly mortal: readonly NodeId[] | null;
  /** Maximum lost messages per run. On an ordered link, a loss also breaks the connection. */
  readonly losses: number;
  /** Maximum duplicated messages per run. Ordered links never duplicate. */
  readonly duplicates: number;
  /** Maximum partitions per run, one at a time. Each may heal at any later point. Defaults to 0. */
  readonly partitions?: number | undefined;
}

/** Every timer may fire, and no faults are injected. */
export const NO_FAULTS: Budgets = {
  timeouts: {},
  crashes: 0,
  mortal: null,
  losses: 0,
  duplicates: 0,
};

/** Gives each disabled timer a budget of zero. */
export function disableTimers(budgets: Budgets, disabled: readonly string[]): Budgets {
  const timers = disabled.filter((name) => !isMessage(name)).map((name) => [name, 0] as const);
  return { ...budgets, timeouts: { ...budgets.timeouts, ...Object.fromEntries(timers) } };
}

/** True if the name of a disabled input refers to messages (`S1>S2`), and not to a timer. */
export function isMessage(name: string): boolean {
  return name.includes('>');
}

/** Returns how often a timer (`part/timer`) may fire on a node. */
export function getMaxTimeouts({ timeouts }: Budgets, node: string, timer: string): number {
  return timeouts[`${node}/${timer}`] ?? timeouts[timer] ?? timeouts['*'] ?? Infinity;
}

export const FAULT_BUDGETS = ['crashes', 'losses', 'duplicates', 'partitions'] as const;

export type FaultBudget = (typeof FAULT_BUDGETS)[number];

/** A default budget grows up to this size. */
export const MAX_GROWN_BUDGET = 3;
