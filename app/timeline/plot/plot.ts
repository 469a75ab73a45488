/**
 * Plot geometry: the positions of rows and times. A variable's name shows which of four coordinate
 * spaces it is in:
 *
 *   time    microseconds of the run       `at`, `from`, `until`
 *   lane    the index of a node           `lane`
 *   row     0 for the top row, 1 ...      `row`
 *   css px  pointer coordinates           `x`, `y`
 *
 * Only the canvas layer uses device pixels.
 */
import { findEntry } from '../../../sim-core/trace/relatives.ts';
import type { Arrangement } from '../../model/run/arrangement.ts';
import type { Box } from '../../model/canvas/geometry.ts';
import { getTimeScale } from '../../model/axis/time-scale.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { foldUnusedLanes } from './folded-lanes.ts';
import { weighGaps } from './gaps.ts';
import { measurePackedRows, PACKINGS, packRows } from './packed-rows.ts';
import { getRowAssignment, type RowAssignment } from './rows.ts';
import {
  keepPinned,
  LANE,
  lanesHeight,
  measureCompactStack,
  positionRows,
  scrollRow,
  stackRows,
  stripHeight,
  type Row,
  type RowLayout,
} from './row-layout.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import type { TimeView } from '../../model/axis/view.ts';
import type { Axis, TimeScale } from '../../model/axis/axis.ts';
import type { Selection } from '../../model/figure/fold/overview.ts';

export interface Plot extends RowLayout {
  readonly width: number;
  readonly height: number;
  readonly area: Box;
  readonly view: TimeView;
  readonly timeScale: TimeScale;
  /**
   * Time range of everything visible. It can exceed the view, because the logical axis spreads out
   * simultaneous events.
   */
  readonly visible: TimeView;
  /**
   * Microseconds per pixel, or 0 on a non-linear axis. A shorter interval is narrower than a pixel
   * everywhere in the plot.
   */
  readonly pixel: number;
  /** Indices of the hidden nodes. */
  readonly hidden: readonly number[];
  /** Indices of the nodes that are folded because the figure draws nothing on them. */
  readonly unused: readonly number[];
  /** The radius of an event's dot. */
  readonly dot: number;
  /** Top of the fault strip above the lanes. */
  readonly strip: number;
  /** The x at which the run stops for a question, or of a live run's present. Otherwise null. */
  readonly stop: number | null;
  readonly axis: number | null;
  /** True for one of two compared runs. */
  readonly isPaired: boolean;
  /** True for a window on a live run. */
  readonly isLive: boolean;
  /** False if the axis is not painted, because the other compared run has the same one. */
  readonly hasAxis: boolean;
  /** Where the outcomes of two compared runs part, and the place of its label among the ticks. */
  readonly parting: { readonly x: number; readonly label: Box } | null;
  /** The last time that the axis labels. A compared run may end before it. */
  readonly axisEnd: number;
  x(at: number): number;
  at(x: number): number;
  /** Returns an event's x. Simultaneous events may have distinct positions. */
  xOf(event: number): number;
  /** Returns the event whose mark stands for this one. In a log, that is the entry's note. */
  entryOf(event: number): number;
  /** Returns an event's row, or null for hidden nodes and network-wide events. */
  rowOf(event: number): Row | null;
  /** Returns the row of an event's peer. */
  peerRowOf(event: number): Row | null;
  /** Returns a node's own rows, from top to bottom. A folded group's row is not one of them. */
  rowsOf(lane: number): readonly Row[];
}

/** Level of detail. `whole` includes labels and the axis. `bare` draws only the marks. */
export type PlotDetail = 'whole' | 'bare';

export interface PlotOptions {
  readonly width: number;
  readonly height: number;
  readonly view: TimeView;
  readonly furniture: PlotDetail;
  /** Width reserved for lane names on the left. */
  readonly gutter: number;
  /** Defaults to every lane, in the run's order. */
  readonly arrangement?: Arrangement | null;
  /** Defaults to physical time. */
  readonly axis?: Axis;
  /** Defaults to the run's own scale. */
  readonly timeScale?: TimeScale | null;
  /** Vertical scroll offset. Pinned rows stay at the top. */
  readonly scrolled?: number;
  /** True if the run stops for a question. */
  readonly hasQuestion?: boolean;
  /** Set for one of two compared runs, whose lanes get their room before its bars do. */
  readonly pairing?: PlotPairing | undefined;
}

export interface PlotPairing {
  /** False if the other diagram's axis serves both. */
  readonly hasAxis: boolean;
  /** The time at which the outcomes of the two runs part, if it is marked. */
  readonly parting: number | null;
}

/** Footer heights: verdict labels in two rows or one, and tick labels. */
const VERDICT_ROWS = 38;
const VERDICT_ROW = 22;
export const TICK_LABELS = 24;
const EDGE = 8;

