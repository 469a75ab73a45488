/** Trace helpers for this family's questions. */
import type { TraceEvent } from '../../sim-core/trace/event.ts';

interface Message {
  readonly id: string;
  readonly source: string;
  readonly payload: unknown;
}

interface Body {
  readonly message_id: string;
  readonly payload: unknown;
}

interface Called {
  readonly args?: { readonly messages?: readonly Message[] };
}

/** Returns the messages that a handler was called with. */
export function messagesOf(call: TraceEvent | null): readonly Message[] {
  return (call?.data as Called | null)?.args?.messages ?? [];
}

/** Returns the body of a delivered proxy message. */
export function bodyOf(event: TraceEvent): Partial<Body> {
  return (event.data as { readonly body?: Body } | null)?.body ?? {};
}

/** Returns a list such as `worker_1, worker_2 and worker_3`. */
export function listed(names: readonly string[]): string {
  const last = names.at(-1) ?? '';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}
