/**
 * Exchanges: how the messages of a run belong together, as requests, replies, broadcasts and
 * repeats. It is read from causes and request ids, and knows no protocol.
 *
 * A handling is everything that one delivery, timer or command does on its node.
 */
import { bisectLeft, group } from 'd3-array';
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getCalls, isReturn } from '../../trace-index/calls.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import { listGuideLabels } from '../../../../sim-core/trace/words/guide-labels.ts';
import { getDataNumber } from '../../../../sim-core/trace/details.ts';

/** A message, or a call between two threads that have lanes of their own. */
export interface Message {
  readonly span: MessageSpan;
  /** Equal for messages of one type, and of one phase if the guide names that field. */
  readonly kind: number;
  /** The message whose handling sent this one. */
  readonly cause: Message | undefined;
  /** The messages of its kind that the same handling sent, including itself. */
  readonly broadcast: Message[];
  /** Its replies, and the messages that pass it on. */
  readonly sequels: Message[];
  /** The message that this one answers. */
  request: Message | undefined;
  /** All tries of its request, or else all equal messages on its link. It is one of them. */
  series: Message[];
}

export interface Exchanges {
  /** Indexed like `spans.messages`. The calls follow. */
  readonly messages: readonly Message[];
  /** For each event, the first event of its handling. */
  readonly handlings: Int32Array;
  /** Returns the message that an event starts or ends. */
  find(event: number): Message | undefined;
}

/** The frames of a live run share their list of messages until the next event. */
const cache = new WeakMap<readonly MessageSpan[], Exchanges>();

export function getExchanges(traceIndex: TraceIndex): Exchanges {
  return memoize(cache, traceIndex.spans.messages, () => {
    const { trace, spanByEvent } = traceIndex;
    const handlings = findHandlings(traceIndex);
    const calls = trace.data.guide?.unfolds ? getCalls(traceIndex).spans : [];
    const drawnCalls = calls.filter(({ sent }) => hasThreadLanes(traceIndex, sent));
    const messages = createMessages(traceIndex, handlings, drawnCalls);
    const numbers = spanByEvent.slice();
    drawnCalls.forEach(({ sent, until }, index) => {
      numbers[sent] = numbers[until] = traceIndex.spans.messages.length + index;
    });
    const find = (event: number): Message | undefined => {
      const number = numbers[event] ?? -1;
      return number < 0 ? undefined : messages[number];
    };
    linkReplies(traceIndex, find);
    linkSeries(traceIndex, messages, handlings);
    return { messages, handlings, find };
  });
}

/** True if the event's node has a lane per thread by default. */
function hasThreadLanes({ trace }: TraceIndex, event: number): boolean {
  const group = trace.nodes[trace.lane(event)]?.group ?? '';
  return trace.data.guide?.unfolds?.includes(group) ?? false;
}

/** True if a message carries on its cause's work. A nested request and a redirected one do not. */
export function isRelay(trace: Trace, { span, cause }: Message): boolean {
  if (!cause) return false;
  const id = trace.requestNumber(span.sent);
  const causeId = trace.requestNumber(cause.span.sent);
  return id > 0 ? !cause.request && id === causeId : causeId === 0 || !cause.request;
}

export function isTransport(trace: Trace, { span }: Message): boolean {
  return trace.data.guide?.transport?.includes(trace.type(span.sent)) ?? false;
}

/** Returns the answers to the same broadcast that reached this answer's receiver before it. */
export function listEarlierVotes(trace: Trace, { span, request, cause }: Message): Message[] {
  return ((request ?? cause)?.broadcast ?? [])
    .filter((asked) => asked !== (request ?? cause))
    .flatMap(({ sequels }) => sequels)
    .filter(({ span: { sent, until, fate } }) => {
      const isAlike =
        trace.type(sent) === trace.type(span.sent) &&
        trace.peerLane(sent) === trace.peerLane(span.sent);
      return isAlike && fate === 'delivered' && until < span.until;
    });
}

