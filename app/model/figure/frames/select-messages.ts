/**
 * The messages of one frame. They are added in groups, the most important first, for as long as the
 * frame stays readable. Every message that caused a drawn one is drawn too, if only faintly.
 */
import type { DiagramOptions } from '../../../../sim-core/lesson/lesson.ts';
import type { MessageSpan } from '../../../../sim-core/trace/spans.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import { findKeyMessages, findOwnMessages, findUnanswered } from '../key-messages.ts';
import { findStepMessages } from '../plan.ts';
import { findHandlerStart, listSentMessages, type Frame } from './frames.ts';
import { listArrowSpans } from '../arrows.ts';
import { fitsBudget, type Budget } from '../fold/budget.ts';
import { getExchanges, isTransport, type Message } from '../fold/exchanges.ts';
import { getFolding, type Folding } from '../fold/rule.ts';
import { NEWS } from '../fold/news.ts';

export interface FrameSubject extends Frame {
  /** The witness events and edits that the frame must show. */
  readonly evidence: readonly number[];
  readonly options: DiagramOptions | null;
  /** The time at which the window must start. By default the frame chooses it. */
  readonly from?: number | undefined;
}

export interface MessageSelection {
  /** The time at which the window starts. */
  readonly from: number;
  /** The messages on which the steps and the evidence depend. They are among those in front. */
  readonly key: readonly MessageSpan[];
  readonly front: readonly MessageSpan[];
  readonly faint: readonly MessageSpan[];
}

/** What a reader takes in at a glance. The messages that a frame must show may exceed it. */
const BUDGET = { arrows: 14, crossings: 5, passes: 18 } as const;
/** A frame that shares its axis with another run's has half the room. */
const SHARED_BUDGET = { arrows: 10, crossings: 4, passes: 12 } as const;
export const KEY_BUDGET = { arrows: 28, crossings: 7, passes: Infinity } as const;
/** A counterexample may need many handshakes. The others are drawn faintly. */
const TRANSPORT_BUDGET = { arrows: 5, crossings: 2, passes: Infinity } as const;
/** Numbers of earlier messages to try as context, if those since the previous step do not fit. */
const CONTEXT = [8, 4, 2] as const;
/** Context that spans more messages than this, folded or not, has little to do with the step. */
const MAX_IN_CONTEXT = 60;
/** More changes than this are a workload, whose messages the reader does not miss. */
const MAX_EFFECTS = 8;
/** A counterexample's frame folds some of its deliveries if it has more than this. */
const MAX_DELIVERIES = 24;

export function selectMessages(traceIndex: TraceIndex, subject: FrameSubject): MessageSelection {
  const { trace } = traceIndex;
  const required = listRequired(traceIndex, subject);
  if (subject.from !== undefined) return select(traceIndex, subject, required, subject.from);
  const selection = selectWidest(traceIndex, subject, required);
  const { from, front, faint } = selection;
  if (from < trace.at(subject.last)) return selection;
  // A window of one instant has no room for a slope, so it grows to an incoming arrow's start.
  const departures = [...front, ...faint]
    .filter(({ sent, until }) => until >= 0 && trace.at(sent) < from)
    .map(({ sent }) => trace.at(sent));
  if (departures.length === 0) return selection;
  return select(traceIndex, subject, required, Math.max(...departures));
}

function selectWidest(
  traceIndex: TraceIndex,
  subject: FrameSubject,
  required: readonly MessageSpan[],
): MessageSelection {
  const { trace } = traceIndex;
  const anchors = [
    ...subject.steps.map(({ event }) => event),
    ...subject.evidence,
    ...required.map(({ sent }) => sent),
  ];
  const near = trace.at(Math.min(subject.last, ...anchors));
  const since = Math.min(near, subject.past < 0 ? 0 : trace.at(subject.past));
  const sends = listCandidates(traceIndex, subject, since)
    .map(({ sent }) => trace.at(sent))
    .filter((at) => since < at && at < near)
    .sort((a, b) => b - a);
  // The window is the widest one in which all messages fit, or else that of the required ones.
  for (const from of [since, ...CONTEXT.flatMap((count) => sends[count - 1] ?? [])]) {
    if (required.length > 0 && traceIndex.messages.count(from, near) > MAX_IN_CONTEXT) continue;
    const wide = select(traceIndex, subject, required, from);
    if (wide.isComplete) return wide;
  }
  return select(traceIndex, subject, required, near);
}

