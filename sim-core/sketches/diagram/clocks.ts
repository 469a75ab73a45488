/**
 * Lamport and vector clocks of a diagram (Lamport, 1978; Fidge, 1988; Mattern, 1989). Every event
 * ticks its process's clock once.
 */
import { getItem } from '../../base/checked.ts';
import type { Diagram, DiagramEvent, Message } from '../notation/diagram.ts';

export type Stamp = Pick<DiagramEvent, 'lamport' | 'vector'>;

type Graph = Pick<Diagram, 'messages'> & {
  readonly events: readonly Pick<DiagramEvent, 'process'>[];
};

/** Returns the event before this one in its row, or null. */
export function findPrevious({ events }: Pick<Graph, 'events'>, event: number): number | null {
  return events[event - 1]?.process === events[event]?.process ? event - 1 : null;
}

export function listReceived<M extends Message>(messages: readonly M[], event: number): M[] {
  return messages.filter(({ receive }) => receive === event);
}

/** An event has no stamp if it is on a cycle of messages, or after one. */
export function computeStamps(graph: Graph, processes: number): (Stamp | undefined)[] {
  const causes = graph.events.map((_, event) => {
    const previous = findPrevious(graph, event);
    const sends = listReceived(graph.messages, event).map(({ send }) => send);
    return previous === null ? sends : [previous, ...sends];
  });
  const stamps: (Stamp | undefined)[] = graph.events.map(() => undefined);
  for (let hasProgress = true; hasProgress;) {
    hasProgress = false;
    for (const [event, { process }] of graph.events.entries()) {
      if (stamps[event]) continue;
      const known = getItem(causes, event).map((cause) => stamps[cause]);
      if (!known.every((stamp) => stamp !== undefined)) continue;
      stamps[event] = tick(known, process, processes);
      hasProgress = true;
    }
  }
  return stamps;
}

function tick(causes: readonly Stamp[], process: number, processes: number): Stamp {
  const vector = Array.from({ length: processes }, (_, entry) => {
    const greatest = Math.max(0, ...causes.map((cause) => getItem(cause.vector, entry)));
    return entry === process ? greatest + 1 : greatest;
  });
  return { lamport: Math.max(0, ...causes.map(({ lamport }) => lamport)) + 1, vector };
}

export function isBefore(a: DiagramEvent, b: DiagramEvent): boolean {
  return a !== b && getItem(a.vector, a.process) <= getItem(b.vector, a.process);
}

export function listConcurrent(
  events: readonly DiagramEvent[],
  event: DiagramEvent,
): DiagramEvent[] {
  return events.filter((one) => one !== event && !isBefore(one, event) && !isBefore(event, one));
}