/** Room for a step's number above the first lane of a figure. */
const STEP_HEADROOM = 10;

/** Scale factor for bars in a figure that is short of height. They still hold a label. */
const SLIM_BARS = 0.72;

/** Space above the rows of a compared run that is short of height. */
const PACKED_EDGE = 1;
const PARTING_LABEL_WIDTH = 122;

export function createPlot(
  traceIndex: TraceIndex,
  options: PlotOptions,
  foldable: Selection | null = null,
): Plot {
  const { width, height, view, furniture, gutter, arrangement = null, scrolled = 0 } = options;
  const timeScale = options.timeScale ?? getTimeScale(traceIndex.trace, options.axis ?? 'physical');
  const whole = furniture === 'whole';
  const folded = foldable && foldUnusedLanes(traceIndex, foldable, view, timeScale);
  const assignment = folded ?? getRowAssignment(traceIndex, arrangement);
  const figure = timeScale.axis === 'story' ? getFigure(traceIndex.trace) : null;
  const wanted = lanesHeight(traceIndex, assignment.specs, figure ? 'labelled' : 'fair');
  const isRecording = whole && traceIndex.trace.data.annotations !== undefined;
  // A recording's lanes scroll, so its footer does not depend on them.
  const footer = options.pairing
    ? layOutPairedFooter(height, options.pairing, measurePairedPlot(traceIndex, arrangement))
    : layOutFooter(options, isRecording ? Infinity : wanted);
  const side = whole ? 16 : 0;
  const area = {
    left: gutter,
    right: Math.max(gutter + 1, width - side),
    top: whole ? findTop(traceIndex, footer.isPacked) : 0,
    bottom: Math.max(1, height - footer.height),
  };
  const isShort = figure !== null && area.bottom < wanted;
  const maxScale = whole ? (isShort ? SLIM_BARS : 1) : 0.5;
  // A compared run's captions need the room above its lanes more than its verdicts need two rows.
  const lowered = options.pairing ? STEP_HEADROOM : 0;
  const lanesArea =
    figure && whole
      ? { ...area, top: area.top + STEP_HEADROOM + lowered, bottom: area.bottom + lowered }
      : area;
  // Compared runs have equal gaps.
  const weights = weighGaps(assignment, options.pairing ? null : figure);
  const { rows, ...sizes } = isRecording
    ? stackRows(traceIndex, area, assignment.specs)
    : footer.isPacked
      ? packRows(area, assignment.specs, weights)
      : positionRows(lanesArea, assignment.specs, weights, maxScale);
  const shift = Math.min(scrolled, sizes.overflow);
  const visibleRows = keepPinned(rows, scrolled).map((row) => row && scrollRow(row, shift, area));
  const scale = createScale(traceIndex, timeScale, view, area);
  const axis = Math.floor(area.bottom + footer.verdicts) + 0.5;
  const parting = options.pairing?.parting ?? null;
  return {
    width,
    height,
    area,
    view,
    timeScale,
    ...sizes,
    partitionCaption: sizes.partitionCaption && sizes.partitionCaption - shift,
    ...scale,
    rows: visibleRows.filter((row) => row !== null),
    ...createRowLookup(traceIndex, assignment, visibleRows),
    hidden: assignment.hidden,
    unused: assignment.unused ?? [],
    dot: whole ? 3 : 2,
    strip: EDGE - shift,
    stop: options.hasQuestion ? scale.x(traceIndex.trace.ends) : null,
    axis: whole ? axis : null,
    parting: parting === null ? null : placeParting(scale.x(parting), area, axis),
    isPaired: options.pairing !== undefined,
    isLive: false,
    hasAxis: options.pairing?.hasAxis ?? true,
    axisEnd: options.pairing ? timeScale.ends : traceIndex.trace.ends,
  };
}

function findTop(traceIndex: TraceIndex, isPacked = false): number {
  const strip = stripHeight(traceIndex);
  return isPacked && strip === 0 ? PACKED_EDGE : EDGE + strip;
}

/** The label is on the side of the line that has more room. */
function placeParting(x: number, { left, right }: Box, axis: number): Plot['parting'] {
  if (x < left || x > right) return null;
  const start = x > (left + right) / 2 ? x + 1 - PARTING_LABEL_WIDTH : x - 1;
  const label = {
    left: start,
    right: start + PARTING_LABEL_WIDTH,
    top: axis + 4,
    bottom: axis + 22,
  };
  return { x, label };
}

function hasFairGaps({ rows }: RowLayout): boolean {
  return rows.slice(1).every(({ y, folded }, index) => {
    const above = rows[index]!;
    return folded || above.folded || y - above.y >= LANE.fair - 1e-6;
  });
}

type Scale = Pick<Plot, 'x' | 'at' | 'xOf' | 'entryOf' | 'visible' | 'pixel'>;

