/** Fault budgets for model checking. Without these limits the state space would be infinite. */
import type { NodeId } from '../base/names.ts';
import { allOf, timesWords } from '../base/numbers-in-words.ts';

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
}

/** Every timer may fire, and no faults are injected. */
export const NO_FAULTS: Budgets = {
  timeouts: {},
  crashes: 0,
  mortal: null,
  losses: 0,
  duplicates: 0,
};

/** "at most 1 crash, no message loss, raft/electionTimeout fires at most once per node" */
export function budgetWords({ timeouts, crashes, mortal, losses, duplicates }: Budgets): string {
  const of = crashes > 0 && mortal !== null ? ` (of ${mortal.join(' or ')})` : '';
  return [
    `${atMost(crashes, 'crash', 'crashes')}${of}`,
    atMost(losses, 'message loss', 'message losses'),
    ...(duplicates > 0 ? [atMost(duplicates, 'duplicate', 'duplicates')] : []),
    ...timeoutWords(timeouts),
  ].join(', ');
}

function atMost(most: number, one: string, many: string): string {
  return most === 0 ? `no ${one}` : `at most ${most} ${most === 1 ? one : many}`;
}

function timeoutWords(timeouts: Budgets['timeouts']): string[] {
  const { '*': others, ...named } = timeouts;
  const limits = [...new Set(Object.values(named))].sort((a, b) => a - b);
  const words = limits.map((most) => {
    const timers = Object.keys(named).filter((timer) => named[timer] === most);
    return often(most, timers.sort());
  });
  if (others === undefined) return words.length > 0 ? words : ['every timer may fire'];
  return [...words, ofOthers(others, words.length > 0 ? 'other timer' : 'timer')];
}

function often(most: number, timers: readonly string[]): string {
  const run = timers.length === 1 ? 'fires' : 'fire';
  if (most === 0) return `${allOf(timers)} never ${run}`;
  const areOfNodes = timers.every((timer) => timer.split('/').length === 3);
  const each = !areOfNodes ? ' per node' : timers.length > 1 ? ' each' : '';
  return `${allOf(timers)} ${run} at most ${timesWords(most)}${each}`;
}

function ofOthers(most: number, timer: string): string {
  if (most === 0) return `no ${timer} fires`;
  return `each ${timer} fires at most ${timesWords(most)} per node`;
}
