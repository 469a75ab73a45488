/** Sources of local reads. A node that reads its own replica would seem to guess the value. */
import type { TimeView } from '../../axis/view.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import type { Message } from './exchanges.ts';

/** Among more calls, no single read is the subject of the figure. */
const MAX_CALLS = 12;

/**
 * Returns, for each call in the window that returns at once, the last message about its key that
 * its node has received. A read that no such message precedes gets the first that it has missed.
 */
export function listReadSources(
  { trace, spans, operations }: TraceIndex,
  messages: readonly Message[],
  window: TimeView,
): Message[] {
  if (operations.count(window.from, window.until) > MAX_CALLS) return [];
  return operations.longest(window, MAX_CALLS).flatMap((number) => {
    const { lane, key, value, begun, ended } = spans.operations[number]!;
    if (key === '' || value === null || ended < 0 || trace.at(begun) < trace.at(ended)) return [];
    const updates = messages.filter(({ span: { sent, until, fate } }) => {
      if (fate !== 'delivered' || trace.lane(until) !== lane) return false;
      return JSON.stringify(trace.event(sent).data).includes(JSON.stringify(key));
    });
    return updates.findLast(({ span }) => span.until < ended) ?? updates[0] ?? [];
  });
}
