/**
 * Trace index. Sorts a trace once per run: events by lane, and intervals by length and start
 * (`intervals.ts`).
 *
 * The cost of a frame then depends on what is visible, even with 100,000 events. The layout asks
 * the index for everything that overlaps the window. If there is too much, the layout asks only for
 * the longest intervals or a density profile, and the diagram says what was omitted.
 */
import { getContent } from '../../../sim-core/trace/annotations.ts';
import { parseLocation } from '../../../sim-core/trace/locations.ts';
import type { MessageSpan, Operation, Spans } from '../../../sim-core/trace/spans.ts';
import { EVENT_KINDS, type EventKind } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { indexIntervals, type Intervals } from '../axis/intervals.ts';
import { findFaultSpans, findOutages, type FaultSpan, type Outage } from './outages.ts';
import { getWindow } from '../axis/window.ts';
import { findCarriedRoles } from './terms.ts';
import { findStrand, getStrands } from './strands.ts';
import { computeStateIntervals, type StateInterval } from './state-intervals.ts';

export interface TraceIndex {
  readonly trace: Trace;
  readonly spans: Spans;
  /** Ordered by lane, then by strand. */
  readonly tracks: readonly Track[];
  /** For each location in the trace, the index of its track, or -1 for the network. */
  readonly trackByPlace: Int16Array;
  readonly messages: Intervals;
  /** For each message span, 1 if it is a reply. */
  readonly replies: Uint8Array;
  /** For each event, the index of the message span that it starts or ends, or -1. */
  readonly spanByEvent: Int32Array;
  /** For each message span, 1 if it is between servers in a run that also has clients. */
  readonly quiet: Uint8Array;
  readonly operations: Intervals;
  /** For each operation, the row of its bar above the lane. */
  readonly rows: Uint8Array;
  /** The same, where each track has its own lane. */
  readonly rowsInTrack: Uint8Array;
  readonly states: readonly StateInterval[];
  readonly stateIntervals: Intervals;
  /** Intervals in which processes were down or paused. */
  readonly outages: readonly Outage[];
  /** Network-wide faults. */
  readonly faults: readonly FaultSpan[];
  /** The timers and notes that an excerpt omits. */
  readonly omitted?: ReadonlySet<number>;
}

/** The events of one strand (thread or part), or of a whole node that has only one strand. */
export interface Track {
  readonly lane: number;
  /** '' if the node has only one strand. */
  readonly strand: string;
  /** Events that have their own mark, in order. */
  readonly events: Uint32Array;
  /** Number of rows needed for the track's concurrent operations, at most `MAX_ROWS`. */
  readonly bars: number;
  /** The same, where the track has its own lane. */
  readonly ownBars: number;
}

/** Event kinds that get a mark. Internal steps and their bookkeeping do not. */
const MARKED: ReadonlySet<EventKind> = new Set<EventKind>([
  ...(['start', 'send', 'deliver', 'timerFired', 'crash', 'restart', 'pause', 'resume'] as const),
  ...(['linkDown', 'linkUp', 'clock', 'slowSync', 'command'] as const),
]);
const IS_MARKED = Uint8Array.from(EVENT_KINDS, (kind) => (MARKED.has(kind) ? 1 : 0));
/** In a log, a note stands for its whole entry. */
const IS_NOTE = Uint8Array.from(EVENT_KINDS, (kind) => (kind === 'note' ? 1 : 0));

const MAX_ROWS = 5;

const cache = new WeakMap<Spans, TraceIndex>();

export function getTraceIndex(trace: Trace, spans: Spans): TraceIndex {
  return memoize(cache, spans, () => buildTraceIndex(trace, spans));
}

/** Indexes spans that omit some of the trace's messages. Their events then get no marks either. */
export function indexExcerpt(trace: Trace, spans: Spans, omitted: ReadonlySet<number>): TraceIndex {
  const index = buildTraceIndex(trace, spans);
  const isKept = (event: number): boolean =>
    ['send', 'deliver'].includes(trace.kind(event))
      ? index.spanByEvent[event] !== -1
      : !omitted.has(event);
  const tracks = index.tracks.map((track) => ({ ...track, events: track.events.filter(isKept) }));
  return memoize(cache, spans, () => ({ ...index, tracks, omitted }));
}

