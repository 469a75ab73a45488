/**
 * Columns of a sketched diagram. A sweep from left to right visits each event after its causes, and
 * each cut between the events that it separates. The caller decides how far apart they are.
 */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import type { Diagram } from '../notation/diagram.ts';

/** A point on a lane: an event, or the crossing of a cut. */
export interface Stop {
  /** An index into the columns. An event's is its index in the diagram. */
  readonly id: number;
  readonly process: number;
  /** Null for an event. */
  readonly cut: number | null;
  /** The stops that send a message to this one. */
  readonly senders: readonly number[];
}

export interface Spacing {
  /** Returns the least distance from the previous stop of the lane, or else from the start. */
  measureStep(previous: Stop | undefined, stop: Stop): number;
  /** Returns the least distance from a send to a receipt that is this many lanes away. */
  measureFlight(lanes: number): number;
  /** Returns the stop's column. @param columns those of the stops so far */
  place(stop: Stop, earliest: number, columns: ReadonlyMap<number, number>): number;
}

export function getCrossingId(diagram: Diagram, cut: number, process: number): number {
  return diagram.events.length + cut * diagram.processes.length + process;
}

/** Returns each lane's stops from left to right. Cuts that share a gap keep one order. */
export function listStops(diagram: Diagram): Stop[][] {
  const { processes, events, messages, cuts } = diagram;
  const senders = events.map((): number[] => []);
  for (const { send, receive } of messages) {
    if (receive !== null) getItem(senders, receive).push(send);
  }
  const sizes = cuts.map(({ counts }) => counts.reduce((sum, count) => sum + count, 0));
  const cutOrder = [...cuts.keys()].sort((a, b) => getItem(sizes, a) - getItem(sizes, b));
  return processes.map((_, process) => {
    const listCrossings = (count: number): Stop[] =>
      cutOrder
        .filter((cut) => getItem(cuts, cut).counts[process] === count)
        .map((cut) => ({ id: getCrossingId(diagram, cut, process), process, cut, senders: [] }));
    const own = [...events.keys()].filter((id) => getItem(events, id).process === process);
    const rest = own.flatMap((id, index) => [
      { id, process, cut: null, senders: getItem(senders, id) },
      ...listCrossings(index + 1),
    ]);
    return [...listCrossings(0), ...rest];
  });
}

/** Returns the column of each stop, by id. The stop that can be furthest left is placed next. */
export function sweepColumns(lanes: readonly (readonly Stop[])[], spacing: Spacing): number[] {
  const processes = new Map(lanes.flat().map(({ id, process }) => [id, process]));
  const columns = new Map<number, number>();
  const placed = lanes.map(() => 0);
  const findEarliest = (lane: readonly Stop[], process: number): number => {
    const position = getItem(placed, process);
    const previous = lane[position - 1];
    const stop = lane[position];
    if (!stop) return Infinity;
    const arrivals = stop.senders.map((send) => {
      const flight = spacing.measureFlight(Math.abs(processes.get(send)! - process));
      return (columns.get(send) ?? Infinity) + flight;
    });
    const start = previous ? columns.get(previous.id)! : 0;
    return Math.max(start + spacing.measureStep(previous, stop), ...arrivals);
  };
  while (columns.size < processes.size) {
    const candidates = lanes.map(findEarliest);
    const earliest = Math.min(...candidates);
    assert(earliest < Infinity, 'the messages of a diagram form no cycle');
    const process = candidates.indexOf(earliest);
    const stop = getItem(getItem(lanes, process), getItem(placed, process));
    columns.set(stop.id, spacing.place(stop, earliest, columns));
    placed[process] = getItem(placed, process) + 1;
  }
  return Array.from({ length: columns.size }, (_, id) => columns.get(id)!);
}

/**
 * Gives each stop a column of its own, so that a column is no Lamport time. A receipt moves to the
 * right until its arrow passes through no other event.
 */
export function assignColumns(diagram: Diagram): number[] {
  const { events } = diagram;
  let last = 0;
  return sweepColumns(listStops(diagram), {
    measureStep: () => 1,
    measureFlight: () => 1,
    place({ process, senders }, _earliest, columns) {
      const isInTheWay = (send: number, other: number): boolean => {
        const from = getItem(events, send).process;
        const at = getItem(events, other).process;
        const part = (at - from) / (process - from);
        const start = columns.get(send)!;
        const column = columns.get(other) ?? -Infinity;
        return part > 0 && part < 1 && Math.abs(start + part * (last - start) - column) < CLEARANCE;
      };
      do last += 1;
      while (senders.some((send) => events.some((_, other) => isInTheWay(send, other))));
      return last;
    },
  });
}

/** The least distance from an arrow to an event on a lane that it passes, in columns. */
const CLEARANCE = 0.45;
