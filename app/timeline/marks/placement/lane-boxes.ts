/**
 * The boxes on the lanes, without their text. Arrows end at these boxes, and the text then avoids
 * the arrows, so the geometry comes first.
 */
import { group } from 'd3-array';
import type { Intervals } from '../../../model/axis/intervals.ts';
import type { Box } from '../../../model/canvas/geometry.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import { getLaneValues, type ValueInterval } from '../../../model/trace-index/lane-values.ts';
import { getResources, type HoldInterval } from '../../../model/trace-index/resources.ts';
import type { StateInterval } from '../../../model/trace-index/state-intervals.ts';
import {
  getThreadActivity,
  type BlockedInterval,
} from '../../../model/trace-index/thread-activity.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { barBox, getBarLevel, TEXT_HALF, type Row } from '../../plot/row-layout.ts';
import { getDrawings, type DrawnItem } from '../../../model/trace-index/drawings.ts';
import { isLeftOpen } from '../../../../sim-core/trace/event.ts';
import type { Operation } from '../../../../sim-core/trace/spans.ts';

export interface LaneBox<Interval = unknown> {
  readonly row: Row;
  readonly box: Box;
  readonly interval: Interval;
}

export interface LaneBoxes {
  readonly values: readonly LaneBox<ValueInterval>[];
  readonly holds: readonly LaneBox<HoldInterval>[];
  readonly blocks: readonly LaneBox<BlockedInterval>[];
  readonly states: readonly LaneBox<StateInterval>[];
  /** The spans that a protocol draws, where nothing else lies on their lane. */
  readonly spans: readonly LaneBox<DrawnItem>[];
  /** All of these, and the calls and outages. */
  readonly byRow: ReadonlyMap<Row, readonly LaneBox[]>;
}

/** Half the width of a lane's line. */
export const LINE_HALF = 1;
/** Distance from the side of a box to its text. */
export const PADDING = 6;
/** A box behind calls shows this much of itself above and below them. */
export const RIM = 3;
const MAX_MARKS = 600;
/** Minimum width in pixels. Narrower bands cannot be distinguished. */
const MIN_WIDTH = 3;

const cache = new WeakMap<Drawing, LaneBoxes>();

export function getLaneBoxes(drawing: Drawing): LaneBoxes {
  return memoize(cache, drawing, () => layOutBoxes(drawing));
}

function layOutBoxes(drawing: Drawing): LaneBoxes {
  const values = listValues(drawing);
  const holds = listHolds(drawing);
  const calls = listCalls(drawing);
  const blocks = listBlocks(drawing);
  const others = [...calls, ...values, ...holds, ...blocks];
  const states = listStates(drawing, groupByRow(others));
  const spans = listDrawnSpans(drawing, groupByRow([...others, ...states]));
  const byRow = groupByRow([...others, ...states, ...spans, ...listOutages(drawing)]);
  return { values, holds, blocks, states, spans, byRow };
}

/** Returns the distance from a lane's centre to the edge of what lies on it, within an x range. */
export function measureLane(drawing: Drawing, row: Row, left: number, right = left): number {
  let half = LINE_HALF;
  // A thumbnail has no boxes, and gaps at its arrows' ends would give them away.
  if (drawing.furniture === 'bare') return half;
  for (const { box } of getLaneBoxes(drawing).byRow.get(row) ?? []) {
    if (box.left - 1 <= right && left <= box.right + 1) half = Math.max(half, box.bottom - row.y);
  }
  return half;
}

/** Returns what a text in this place would cover. */
export function findCovered(drawing: Drawing, place: Box): 'box' | 'line' | 'nothing' {
  let covered: 'line' | 'nothing' = 'nothing';
  for (const row of drawing.plot.rows) {
    const away = Math.max(place.top - row.y, row.y - place.bottom);
    if (away >= row.half + RIM) continue;
    const half = measureLane(drawing, row, place.left, place.right);
    if (away >= half) continue;
    if (half > LINE_HALF) return 'box';
    covered = 'line';
  }
  return covered;
}

/** True if the drawing keeps its minor marks. Nothing says which ones matter in a recording. */
export function showsDetails({ showsAll, traceIndex }: Drawing): boolean {
  return showsAll || !traceIndex.trace.data.guide;
}

/** Returns the longest visible intervals that are wide enough to see. */
export function findVisibleIntervals({ plot }: Drawing, intervals: Intervals): number[] {
  const least = MIN_WIDTH * plot.pixel;
  return intervals.longest({ ...plot.visible, minLength: least }, MAX_MARKS).sort((a, b) => a - b);
}

