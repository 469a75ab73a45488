/**
 * The folding rule: which messages matter. It names no protocol, message or fact.
 *
 * A handling has news if it records a fact or a note, begins or ends a call, or changes a drawn
 * value or a server's state. These messages matter:
 *
 * 1. One whose handling has news, except the answer to a server's nested lookup.
 * 2. What a new call, or a timer with news, sends.
 * 3. One that the user edited, lost news, and each sender's first loss after a fault.
 * 4. The rest of their exchanges: requests, replies, relays, and a broadcast of news.
 *
 * Later events only add messages, so a live diagram takes no arrow back.
 */
import type { DiagramOptions } from '../../../../sim-core/lesson/lesson.ts';
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { filterIntervals, type Intervals } from '../../axis/intervals.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import {
  getExchanges,
  isBroadcast,
  isRelay,
  isTransport,
  type Exchanges,
  type Message,
} from './exchanges.ts';
import { findNews, lacksFacts, NEWS } from './news.ts';

export interface Folding extends Exchanges {
  /** The messages that matter, by their index in `spans.messages`. */
  readonly intervals: Intervals;
  matters(message: Message): boolean;
  /** False for the transport's messages, and for those that a lesson's list omits. */
  isListed(message: Message): boolean;
  /** True for the transport's messages, and for periodic ones that change nothing. */
  isRoutine(message: Message): boolean;
  /** True if the event's handling has one of these kinds of `NEWS`. */
  hasNews(event: number, kinds: number): boolean;
}

const NO_OPTIONS: DiagramOptions = {};

const cache = new WeakMap<Exchanges, WeakMap<DiagramOptions, Folding>>();

export function getFolding(traceIndex: TraceIndex, options: DiagramOptions | null): Folding {
  const exchanges = getExchanges(traceIndex);
  const byOptions = memoize(cache, exchanges, () => new WeakMap<DiagramOptions, Folding>());
  return memoize(byOptions, options ?? NO_OPTIONS, () => {
    const { trace } = traceIndex;
    const { messages, handlings } = exchanges;
    const news = findNews(traceIndex, options);
    const hasNews = (event: number, kinds: number): boolean =>
      event >= 0 && (news[handlings[event]!]! & kinds) !== 0;
    const kept = applyRule(trace, messages, hasNews);
    const isListed = createListFilter(trace, messages, options?.messages);
    const matters = (message: Message): boolean =>
      isEditedByUser(trace, message.span) || (kept.has(message) && isListed(message));
    const isPeriodic = (message: Message): boolean =>
      message.series[0] !== message ||
      trace.kind(handlings[(message.request ?? message).span.sent]!) === 'timerFired';
    const isRoutine = (message: Message): boolean =>
      isTransport(trace, message) || (!kept.has(message) && isPeriodic(message));
    const intervals = messages.every(matters)
      ? traceIndex.messages
      : filterIntervals(traceIndex.messages, (number) => matters(messages[number]!));
    return { ...exchanges, intervals, matters, isListed, isRoutine, hasNews };
  });
}

/** True if the user dropped, delayed or duplicated the message. */
export function isEditedByUser(trace: Trace, { sent, from, delays, why }: MessageSpan): boolean {
  if (why === 'you' || (from !== sent && trace.why(from) === 'you')) return true;
  return delays.some((event) => trace.why(event) === 'you');
}

function applyRule(
  trace: Trace,
  messages: readonly Message[],
  hasNews: Folding['hasNews'],
): Set<Message> {
  const isLookup = ({ request }: Message): boolean =>
    request?.cause !== undefined &&
    !isBroadcast(request) &&
    trace.requestNumber(request.span.sent) > 0 &&
    trace.nodes[trace.lane(request.span.sent)]?.group !== 'clients';
  const hasEffect = (message: Message): boolean => {
    const { sent, until, fate } = message.span;
    if (trace.kind(sent) === 'call' || isEditedByUser(trace, message.span)) return true;
    // A poll changes its node's state every time.
    const relevant = message.series[0] === message ? NEWS.any : NEWS.any & ~NEWS.state;
    if (hasNews(sent, message.cause && fate !== 'lost' ? NEWS.call : relevant)) return true;
    return fate === 'delivered' && hasNews(until, isLookup(message) ? NEWS.result : relevant);
  };
  const { guide } = trace.data;
  const mayOmitFacts = !guide || guide.words?.isLiteral;
  const kept = new Set([
    ...messages.filter(hasEffect),
    ...(mayOmitFacts ? listNew(trace, messages) : []),
  ]);
  for (const message of kept) {
    const { span, request, cause, sequels, broadcast } = message;
    if (isTransport(trace, message)) continue;
    if (request) kept.add(request);
    if (cause && (isRelay(trace, message) || lacksFacts(trace))) kept.add(cause);
    for (const sequel of sequels) kept.add(sequel);
    // A routine broadcast, such as a heartbeat, may matter to only one of its receivers.
    if (hasNews(span.sent, NEWS.any)) for (const other of broadcast) kept.add(other);
  }
  for (const loss of listFirstLosses(trace, messages)) kept.add(loss).add(loss.request ?? loss);
  return kept;
}

/** A partition or a crash loses message after message. Any other loss is an event of its own. */
const LASTING_REASONS = ['', 'partition', 'down'];

/**
 * A recording or a user's protocol need not record facts. A message then matters unless it has the
 * content and the fate of the previous one on its link.
 */
function listNew(trace: Trace, messages: readonly Message[]): readonly Message[] {
  const { place, peer, type, detail, places, types, annotations } = trace.data;
  if (annotations?.content === 'spans') return messages;
  const latest = new Map<number, MessageSpan>();
  return messages.filter(({ span }) => {
    const { sent, why, copy, delays } = span;
    const link = (place[sent]! * places.length + peer[sent]!) * types.length + type[sent]!;
    const previous = latest.get(link);
    latest.set(link, span);
    const isRepeat = previous && detail[previous.sent] === detail[sent] && previous.why === why;
    return !isRepeat || !LASTING_REASONS.includes(why) || copy > 0 || delays.length > 0;
  });
}

/** Returns each sender's first loss after a partition or a crash. It shows the fault's effect. */
function listFirstLosses(trace: Trace, messages: readonly Message[]): Message[] {
  const lost = messages.filter((one) => one.span.fate === 'lost' && !isTransport(trace, one));
  const senders = new Set<number>();
  let event = 0;
  return lost
    .sort((a, b) => a.span.until - b.span.until)
    .filter(({ span: { sent, until } }) => {
      for (; event < until; event++) {
        if (trace.kind(event) === 'partition' || trace.kind(event) === 'crash') senders.clear();
      }
      return !senders.has(trace.lane(sent)) && senders.add(trace.lane(sent));
    });
}

/** A listed reply brings its request. A list does not apply to a run that sends none of it. */
function createListFilter(
  trace: Trace,
  messages: readonly Message[],
  types: readonly string[] | undefined,
): Folding['isListed'] {
  const isNamed = ({ span }: Message): boolean => types?.includes(trace.type(span.sent)) ?? false;
  const applies = types && (types.length === 0 || messages.some(isNamed));
  return (message) => {
    if (isTransport(trace, message)) return false;
    return (
      !applies || isNamed(message) || message.sequels.some((one) => one.request && isNamed(one))
    );
  };
}
