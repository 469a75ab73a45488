/**
 * Polls: requests that a timer repeats. While the reply stays the same, the timer, the request and
 * the reply are idle.
 *
 *     poll fired ── look D ── queued      not idle: first reply
 *     poll fired ── look D ── queued      idle
 *     poll fired ── look D ── completed   not idle: the program can continue
 */
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';

/** Indexes of the idle events and message spans. */
export interface IdlePolls {
  readonly events: ReadonlySet<number>;
  readonly messages: ReadonlySet<number>;
}

interface PollRequest {
  readonly message: number;
  /** The timer event that caused the request, or -1 if the program sent it by itself. */
  readonly timer: number;
  readonly key: string;
}

/** @param timers names of the polling timers, from the trace's guide */
export function findIdlePolls(
  trace: Trace,
  spans: readonly MessageSpan[],
  timers: readonly string[],
): IdlePolls {
  const [events, idle] = [new Set<number>(), new Set<number>()];
  if (timers.length === 0) return { events, messages: idle };
  const requests = new Map<number, PollRequest>();
  const lastReplies = new Map<string, string>();
  spans.forEach(({ sent, copy }, span) => {
    const request = trace.requestNumber(sent);
    if (request === 0 || copy !== 0) return;
    const { node, peer, text } = trace.event(sent);
    const poll = requests.get(request);
    if (!poll) {
      const requestKey = `${node} ${peer} ${text}`;
      requests.set(request, {
        message: span,
        timer: findCausingTimer(trace, sent, timers),
        key: requestKey,
      });
      return;
    }
    const isUnchanged = lastReplies.get(poll.key) === text;
    lastReplies.set(poll.key, text);
    if (!isUnchanged || poll.timer < 0) return;
    events.add(poll.timer);
    for (const spanIndex of [poll.message, span]) {
      idle.add(spanIndex);
      const { sent: from = 0, until = -1 } = spans[spanIndex] ?? {};
      events.add(from).add(until);
    }
  });
  return { events, messages: idle };
}

/** Returns the listed timer that caused an event on the same node, or -1. */
function findCausingTimer(trace: Trace, event: number, timers: readonly string[]): number {
  let before = event;
  while (before >= 0 && trace.kind(before) !== 'deliver' && trace.kind(before) !== 'start') {
    if (trace.kind(before) === 'timerFired')
      return timers.includes(trace.type(before)) ? before : -1;
    before = trace.cause(before);
  }
  return -1;
}
