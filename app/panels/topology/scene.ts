/**
 * Topology scene: every mark and its position at one moment. The scene is a function of the run,
 * the moment and the layout. `paint.ts` only draws it.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { Moment } from '../../../sim-core/trace/moment.ts';
import type { MessageSpan, Spans, TimerSpan } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { findInputRange } from '../../model/trace-index/changes.ts';
import { getFields } from '../../model/text/format-data.ts';
import { countUpTo } from '../../model/axis/steps.ts';
import { getDelayLabel, getLossLabel } from '../../model/text/reasons.ts';
import { memoize } from '../../ui/page/memoize.ts';
import type { Point } from '../../model/canvas/geometry.ts';
import { getTimeScale } from '../../model/axis/time-scale.ts';
import { getWindow } from '../../model/axis/window.ts';
import { findSpanByEvent, getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { computeLabels } from '../../model/figure/message-labels.ts';
import { getTimerLength } from '../../model/shapes/timers.ts';
import {
  crosses,
  computeCuts,
  isBlocked,
  getCutFraction,
  numberSides,
  type Cut,
  type CutContext,
} from './cuts.ts';
import { findPeers, type Layout } from './layout.ts';
import { getBend, getCurve } from './link-curves.ts';
import { getQueueMarks, type QueueMark } from './queues.ts';
import { getCommunication, type Communication } from './communication.ts';
import { headingOn, linkBetween, NEARLY, pointOn, getProgress, type LinkCurve } from './curve.ts';

/** Marks that change only at events. */
export interface Ground {
  readonly layout: Layout;
  readonly links: readonly LinkMark[];
  readonly partitions: readonly PartitionMark[];
  /** Each lane's side of a live run's partitions, from 1. Empty if there is no partition. */
  readonly sides: readonly number[];
  readonly queues: readonly QueueMark[];
}

export interface LinkMark {
  readonly lanes: readonly [number, number];
  readonly curve: LinkCurve;
  /** `closed`: partitioned. `clogged`: messages are held. `broken`: the connection is down. */
  readonly state: 'open' | 'closed' | 'clogged' | 'broken';
}

export interface PartitionMark extends Cut {
  /** The event that started the partition. */
  readonly event: number;
}

/** Marks that move with time. */
export interface Traffic {
  readonly messages: readonly MessageMark[];
  readonly losses: readonly LossMark[];
  readonly timers: readonly TimerMark[];
}

export interface MessageMark {
  /** The departure event, which a click selects. */
  readonly event: number;
  readonly lane: number;
  readonly peer: number;
  readonly at: Point;
  readonly heading: number;
  readonly curve: LinkCurve;
  readonly fraction: number;
  readonly shape: 'request' | 'reply';
  readonly copy: boolean;
  /** Alternative labels, longest first. */
  readonly words: readonly string[];
  /** The reason for a delay, or ''. */
  readonly held: string;
  /** Microseconds until it arrives, or null if it never does. */
  readonly left: number | null;
}

export interface LossMark {
  readonly event: number;
  readonly at: Point;
  /** Opacity, fading from 1 to 0. */
  readonly ink: number;
  readonly words: string;
}

export interface TimerMark {
  readonly event: number;
  readonly lane: number;
  readonly name: string;
  /** Index of the timer's ring around the node. */
  readonly ring: number;
  /** Remaining time as a fraction of the longest timer with this name. */
  readonly fraction: number;
  readonly left: number;
}

export interface Stage {
  readonly trace: Trace;
  readonly spans: Spans;
  readonly talk: Communication;
  readonly layout: Layout;
  readonly moment: Moment;
  /** The event at the playhead. `moment` is the state after its immediate consequences. */
  readonly event: number;
}

/**
 * Returns the stage at an event, including the event's immediate consequences on its node, as in
 * the inspector.
 */
export function createStage(run: OpenRecording, layout: Layout, event: number): Stage {
  const { trace, spans, momentAt } = run;
  const moment = momentAt(findInputRange(trace, event).last);
  return { trace, spans, talk: getCommunication(trace, spans), layout, moment, event };
}

export function computeGround(stage: Stage): Ground {
  const { trace, talk, layout, moment } = stage;
  const names = trace.nodes.map(({ name }) => name);
  const partitions = moment.partitions.flatMap(({ started, wall: partition }) =>
    computeCuts(partition, getCutContext(stage)).map((cut) => ({ ...cut, event: started })),
  );
  const links = talk.links.flatMap(({ lanes }): LinkMark[] => {
    const [a, b] = [layout.at[lanes[0]], layout.at[lanes[1]]];
    if (!a || !b) return [];
    const curve = linkBetween(a, b, getBend(layout, ...lanes));
    return [{ lanes, curve, state: linkState(stage, names, lanes) }];
  });
  const walls = moment.partitions.map(({ wall }) => wall);
  const sides = talk.isLive && walls.length > 0 ? numberSides(walls, names) : [];
  return { layout, links, partitions, sides, queues: getQueueMarks(stage) };
}

