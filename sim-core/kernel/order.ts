/**
 * The second source of decisions: which of the things that could happen next does. A run answers
 * with the soonest, a search with each in turn.
 */
import type { Fault } from '../network/faults.ts';

/**
 * What can happen, in the order in which it does at one instant: starts before deliveries, because
 * nothing reaches a node that has not started.
 */
export const CLASS = { fault: 0, start: 1, delivery: 2, timer: 3 } as const;

/** A pending entry of the agenda, by a name without a time in it. */
export interface Pending {
  readonly name: string;
  readonly at: number;
  /** One of CLASS. */
  readonly class: number;
}

/** What happens to a message whose turn it is, where the rules do not decide. */
export type ChosenFate = 'deliver' | 'lose' | 'duplicate';

/** An entry by its place in the list, or a fault that was not planned. */
export type Chosen =
  | number
  | { readonly entry: number; readonly fate: ChosenFate }
  | { readonly fault: Fault };

/** Which of the pending entries happens next, soonest first in the list. `null` ends the run. */
export interface Order {
  next(pending: readonly Pending[]): Chosen | null;
}

/** A choice that names its agenda entry, so that another run can repeat it. */
export type ScheduledChoice =
  | { readonly take: string; readonly fate?: ChosenFate }
  | { readonly fault: Fault };
