/** Message lookup by event. */
import type { MessageName } from '../../../../sim-core/spec/spec.ts';
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { findSpanByEvent } from '../../../model/trace-index/trace-index.ts';

/** Returns the name of the message that an event sent, delivered or lost, or null. */
export function messageAt(trace: Trace, index: number): MessageName | null {
  if (index < 0) return null;
  const { kind, node, peer, type, n, copy, cause } = trace.event(index);
  switch (kind) {
    case 'send':
      return { from: node, to: peer, type, n, copy };
    case 'deliver':
      // A call between threads of one node does not cross the network.
      if (peer === node && cause >= 0 && trace.kind(cause) === 'call') return null;
      return { from: peer, to: node, type, n, copy };
    case 'lose':
    case 'delay':
      return { from: peer, to: node, type, n, copy };
    // A duplicate event refers to the original message.
    case 'duplicate':
      return { from: peer, to: node, type, n, copy: 0 };
    default:
      return null;
  }
}

/** Returns the span of the event's message. */
export function findMessageSpan({ trace, spans }: OpenRun, event: number): MessageSpan | null {
  // A duplicate event refers to the original message.
  const isDuplicate = event >= 0 && trace.kind(event) === 'duplicate';
  return findSpanByEvent(trace, spans, isDuplicate ? trace.cause(event) : event);
}
