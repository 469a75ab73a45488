/** A trace as it was before one of its events: what came later is not in it. */
import type { TraceData } from './columns.ts';

/** @param length so many events stay; the run stands still when the next one would happen */
export function cutTrace(data: TraceData, length: number): TraceData {
  const { states } = data;
  const later = states.step.findIndex((step) => step >= length);
  const rows = later < 0 ? states.step.length : later;
  const cut = <Column extends Uint8Array | Uint16Array | Uint32Array | Int32Array>(
    column: Column,
    until = length,
  ) => column.subarray(0, until) as Column; // A part of a column is one of its kind.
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
