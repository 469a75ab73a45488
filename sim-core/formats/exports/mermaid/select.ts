/** Selection of the events that a sequence diagram shows, for a witness or for a view. */
import { FAULT_EVENTS } from '../../../trace/faults/descriptors.ts';
import { isFaultEvent } from '../../../trace/faults/event-kinds.ts';
import type { RecordedVerdict } from '../../exchange/recording/recording.ts';
import { getContent } from '../../../trace/annotations.ts';
import type { EventKind } from '../../../trace/event.ts';
import { computeSpans, type MessageSpan, type Operation } from '../../../trace/spans.ts';
import type { Trace } from '../../../trace/trace.ts';

/** The limit for messages, and the limit for notes. */
export const MAX_MESSAGES = 100;

/** Events around a witness are added only up to this number of messages. */
const MAX_CONTEXT = 50;

/** The number of calls before a culprit, or of messages before a witness, that give its context. */
const LEAD_IN = 6;

/** A stretch of time in microseconds, and what is visible in it. The default is everything. */
export interface DiagramView {
  readonly from?: number;
  readonly until?: number;
  /** Indices of nodes, from left to right. */
  readonly lanes?: readonly number[];
  /** False for an event that a filter hides. */
  readonly has?: (event: number) => boolean;
}

export interface IndexedTrace {
  readonly trace: Trace;
  /** Operations by their `begin` and by their `end`. */
  readonly operations: ReadonlyMap<number, Operation>;
  /** The first copy of each message, by its `send`. */
  readonly messages: ReadonlyMap<number, MessageSpan>;
}

export interface Selection {
  /** The first and the last event of the stretch. */
  readonly first: number;
  readonly last: number;
  /** In ascending order. A message is its arrival, or its `send` if it is in flight at the end. */
  readonly shown: readonly number[];
  /** The events in the stretch that are left out. */
  readonly omitted: readonly number[];
}

export function indexTrace(trace: Trace): IndexedTrace {
  const spans = computeSpans(trace);
  const operations = new Map<number, Operation>();
  for (const one of spans.operations) operations.set(one.begun, one).set(one.ended, one);
  operations.delete(-1);
  const originals = spans.messages.filter(({ copy }) => copy === 0);
  return { trace, operations, messages: new Map(originals.map((one) => [one.sent, one])) };
}

/** True if the event is drawn as an arrow. A history has no messages, so its calls are arrows. */
export function isArrow(trace: Trace, event: number): boolean {
  const kind = trace.kind(event);
  if (kind === 'begin' || kind === 'end') return getContent(trace.data) === 'history';
  return kind === 'send' || kind === 'deliver' || kind === 'lose';
}

/** Takes the view's events from its start, until a limit is reached. */
export function selectView(indexed: IndexedTrace, view: DiagramView): Selection {
  const { trace } = indexed;
  const first = trace.lastBefore(Math.ceil(view.from ?? 0) - 1) + 1;
  const last = trace.lastBefore(view.until ?? Infinity);
  const lanes = new Set([-1, ...(view.lanes ?? trace.nodes.keys())]);
  const all = listDrawable(indexed, first, last);
  const visible = all.filter((event) => {
    if (view.has?.(event) === false) return false;
    return lanes.has(trace.lane(event)) && lanes.has(trace.peerLane(event));
  });
  return toSelection(all, takeUpTo(trace, visible, MAX_MESSAGES), first, last);
}

/**
 * Takes the witness, and then its context from the end backwards: faults, causes, messages of the
 * same requests and operations on the same key. Other events are added only if all of them fit.
 */
