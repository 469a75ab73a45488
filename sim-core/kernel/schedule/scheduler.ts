/**
 * Schedulers, the second source of nondeterminism after the RNG. A scheduler picks the next pending
 * action. A normal run picks the earliest, and a search tries each in turn.
 */
import type { Fault } from '../../network/faults.ts';
import type { Decisions } from './interventions.ts';

/**
 * Action classes, in the order in which they happen at one instant. Starts precede deliveries, so
 * that a message with zero latency finds its receiver running.
 */
export const ACTION_CLASS = { fault: 0, start: 1, delivery: 2, timer: 3 } as const;

/** A pending entry of the event queue. Its name contains no time. */
export interface PendingEntry {
  readonly name: string;
  readonly at: number;
  /** One of `ACTION_CLASS`. */
  readonly class: number;
}

/** A delivery outcome chosen by the scheduler instead of the network rules. */
export type ChosenOutcome = 'deliver' | 'lose' | 'duplicate';

/** An index into the pending list, or an unplanned fault. */
export type SchedulerChoice =
  | number
  | { readonly entry: number; readonly fate: ChosenOutcome }
  | { readonly fault: Fault };

/** Picks the next entry from the pending list, which is sorted by time. Null ends the run. */
export interface Scheduler {
  next(pending: readonly PendingEntry[]): SchedulerChoice | null;
}

/** A choice that refers to its entry by name, so that another run can replay it. */
export type ScheduledChoice = Decisions &
  ({ readonly take: string; readonly fate?: ChosenOutcome } | { readonly fault: Fault });
