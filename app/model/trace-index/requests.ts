/**
 * Request lookup. Finds all events with one request id: the operation, every copy and retry of its
 * messages, and the facts that servers report about it.
 */
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getFields } from '../text/format-data.ts';
import { getExecutions } from './executions.ts';

interface RequestEvents {
  readonly request: string;
  readonly events: readonly number[];
}

/** Caches the last request, because the selection stays the same while the user pans and zooms. */
const last = new WeakMap<Trace, RequestEvents>();

const NONE: readonly number[] = [];

/** Returns all events of this event's request in order, or none if it has no request. */
export function requestEvents(trace: Trace, event: number | null): readonly number[] {
  const request = event === null ? '' : getRequestId(trace, event);
  if (request === '') return NONE;
  const before = last.get(trace);
  if (before?.request === request) return before.events;
  const events = findEvents(trace, request);
  last.set(trace, { request, events });
  return events;
}

/** An operation's `end` event has no request id, so the id comes from its `begin` event. */
function getRequestId(trace: Trace, event: number): string {
  const { request, kind, type, node, n } = trace.event(event);
  if (kind === 'fact')
    return getExecutions(trace).find((one) => one.event === event)?.request ?? '';
  if (request !== '' || kind !== 'end') return request;
  for (let index = event; index >= 0; index--) {
    if (trace.kind(index) !== 'begin' || trace.type(index) !== type) continue;
    const begun = trace.event(index);
    if (begun.node === node && begun.n === n) return begun.request;
  }
  return '';
}

/**
 * True if the event belongs to the request. A call that waits for several requests lists their ids.
 */
function belongsTo({ request, kind, data }: TraceEvent, wanted: string): boolean {
  if (request === wanted || kind !== 'begin') return request === wanted;
  const { ids } = getFields(getFields(data)['args'] ?? null);
  return Array.isArray(ids) && ids.includes(wanted);
}

/**
 * Returns a request's events. Events with equal details share a row of the trace, so each distinct
 * row is decoded only once.
 */
function findEvents(trace: Trace, request: string): number[] {
  const { detail } = trace.data;
  const rows = new Map<number, boolean>();
  const events: number[] = [];
  for (let event = 0; event < trace.length; event++) {
    const row = detail[event] ?? 0;
    if (row === 0) continue;
    let matches = rows.get(row);
    if (matches === undefined) rows.set(row, (matches = belongsTo(trace.event(event), request)));
    if (matches) events.push(event);
  }
  const executions = getExecutions(trace).filter((one) => one.request === request);
  return [...events, ...executions.map((one) => one.event)].sort((a, b) => a - b);
}
