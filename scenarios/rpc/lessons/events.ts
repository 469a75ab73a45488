/** Event patterns and helpers shared by this family's questions. */
import type { Pattern } from '../../../sim-core/kernel/events/pattern.ts';
import { getField } from '../../../sim-core/lesson/run-history.ts';
import { isLeftOpen, type TraceEvent } from '../../../sim-core/trace/event.ts';

/** Matches a server executing a request. */
export const EXECUTED: Pattern = { kind: 'fact', type: 'executed' };

/** True if the call returned neither a reply nor an error. */
export function isStillOpen(end: TraceEvent | null): boolean {
  return end !== null && isLeftOpen(end);
}

/** Returns the request number of a call, a message or a call's result. */
export function getRequestNumber(event: TraceEvent | null): string {
  const inside = getField(event, 'body') || getField(event, 'value');
  return getField(event, 'number') || (/"number":(\d+)/.exec(inside)?.[1] ?? '');
}
