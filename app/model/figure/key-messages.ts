/**
 * Key messages: the messages and calls on which a story step or a witness depends. A message is
 * identified by its send event, which is the same in a run and in its truncated copy.
 */
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import { getCalls } from '../trace-index/calls.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';

/** Maximum number of calls between threads that count as leading to one event. */
const MAX_CALLS = 2;
/** Number of causal steps before a key message that stay visible in a crowded figure. */
const NEAR_HOPS = 2;
/** Maximum number of later messages to search for related ones. */
const MAX_SEARCH = 300;

/**
 * Returns the messages that an event depends on: the one that it sends, ends or reacts to, and the
 * calls on the way there. A reply brings its request and the earlier replies to the same broadcast,
 * so that an election shows all of its votes.
 */
export function findKeyMessages(traceIndex: TraceIndex, event: number): MessageSpan[] {
  const { spans, replies } = traceIndex;
  const number = findMessageBehind(traceIndex, event);
  const numbers = replies[number] === 1 ? [number, ...findExchanges(traceIndex, number)] : [number];
  const messages = numbers.flatMap((one) => spans.messages[one] ?? []);
  return [...messages, ...findCallsBehind(traceIndex, event)];
}

/** Returns the message or the visible call that an event starts or ends. */
export function findOwnMessage(traceIndex: TraceIndex, event: number): MessageSpan | undefined {
  const message = traceIndex.spans.messages[traceIndex.spanByEvent[event] ?? -1];
  if (message || !hasThreadLanes(traceIndex, event)) return message;
  return getCalls(traceIndex).byEvent.get(event);
}

/** True if the event's node has a lane per thread by default. */
export function hasThreadLanes({ trace }: TraceIndex, event: number): boolean {
  const group = trace.nodes[trace.lane(event)]?.group ?? '';
  return trace.data.guide?.unfolds?.includes(group) ?? false;
}

/** Returns the send events of the key messages, their causes, and what was sent with them. */
export function findNearMessages(
  traceIndex: TraceIndex,
  key: ReadonlySet<number>,
  candidates: readonly MessageSpan[],
): Set<number> {
  const { trace, spans } = traceIndex;
  const near = new Set(key);
  for (let hop = 0; hop < NEAR_HOPS; hop++) {
    for (const sent of Array.from(near)) {
      const cause = spans.messages[findMessageBehind(traceIndex, trace.cause(sent))];
      if (cause) near.add(cause.sent);
    }
  }
  const steps = new Set(Array.from(key, (sent) => trace.cause(sent)));
  for (const { sent } of candidates) if (steps.has(trace.cause(sent))) near.add(sent);
  return near;
}

/** Follows causes back to a message and returns its number, or -1 if a timer comes first. */
export function findMessageBehind({ trace, spanByEvent }: TraceIndex, from: number): number {
  for (let event = from; event >= 0; event = trace.cause(event)) {
    const number = spanByEvent[event] ?? -1;
    if (number >= 0 || trace.kind(event) === 'timerFired') return number;
  }
  return -1;
}

function findCallsBehind(traceIndex: TraceIndex, from: number): MessageSpan[] {
  if (!hasThreadLanes(traceIndex, from)) return [];
  const { trace, spanByEvent } = traceIndex;
  const calls = new Set<MessageSpan>();
  for (let event = from; event >= 0 && calls.size < MAX_CALLS; event = trace.cause(event)) {
    if (spanByEvent[event] !== -1 || trace.kind(event) === 'timerFired') break;
    const call = getCalls(traceIndex).byEvent.get(event);
    if (call) calls.add(call);
  }
  return [...calls];
}

/** Returns a reply's request, and the exchanges of the same broadcast that finished earlier. */
function findExchanges(traceIndex: TraceIndex, reply: number): number[] {
  const { trace, replies } = traceIndex;
  const { messages } = traceIndex.spans;
  const findRequest = ({ sent }: MessageSpan): number =>
    findMessageBehind(traceIndex, trace.cause(sent));
  const last = messages[reply]!;
  const request = findRequest(last);
  if (request < 0) return [];
  const broadcast = trace.cause(messages[request]!.sent);
  const found = [request];
  messages.slice(request, request + MAX_SEARCH).forEach((other, offset) => {
    const isEarlierReply =
      replies[request + offset] === 1 && other.fate === 'delivered' && other.until < last.until;
    if (!isEarlierReply || trace.type(other.sent) !== trace.type(last.sent)) return;
    const own = findRequest(other);
    if (own >= 0 && trace.cause(messages[own]!.sent) === broadcast) {
      found.push(request + offset, own);
    }
  });
  return found;
}
