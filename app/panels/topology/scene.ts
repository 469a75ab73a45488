/**
 * Topology scene: every mark and its position at one moment. The scene is a function of the run,
 * the moment and the layout. `paint.ts` only draws it.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { Moment } from '../../../sim-core/trace/moment.ts';
import type { Journey, Spans, TimerSpan } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { fieldsOf } from '../../words/words.ts';
import { countUpTo } from '../../axis/steps.ts';
import { once } from '../../page/once.ts';
import type { Point } from '../../canvas/geometry.ts';
import { paceOf } from '../../axis/pace.ts';
import { journeyAt, surveyOf } from '../../survey/survey.ts';
import { delayWords, lossWords, messageWords } from '../../words/wording.ts';
import { crosses, cutsOf, isClosed, shareOfCut, type Cut, type CutContext } from './cuts.ts';
import { peersOf, type Layout } from './layout.ts';
import { bendBetween, wayOf } from './link-ways.ts';
import { queuesOn, type QueueMark } from './queues.ts';
import type { Talk } from './talk.ts';
import { headingOn, linkBetween, NEARLY, pointOn, shareAt, type LinkCurve } from './way.ts';

/** Marks that change only at events. */
export interface Ground {
  readonly layout: Layout;
  readonly links: readonly LinkMark[];
  readonly partitions: readonly TopologyWall[];
  readonly queues: readonly QueueMark[];
}

export interface LinkMark {
  readonly lanes: readonly [number, number];
  readonly curve: LinkCurve;
  /** `closed`: partitioned. `clogged`: messages are held. `broken`: the connection is down. */
  readonly state: 'open' | 'closed' | 'clogged' | 'broken';
}

export interface TopologyWall extends Cut {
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
  readonly talk: Talk;
  readonly layout: Layout;
  readonly moment: Moment;
  /** The event at the playhead. `moment` is the state after its immediate consequences. */
  readonly event: number;
}

export function groundOf(stage: Stage): Ground {
  const { trace, talk, layout, moment } = stage;
  const names = trace.nodes.map(({ name }) => name);
  const walls = moment.partitions.flatMap(({ started, wall }) =>
    cutsOf(wall, standingOf(stage)).map((cut) => ({ ...cut, event: started })),
  );
  const links = talk.pairs.flatMap(({ lanes }): LinkMark[] => {
    const [a, b] = [layout.at[lanes[0]], layout.at[lanes[1]]];
    if (!a || !b) return [];
    const way = linkBetween(a, b, bendBetween(layout, ...lanes));
    return [{ lanes, curve: way, state: linkState(stage, names, lanes) }];
  });
  return { layout, links, partitions: walls, queues: queuesOn(stage) };
}

/** @param at in microseconds. During playback, it can lie between two events. */
export function trafficAt(stage: Stage, at: number): Traffic {
  return {
    messages: [...stage.moment.underway, ...arrivedAt(stage, at)].flatMap((journey) =>
      messageAt(stage, journey, at),
    ),
    losses: lossesAt(stage, at),
    timers: stage.moment.timers.flatMap((timer) => timerAt(stage, timer, at)),
  };
}

/** A message stays visible while the playhead is at its delivery. */
function arrivedAt({ trace, spans, event }: Stage, at: number): Journey[] {
  if (event < 0 || trace.kind(event) !== 'deliver' || trace.at(event) !== at) return [];
  const journey = journeyAt(trace, spans, event);
  return journey?.until === event ? [journey] : [];
}

const stops = new WeakMap<Layout, Map<number, number>>();

/**
 * Returns how far a message got before an event dropped or delayed it: to the partition, or most of
 * the way.
 */
function stopOf(stage: Stage, event: number): number {
  const { trace, layout } = stage;
  if (trace.why(event) !== 'partition') return NEARLY;
  const known = once(stops, layout, () => new Map<number, number>());
  return once(known, event, () => stopAtWall(stage, event));
}

function stopAtWall(stage: Stage, event: number): number {
  const { trace, spans, layout } = stage;
  const standing = standingOf(stage);
  const [lane, peer] = [trace.peerLane(event), trace.lane(event)];
  const wall = spans.partitions.find(
    ({ started, healed, wall: one }) =>
      started < event &&
      (healed < 0 || event < healed) &&
      isClosed(one, standing.names, lane, peer),
  );
  const [from, to] = [layout.at[lane], layout.at[peer]];
  if (!wall || !from || !to) return 0.5;
  const met = cutsOf(wall.wall, standing).filter((cut) => crosses(cut, from, to));
  const shares = met.map((cut) => shareOfCut(cut, from, to));
  return shares.length === 0 ? 0.5 : Math.max(0.1, Math.min(...shares) - 0.05);
}

function standingOf({ trace, talk, layout }: Stage): CutContext {
  const names = trace.nodes.map(({ name }) => name);
  return { names, layout, pairs: talk.pairs, peers: peersOf(trace.nodes, talk.pairs) };
}

