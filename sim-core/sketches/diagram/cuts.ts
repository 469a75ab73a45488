/** The messages that cross a cut (Chandy and Lamport, 1985). */
import { getItem } from '../../base/checked.ts';
import type { Cut, Diagram, Message } from '../notation/diagram.ts';

export interface Crossings {
  /** Sent before the cut, and not received before it. */
  readonly inFlight: readonly Message[];
  /** Received before the cut, but sent after it. A consistent cut has none. */
  readonly backwards: readonly Message[];
}

export function findCrossings({ events, messages }: Diagram, { counts }: Cut): Crossings {
  const isInside = (event: number | null): boolean => {
    if (event === null) return false;
    const { process, vector } = getItem(events, event);
    return getItem(vector, process) <= getItem(counts, process);
  };
  return {
    inFlight: messages.filter(({ send, receive }) => isInside(send) && !isInside(receive)),
    backwards: messages.filter(({ send, receive }) => !isInside(send) && isInside(receive)),
  };
}
