/**
 * Key messages: the messages and calls on which a story step or a witness depends. A message is
 * identified by its send event, which is the same in a run and in its truncated copy.
 */
import type { MessageSpan } from '../../../sim-core/trace/spans.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import {
  addRequests,
  getExchanges,
  isBroadcast,
  listEarlierVotes,
  isTransport,
} from './fold/exchanges.ts';
import type { Message } from './fold/exchanges.ts';
import { getFolding } from './fold/rule.ts';
import { NEWS } from './fold/news.ts';

/** Maximum number of calls between threads that count as leading to one event. */
const MAX_CALLS = 2;

/**
 * Returns the messages that an event depends on: the one that it sends, ends or reacts to, and the
 * calls on the way there. A reply brings its request and the earlier replies to the same broadcast,
 * so that an election shows all of its votes.
 */
export function findKeyMessages(traceIndex: TraceIndex, event: number): MessageSpan[] {
  const input = getExchanges(traceIndex).messages[findMessageBehind(traceIndex, event)];
  const hasArrived = input?.span.fate === 'delivered' && input.span.until <= event;
  const votes = hasArrived ? listEarlierVotes(traceIndex.trace, input) : [];
  const all = [...(input ? [input] : []), ...votes, ...findCallsBehind(traceIndex, event)];
  return addRequests(all).map(({ span }) => span);
}

/** Returns the message or the visible call that an event starts or ends, and its request. */
export function findOwnMessages(traceIndex: TraceIndex, event: number): MessageSpan[] {
  const message = getExchanges(traceIndex).find(event);
  return message ? addRequests([message]).map(({ span }) => span) : [];
}

/**
 * Returns the messages that a step's caption may name, although its event is not theirs: the
 * request on which a server has been working, and the first message that the step sends.
 */
export function findImpliedMessages(traceIndex: TraceIndex, event: number): MessageSpan[] {
  const { trace } = traceIndex;
  const { messages, handlings, isRoutine, hasNews } = getFolding(traceIndex, null);
  const isReaction = findKeyMessages(traceIndex, event).length > 0;
  const id = trace.requestNumber(event);
  const lane = trace.lane(event);
  const isServed = ({ request, span: { sent, until, fate } }: Message): boolean => {
    const hasArrived = fate === 'delivered' && until < event && trace.lane(until) === lane;
    return id > 0 && !request && hasArrived && trace.requestNumber(sent) === id;
  };
  const isEffect = (message: Message): boolean => {
    if (trace.lane(message.span.sent) !== lane || isTransport(trace, message)) return false;
    let first = message;
    while (first.cause && isTransport(trace, first.cause)) first = first.cause;
    return handlings[first.span.sent] === handlings[event];
  };
  // A client's next call and a new leader's first messages are not what such a step is about.
  const isEnd = hasNews(event, NEWS.result) || trace.type(event) === 'leads';
  const effects = isEnd || trace.kind(event) === 'send' ? [] : messages.filter(isEffect);
  const found =
    (isReaction ? undefined : messages.find(isServed)) ??
    (isReaction ? undefined : findUnanswered(traceIndex, event)) ??
    effects.find((one) => !isRoutine(one)) ??
    effects.find((one) => !isBroadcast(one));
  return found ? findOwnMessages(traceIndex, found.span.from) : [];
}

/** Returns the last request that a call got through, if this event ends the call. */
export function findUnanswered(traceIndex: TraceIndex, event: number): Message | undefined {
  const { trace, spans } = traceIndex;
  const call = spans.operations.find(({ ended, outcome }) => ended === event && outcome !== 'ok');
  if (!call) return undefined;
  return getExchanges(traceIndex).messages.findLast((message) => {
    const { sent, until, fate } = message.span;
    const isOwn = call.begun < sent && until < event && trace.lane(sent) === call.lane;
    const isOpen = !message.request && message.sequels.every(({ request }) => !request);
    return isOwn && isOpen && fate === 'delivered' && trace.requestNumber(sent) > 0;
  });
}

/** Follows causes back to a message and returns its number, or -1 if a timer comes first. */
export function findMessageBehind({ trace, spanByEvent }: TraceIndex, from: number): number {
  for (let event = from; event >= 0; event = trace.cause(event)) {
    const number = spanByEvent[event] ?? -1;
    if (number >= 0 || trace.kind(event) === 'timerFired') return number;
  }
  return -1;
}

function findCallsBehind(traceIndex: TraceIndex, from: number): Set<Message> {
  const { trace, spanByEvent } = traceIndex;
  const calls = new Set<Message>();
  for (let event = from; event >= 0 && calls.size < MAX_CALLS; event = trace.cause(event)) {
    if (spanByEvent[event] !== -1 || trace.kind(event) === 'timerFired') break;
    const call = getExchanges(traceIndex).find(event);
    if (call) calls.add(call);
  }
  return calls;
}