/** Returns the messages of the steps and of the evidence, the most direct first. */
function listRequired(traceIndex: TraceIndex, subject: FrameSubject): MessageSpan[] {
  const { steps, evidence, past } = subject;
  const { trace, spans, spanByEvent } = traceIndex;
  const events = [...steps.map(({ event }) => event).reverse(), ...evidence];
  const direct = events.flatMap((event) => findKeyMessages(traceIndex, event).slice(0, 1));
  const named = steps.flatMap((step) => findStepMessages(traceIndex, step));
  const sent = steps.flatMap(({ event }) => listSentMessages(traceIndex, event));
  const unanswered = steps.flatMap(({ event }) =>
    named.length > 0 ? [] : (findUnanswered(traceIndex, event)?.span ?? []),
  );
  const received = steps.flatMap(({ event }) => {
    return spans.messages[spanByEvent[findHandlerStart(trace, event)] ?? -1] ?? [];
  });
  // A counterexample is minimal, so each of its messages matters, unless it goes on by itself.
  const minimal = trace.data.isStepwise ? spans.messages.filter((one) => one.sent > past) : [];
  return [
    ...new Set([
      ...direct,
      ...received,
      ...named,
      ...sent,
      ...unanswered,
      ...(minimal.length <= MAX_IN_CONTEXT ? minimal : []),
    ]),
  ];
}

function select(
  traceIndex: TraceIndex,
  subject: FrameSubject,
  required: readonly MessageSpan[],
  from: number,
): MessageSelection & { readonly isComplete: boolean } {
  const { trace } = traceIndex;
  const isInWindow = ({ until }: MessageSpan): boolean => until < 0 || trace.at(until) >= from;
  const isPast = ({ until }: MessageSpan): boolean => until >= 0 && until <= subject.past;
  const folding = getFolding(traceIndex, subject.options);
  const isHandshake = ({ sent }: MessageSpan): boolean => isTransport(trace, folding.find(sent)!);
  const front = new Set<MessageSpan>();
  const usual: Budget = subject.from === undefined ? BUDGET : SHARED_BUDGET;
  const add = (group: readonly MessageSpan[], budget = usual): boolean => {
    const all = [...new Set([...front, ...group])];
    const fits = all.length === front.size || fitsBudget(traceIndex, all, budget);
    if (fits) for (const message of group) front.add(message);
    return fits;
  };
  const listCauses = (messages: Iterable<MessageSpan>): MessageSpan[] =>
    listCausesIn(traceIndex, messages, isInWindow);
  const wanted = required.filter(isInWindow);
  const key = wanted.filter((message) => {
    const isEvidence = subject.evidence.includes(message.sent);
    if (!trace.data.isStepwise || !isHandshake(message) || isEvidence)
      return add([message], KEY_BUDGET);
    // The stubs of handshakes would cross the other arrows, so they stay faint.
    return (message.until >= 0 || front.size === 0) && add([message], TRANSPORT_BUDGET);
  });
  // A cause from before the window lacks its own cause, and stays faint unless it was delayed.
  const isRecent = (one: MessageSpan): boolean => !isPast(one) && trace.at(one.sent) >= from;
  add(listCauses(key).filter(({ delays }) => delays.length > 0));
  for (const cause of listCauses(key)) if (isRecent(cause) && !add([cause])) break;
  const others = listCandidates(traceIndex, subject, from);
  const recent = others.filter((message) => !isPast(message));
  const withCauses = (group: readonly MessageSpan[]): MessageSpan[] => [
    ...group,
    ...listCauses(group).filter(isRecent),
  ];
  const isComplete = add(withCauses(recent));
  if (!isComplete) {
    // A compared run may have no step of its own in this frame.
    if (front.size === 0)
      for (const one of recent.toSorted(bySendDescending)) add(withCauses([one]));
    for (const group of listRelated(traceIndex, [...front], recent)) add(withCauses(group));
  }
  const earlier = others.filter(isPast);
  add(withCauses(recent.filter(({ until }) => folding.hasNews(until, EFFECTS))));
  const changing = listChanging(folding, subject, isInWindow);
  if (front.size === 0) for (const message of changing) add([message]);
  const rest = listRestOfRounds(folding, [...front]).filter(isInWindow);
  // Without its losses, a broadcast would seem to pass a partition.
  const losses = rest.filter((one) => one.fate === 'lost');
  add(losses, KEY_BUDGET);
  add(rest.filter((one) => one.until < 0 && !isHandshake(one)));
  const votes = changing
    .filter(({ until }) => folding.hasNews(until, NEWS.role))
    .flatMap(({ until }) => findKeyMessages(traceIndex, until).filter(isInWindow));
  // A counterexample needs each of its deliveries.
  const needed = traceIndex.spans.messages.filter((one) => {
    return trace.data.isStepwise && one.until >= 0 && isInWindow(one) && !isHandshake(one);
  });
  const behind = [
    ...(needed.length <= MAX_DELIVERIES ? needed : []),
    ...wanted,
    ...rest,
    ...changing,
    ...votes,
    ...listCampaigns(traceIndex, folding, from),
    ...(earlier.length <= BUDGET.arrows ? earlier : []),
  ];
  const faint = [...behind, ...listCauses([...front, ...behind])].filter((one) => !front.has(one));
  return { from, key, front: [...front], faint, isComplete };
}

