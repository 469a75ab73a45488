/**
 * Background traffic: messages that the lesson is not about. The diagram dims them along with
 * heartbeats. Computed once per run.
 */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { filterIntervals, type Intervals } from '../axis/intervals.ts';
import type { TraceIndex } from './trace-index.ts';

export interface Background {
  /** For each message span, 1 if it is background traffic. */
  readonly messages: Uint8Array;
  /** For each event, 1 if it starts or ends such a span. */
  readonly events: Uint8Array;
  /** The message spans that are neither background traffic nor idle. */
  readonly significant: Intervals;
}

const cache = new WeakMap<TraceIndex, WeakMap<readonly string[], Background | null>>();

/** Returns null if no message is background traffic. */
export function getBackground(
  traceIndex: TraceIndex,
  settings: DiagramOptions | null,
): Background | null {
  const messages = settings?.messages;
  if (!messages) return null;
  const runCache = memoize(
    cache,
    traceIndex,
    () => new WeakMap<readonly string[], Background | null>(),
  );
  return memoize(runCache, messages, () => computeBackground(traceIndex, new Set(messages)));
}

/** True if the lesson names its messages, and not the type of this call between threads. */
export function isBackgroundCall(
  trace: Trace,
  settings: DiagramOptions | null,
  call: number,
): boolean {
  return settings?.messages?.includes(trace.type(call)) === false;
}

function computeBackground(
  { trace, spans, idle, messages: messageIntervals }: TraceIndex,
  named: ReadonlySet<string>,
) {
  const { type, types, length } = trace.data;
  const isNamed = types.map((name) => named.has(name));
  const messageFlags = Uint8Array.from(spans.messages, ({ sent }) => {
    return isNamed[type[sent] ?? 0] ? 0 : 1;
  });
  // The lesson's list does not apply to a variant that sends none of the listed messages.
  if (named.size > 0 && !messageFlags.includes(0)) return null;
  const events = new Uint8Array(length);
  spans.messages.forEach(({ sent, until }, span) => {
    if (messageFlags[span] === 0) return;
    events[sent] = 1;
    if (until >= 0) events[until] = 1;
  });
  const isSignificant = (span: number): boolean =>
    messageFlags[span] === 0 && idle.messages[span] === 0;
  return {
    messages: messageFlags,
    events,
    significant: filterIntervals(messageIntervals, isSignificant),
  };
}
