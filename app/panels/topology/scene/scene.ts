/**
 * Topology scene: every mark and its position at one moment. The scene is a function of the run,
 * the moment and the layout. `paint.ts` only draws it.
 */
import { bisect } from '../../../../sim-core/base/lists.ts';
import type { Moment } from '../../../../sim-core/trace/moment.ts';
import type { MessageSpan, Spans, TimerSpan } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import { isCut } from '../../../model/run/sides.ts';
import { countUpTo } from '../../../model/axis/steps.ts';
import { getDelayLabel, getLossLabel } from '../../../model/text/reasons.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import type { Point } from '../../../model/canvas/geometry.ts';
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import { getWindow } from '../../../model/axis/window.ts';
import { findSpanByEvent, flagReplies } from '../../../model/trace-index/trace-index.ts';
import { computeLabels } from '../../../model/figure/message-labels.ts';
import { getTimerLength } from '../../../model/shapes/timers.ts';
import { findJobRing } from './dial-plan.ts';
import { adaptToLabRing, listHours } from './ring-looks.ts';
import { getCurve } from './link-curves.ts';
import { findDividerFraction, listLinks, listPartitions } from './links.ts';
import type { LinkMark, PartitionMark } from './links.ts';
import { listLooks, type NodeLook } from './looks.ts';
import { placeNotes, type NoteMark } from './notes.ts';
import type { HourMark } from './paint-dial.ts';
import { MIN_RADIUS, type Layout } from './seats.ts';
import { spreadOut } from './spread.ts';
import { getQueueMarks, type QueueMark } from './queues.ts';
import { getCommunication, type Communication } from './communication.ts';
import { headingOn, NEARLY, pointOn, getProgress, type LinkCurve } from './curve.ts';

/** Marks that change only at events. */
export interface Ground {
  readonly layout: Layout;
  readonly links: readonly LinkMark[];
  readonly partitions: readonly PartitionMark[];
  readonly queues: readonly QueueMark[];
  readonly nodes: readonly NodeMark[];
  /** Arrows from the voters to their candidates. */
  readonly votes: readonly LinkCurve[];
  readonly notes: readonly NoteMark[];
  readonly hours: readonly HourMark[];
}

export interface NodeMark extends NodeLook {
  /** The number of inputs in its inbox. */
  readonly waiting: number;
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
  readonly isSquare: boolean;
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
  readonly looks: readonly NodeLook[];
  /** The positions of a job ring, for a layout that has a dial. */
  readonly hours?: readonly HourMark[];
  /** The event at the playhead. `moment` is the state after its immediate consequences. */
  readonly event: number;
}

/**
 * Returns the stage at an event, including the event's immediate consequences on its node, as in
 * the inspector.
 */
export function createStage(run: OpenRecording, layout: Layout, event: number): Stage {
  const { trace, spans } = run;
  const moment = getMoment(run, event);
  const talk = getCommunication(trace, spans);
  const looks = listLooks(trace, moment, talk.callers);
  const stage = { trace, spans, talk, layout, moment, event, looks };
  const ring = layout.dial && findJobRing(trace, moment);
  if (!ring) return stage;
  return {
    ...stage,
    looks: looks.map((look, lane) => adaptToLabRing(look, lane, ring, trace)),
    hours: listHours(ring, trace),
  };
}

export function getMoment({ trace, momentAt }: OpenRecording, event: number): Moment {
  return momentAt(findInputRange(trace, event).last);
}

export function computeGround(stage: Stage): Ground {
  const { trace, talk, layout, moment, looks, hours = [] } = stage;
  const links = layout.isSliding ? [] : listLinks(stage);
  const votes = looks.flatMap((look, candidate) =>
    looks.flatMap(({ name }, voter) =>
      look.votes?.granted.includes(name) ? (getCurve(layout, voter, candidate) ?? []) : [],
    ),
  );
  // The lab names its timers in a legend.
  const namesTimer =
    talk.isLive && moment.partitions.length === 0 && !looks.some((one) => one.votes);
  const timers = namesTimer ? listTimers(stage, trace.ends) : [];
  const [topmost] = timers.sort((a, b) => layout.at[a.lane]!.y - layout.at[b.lane]!.y);
  return {
    layout,
    links,
    votes,
    hours,
    partitions: listPartitions(stage, links),
    queues: getQueueMarks(stage),
    nodes: looks.map((look, lane) => ({ ...look, waiting: talk.waiting(lane, moment.event) })),
    notes: placeNotes(stage, votes, topmost),
  };
}

/** @param at in microseconds. During playback, it can lie between two events. */
export function computeTraffic(stage: Stage, at: number): Traffic {
  const spans = [...stage.moment.inFlight, ...findJustArrived(stage, at)];
  const messages = spans.flatMap((span) => createMessageMark(stage, span, at));
  return {
    messages: spreadOut(messages, stage.layout),
    losses: listLosses(stage, at),
    timers: listTimers(stage, at),
  };
}

