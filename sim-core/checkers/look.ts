/** Observers. A claim factory such as `firstBreach` wraps an observer in a monitor. */
import type { TraceEvent } from '../trace/event.ts';
import type { Claim, Judgement, Monitor } from './claim.ts';
import { findStateMethod, getEventKinds } from './deprecated-fields.ts';
import { keptUntil, type Keepable } from './kept.ts';
import type { Memory } from './memory.ts';

export interface Look<Found> {
  /** The event kinds that the observer needs. It ignores all others. */
  readonly eventKinds: Memory['eventKinds'];
  /** Returns everything that it has seen that can affect later results. */
  state(): Keepable;
  readonly see: (event: TraceEvent) => Found;
}

/** Creates an observer for one run. A claim made from a bare function has no memory. */
export type Looking<Found> = () => Look<Found> | ((event: TraceEvent) => Found);

/** Creates a stateless observer, which checks each event by itself. */
export function atEach<Found>(
  eventKinds: Memory['eventKinds'],
  see: (event: TraceEvent) => Found,
): () => Look<Found> {
  return () => ({ eventKinds, state: () => null, see });
}

/** Returns the memory of a claim that uses this observer. */
export function memoryOf(looking: Looking<unknown>): Pick<Claim, 'memory'> {
  const look = looking();
  return typeof look === 'function' ? {} : { memory: { eventKinds: getEventKinds(look) } };
}

/**
 * Creates the observer for one run, and returns its methods for use in a monitor.
 * @param found returns the final judgement, once there is one
 */
export function beginLook<Found>(
  looking: Looking<Found>,
  found: () => Judgement | null,
): Pick<Look<Found>, 'see'> & Pick<Monitor, 'state'> {
  const look = looking();
  if (typeof look === 'function') return { see: look };
  // An outside family may omit `state()`. The model checker then keeps the list of events.
  const readState = findStateMethod(look);
  if (!readState) return { see: look.see };
  return { see: look.see, state: () => keptUntil(found(), readState()) };
}
