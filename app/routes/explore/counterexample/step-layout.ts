/**
 * Layout of a step diagram. Each step has a column, and time is ignored. Only participating nodes
 * get a lane. `x` and `y` are CSS pixels.
 *
 *     S1                 (5)          (8)
 *     S2      (2)(3)(4)      (6)
 *     S3   (1)                   (7)
 */
import type { EventKind } from '../../../../sim-core/trace/event.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { getTraceIndex } from '../../../model/trace-index/trace-index.ts';

export interface StepScene {
  readonly width: number;
  readonly height: number;
  readonly lanes: readonly { readonly name: string; readonly y: number }[];
  readonly steps: readonly StepMark[];
  readonly arrows: readonly StepArrow[];
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface StepMark extends Point {
  /** Starts at 1. */
  readonly number: number;
  readonly kind: EventKind;
  /** True for a network event, which is drawn above the lanes and crosses all of them. */
  readonly isGlobal: boolean;
  /** True if the step contains an event of the witness. */
  readonly isWitness: boolean;
}

export interface StepArrow {
  readonly from: Point;
  readonly until: Point;
  readonly isReply: boolean;
}

export const RADIUS = 10;
/** Minimum column width. It fits two digits and an arrow between neighbouring steps. */
const MIN_COLUMN = 26;
const MAX_COLUMN = 64;
const TOP = 34;

type Run = Pick<OpenRecording, 'trace' | 'spans'>;

/** Positions of the steps among a run's events. */
export interface Steps {
  /** The first event of each step, in order. */
  readonly events: readonly number[];
  /** The first event after the last step. */
  readonly until: number;
  /** The verdict's witness. */
  readonly witness: readonly number[];
}

/** @param room the available width, which a long run may exceed */
export function layOutSteps(run: Run, steps: Steps, room: number): StepScene {
  const { trace } = run;
  const { events } = steps;
  const arrived = findArrivals(run, steps);
  const ends = arrived.flatMap(({ sent, until }) => [sent, until]);
  const usedLanes = new Set([...events, ...ends].map(trace.lane));
  const lanes = [...trace.nodes.keys()].filter((lane) => usedLanes.has(lane));
  const pitch = Math.max(50, Math.min(88, Math.round(192 / lanes.length)));
  const isSentAtStart = arrived.some(({ sent }) => findStep(events, sent) < 0);
  const columns = Math.max(1, events.length + (isSentAtStart ? 1 : 0));
  const columnWidth = Math.min(MAX_COLUMN, Math.max(MIN_COLUMN, Math.floor(room / columns)));
  const pointOf = (event: number): Point => ({
    x: (findStep(events, event) + (isSentAtStart ? 1.5 : 0.5)) * columnWidth,
    y: trace.lane(event) < 0 ? RADIUS + 4 : TOP + lanes.indexOf(trace.lane(event)) * pitch,
  });
  const witnessSteps = findWitnessSteps(steps);
  return {
    width: Math.max(columns * columnWidth, Math.min(room, columns * MAX_COLUMN)),
    height: TOP + Math.max(0, lanes.length - 1) * pitch + RADIUS + 8,
    lanes: lanes.map((lane, row) => ({
      name: trace.nodes[lane]?.name ?? '',
      y: TOP + row * pitch,
    })),
    steps: events.map((event, step) => ({
      ...pointOf(event),
      number: step + 1,
      kind: trace.kind(event),
      isGlobal: trace.lane(event) < 0,
      isWitness: witnessSteps.has(step),
    })),
    arrows: arrived.map(({ sent, until, isReply }) => {
      return { from: pointOf(sent), until: pointOf(until), isReply };
    }),
  };
}

/** Returns the zero-based indices of the steps that contain a witness event. */
export function findWitnessSteps({ events, until, witness }: Steps): ReadonlySet<number> {
  const steps = witness.filter((event) => event < until).map((event) => findStep(events, event));
  return new Set(steps.filter((step) => step >= 0));
}

/** Returns the index of an event's step, or -1 for node starts before the first step. */
function findStep(events: readonly number[], event: number): number {
  return events.findLastIndex((first) => first <= event);
}

/**
 * Returns the messages to draw. Omits those still in flight at the end or lost in a crash, because
 * they had no effect.
 */
function findArrivals({ trace, spans }: Run, { events, until: end }: Steps) {
  const { replies } = getTraceIndex(trace, spans);
  return spans.messages
    .map((span, number) => ({ ...span, isReply: replies[number] === 1 }))
    .filter(({ fate, until }) => (fate === 'delivered' && until < end) || events.includes(until));
}

/**
 * Returns an SVG path from the edge of one step to the edge of another. Within one lane, the path
 * arcs over the steps in between.
 */
export function arrowPath({ from, until }: StepArrow): string {
  const isAlong = from.y === until.y;
  const over = { x: (from.x + until.x) / 2, y: (from.y + until.y) / 2 - (isAlong ? 44 : 0) };
  const [start, end] = [
    towards(from, over, isAlong ? RADIUS : 0),
    towards(until, over, RADIUS + 3),
  ];
  return `M${start.x} ${start.y}Q${over.x} ${over.y} ${end.x} ${end.y}`;
}

function towards(from: Point, to: Point, by: number): Point {
  const fraction = by / (Math.hypot(to.x - from.x, to.y - from.y) || 1);
  return { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
}