export function createScale(
  { trace }: TraceIndex,
  timeScale: TimeScale,
  view: TimeView,
  { left, right }: Box,
): Scale {
  const start = timeScale.toAxis(view.from);
  const end = timeScale.toAxis(view.until);
  const scale = (right - left) / (end - start);
  const first = timeScale.firstEvent(start);
  const beyond = timeScale.firstEvent(end);
  const visibleRange = {
    from: first < trace.length ? Math.min(view.from, trace.at(first)) : view.from,
    until: beyond > 0 ? Math.max(view.until, trace.at(beyond - 1)) : view.until,
  };
  const entryOf = (event: number): number => findEntry(trace, event);
  return {
    entryOf,
    x: (at) => left + (timeScale.toAxis(at) - start) * scale,
    at: (x) => timeScale.at(start + (x - left) / scale),
    xOf: (event) => left + (timeScale.position(entryOf(event)) - start) * scale,
    visible: visibleRange,
    pixel: timeScale.axis === 'physical' ? 1 / scale : 0,
  };
}

type RowLookup = Pick<Plot, 'rowOf' | 'peerRowOf' | 'rowsOf'>;

/** @param rows by row spec, with null for rows that are not visible */
export function createRowLookup(
  { trace, trackByPlace }: TraceIndex,
  { rowByTrack }: RowAssignment,
  rows: readonly (Row | null)[],
): RowLookup {
  const { place, peer } = trace.data;
  const rowAt = (one: number | undefined): Row | null =>
    rows[rowByTrack[trackByPlace[one ?? 0] ?? -1] ?? -1] ?? null;
  return {
    rowOf: (event) => rowAt(place[event]),
    peerRowOf: (event) => rowAt(peer[event]),
    rowsOf: (lane) =>
      rows.filter((row): row is Row => row?.lane === lane && row.members.length === 1),
  };
}

/** Returns the minimum height for the lanes and the axis. Below it, the plot scrolls. */
export function computeMinHeight(
  traceIndex: TraceIndex,
  arrangement: Arrangement | null = null,
): number {
  const { specs } = getRowAssignment(traceIndex, arrangement);
  const lanes = traceIndex.trace.data.annotations
    ? measureCompactStack(traceIndex, specs) + stripHeight(traceIndex)
    : lanesHeight(traceIndex, specs, 'least');
  return lanes + VERDICT_ROW + TICK_LABELS + 2 * EDGE;
}

/** The heights of a compared run's plot without its axis, from the roomiest to the closest. */
type PairedHeights = readonly [roomy: number, withVerdicts: number, ...closer: number[]];

/** Below the roomy height the rows are packed, and below the next the verdicts lose their row. */
export function measurePairedPlot(
  traceIndex: TraceIndex,
  arrangement: Arrangement | null,
): PairedHeights {
  const assignment = getRowAssignment(traceIndex, arrangement);
  const { specs } = assignment;
  const weights = weighGaps(assignment);
  const isFair = (bottom: number): boolean => {
    const layout = positionRows({ left: 0, right: 0, top: 0, bottom }, specs, weights, SLIM_BARS);
    return hasFairGaps(layout) && layout.barScale >= SLIM_BARS;
  };
  const measure = (packing: keyof typeof PACKINGS): number =>
    findTop(traceIndex, true) + measurePackedRows(specs, PACKINGS[packing]);
  let fair = measure('labelled');
  while (!isFair(fair)) fair += 4;
  const roomy = findTop(traceIndex) + STEP_HEADROOM + fair + VERDICT_ROWS;
  const labelled = measure('labelled');
  return [roomy, labelled + VERDICT_ROW, labelled, measure('thin'), measure('closest')];
}

interface Footer {
  readonly verdicts: number;
  readonly height: number;
  /** True for a compared run that is short of height. */
  readonly isPacked?: boolean;
}

function layOutPairedFooter(
  height: number,
  { hasAxis }: PlotPairing,
  [roomy, withVerdicts]: PairedHeights,
): Footer {
  const ticks = hasAxis ? TICK_LABELS : 0;
  const isPacked = height - ticks < roomy;
  const verdicts = height - ticks < withVerdicts ? 0 : isPacked ? VERDICT_ROW : VERDICT_ROWS;
  return { verdicts, height: verdicts + ticks, isPacked };
}

/** A short plot omits the second row of verdict labels. */
function layOutFooter({ height, furniture }: PlotOptions, lanes: number): Footer {
  if (furniture === 'bare') return { verdicts: 0, height: 0 };
  const fair = lanes + VERDICT_ROWS + TICK_LABELS + 2 * EDGE;
  const verdicts = height >= fair - LANE.fair ? VERDICT_ROWS : VERDICT_ROW;
  return { verdicts, height: verdicts + TICK_LABELS + EDGE };
}