/** A new candidate has its requests, even while they are in flight. */
function listCampaigns(
  { trace, spans }: TraceIndex,
  folding: Folding,
  from: number,
): MessageSpan[] {
  const requests = spans.messages.filter(({ sent, until }) => {
    return until < 0 && trace.at(sent) >= from && folding.hasNews(sent, NEWS.role);
  });
  return requests.length <= MAX_EFFECTS ? requests : [];
}

/** A vote, a value or a result must not appear for no reason. */
const EFFECTS = NEWS.value | NEWS.role | NEWS.result;

/** Returns the messages that change something in the frame, unless there are many. */
function listChanging(
  { messages, hasNews }: Folding,
  { past, from }: FrameSubject,
  isInWindow: (message: MessageSpan) => boolean,
): MessageSpan[] {
  const all = messages.map(({ span }) => span).filter(isInWindow);
  const effects = all.filter(({ until }) => hasNews(until, EFFECTS));
  const own = effects.filter(({ until }) => until > past);
  // An arrow that only one of two compared runs draws would seem to be their difference.
  const compared = from === undefined ? [] : all.filter(({ until }) => hasNews(until, NEWS.any));
  return [compared, own, effects].filter(({ length }) => length <= MAX_EFFECTS).flat();
}

/** Returns the broadcasts and the replies of these messages. Half a round would mislead. */
function listRestOfRounds({ find }: Folding, drawn: readonly MessageSpan[]): MessageSpan[] {
  return drawn
    .flatMap(({ sent }) => find(sent) ?? [])
    .flatMap(({ broadcast, sequels }) => [...broadcast, ...sequels.filter(isEndedReply)])
    .map(({ span }) => span);
}

/** Returns the messages that led to these, the nearest first, as far back as the window goes. */
function listCausesIn(
  traceIndex: TraceIndex,
  messages: Iterable<MessageSpan>,
  isInWindow: (message: MessageSpan) => boolean,
): MessageSpan[] {
  const { trace } = traceIndex;
  const found = new Set(messages);
  const given = found.size;
  for (const { sent } of found) {
    // The last reply of a quorum is the trigger, but the earlier replies are causes too.
    const causes = findKeyMessages(traceIndex, trace.cause(sent));
    for (const cause of [...causes, ...findOwnMessages(traceIndex, sent)]) {
      if (isInWindow(cause)) found.add(cause);
    }
  }
  return [...found].slice(given);
}

/** Returns the lesson's messages and calls whose exchanges begin in the window. */
function listCandidates(
  traceIndex: TraceIndex,
  { options }: FrameSubject,
  from: number,
): MessageSpan[] {
  const { trace } = traceIndex;
  return listArrowSpans(traceIndex, options, { from, until: trace.ends }).filter((span) => {
    const first = getExchanges(traceIndex).find(span.sent)?.request?.span ?? span;
    return span.until >= 0 && trace.at(first.sent) >= from;
  });
}

/** Returns what completes the drawn exchanges: their replies, their broadcasts, and losses. */
function listRelated(
  traceIndex: TraceIndex,
  drawn: readonly MessageSpan[],
  candidates: readonly MessageSpan[],
): MessageSpan[][] {
  const { trace } = traceIndex;
  const findCause = ({ sent }: MessageSpan): MessageSpan | undefined =>
    getExchanges(traceIndex).find(sent)?.cause?.span;
  const withEffects = (message: MessageSpan): MessageSpan[] => [
    message,
    ...candidates.filter((other) => findCause(other) === message),
  ];
  const senders = new Set(drawn.map(({ sent }) => trace.cause(sent)));
  const siblings = candidates.filter(({ sent }) => senders.has(trace.cause(sent)));
  const lost = candidates.filter(({ fate }) => fate === 'lost').sort(bySendDescending);
  return [...[...drawn, ...siblings].map(withEffects), ...lost.slice(0, 3).map((one) => [one])];
}

function isEndedReply({ request, span }: Message): boolean {
  return request !== undefined && span.until >= 0;
}

function bySendDescending(a: MessageSpan, b: MessageSpan): number {
  return b.sent - a.sent;
}
