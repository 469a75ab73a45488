/**
 * Trace index. Sorts a trace once per run: events by lane, and intervals by length and start
 * (`intervals.ts`).
 *
 * The cost of a frame then depends on what is visible, even with 100,000 events. A layout queries
 * what overlaps the window. If that is too much, it queries the longest intervals or a density
 * profile, and the diagram says what it omitted.
 */
import { parsePlace } from '../../sim-core/trace/places.ts';
import type { Journey, Operation, Spans } from '../../sim-core/trace/spans.ts';
import { EVENT_KINDS, type EventKind } from '../../sim-core/trace/event.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';
import { idleIn, type Idle } from './idle.ts';
import { intervalsOf, subsetOf, type Intervals } from '../axis/intervals.ts';
import { faultSpansOf, outagesOf, type FaultSpan, type Outage } from './outages.ts';
import { strandOf, strandsOf } from './strands.ts';
import { staysOf, type Stay } from './stays.ts';

export interface Survey {
  readonly trace: Trace;
  readonly spans: Spans;
  /** Ordered by lane, then by strand. */
  readonly tracks: readonly Track[];
  /** For each location in the trace, the index of its track, or -1 for the network. */
  readonly trackByPlace: Int16Array;
  readonly messages: Intervals;
  /** The message spans that are not idle. */
  readonly significant: Intervals;
  readonly idle: Idle;
  /** For each message span, 1 if it is a reply. */
  readonly replies: Uint8Array;
  /** For each event, the index of the message span that it starts or ends, or -1. */
  readonly spanByEvent: Int32Array;
  /** For each message span, 1 if it is between servers in a run that also has clients. */
  readonly quiet: Uint8Array;
  readonly operations: Intervals;
  /** For each operation, the row of its bar above the lane. */
  readonly rows: Uint8Array;
  readonly states: readonly Stay[];
  readonly stateIntervals: Intervals;
  /** Intervals in which processes were down or paused. */
  readonly outages: readonly Outage[];
  /** Network-wide faults. */
  readonly faults: readonly FaultSpan[];
}

/** The events of one strand, or of a node that has only one. */
export interface Track {
  readonly lane: number;
  /** '' if the node has only one strand. */
  readonly strand: string;
  /** Events that have their own mark, in order. */
  readonly events: Uint32Array;
  /** Number of rows needed for the track's concurrent operations, at most `MAX_ROWS`. */
  readonly bars: number;
}

/** Event kinds that get a mark. Internal steps and their bookkeeping do not. */
const MARKED: ReadonlySet<EventKind> = new Set<EventKind>([
  ...(['start', 'send', 'deliver', 'timerFired', 'crash', 'restart', 'pause', 'resume'] as const),
  ...(['linkDown', 'linkUp', 'clock', 'slowSync'] as const),
]);
const IS_MARKED = Uint8Array.from(EVENT_KINDS, (kind) => (MARKED.has(kind) ? 1 : 0));

const MOST_ROWS = 5;

const known = new WeakMap<Spans, Survey>();

export function surveyOf(trace: Trace, spans: Spans): Survey {
  return once(known, spans, () => surveyed(trace, spans));
}

/** Returns the span of the message or copy that an event sent, delayed, lost or delivered. */
export function journeyAt(trace: Trace, spans: Spans, event: number): Journey | null {
  return spans.messages[surveyOf(trace, spans).spanByEvent[event] ?? -1] ?? null;
}

function surveyed(trace: Trace, spans: Spans): Survey {
  const stays = staysOf(trace.data);
  const rows = rowsOf(spans.operations);
  const end = (event: number): number => (event < 0 ? trace.ends : trace.at(event));
  const found = tracksOf(trace);
  const journeys = over(
    spans.messages,
    ({ sent }) => trace.at(sent),
    ({ until }) => end(until),
  );
  const idle = idleIn(trace, spans);
  return {
    trace,
    spans,
    tracks: withBars(trace, found, spans.operations, rows),
    trackByPlace: found.trackByPlace,
    messages: journeys,
    idle,
    significant: subsetOf(journeys, (number) => idle.messages[number] === 0),
    replies: repliesOf(trace, spans),
    quiet: quietOf(trace, spans),
    spanByEvent: journeyOf(trace, spans),
    operations: over(
      spans.operations,
      ({ begun }) => trace.at(begun),
      ({ ended }) => end(ended),
    ),
    rows,
    states: stays,
    stateIntervals: over(
      stays,
      ({ from }) => from,
      ({ until }) => until,
    ),
    outages: outagesOf(trace, spans),
    faults: faultSpansOf(trace, spans),
  };
}

