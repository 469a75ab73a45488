/**
 * Total ordering of a log's events. Events are sorted by time, each node's events keep the order of
 * its clock, and every event follows its cause. If the clocks still put an event before its cause,
 * the event and its node's later events are moved after that cause (Lamport, "Time, Clocks, and the
 * Ordering of Events in a Distributed System", 1978, the rules for physical clocks).
 */
import { MinHeap } from '../../../base/min-heap.ts';
import { count } from '../../../base/text/format.ts';
import { compareEvents, type Log } from './log.ts';
import type { Notices } from '../notices.ts';

/** The ordered events or, if no order exists, an event on a causal cycle. */
export type Order = { readonly order: ArrayLike<number> } | { readonly circular: number };

export function orderEvents(log: Log, notices: Notices): Order {
  if (isInOrder(log)) return { order: Uint32Array.from(log.times.keys()) };
  const merge = new Merge(log);
  const order = merge.run();
  if (order.length < log.times.length) return { circular: merge.findCycle() };
  if (merge.moved > 0) {
    const events = count(merge.moved, 'event');
    notices.add(`The clocks put ${events} before the cause, so the times were moved forward.`);
  }
  return { order };
}

/** True if the log needs no reordering, like most generated logs and all that Lightcone writes. */
function isInOrder(log: Log): boolean {
  return log.times.every((_, event) => {
    return (
      (event === 0 || compareEvents(log, event - 1, event) < 0) &&
      getPredecessor(log, event) < event
    );
  });
}

function getPredecessor({ causes, after }: Log, event: number): number {
  return after.get(event) ?? causes[event] ?? -1;
}

/** The events of one node, and the index of the next one to merge. */
interface Lane {
  readonly events: readonly number[];
  next: number;
}

class Merge {
  /** Number of events that were moved after their causes. */
  moved = 0;
  private readonly lanes: readonly Lane[];
  /** The next event of each lane, once its cause has been merged. */
  private readonly ready: MinHeap<number>;
  private readonly laneOf = new Map<number, Lane>();
  /** Lanes whose next event waits for a given event. */
  private readonly waiting = new Map<number, Lane[]>();
  private readonly isDone: Uint8Array;

  constructor(private readonly log: Log) {
    const { times } = log;
    this.ready = new MinHeap((a, b) => compareEvents(log, a, b));
    this.isDone = new Uint8Array(times.length);
    this.lanes = groupByLane(log);
  }

  run(): Uint32Array {
    const { times, written } = this.log;
    const order = new Uint32Array(times.length);
    let length = 0;
    let now = 0;
    for (const lane of this.lanes) this.offer(lane);
    for (let event = this.ready.take(); event !== undefined; event = this.ready.take()) {
      if (times[event]! < now && event < written) this.moved++;
      now = Math.max(now, times[event]!);
      times[event] = now;
      order[length++] = event;
      this.isDone[event] = 1;
      const lane = this.laneOf.get(event);
      this.laneOf.delete(event);
      if (lane) this.offer(lane);
      for (const other of this.waiting.get(event) ?? []) this.offer(other);
      this.waiting.delete(event);
    }
    return order.subarray(0, length);
  }

  /** Returns an event that waits for itself, directly or indirectly. */
  findCycle(): number {
    const nextOn = new Map<number, number>();
    for (const { events, next } of this.lanes) {
      for (const event of events.slice(next)) nextOn.set(event, events[next] ?? event);
    }
    const seen = new Set<number>();
    let event = nextOn.values().next().value ?? -1;
    while (!seen.has(event)) {
      seen.add(event);
      event = nextOn.get(getPredecessor(this.log, event)) ?? -1;
    }
    return event;
  }

  /** Marks the lane's next event as ready, or as waiting for its cause. */
  private offer(lane: Lane): void {
    const event = lane.events[lane.next];
    if (event === undefined) return;
    const cause = getPredecessor(this.log, event);
    if (cause >= 0 && this.isDone[cause] === 0) {
      const waiting = this.waiting.get(cause);
      if (waiting) waiting.push(lane);
      else this.waiting.set(cause, [lane]);
      return;
    }
    lane.next++;
    this.laneOf.set(event, lane);
    this.ready.add(event);
  }
}

/**
 * Groups events by node, in clock order. Simultaneous events keep the order of the file. Each
 * implied event gets its own lane, so that it is merged as early as possible.
 */
function groupByLane(log: Log): readonly Lane[] {
  const { events, written } = log;
  const lanes = new Map<string | number, number[]>();
  events.forEach(({ node }, event) => {
    const name = event < written ? String(node ?? '') : event;
    const lane = lanes.get(name);
    if (lane) lane.push(event);
    else lanes.set(name, [event]);
  });
  return [...lanes.values()].map((lane) => {
    return { events: lane.sort((a, b) => compareEvents(log, a, b)), next: 0 };
  });
}
