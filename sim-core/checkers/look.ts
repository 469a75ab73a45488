/** A look at a run, event by event: what the makers of claims are given to make a monitor of. */
import type { TraceEvent } from '../trace/event.ts';
import type { Claim, Judgement, Monitor } from './claim.ts';
import { keptUntil, type Keepable } from './kept.ts';
import type { Memory } from './memory.ts';

export interface Look<Found> {
  /** It makes nothing of other events. */
  readonly looksAt: Memory['looksAt'];
  /** All of what it has seen that decides what it will find. */
  kept(): Keepable;
  readonly see: (event: TraceEvent) => Found;
}

/** Makes a look for one run. Of a bare function nothing is known: its claim has no memory. */
export type Looking<Found> = () => Look<Found> | ((event: TraceEvent) => Found);

/** A look at each event by itself: it keeps nothing. */
export function atEach<Found>(
  looksAt: Memory['looksAt'],
  see: (event: TraceEvent) => Found,
): () => Look<Found> {
  return () => ({ looksAt, kept: () => null, see });
}

/** The memory of a claim that is made of such looks. */
export function memoryOf(looking: Looking<unknown>): Pick<Claim, 'memory'> {
  const look = looking();
  return typeof look === 'function' ? {} : { memory: { looksAt: look.looksAt } };
}

/**
 * A look for one run, as the parts of a monitor.
 * @param found the judgement that stands, once there is one
 */
export function beginLook<Found>(
  looking: Looking<Found>,
  found: () => Judgement | null,
): Pick<Look<Found>, 'see'> & Pick<Monitor, 'kept'> {
  const look = looking();
  if (typeof look === 'function') return { see: look };
  // An outside family may omit it. The search then keeps the list of events.
  if (!('kept' in (look as object))) return { see: look.see };
  return { see: look.see, kept: () => keptUntil(found(), look.kept()) };
}
