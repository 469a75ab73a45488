/**
 * The widened axis: time is stretched until every label fits, as in Porcupine's visualiser. One
 * axis unit is one pixel at the zoom that the labels need. Events keep their order.
 *
 * The ends of the demands are anchors. One sweep puts each anchor as far left as the demands that
 * end there allow, and spreads the other events between the anchors in proportion to time. Unlike
 * `elastic.ts`, it fills no given width, so it takes linear time for a run of any length.
 *
 * A soft demand, such as that of a message between servers, makes no anchor. Its own sweep spreads
 * the events between two anchors, and a busy cluster gets only a part of the room that it asks for.
 */
import type { Break, TimeScale, TimedRun } from './axis.ts';
import { before } from './intervals.ts';
import { addMargins, interpolate, type PiecewiseLine } from './line.ts';

/** A request for at least `width` pixels between two events. */
export interface EventDemand {
  readonly first: number;
  readonly last: number;
  readonly width: number;
  readonly isSoft?: boolean;
}

/** Width between two anchors: at least, and at most for the other events between them. */
const GAP = { least: 4, others: 24 } as const;
/** A gap that takes this fraction of the run gets room for a mark that gives its duration. */
const PAUSE = { fraction: 0.03, width: 64 } as const;
/** Soft demands: the width between two of their events, what is granted in full, and the limit. */
const SOFT = { step: 2, full: 96, most: 240 } as const;
const MIN_SPAN = 40;

/** @param hasDurations false if times only count steps, so that no gap is a pause */
export function createWidenedScale(
  run: TimedRun,
  demands: readonly EventDemand[],
  hasDurations: boolean,
): TimeScale {
  const { positions, pauses } = placeEvents(run, demands, hasDurations);
  const { x, y } = addMargins(toLine(run, positions));
  const ordered = positions.subarray(0, run.length);
  return {
    axis: 'story',
    ends: run.ends,
    breaks: [],
    minSpan: MIN_SPAN,
    elastic: { isLinear: false, compressed: pauses },
    toAxis: (at) => interpolate(x, y, at),
    at: (position) => interpolate(y, x, position),
    position: (event) => positions[event] ?? interpolate(x, y, run.ends),
    firstEvent: (position) => before(ordered, position),
  };
}

/** Returns the position of each event, followed by that of the run's end. */
function placeEvents(run: TimedRun, all: readonly EventDemand[], hasDurations: boolean) {
  const { length, ends, data } = run;
  const demands = all.filter(({ isSoft }) => !isSoft);
  const wishes = sweepSoftDemands(length, all);
  const getWish = (event: number): number => wishes[event] ?? 0;
  const getTime = (event: number): number => (event < length ? (data.at[event] ?? 0) : ends);
  const isAnchor = new Uint8Array(length + 1).fill(1, length);
  for (const { first, last } of demands) isAnchor[first] = isAnchor[last] = 1;
  const pending = demands.toSorted((a, b) => b.last - a.last);
  const positions = new Float64Array(length + 1);
  const pauses: Break[] = [];
  let previous = -1;
  for (let event = 0; event <= length; event++) {
    if (!isAnchor[event]) continue;
    const from = getTime(previous);
    const until = getTime(event);
    const start = positions[previous] ?? 0;
    const isPause = hasDurations && until - from > PAUSE.fraction * ends;
    if (isPause) pauses.push({ from, until });
    const others = Math.min(GAP.others, 2 * Math.sqrt(event - previous - 1));
    const wish = getWish(event) - getWish(previous);
    const granted = Math.min(wish, Math.sqrt(SOFT.full * wish), SOFT.most);
    let position = start + Math.max(granted, isPause ? PAUSE.width : GAP.least + others);
    while (pending.at(-1)?.last === event) {
      const { first, width } = pending.pop()!;
      position = Math.max(position, positions[first]! + width);
    }
    const measure = wish > 0 ? getWish : getTime;
    const origin = measure(previous);
    const rate = (position - start) / Math.max(1, measure(event) - origin);
    for (let other = previous + 1; other < event; other++) {
      positions[other] = Math.min(position, start + rate * (measure(other) - origin));
    }
    positions[event] = position;
    previous = event;
  }
  return { positions, pauses };
}

/** Returns the position of each event if the soft demands were the only ones. */
function sweepSoftDemands(length: number, demands: readonly EventDemand[]): Float64Array {
  const pending = demands.filter(({ isSoft }) => isSoft).sort((a, b) => b.last - a.last);
  const isUsed = new Uint8Array(length + 2);
  for (const { first, last } of pending) isUsed[first] = isUsed[last] = isUsed[last + 1] = 1;
  const positions = new Float64Array(length + 1);
  for (let event = 0, position = 0; event <= length; event++) {
    if (isUsed[event]) position += SOFT.step;
    while (pending.at(-1)?.last === event) {
      const { first, width } = pending.pop()!;
      position = Math.max(position, positions[first]! + width);
    }
    positions[event] = position;
  }
  return positions;
}

/** Maps each instant to the position of its last event. */
function toLine({ length, ends, data }: TimedRun, positions: Float64Array): PiecewiseLine {
  const x = new Float64Array(length + 2);
  const y = new Float64Array(length + 2);
  let point = 0;
  positions.forEach((position, event) => {
    const at = event < length ? data.at[event]! : ends;
    if (at > x[point]!) x[++point] = at;
    y[point] = position;
  });
  return { x: x.subarray(0, point + 1), y: y.subarray(0, point + 1) };
}
