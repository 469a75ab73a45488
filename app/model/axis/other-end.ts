/** Navigation along a message. It loads after the first diagram. */
import { getContent } from '../../../sim-core/trace/annotations.ts';
import { isInTransit } from '../../../sim-core/trace/event.ts';
import { listReceivers, listSenders } from '../../../sim-core/trace/relatives.ts';
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Direction } from './steps.ts';

/** Returns the other end of the message that this event sent or ended, or null. */
export function findOtherEnd(
  trace: Trace,
  messages: readonly MessageSpan[],
  from: number,
  by: Direction,
): number | null {
  if (getContent(trace.data) === 'log') {
    return (by === 1 ? listReceivers : listSenders)(trace, from)[0] ?? null;
  }
  const kind = trace.kind(from);
  if (by === -1) {
    const hasMessage = kind === 'deliver' || isInTransit(kind);
    return hasMessage && trace.cause(from) >= 0 ? trace.cause(from) : null;
  }
  const message = messages.find(({ sent, from: set }) => sent === from || set === from);
  return message && message.until >= 0 ? message.until : null;
}