export function selectWitness(indexed: IndexedTrace, verdict: RecordedVerdict): Selection {
  const { trace, operations } = indexed;
  const isHistory = getContent(trace.data) === 'history';
  const witness = completeWitness(indexed, verdict);
  const last = witness.at(-1) ?? -1;
  const keys = new Set(witness.map((event) => operations.get(event)?.key));
  keys.delete(undefined);
  // Operations without a key are related only if a checker has ordered them.
  if (verdict.cycle || (!verdict.evidence && !isHistory)) keys.delete('');
  const requests = new Set(witness.map((event) => trace.requestNumber(event)));
  requests.delete(0);
  const causes = new Set<number>(witness);
  for (const event of causes) if (trace.cause(event) >= 0) causes.add(trace.cause(event));
  const isRelated = (event: number): boolean =>
    isShownFault(trace.kind(event)) ||
    causes.has(event) ||
    requests.has(trace.requestNumber(event)) ||
    keys.has(operations.get(event)?.key);
  const leadIn = listDrawable(indexed, 0, last)
    .filter((event) => trace.kind(event) === (isHistory ? 'begin' : 'deliver'))
    .filter((event) => isRelated(event) && operations.get(event)?.outcome !== 'fail');
  const first = Math.min(witness[0] ?? 0, leadIn.slice(-LEAD_IN - 1)[0] ?? Infinity);
  const isWitness = new Set(witness);
  // A message that arrives after the witness cannot have affected it.
  const all = listDrawable(indexed, first, last, isWitness).filter(
    (event) => trace.kind(event) !== 'send' || isWitness.has(event),
  );
  const needed = all.filter((event) => isWitness.has(event)).toReversed();
  const related = all.filter((event) => !isWitness.has(event) && isRelated(event)).toReversed();
  const fitsWhole = !isHistory && takeUpTo(trace, all, MAX_CONTEXT).length === all.length;
  const withContext = takeUpTo(trace, [...needed, ...related], MAX_CONTEXT);
  const shown = withContext.length > needed.length ? withContext : needed;
  return toSelection(all, fitsWhole ? all : takeUpTo(trace, shown, MAX_MESSAGES), first, last);
}

/** Adds the other end of each operation and message. An unknown outcome may come much later. */
function completeWitness(indexed: IndexedTrace, { witness, culprit }: RecordedVerdict): number[] {
  const events = [...witness, culprit ?? -1].flatMap((event) => {
    const { begun = -1, ended = -1, outcome } = indexed.operations.get(event) ?? {};
    const arrival = indexed.messages.get(event)?.until ?? -1;
    return [event, begun, outcome === 'info' ? -1 : ended, arrival];
  });
  return [...new Set(events)].filter((event) => event >= 0).toSorted((a, b) => a - b);
}

/** @param forced events that are drawn whatever their kind */
function listDrawable(
  { trace, messages }: IndexedTrace,
  first: number,
  last: number,
  forced: ReadonlySet<number> = new Set(),
): number[] {
  const content = getContent(trace.data);
  const isDrawable = (event: number): boolean => {
    const kind = trace.kind(event);
    if (kind === 'send') {
      const until = messages.get(event)?.until ?? -1;
      return until < 0 || until > last;
    }
    if (forced.has(event) || isShownFault(kind)) return true;
    if (kind === 'fact') return trace.type(event) === 'leads';
    // A span's note has its duration, and the text of an entry that sends is on its arrows.
    if (kind === 'end') return content !== 'spans';
    if (kind === 'note') return content !== 'log' || trace.cause(event + 1) !== event;
    return kind === 'begin' || kind === 'deliver' || kind === 'lose';
  };
  const length = Math.max(0, last - first + 1);
  return Array.from({ length }, (_, offset) => first + offset).filter(isDrawable);
}

function takeUpTo(trace: Trace, events: readonly number[], maxArrows: number): readonly number[] {
  let arrows = 0;
  let notes = 0;
  const end = events.findIndex((event) =>
    isArrow(trace, event) ? ++arrows > maxArrows : ++notes > MAX_MESSAGES,
  );
  return end < 0 ? events : events.slice(0, end);
}

function toSelection(
  all: readonly number[],
  taken: readonly number[],
  first: number,
  last: number,
): Selection {
  const isShown = new Set(taken);
  const shown = all.filter((event) => isShown.has(event));
  return { first, last, shown, omitted: all.filter((event) => !isShown.has(event)) };
}

/** A reconnection counts too, because it ends a fault. */
function isShownFault(kind: EventKind): boolean {
  return isFaultEvent(kind) ? FAULT_EVENTS[kind].sequenceDiagram !== 'omitted' : kind === 'linkUp';
}