/** Indexes the start of a run. Its lanes keep room for the whole run's bars, and so stay put. */
export function indexPrefix(trace: Trace, spans: Spans, whole: TraceIndex): TraceIndex {
  const index = buildTraceIndex(trace, spans);
  const tracks = whole.tracks.map((track, n) => ({ ...track, events: index.tracks[n]!.events }));
  return memoize(cache, spans, () => ({ ...index, tracks }));
}

/** Returns the span of the message or copy that an event sent, delayed, lost or delivered. */
export function findSpanByEvent(trace: Trace, spans: Spans, event: number): MessageSpan | null {
  return spans.messages[getTraceIndex(trace, spans).spanByEvent[event] ?? -1] ?? null;
}

function buildTraceIndex(trace: Trace, spans: Spans): TraceIndex {
  const stateRanges = computeStateIntervals(
    trace.data,
    getWindow(trace) && findCarriedRoles(trace),
  );
  const end = (event: number): number => (event < 0 ? trace.ends : trace.at(event));
  const found = buildTracks(trace);
  const getTrack = ({ begun }: Operation): number =>
    found.trackByPlace[trace.data.place[begun] ?? 0] ?? -1;
  const rows = assignRows(spans.operations, ({ lane }) => lane);
  const rowsInTrack =
    found.tracks.length === trace.nodes.length ? rows : assignRows(spans.operations, getTrack);
  const countBars = (levels: Uint8Array): Uint8Array =>
    countRows(found.tracks.length, spans.operations.map(getTrack), levels);
  const bars = countBars(rows);
  const ownBars = countBars(rowsInTrack);
  const messageIndex = indexBy(
    spans.messages,
    ({ sent }) => trace.at(sent),
    ({ until }) => end(until),
  );
  return {
    trace,
    spans,
    tracks: found.tracks.map((track, n) => ({ ...track, bars: bars[n]!, ownBars: ownBars[n]! })),
    trackByPlace: found.trackByPlace,
    messages: messageIndex,
    replies: flagReplies(trace, spans),
    quiet: flagQuiet(trace, spans),
    spanByEvent: mapEventsToSpans(trace, spans),
    operations: indexBy(
      spans.operations,
      ({ begun }) => trace.at(begun),
      ({ ended }) => end(ended),
    ),
    rows,
    rowsInTrack,
    states: stateRanges,
    stateIntervals: indexBy(
      stateRanges,
      ({ from }) => from,
      ({ until }) => until,
    ),
    outages: findOutages(trace, spans),
    faults: findFaultSpans(trace, spans),
  };
}

function indexBy<T>(
  items: readonly T[],
  from: (item: T) => number,
  until: (item: T) => number,
): Intervals {
  return indexIntervals(new Float64Array(items.map(from)), new Float64Array(items.map(until)));
}

type Tracks = Pick<TraceIndex, 'tracks' | 'trackByPlace'>;

function buildTracks({ nodes, data, length }: Trace): Tracks {
  const strands = nodes.flatMap((node, lane) => {
    const nodeStrands = getStrands(node);
    return (nodeStrands.length > 0 ? nodeStrands : ['']).map((strand) => ({ lane, strand }));
  });
  const lanes = new Map(nodes.map(({ name }, lane) => [name, lane]));
  const trackOf = Int16Array.from(data.places, (name) => {
    const { node, part } = parseLocation(name);
    const lane = lanes.get(node) ?? -1;
    const info = nodes[lane];
    const strand = info ? findStrand(info, part) : '';
    const exact = strands.findIndex((one) => one.lane === lane && one.strand === strand);
    return exact < 0 ? strands.findIndex((one) => one.lane === lane) : exact;
  });
  const marked = groupMarkedEvents({ nodes, data, length }, trackOf, strands.length);
  const tracks = strands.map((one, track) => {
    return { ...one, events: marked[track] ?? new Uint32Array(), bars: 0, ownBars: 0 };
  });
  return { tracks, trackByPlace: trackOf };
}