/** Returns these messages and the requests that they answer, each once. */
export function addRequests(messages: Iterable<Message>): Message[] {
  const all = new Set(messages);
  for (const { request } of all) if (request) all.add(request);
  return [...all];
}

function findHandlings({ trace, spanByEvent }: TraceIndex): Int32Array {
  const handlings = new Int32Array(trace.length);
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    const cause = trace.cause(event);
    const isInput = kind === 'timerFired' || (kind !== 'send' && spanByEvent[event] !== -1);
    const isFirst = isInput || cause < 0 || trace.lane(cause) !== trace.lane(event);
    handlings[event] = isFirst ? event : handlings[cause]!;
  }
  return handlings;
}

function createMessages(
  { trace, spans, spanByEvent }: TraceIndex,
  handlings: Int32Array,
  calls: readonly MessageSpan[],
): Message[] {
  const getKind = createKindReader(trace);
  const broadcasts = new Map<number, Message[]>();
  const messages: Message[] = [];
  for (const span of [...spans.messages, ...calls]) {
    const kind = getKind(span.sent);
    const start = trace.kind(span.sent) === 'send' ? handlings[span.sent]! : span.sent;
    const cause = trace.kind(start) === 'deliver' ? messages[spanByEvent[start]!] : undefined;
    const broadcast = getList(broadcasts, kind * trace.length + start);
    const message = { span, kind, cause, broadcast, sequels: [], request: undefined, series: [] };
    broadcast.push(message);
    messages.push(message);
  }
  return messages;
}

function createKindReader(trace: Trace): (sent: number) => number {
  const { type, types, detail, guide } = trace.data;
  const field = guide?.words?.phase;
  if (field === undefined) return (sent) => type[sent]!;
  const phases = new Map<unknown, number>([[undefined, 0]]);
  const byContent = new Map<number, number>();
  return (sent) => {
    const phase = memoize(byContent, detail[sent]!, () => {
      return memoize(phases, getFields(trace.event(sent).data)[field], () => phases.size);
    });
    return phase * types.length + type[sent]!;
  };
}

function linkReplies(traceIndex: TraceIndex, find: Exchanges['find']): void {
  const { trace } = traceIndex;
  const received = new Map<number, Message>();
  for (let event = 0; event < trace.length; event++) {
    const message = find(event);
    if (!message) continue;
    const { span, cause } = message;
    if (event === span.from) {
      message.request = findRequest(
        traceIndex,
        message,
        received.get(getRoute(trace, message, true)),
      );
      (message.request ?? (isRelay(trace, message) ? cause : undefined))?.sequels.push(message);
    } else if (event === span.until && span.fate === 'delivered' && !message.request) {
      const route = getRoute(trace, message, false);
      if (takesNextReply(trace, message, received.get(route))) received.set(route, message);
    }
  }
}

/** Returns a message's request id, or a negative number for a call or a phase, or else 0. */
function getSubject(trace: Trace, { span, kind }: Message): number {
  if (trace.kind(span.sent) === 'call') return CALL;
  return trace.requestNumber(span.sent) || (kind >= trace.data.types.length ? CALL - kind : 0);
}

const CALL = -1;

/** Returns a number for a message's subject and its two ends. */
function getRoute(trace: Trace, message: Message, isReversed: boolean): number {
  const { place, peer, places, nodes } = trace.data;
  const subject = getSubject(trace, message);
  const { sent } = message.span;
  const from = subject === CALL ? place[sent]! : trace.lane(sent);
  const to = subject === CALL ? peer[sent]! : trace.peerLane(sent);
  const size = places.length + nodes.length;
  return isReversed ? (subject * size + to) * size + from : (subject * size + from) * size + to;
}

/** True if a deferred reply would answer this message, and not the one before it on its route. */
function takesNextReply(trace: Trace, message: Message, previous: Message | undefined): boolean {
  if (getSubject(trace, message) >= CALL) return true;
  const { detail } = trace.data;
  const { sent } = message.span;
  const isReminder = previous?.sequels.length === 0 && detail[previous.span.sent] === detail[sent];
  // At the start of a live run's window, a message without a cause may itself be a reply.
  return !isReminder && trace.cause(sent) >= 0;
}

