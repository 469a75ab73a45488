/** Trace truncation. Returns the prefix of a trace before one of its events. */
import type { NarrowArray, Times, TraceData } from './columns.ts';

/** @param length the number of events to keep; the trace ends at the time of the next event */
export function cutTrace(data: TraceData, length: number): TraceData {
  const { states } = data;
  const later = states.step.findIndex((step) => step >= length);
  const rows = later < 0 ? states.step.length : later;
  const cut = <Column extends NarrowArray | Times | Int32Array>(column: Column, until = length) =>
    column.subarray(0, until) as Column; // A subarray has the same type as its column.
  return {
    ...data,
    length,
    ends: (data.at[length] ?? data.ends) as TraceData['ends'],
    at: cut(data.at),
    kind: cut(data.kind),
    place: cut(data.place),
    peer: cut(data.peer),
    type: cut(data.type),
    n: cut(data.n),
    cause: cut(data.cause),
    detail: cut(data.detail),
    states: {
      ...states,
      step: cut(states.step, rows),
      slot: cut(states.slot, rows),
      value: cut(states.value, rows),
    },
  };
}
