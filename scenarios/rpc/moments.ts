/** Event patterns and helpers shared by this family's questions. */
import type { Pattern } from '../../sim-core/kernel/pattern.ts';
import { saidIn } from '../../sim-core/run/played.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';

/** Matches a server executing a request. */
export const DONE: Pattern = { kind: 'fact', type: 'executed' };

/** True if the call returned neither a reply nor an error. */
export function isOpen(end: TraceEvent | null): boolean {
  return saidIn(end, 'error').startsWith('still open');
}

/** Returns the request number of a call, a message or a call's result. */
export function numberOf(event: TraceEvent | null): string {
  const inside = saidIn(event, 'body') || saidIn(event, 'value');
  return saidIn(event, 'number') || (/"number":(\d+)/.exec(inside)?.[1] ?? '');
}