/**
 * Returns the box of an interval on a lane, clipped to slightly beyond the plot area.
 * @param events the events at its ends, or -1; the Elastic axis may draw them before their instant
 */
export function intervalBox(
  { plot }: Drawing,
  { y, half }: Pick<Row, 'y' | 'half'>,
  interval: { readonly from: number; readonly until: number },
  events: readonly [start: number, end: number] = [-1, -1],
): Box {
  const { area, timeScale } = plot;
  const locate = (at: number, event: number): number =>
    event >= 0 && timeScale.axis === 'story' ? plot.xOf(event) : plot.x(at);
  const left = Math.max(locate(interval.from, events[0]), area.left - 10);
  const right = Math.min(locate(interval.until, events[1]), area.right + 10);
  return { left, right, top: y - half, bottom: y + half };
}

/**
 * Returns the row on which to draw a lock. Returns null if the node's parts share one row, because
 * their locks would overlap. A lock held by the node itself is drawn even then.
 */
export function findLockRow({ plot, traceIndex }: Drawing, event: number, by: string): Row | null {
  const row = plot.rowOf(event);
  if (!row || row.folded) return null;
  const strands = traceIndex.tracks.filter(({ lane }) => lane === row.lane).length;
  return row.strand === null && strands > 1 && by !== row.name ? null : row;
}

function groupByRow(boxes: readonly LaneBox[]): LaneBoxes['byRow'] {
  return group(boxes, ({ row }) => row);
}

function addRim({ y, half, bars }: Row): Pick<Row, 'y' | 'half'> {
  return { y, half: bars > 0 ? half + RIM : half };
}

function findRow(
  { plot }: Drawing,
  { lane, strand }: Pick<Row, 'lane' | 'strand'>,
): Row | undefined {
  return plot.rowsOf(lane).find((row) => row.strand === strand);
}

/** A call that a counterexample leaves open lasts as long as the states do. */
export function locateCallEnd(
  { plot, traceIndex: { trace } }: Drawing,
  { ended }: Operation,
): number {
  const isOpen = ended < 0 || (trace.data.isStepwise && isLeftOpen(trace.event(ended)));
  return isOpen ? plot.x(trace.ends) : plot.xOf(ended);
}

function listCalls(drawing: Drawing): LaneBox[] {
  const { traceIndex, plot } = drawing;
  return findVisibleIntervals(drawing, traceIndex.operations).flatMap((number) => {
    const interval = traceIndex.spans.operations[number]!;
    const { begun } = interval;
    const row = plot.rowOf(begun);
    if (!row || row.folded || getBarLevel(traceIndex, row, number) > 0) return [];
    const right = locateCallEnd(drawing, interval);
    return { row, interval, box: { left: plot.xOf(begun), right, ...barBox(plot, row, 0) } };
  });
}

function listValues(drawing: Drawing): LaneBox<ValueInterval>[] {
  const { stays, intervals } = getLaneValues(drawing.traceIndex, drawing.options);
  return findVisibleIntervals(drawing, intervals).flatMap((number) => {
    const interval = stays[number]!;
    const row = findRow(drawing, interval);
    const events = [interval.step, interval.endStep] as const;
    return row ? { row, interval, box: intervalBox(drawing, addRim(row), interval, events) } : [];
  });
}

function listHolds(drawing: Drawing): LaneBox<HoldInterval>[] {
  const { holdings, holdingIntervals } = getResources(drawing.traceIndex);
  return findVisibleIntervals(drawing, holdingIntervals).flatMap((number) => {
    const interval = holdings[number]!;
    const row = findLockRow(drawing, interval.event, interval.holders.join(' '));
    const events = [interval.event, interval.endEvent] as const;
    return row ? { row, interval, box: intervalBox(drawing, addRim(row), interval, events) } : [];
  });
}

function listBlocks(drawing: Drawing): LaneBox<BlockedInterval>[] {
  const { blocks, blockIntervals } = getThreadActivity(drawing.traceIndex);
  return findVisibleIntervals(drawing, blockIntervals).flatMap((number) => {
    const interval = blocks[number]!;
    const row = drawing.plot.rowOf(interval.event);
    const events = [interval.event, interval.endEvent] as const;
    return row ? { row, interval, box: intervalBox(drawing, addRim(row), interval, events) } : [];
  });
}