/** @param at in microseconds. During playback, it can lie between two events. */
export function computeTraffic(stage: Stage, at: number): Traffic {
  return {
    messages: [...stage.moment.inFlight, ...findJustArrived(stage, at)].flatMap((span) =>
      createMessageMark(stage, span, at),
    ),
    losses: listLosses(stage, at),
    timers: stage.moment.timers.flatMap((timer) => createTimerMark(stage, timer, at)),
  };
}

/** Returns the message that is delivered at the playhead, if any, so that it stays visible. */
function findJustArrived({ trace, spans, event }: Stage, at: number): MessageSpan[] {
  if (event < 0 || trace.kind(event) !== 'deliver' || trace.at(event) !== at) return [];
  const span = findSpanByEvent(trace, spans, event);
  return span?.until === event ? [span] : [];
}

const stops = new WeakMap<Stage, Map<number, number>>();

/**
 * Returns how far a message got before an event dropped or delayed it: to the partition, to the
 * place where the user of a live run caught it, or most of the way.
 * @param event -1 for the arrival of a message that is still in flight
 */
function getStopFraction(stage: Stage, span: MessageSpan, event: number): number {
  const { trace } = stage;
  const why = event < 0 ? '' : trace.why(event);
  const planned = why === 'you' ? getWindow(trace)?.planned.get(span.from) : undefined;
  const sent = trace.at(span.from);
  if (planned !== undefined && planned > sent)
    return Math.min(0.9, (trace.at(event) - sent) / (planned - sent));
  if (event >= 0 && why !== 'partition') return NEARLY;
  const cache = memoize(stops, stage, () => new Map<number, number>());
  return event < 0
    ? memoize(cache, span.from, () => stopAtPartition(stage, span, trace.length) ?? 1)
    : memoize(cache, event, () => stopAtPartition(stage, span, event) ?? 0.5);
}

/** Returns null if no partition is in the message's way at this event. */
function stopAtPartition(stage: Stage, { sent }: MessageSpan, event: number): number | null {
  const { trace, spans, layout } = stage;
  if (spans.partitions.length === 0) return null;
  const context = getCutContext(stage);
  const [lane, peer] = [trace.lane(sent), trace.peerLane(sent)];
  const partition = spans.partitions.find(
    ({ started, healed, wall: one }) =>
      started < event &&
      (healed < 0 || event < healed) &&
      isBlocked(one, context.names, lane, peer),
  );
  const [from, to] = [layout.at[lane], layout.at[peer]];
  if (!partition || !from || !to) return null;
  const met = computeCuts(partition.wall, context).filter((cut) => crosses(cut, from, to));
  const fractions = met.map((cut) => getCutFraction(cut, from, to));
  return fractions.length === 0 ? 0.5 : Math.max(0.1, Math.min(...fractions) - 0.05);
}

function getCutContext({ trace, talk, layout }: Stage): CutContext {
  const names = trace.nodes.map(({ name }) => name);
  const peers = findPeers(trace.nodes, talk.pairs);
  return { names, layout, pairs: talk.links, peers, hasAreas: talk.isLive === true };
}

function createMessageMark(stage: Stage, span: MessageSpan, at: number): MessageMark[] {
  const { trace, spans, layout } = stage;
  const [lane, peer] = [trace.lane(span.sent), trace.peerLane(span.sent)];
  const curve = getCurve(layout, lane, peer);
  if (!curve) return [];
  const fraction = getProgress(trace, span, at, (event) => getStopFraction(stage, span, event));
  const { event, shape, words } = getLabels(trace, spans, span);
  const arrives = span.fate === 'delivered' ? trace.at(span.until) : span.due;
  const held = span.delays.findLast((delay) => delay <= stage.moment.event);
  return [
    {
      event,
      lane,
      peer,
      curve,
      fraction,
      shape,
      words,
      at: pointOn(curve, fraction),
      heading: headingOn(curve, fraction),
      copy: span.copy > 0,
      held: held === undefined ? '' : getDelayLabel(trace.why(held)),
      left: arrives === undefined ? null : arrives - at,
    },
  ];
}

interface MessageLabels {
  readonly event: number;
  readonly shape: 'request' | 'reply';
  readonly words: readonly string[];
}

const labelCache = new WeakMap<MessageSpan, MessageLabels>();

