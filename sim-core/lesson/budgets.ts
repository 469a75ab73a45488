/** Fault budgets for model checking. Without these limits the state space would be infinite. */
import type { NodeId } from '../base/names.ts';
import { formatList, formatTimes } from '../base/format.ts';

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

/** "at most 1 crash, no message loss, raft/electionTimeout fires at most once per node" */
export function describeBudgets({
  timeouts,
  crashes,
  mortal,
  losses,
  duplicates,
  partitions = 0,
}: Budgets): string {
  const of = crashes > 0 && mortal !== null ? ` (of ${mortal.join(' or ')})` : '';
  return [
    `${describeLimit(crashes, 'crash', 'crashes')}${of}`,
    describeLimit(losses, 'message loss', 'message losses'),
    ...(duplicates > 0 ? [describeLimit(duplicates, 'duplicate', 'duplicates')] : []),
    ...(partitions > 0 ? [describeLimit(partitions, 'partition', 'partitions')] : []),
    ...describeTimerBudgets(timeouts),
  ].join(', ');
}

/** Gives each disabled timer a budget of zero. */
export function disableTimers(budgets: Budgets, disabled: readonly string[]): Budgets {
  const timers = disabled.filter((name) => !isMessage(name)).map((name) => [name, 0] as const);
  return { ...budgets, timeouts: { ...budgets.timeouts, ...Object.fromEntries(timers) } };
}

/** Describes a model's budgets together with its disabled timers. */
export function describeModelBudgets(budgets: Budgets, disabled: readonly string[]): string {
  const hasOthers = !disabled.every(isMessage) && !('*' in budgets.timeouts);
  const others = hasOthers ? ', every other timer may fire' : '';
  return describeBudgets(disableTimers(budgets, disabled)) + others;
}

/** True if the name of a disabled input refers to messages (`S1>S2`), and not to a timer. */
export function isMessage(name: string): boolean {
  return name.includes('>');
}

/** "every AppendEntries message", "the messages S1>S2" */
export function describeDisabledMessages(name: string): string {
  return name.startsWith('>:') ? `every ${name.slice(2)} message` : `the messages ${name}`;
}

function describeLimit(max: number, singular: string, plural: string): string {
  return max === 0 ? `no ${singular}` : `at most ${max} ${max === 1 ? singular : plural}`;
}

function describeTimerBudgets(timeouts: Budgets['timeouts']): string[] {
  const { '*': others, ...named } = timeouts;
  const limits = [...new Set(Object.values(named))].sort((a, b) => a - b);
  const words = limits.map((max) => {
    const timers = Object.keys(named).filter((timer) => named[timer] === max);
    return describeTimerLimit(max, timers.sort());
  });
  if (others === undefined) return words.length > 0 ? words : ['every timer may fire'];
  return [...words, describeDefaultLimit(others, words.length > 0 ? 'other timer' : 'timer')];
}

function describeTimerLimit(max: number, timers: readonly string[]): string {
  const verb = timers.length === 1 ? 'fires' : 'fire';
  if (max === 0) return `${formatList(timers)} never ${verb}`;
  const areNodeSpecific = timers.every((timer) => timer.split('/').length === 3);
  const each = !areNodeSpecific ? ' per node' : timers.length > 1 ? ' each' : '';
  return `${formatList(timers)} ${verb} at most ${formatTimes(max)}${each}`;
}

function describeDefaultLimit(max: number, timer: string): string {
  if (max === 0) return `no ${timer} fires`;
  return `each ${timer} fires at most ${formatTimes(max)} per node`;
}

/** Returns how often a timer (`part/timer`) may fire on a node. */
export function getMaxTimeouts({ timeouts }: Budgets, node: string, timer: string): number {
  return timeouts[`${node}/${timer}`] ?? timeouts[timer] ?? timeouts['*'] ?? Infinity;
}

export const FAULT_BUDGETS = ['crashes', 'losses', 'duplicates', 'partitions'] as const;

export type FaultBudget = (typeof FAULT_BUDGETS)[number];