function messageAt(stage: Stage, journey: Journey, at: number): MessageMark[] {
  const { trace, spans, layout } = stage;
  const [lane, peer] = [trace.lane(journey.sent), trace.peerLane(journey.sent)];
  const way = wayOf(layout, lane, peer);
  if (!way) return [];
  const share = shareAt(trace, journey, at, (event) => stopOf(stage, event));
  const { event, shape, words } = sayingOf(trace, spans, journey);
  const held = journey.delays.findLast((delay) => delay <= stage.moment.event);
  return [
    {
      event,
      lane,
      peer,
      curve: way,
      fraction: share,
      shape,
      words,
      at: pointOn(way, share),
      heading: headingOn(way, share),
      copy: journey.copy > 0,
      held: held === undefined ? '' : delayWords(trace.why(held)),
      left: journey.fate === 'delivered' ? trace.at(journey.until) - at : null,
    },
  ];
}

interface Saying {
  readonly event: number;
  readonly shape: 'request' | 'reply';
  readonly words: readonly string[];
}

const sayings = new WeakMap<Journey, Saying>();

/** A message's labels do not change in flight, so they are cached. */
function sayingOf(trace: Trace, spans: Spans, journey: Journey): Saying {
  return once(sayings, journey, () => {
    const survey = surveyOf(trace, spans);
    const number = survey.spanByEvent[journey.from] ?? -1;
    const event = trace.event(journey.sent);
    const { type, data, short } = event.said ?? { ...event, short: undefined };
    const shape = survey.replies[number] === 1 ? 'reply' : 'request';
    return { event: journey.from, shape, words: messageWords(type, data, short) };
  });
}

/** Lifetime of a ✕, as a fraction of the run's playback time. */
const LINGERS = 0.04;
const MOST_LOSSES = 40;

/** Returns recent losses. Keeps only the last per direction, because it would cover the others. */
function lossesAt(stage: Stage, at: number): LossMark[] {
  const { trace, talk, moment } = stage;
  const pace = paceOf(trace);
  const whole = LINGERS * pace.toAxis(trace.ends);
  const last = countUpTo(talk.lostBy, moment.event);
  const shown = new Map<number, LossMark>();
  for (const journey of talk.lost.slice(Math.max(0, last - MOST_LOSSES), last)) {
    const age = pace.toAxis(at) - pace.toAxis(trace.at(journey.until));
    if (age >= whole) continue;
    const [lane, peer] = [trace.lane(journey.sent), trace.peerLane(journey.sent)];
    const mark = lossAt(stage, journey, whole === 0 ? 1 : 1 - age / whole);
    if (mark) shown.set(lane * trace.nodes.length + peer, mark);
  }
  return [...shown.values()];
}

function lossAt(stage: Stage, journey: Journey, ink: number): LossMark | null {
  const { trace, layout } = stage;
  const { sent, until, why } = journey;
  const way = wayOf(layout, trace.lane(sent), trace.peerLane(sent));
  if (!way) return null;
  const share = shareAt(trace, journey, trace.at(until), (event) => stopOf(stage, event));
  return { event: until, at: pointOn(way, share), ink, words: lossWords(why) };
}

/** Timers longer than this multiple of the run's length are hidden. */
const ENDLESS = 4;

function timerAt({ trace, talk, layout }: Stage, timer: TimerSpan, at: number): TimerMark[] {
  const { set, lane, name } = timer;
  const length = lengthOf(trace, timer);
  if (length === null || length > trace.ends * ENDLESS || layout.size.name === 'small') return [];
  const left = Math.max(0, trace.at(set) + length - at);
  const longest = talk.longest.get(name) ?? length;
  const ring = ringOf(talk, name);
  return [{ event: set, lane, name, ring, fraction: longest === 0 ? 0 : left / longest, left }];
}

const lengths = new WeakMap<TimerSpan, number | null>();

/** Returns a timer's duration. Cached, so that it is not read on every frame. */
function lengthOf(trace: Trace, timer: TimerSpan): number | null {
  return once(lengths, timer, () => {
    const { length } = fieldsOf(trace.event(timer.set).data);
    return typeof length === 'number' ? length : null;
  });
}

/** Returns a timer's index among its part's timers, in order of first use. */
function ringOf({ longest }: Talk, name: string): number {
  const part = name.slice(0, name.lastIndexOf('/') + 1);
  return Math.max(0, [...longest.keys()].filter((other) => other.startsWith(part)).indexOf(name));
}

function linkState(
  { trace, moment }: Stage,
  names: readonly NodeId[],
  [a, b]: readonly [number, number],
): LinkMark['state'] {
  const isShut = moment.partitions.some(
    ({ wall }) => isClosed(wall, names, a, b) || isClosed(wall, names, b, a),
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
  const { from, to } = fieldsOf(data);
  const fits = (named: Json | undefined, name: string | undefined) =>
    named === undefined || named === '' || named === name;
  return (fits(from, a) && fits(to, b)) || (fits(from, b) && fits(to, a));
}
