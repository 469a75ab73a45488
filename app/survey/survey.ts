/**
 * What a trace has to show, in an order that makes a frame cheap: found once per run, then a layout
 * of a hundred thousand events touches only what is on the screen.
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
  /** Lane by lane, and strand by strand. */
  readonly tracks: readonly Track[];
  /** By place of the trace: the number of its track, or -1 for one of the network's. */
  readonly trackOf: Int16Array;
  readonly journeys: Intervals;
  /** Those of which something came. */
  readonly telling: Intervals;
  readonly idle: Idle;
  /** By journey: 1 if it answers something that was first sent the other way. */
  readonly replies: Uint8Array;
  /** By event: the journey that it begins or ends, or -1. */
  readonly journeyOf: Int32Array;
  /** By journey: 1 if it goes between servers, and there are clients beside them. */
  readonly quiet: Uint8Array;
  readonly operations: Intervals;
  /** By operation: in which row above its lane its bar is. */
  readonly rows: Uint8Array;
  readonly stays: readonly Stay[];
  readonly stayIntervals: Intervals;
  /** Processes that were down or paused. */
  readonly outages: readonly Outage[];
  /** What befell the network as a whole. */
  readonly faults: readonly FaultSpan[];
}

/** What happens in one strand of a node, or in a node that has but one. */
export interface Track {
  readonly lane: number;
  /** '' where it is the only one. */
  readonly strand: string;
  /** Events with a mark of their own, in order. */
  readonly events: Uint32Array;
  /** Rows of bars that the operations begun there need at once, at most three. */
  readonly bars: number;
}

/** What happens to a node, as opposed to what it does about it. */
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

/** The journey of the message that an event sent, kept back, lost or delivered; or of the copy. */
export function journeyAt(trace: Trace, spans: Spans, event: number): Journey | null {
  return spans.journeys[surveyOf(trace, spans).journeyOf[event] ?? -1] ?? null;
}

function surveyed(trace: Trace, spans: Spans): Survey {
  const stays = staysOf(trace.data);
  const rows = rowsOf(spans.operations);
  const end = (event: number): number => (event < 0 ? trace.ends : trace.at(event));
  const found = tracksOf(trace);
  const journeys = over(
    spans.journeys,
    ({ sent }) => trace.at(sent),
    ({ until }) => end(until),
  );
  const idle = idleIn(trace, spans);
  return {
    trace,
    spans,
    tracks: withBars(trace, found, spans.operations, rows),
    trackOf: found.trackOf,
    journeys,
    idle,
    telling: subsetOf(journeys, (number) => idle.journeys[number] === 0),
    replies: repliesOf(trace, spans),
    quiet: quietOf(trace, spans),
    journeyOf: journeyOf(trace, spans),
    operations: over(
      spans.operations,
      ({ begun }) => trace.at(begun),
      ({ ended }) => end(ended),
    ),
    rows,
    stays,
    stayIntervals: over(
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

type Tracks = Pick<Survey, 'tracks' | 'trackOf'>;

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
  return { tracks, trackOf };
}

/** By track, the events with a mark of their own. Counted first, so that nothing has to grow. */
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
  { tracks, trackOf }: Tracks,
  operations: readonly Operation[],
  rows: Uint8Array,
): Track[] {
  const bars = new Uint8Array(tracks.length);
  operations.forEach(({ begun }, number) => {
    const track = trackOf[data.place[begun] ?? 0] ?? -1;
    if (track >= 0) bars[track] = Math.max(bars[track] ?? 0, (rows[number] ?? 0) + 1);
  });
  return tracks.map((track, number) => ({ ...track, bars: bars[number] ?? 0 }));
}

/** The lowest row that is free when an operation begins; the last one takes what is left over. */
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

/** A sending that was doubled stands for the message itself, not for its copies. */
function journeyOf(trace: Trace, { journeys }: Spans): Int32Array {
  const found = new Int32Array(trace.length).fill(-1);
  journeys.forEach(({ from, until, delays }, number) => {
    found[from] = number;
    if (until >= 0) found[until] = number;
    for (const event of delays) found[event] = number;
  });
  return found;
}

/** What nodes of one group say to each other, where another group is there to be heard. */
function quietOf({ nodes, lane, peerLane }: Trace, { journeys }: Spans): Uint8Array {
  const groups = nodes.map(({ group }) => group);
  const some = new Set(groups).size > 1;
  const quiet = ({ sent }: Journey): boolean => groups[lane(sent)] === groups[peerLane(sent)];
  return byJourney(journeys, (journey) => some && quiet(journey));
}

/** A message that is called an answer. */
const REPLY = /(?:^r|R)eply$/;

/** The first sender of a request id asks; a message with that id the other way is the answer. */
function repliesOf(trace: Trace, { journeys }: Spans): Uint8Array {
  const { types, type } = trace.data;
  const named = types.map((name) => REPLY.test(name));
  const askers = new Map<number, number>();
  return byJourney(journeys, ({ sent }) => {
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