/** Returns each track's marked events. Counts them first, so that no array has to grow. */
function groupMarkedEvents(
  { data, length }: Pick<Trace, 'nodes' | 'data' | 'length'>,
  trackOf: Int16Array,
  tracks: number,
): Uint32Array[] {
  const { kind, place } = data;
  const isMarked = getContent(data) === 'log' ? IS_NOTE : IS_MARKED;
  const trackAt = (event: number): number =>
    isMarked[kind[event] ?? 0] === 1 ? (trackOf[place[event] ?? 0] ?? -1) : -1;
  const sizes = new Uint32Array(tracks);
  for (let event = 0; event < length; event++) {
    const track = trackAt(event);
    if (track >= 0) sizes[track] = (sizes[track] ?? 0) + 1;
  }
  const events = Array.from(sizes, (size) => new Uint32Array(size));
  const filled = new Uint32Array(tracks);
  for (let event = 0; event < length; event++) {
    const track = trackAt(event);
    const place = filled[track] ?? 0;
    if (track < 0) continue;
    events[track]![place] = event;
    filled[track] = place + 1;
  }
  return events;
}

/** Returns the number of rows that each track's operations use. */
function countRows(tracks: number, trackByOperation: number[], rows: Uint8Array): Uint8Array {
  const counts = new Uint8Array(tracks);
  trackByOperation.forEach((track, number) => {
    if (track >= 0) counts[track] = Math.max(counts[track] ?? 0, (rows[number] ?? 0) + 1);
  });
  return counts;
}

/**
 * Assigns each operation the lowest row of its group that is free when it begins. The last row
 * takes any overflow.
 */
function assignRows(
  operations: readonly Operation[],
  getGroup: (operation: Operation) => number,
): Uint8Array {
  const free = new Map<number, number[]>();
  return new Uint8Array(operations.length).map((_, number) => {
    const operation = operations[number]!;
    const { begun, ended } = operation;
    const ends = free.get(getGroup(operation)) ?? [];
    free.set(getGroup(operation), ends);
    const found = ends.findIndex((end) => end <= begun);
    const row = Math.min(found < 0 ? ends.length : found, MAX_ROWS - 1);
    ends[row] = ended < 0 ? Infinity : ended;
    return row;
  });
}

/**
 * Maps each event to its message span. The send of a duplicated message maps to the original, not
 * to a copy.
 */
function mapEventsToSpans(trace: Trace, { messages }: Spans): Int32Array {
  const found = new Int32Array(trace.length).fill(-1);
  messages.forEach(({ from, until, delays }, number) => {
    found[from] = number;
    if (until >= 0) found[until] = number;
    for (const event of delays) found[event] = number;
  });
  return found;
}

/** Flags messages within one group of nodes, if the run has more than one group. */
function flagQuiet({ nodes, lane, peerLane }: Trace, { messages }: Spans): Uint8Array {
  const groups = nodes.map(({ group }) => group);
  const hasSeveralGroups = new Set(groups).size > 1;
  const quiet = ({ sent }: MessageSpan): boolean => groups[lane(sent)] === groups[peerLane(sent)];
  return flagSpans(messages, (span) => hasSeveralGroups && quiet(span));
}

/** Matches message types that are named as replies. */
const REPLY = /(?:^r|R)eply$/;

/**
 * Flags the replies. The first sender of a request id is the requester, and a message to the
 * requester with that id is a reply.
 */
export function flagReplies(trace: Trace, { messages }: Spans): Uint8Array {
  const { types, type } = trace.data;
  const named = types.map((name) => REPLY.test(name));
  const requesters = new Map<number, number>();
  return flagSpans(messages, ({ sent }) => {
    if (named[type[sent] ?? 0]) return true;
    const request = trace.requestNumber(sent);
    if (request === 0) return false;
    const lane = trace.lane(sent);
    const requester = requesters.get(request);
    if (requester === undefined) requesters.set(request, lane);
    return requester !== undefined && requester === trace.peerLane(sent) && requester !== lane;
  });
}

function flagSpans(
  spans: readonly MessageSpan[],
  predicate: (span: MessageSpan) => boolean,
): Uint8Array {
  const found = new Uint8Array(spans.length);
  spans.forEach((span, number) => {
    if (predicate(span)) found[number] = 1;
  });
  return found;
}