/** A message's labels do not change in flight, so they are cached. */
function getLabels(trace: Trace, spans: Spans, span: MessageSpan): MessageLabels {
  return memoize(labelCache, span, () => {
    const traceIndex = getTraceIndex(trace, spans);
    const number = traceIndex.spanByEvent[span.from] ?? -1;
    const words = computeLabels(trace, span.sent).texts;
    const shape = traceIndex.replies[number] === 1 ? 'reply' : 'request';
    return { event: span.from, shape, words };
  });
}

/** Lifetime of a ✕, as a fraction of the run's playback time. */
const LINGERS = 0.04;
/** The same in a live run, in seconds at normal speed. */
const LINGERS_LIVE = 1.5;
const MAX_LOSSES = 40;

/**
 * Returns recent losses. Keeps only the latest loss in each direction of a link, because its mark
 * would cover the earlier ones.
 */
function listLosses(stage: Stage, at: number): LossMark[] {
  const { trace, talk, moment } = stage;
  const timeScale = getTimeScale(trace);
  const pace = getWindow(trace)?.pace;
  const whole = pace ? LINGERS_LIVE * pace : LINGERS * timeScale.toAxis(trace.ends);
  const last = countUpTo(talk.lostBy, moment.event);
  const shown = new Map<number, LossMark>();
  for (const span of talk.lost.slice(Math.max(0, last - MAX_LOSSES), last)) {
    const age = timeScale.toAxis(at) - timeScale.toAxis(trace.at(span.until));
    if (age >= whole) continue;
    const [lane, peer] = [trace.lane(span.sent), trace.peerLane(span.sent)];
    const mark = createLossMark(stage, span, whole === 0 ? 1 : 1 - age / whole);
    if (mark) shown.set(lane * trace.nodes.length + peer, mark);
  }
  return [...shown.values()];
}

function createLossMark(stage: Stage, span: MessageSpan, ink: number): LossMark | null {
  const { trace, layout } = stage;
  const { sent, until, why } = span;
  const curve = getCurve(layout, trace.lane(sent), trace.peerLane(sent));
  if (!curve) return null;
  const fraction = getProgress(trace, span, trace.at(until), (event) =>
    getStopFraction(stage, span, event),
  );
  return { event: until, at: pointOn(curve, fraction), ink, words: getLossLabel(why) };
}

/** Timers longer than this multiple of the run's length are hidden. */
const ENDLESS = 4;
/** The same in a live run, in seconds at normal speed. */
const ENDLESS_LIVE = 600;

function createTimerMark(
  { trace, talk, layout }: Stage,
  timer: TimerSpan,
  at: number,
): TimerMark[] {
  const { set, lane, name } = timer;
  const length = getDuration(trace, timer);
  const { pace, spares } = getWindow(trace) ?? {};
  if (spares?.includes(lane)) return [];
  const most = pace ? ENDLESS_LIVE * pace : ENDLESS * trace.ends;
  if (length === null || length > most || layout.size.name === 'small') return [];
  const left = Math.max(0, trace.at(set) + length - at);
  const longest = talk.longest.get(name) ?? length;
  const ring = getRingIndex(talk, name);
  return [{ event: set, lane, name, ring, fraction: longest === 0 ? 0 : left / longest, left }];
}

const lengths = new WeakMap<TimerSpan, number | null>();

/** Returns a timer's duration. Cached, so that it is not read on every frame. */
function getDuration(trace: Trace, timer: TimerSpan): number | null {
  return memoize(lengths, timer, () => getTimerLength(trace, timer.set));
}

/** Returns a timer's index among its part's timers, in order of first use. */
function getRingIndex({ longest }: Communication, name: string): number {
  const part = name.slice(0, name.lastIndexOf('/') + 1);
  return Math.max(0, [...longest.keys()].filter((other) => other.startsWith(part)).indexOf(name));
}

function linkState(
  { trace, moment }: Stage,
  names: readonly NodeId[],
  [a, b]: readonly [number, number],
): LinkMark['state'] {
  const isShut = moment.partitions.some(
    ({ wall: partition }) => isBlocked(partition, names, a, b) || isBlocked(partition, names, b, a),
  );
  if (isShut) return 'closed';
  for (const { kind, from } of moment.intervals) {
    if (kind === 'broken') {
      const ends = [trace.lane(from), trace.peerLane(from)];
      if (ends.includes(a) && ends.includes(b)) return 'broken';
    }
    const isHeld = kind === 'clogged' && isClogged(trace.event(from).data, names[a], names[b]);
    if (isHeld) return 'clogged';
  }
  return 'open';
}

/** True if a clog holds messages between two nodes, in either direction. */
function isClogged(data: Json, a: string | undefined, b: string | undefined): boolean {
  const { from, to } = getFields(data);
  const fits = (named: Json | undefined, name: string | undefined) =>
    named === undefined || named === '' || named === name;
  return (fits(from, a) && fits(to, b)) || (fits(from, b) && fits(to, a));
}
