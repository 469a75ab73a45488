/** Helpers that read the facts emitted by Raft servers. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';

export function isFact(event: TraceEvent, name: string): boolean {
  return event.kind === 'fact' && event.type === name;
}

/** Returns a field of an event's data, or null if it is missing. */
export function getField({ data }: TraceEvent, field: string): Json {
  if (typeof data !== 'object' || data === null) return null;
  return (data as { readonly [field: string]: Json })[field] ?? null;
}

export function getNumber(event: TraceEvent, field: string): number {
  return Number(getField(event, field));
}

/** Describes an entry, such as "entry 3 of term 2". */
export function describeEntry(event: TraceEvent): string {
  return `entry ${getNumber(event, 'index')} of term ${getNumber(event, 'term')}`;
}

/** True if the entry holds a client's command rather than a leader's no-op. */
export function isCommand(event: TraceEvent): boolean {
  return getField(event, 'command') !== null;
}
