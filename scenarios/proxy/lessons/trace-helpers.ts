/** Trace helpers for this family's questions. */
import type { TraceEvent } from '../../../sim-core/trace/event.ts';

interface Message {
  readonly id: string;
  readonly source: string;
  readonly payload: unknown;
}

interface Body {
  readonly message_id: string;
  readonly payload: unknown;
}

interface CallData {
  readonly args?: { readonly messages?: readonly Message[] };
}

/** Returns the messages that a handler was called with. */
export function getMessages(call: TraceEvent | null): readonly Message[] {
  return (call?.data as CallData | null)?.args?.messages ?? [];
}

/** Returns the body of a delivered proxy message. */
export function getBody(event: TraceEvent): Partial<Body> {
  return (event.data as { readonly body?: Body } | null)?.body ?? {};
}