function over<T>(
  things: readonly T[],
  from: (thing: T) => number,
  until: (thing: T) => number,
): Intervals {
  return intervalsOf(Float64Array.from(things, from), Float64Array.from(things, until));
}

type Tracks = Pick<Survey, 'tracks' | 'trackByPlace'>;

function tracksOf({ nodes, data, length }: Trace): Tracks {
  const strands = nodes.flatMap((node, lane) => {
    const own = strandsOf(node);
    return (own.length > 0 ? own : ['']).map((strand) => ({ lane, strand }));
  });
  const lanes = new Map(nodes.map(({ name }, lane) => [name, lane]));
  const trackOf = Int16Array.from(data.places, (name) => {
    const { node, part } = parsePlace(name);
    const lane = lanes.get(node) ?? -1;
    const info = nodes[lane];
    const strand = info ? strandOf(info, part) : '';
    const exact = strands.findIndex((one) => one.lane === lane && one.strand === strand);
    return exact < 0 ? strands.findIndex((one) => one.lane === lane) : exact;
  });
  const marked = markedIn({ nodes, data, length }, trackOf, strands.length);
  const tracks = strands.map((one, track) => {
    return { ...one, events: marked[track] ?? new Uint32Array(), bars: 0 };
  });
  return { tracks, trackByPlace: trackOf };
}

/** Returns each track's marked events. Counts them first, so that no array has to grow. */
function markedIn(
  { data, length }: Pick<Trace, 'nodes' | 'data' | 'length'>,
  trackOf: Int16Array,
  tracks: number,
): Uint32Array[] {
  const { kind, place } = data;
  const trackAt = (event: number): number =>
    IS_MARKED[kind[event] ?? 0] === 1 ? (trackOf[place[event] ?? 0] ?? -1) : -1;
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

function withBars(
  { data }: Trace,
  { tracks, trackByPlace }: Tracks,
  operations: readonly Operation[],
  rows: Uint8Array,
): Track[] {
  const bars = new Uint8Array(tracks.length);
  operations.forEach(({ begun }, number) => {
    const track = trackByPlace[data.place[begun] ?? 0] ?? -1;
    if (track >= 0) bars[track] = Math.max(bars[track] ?? 0, (rows[number] ?? 0) + 1);
  });
  return tracks.map((track, number) => ({ ...track, bars: bars[number] ?? 0 }));
}

/**
 * Assigns each operation the lowest row that is free when it begins. The last row takes any
 * overflow.
 */
function rowsOf(operations: readonly Operation[]): Uint8Array {
  const free = new Map<number, number[]>();
  return Uint8Array.from(operations, ({ lane, begun, ended }) => {
    const ends = free.get(lane) ?? [];
    free.set(lane, ends);
    const found = ends.findIndex((end) => end <= begun);
    const row = Math.min(found < 0 ? ends.length : found, MOST_ROWS - 1);
    ends[row] = ended < 0 ? Infinity : ended;
    return row;
  });
}

/** The send of a duplicated message maps to the original and not to a copy. */
function journeyOf(trace: Trace, { messages }: Spans): Int32Array {
  const found = new Int32Array(trace.length).fill(-1);
  messages.forEach(({ from, until, delays }, number) => {
    found[from] = number;
    if (until >= 0) found[until] = number;
    for (const event of delays) found[event] = number;
  });
  return found;
}

/** Flags messages within one group of nodes, if the run has more than one group. */
function quietOf({ nodes, lane, peerLane }: Trace, { messages }: Spans): Uint8Array {
  const groups = nodes.map(({ group }) => group);
  const some = new Set(groups).size > 1;
  const quiet = ({ sent }: Journey): boolean => groups[lane(sent)] === groups[peerLane(sent)];
  return byJourney(messages, (journey) => some && quiet(journey));
}

/** Matches message types that are named as replies. */
const REPLY = /(?:^r|R)eply$/;

/** The first sender of a request id is the requester. A message back with that id is a reply. */
function repliesOf(trace: Trace, { messages }: Spans): Uint8Array {
  const { types, type } = trace.data;
  const named = types.map((name) => REPLY.test(name));
  const askers = new Map<number, number>();
  return byJourney(messages, ({ sent }) => {
    if (named[type[sent] ?? 0]) return true;
    const request = trace.requestNumber(sent);
    if (request === 0) return false;
    const lane = trace.lane(sent);
    const asker = askers.get(request);
    if (asker === undefined) askers.set(request, lane);
    return asker !== undefined && asker === trace.peerLane(sent) && asker !== lane;
  });
}

function byJourney(journeys: readonly Journey[], isSo: (journey: Journey) => boolean): Uint8Array {
  const found = new Uint8Array(journeys.length);
  journeys.forEach((journey, number) => {
    if (isSo(journey)) found[number] = 1;
  });
  return found;
}