/**
 * A reply has its request's id or phase. Without either, it goes straight back to the sender.
 * @param open the request that its sender has from its receiver, on the same subject
 */
function findRequest(
  { trace, replies, spanByEvent }: TraceIndex,
  message: Message,
  open: Message | undefined,
): Message | undefined {
  const { span, cause } = message;
  const subject = getSubject(trace, message);
  if (subject === CALL) return isReturn(trace.type(span.sent)) ? open : undefined;
  const to = trace.peerLane(span.sent);
  const hasOneReceiver = message.broadcast.every((one) => trace.peerLane(one.span.sent) === to);
  const goesBack = cause && !cause.request && trace.lane(cause.span.sent) === to;
  // A subscription may release the first message, which is not its answer.
  const isAnswer =
    hasOneReceiver && cause && (!isTransport(trace, cause) || isTransport(trace, message));
  if (goesBack && (subject === 0 ? isAnswer : subject === getSubject(trace, cause))) return cause;
  if (subject > 0 || replies[spanByEvent[span.from]!] === 1) return open;
  return subject < 0 && hasOneReceiver && open?.sequels.length === 0 ? open : undefined;
}

function linkSeries(
  { trace, spans }: TraceIndex,
  messages: readonly Message[],
  handlings: Int32Array,
): void {
  const { place, peer, places, type, types } = trace.data;
  const tries = new Map<number, Message[]>();
  const equals = new Map<number, Message[]>();
  const getSource = (sent: number): number =>
    (getDataNumber(trace.data, sent) * types.length + type[sent]!) * places.length + place[sent]!;
  for (const message of messages) {
    const { sent, copy } = message.span;
    const id = trace.requestNumber(sent);
    if (id === 0 || copy > 0 || message.request || isBroadcast(message)) continue;
    const series = getList(tries, id * trace.nodes.length + trace.lane(sent));
    if (series[0] && !readsAlike(trace, series[0].span.sent, sent)) continue;
    (message.series = series).push(message);
  }
  // The requests of a new call repeat nothing, even if an earlier call sent the same.
  const calls = new Set(spans.operations.map(({ begun }) => handlings[begun]));
  const byPlace = group(
    spans.operations.map(({ begun }) => begun),
    (begun) => place[begun],
  );
  const countCalls = (sent: number): number => bisectLeft(byPlace.get(place[sent]) ?? [], sent);
  for (const message of messages) {
    const { sent, copy } = message.span;
    if (message.series.length > 1) continue;
    const link = getSource(sent) * places.length + peer[sent]!;
    const previous = equals.get(link)?.at(-1)?.span.sent ?? sent;
    const isNew = calls.has(handlings[sent]) || countCalls(previous) < countCalls(sent);
    if (copy === 0 && (isNew || announcesFact(trace, message, handlings))) equals.delete(link);
    message.series = copy > 0 ? [] : getList(equals, link);
    message.series.push(message);
  }
}

/** A broadcast that follows a fact is about that fact, even if an earlier one reads the same. */
function announcesFact(trace: Trace, message: Message, handlings: Int32Array): boolean {
  const first = message.broadcast[0]!.span.sent;
  return (
    isBroadcast(message) &&
    trace.kind(first - 1) === 'fact' &&
    handlings[first - 1] === handlings[first]
  );
}

/** Two tries may differ in a field that no label shows, such as the number of their socket. */
function readsAlike(trace: Trace, one: number, other: number): boolean {
  if (trace.type(one) !== trace.type(other)) return false;
  if (trace.data.detail[one] === trace.data.detail[other]) return true;
  const [label] = listGuideLabels(trace, one);
  return label !== undefined && label === listGuideLabels(trace, other)[0];
}

/** A message that the network has duplicated is still one message. */
export function isBroadcast({ span, broadcast }: Message): boolean {
  return broadcast.some((other) => other.span.sent !== span.sent);
}

export function getList<Key, Item>(lists: Map<Key, Item[]>, key: Key): Item[] {
  return memoize(lists, key, () => []);
}