function listDrawnSpans(drawing: Drawing, taken: LaneBoxes['byRow']): LaneBox<DrawnItem>[] {
  const { plot, traceIndex } = drawing;
  const { items, intervals, levels } = getDrawings(traceIndex.trace);
  return findVisibleIntervals(drawing, intervals).flatMap((number) => {
    const interval = items[number]!;
    const { drawn, lane: own, event, last } = interval;
    const row = drawn.shape === 'span start' && levels.get(own) === 1 ? plot.rowOf(event) : null;
    if (!row || row.folded || row.bars > 0 || taken.has(row)) return [];
    const range = { from: intervals.starts[number]!, until: intervals.ends[number]! };
    const isInterrupted = traceIndex.outages.some(({ lane, from, until }) => {
      return lane === row.lane && from < range.until && range.from < until;
    });
    return isInterrupted
      ? []
      : { row, interval, box: intervalBox(drawing, row, range, [event, last]) };
  });
}

function listOutages(drawing: Drawing): LaneBox[] {
  const { from, until } = drawing.plot.visible;
  const visible = drawing.traceIndex.outages.filter(
    (one) => one.from <= until && from <= one.until,
  );
  return visible.flatMap((interval) =>
    drawing.plot.rowsOf(interval.lane).map((row) => {
      return { row, interval, box: intervalBox(drawing, row, interval, interval.events) };
    }),
  );
}

/** In its term's colour, such a band would seem to continue the previous state. */
export function isNameless({ stance, states }: StateInterval): boolean {
  return stance === 'follows' && states.length === 0;
}

/** A role is always drawn. Another state needs room for its name, beside boxes that say more. */
function listStates(drawing: Drawing, taken: LaneBoxes['byRow']): LaneBox<StateInterval>[] {
  const { traceIndex, options } = drawing;
  const { area, isLive } = drawing.plot;
  const { lanes } = getLaneValues(traceIndex, options);
  const all = findVisibleIntervals(drawing, traceIndex.stateIntervals).flatMap((number) => {
    const interval = traceIndex.states[number]!;
    const row = findRow(drawing, interval);
    if (!row || (isNameless(interval) && !lanes.has(row.lane))) return [];
    // The states of a user's machine are among its lane's values.
    if (traceIndex.trace.data.guide?.words?.isLiteral && lanes.has(row.lane)) return [];
    const isSlim = interval.stance === 'follows' && !lanes.has(row.lane);
    const own = isSlim
      ? { y: row.y, half: Math.min(row.half, isLive ? row.half / 2 : TEXT_HALF) }
      : showsDetails(drawing)
        ? addRim(row)
        : row;
    const box = intervalBox(drawing, own, interval, [interval.step, interval.endStep]);
    return { row, interval, box };
  });
  // In a moving diagram, a band must not come and go with its width.
  if (isLive) return all;
  const getName = ({ interval }: LaneBox<StateInterval>): string => interval.states.at(-1) ?? '';
  const hasRoom = ({ row, box }: LaneBox, needed: number): boolean =>
    box.right - box.left >= needed && measureUncovered(box, taken.get(row) ?? []) >= needed;
  const isRequired = ({ interval }: LaneBox<StateInterval>): boolean =>
    interval.term !== null || showsDetails(drawing);
  const named = all.filter((one) => {
    return !isRequired(one) && hasRoom(one, textWidth(getName(one), 'words') + 2 * PADDING);
  });
  const names = new Set(named.map(getName));
  const fitting = all.map((one) => {
    // A lane's last state is part of the outcome.
    const isLast = one.interval.endStep < 0 || one.box.right > area.right;
    // A node that lacks a band which others have would seem to skip that state.
    const isKnown = names.has(getName(one)) && hasRoom(one, one.box.right - one.box.left);
    return (
      isRequired(one) || named.includes(one) || ((isLast || isKnown) && hasRoom(one, MIN_WIDTH))
    );
  });
  // A gap between two drawn states would say that the node was idle.
  const isJoined = (index: number): boolean =>
    all[index]!.interval.endStep === all[index + 1]!.interval.step;
  const isBetween = (index: number) =>
    fitting[index - 1] && fitting[index + 1] && isJoined(index - 1) && isJoined(index);
  return all.filter((_, index) => fitting[index] || isBetween(index));
}

function measureUncovered(box: Box, others: readonly LaneBox[]): number {
  return others.reduce((rest, { box: { left, right } }) => {
    return rest - Math.max(0, Math.min(right, box.right) - Math.max(left, box.left));
  }, box.right - box.left);
}