/** A live node shows one timer: its longest that does more than keep a connection alive. */
export function listTimers(stage: Stage, at: number): TimerMark[] {
  const { trace, talk, moment } = stage;
  const all = moment.timers.flatMap((timer) => createTimerMark(stage, timer, at));
  if (!talk.isLive) return all;
  const routine = trace.data.guide?.transport ?? [];
  const shown = all
    .filter(({ name }) => !routine.includes(name.slice(name.lastIndexOf('/') + 1)))
    .sort((a, b) => (talk.longest.get(a.name) ?? 0) - (talk.longest.get(b.name) ?? 0));
  return [...new Map(shown.map((timer) => [timer.lane, { ...timer, ring: 0 }])).values()];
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
  const cache = memoize(stops, stage, () => new Map<number, number>());
  const reach = memoize(cache, span.from, () => measureReach(stage, span));
  if (planned !== undefined && planned > sent)
    return reach * Math.min(0.9, (trace.at(event) - sent) / (planned - sent));
  if (event < 0) return reach;
  if (why !== 'partition') return Math.min(reach, NEARLY);
  return reach < 1 ? reach : BEFORE_CUT;
}

/** The cut of a single link is at its middle. */
const BEFORE_CUT = 0.4;

/** Returns how far the standing partitions let a message travel. */
function measureReach({ trace, moment, layout }: Stage, { sent }: MessageSpan): number {
  const lanes = [trace.lane(sent), trace.peerLane(sent)] as const;
  const curve = getCurve(layout, ...lanes);
  if (!curve || !isCut(trace, moment, ...lanes)) return 1;
  return findDividerFraction(layout, curve, lanes) ?? BEFORE_CUT;
}

function createMessageMark(stage: Stage, span: MessageSpan, at: number): MessageMark[] {
  const { trace, spans, layout } = stage;
  const lane = trace.lane(span.sent);
  const peer = trace.peerLane(span.sent);
  const curve = getCurve(layout, lane, peer);
  if (!curve) return [];
  const fraction = getProgress(trace, span, at, (event) => getStopFraction(stage, span, event));
  const { event, shape, words } = getLabels(trace, spans, span);
  const arrives = span.fate === 'delivered' ? trace.at(span.until) : span.due;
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
      held: describeDelay(stage, span),
      left: arrives === undefined ? null : arrives - at,
    },
  ];
}

/** A live message is held while it has no arrival time, which includes waiting behind another. */
function describeDelay({ trace, talk, moment }: Stage, span: MessageSpan): string {
  if (talk.isLive && span.until < 0 && span.due === undefined) return 'held';
  const delay = span.delays.findLast((event) => event <= moment.event);
  if (delay === undefined) return '';
  const why = trace.why(delay);
  if (!talk.isLive || why === 'retransmission') return getDelayLabel(why);
  // After a rewind, a message at a partition already has the arrival time that the healing will
  // give it.
  return why === 'partition' &&
    isCut(trace, moment, trace.lane(span.sent), trace.peerLane(span.sent))
    ? 'held'
    : '';
}

interface MessageLabels {
  readonly event: number;
  readonly shape: 'request' | 'reply';
  readonly words: readonly string[];
}

const replies = new WeakMap<Spans, Uint8Array>();
const labelCache = new WeakMap<MessageSpan, MessageLabels>();

/** A message's labels do not change in flight, so they are cached. */
function getLabels(trace: Trace, spans: Spans, span: MessageSpan): MessageLabels {
  return memoize(labelCache, span, () => {
    const flags = memoize(replies, spans, () => flagReplies(trace, spans));
    const number = bisect(spans.messages.length, (n) => spans.messages[n]!.from < span.from);
    const words = computeLabels(trace, span.sent).texts;
    const shape = flags[number] === 1 ? 'reply' : 'request';
    return { event: span.from, shape, words };
  });
}

/** Lifetime of a ✕, as a fraction of the run's playback time. */
const LINGERS = 0.04;
/** The same in a live run, in seconds at normal speed. */
const LINGERS_LIVE = 1.5;
/** The share of that time for a loss whose cause is in the picture. */
const EXPLAINED = 0.3;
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
    const life = isExplained(stage, span.until) ? EXPLAINED * whole : whole;
    if (age >= life) continue;
    const lane = trace.lane(span.sent);
    const peer = trace.peerLane(span.sent);
    const mark = createLossMark(stage, span, life === 0 ? 1 : 1 - age / life);
    if (mark) shown.set(lane * trace.nodes.length + peer, mark);
  }
  return [...shown.values()];
}

/** A live cluster shows the partition or the crashed node that explains a loss. */
export function isExplained({ trace, talk }: Stage, loss: number): boolean {
  return talk.isLive && ['partition', 'down'].includes(trace.why(loss));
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
  { trace, talk, layout, looks }: Stage,
  timer: TimerSpan,
  at: number,
): TimerMark[] {
  const { set, lane, name } = timer;
  const length = getDuration(trace, timer);
  const look = looks[lane];
  const pace = getWindow(trace)?.pace;
  if (!look?.hasTimers || (layout.at[lane]?.radius ?? 0) < MIN_RADIUS) return [];
  const most = pace ? ENDLESS_LIVE * pace : ENDLESS * trace.ends;
  if (length === null || length > most) return [];
  const left = Math.max(0, trace.at(set) + length - at);
  const longest = talk.longest.get(name) ?? length;
  const ring = getRingIndex(talk, name);
  const fraction = longest === 0 ? 0 : left / longest;
  return [{ event: set, lane, name, ring, fraction, left, isSquare: look.isClient }];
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
