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
import type { Arrangement } from '../../run/arrangement.ts';
import type { Box } from '../../canvas/geometry.ts';
import { getTimeScale } from '../../axis/time-scale.ts';
import { getFigure } from '../../figure/figure.ts';
import { rowWeight, weighGaps } from './gaps.ts';
import { getRowAssignment, type RowSpec, type RowAssignment } from './rows.ts';
import { measureStack } from './stack.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import type { TimeView } from '../../axis/view.ts';
import type { Axis, TimeScale } from '../../axis/axis.ts';

export interface Plot {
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
  /** Half the height of an unfolded row's band. */
  readonly half: number;
  /** Rows from top to bottom. A hidden node has none, and an unfolded node has several. */
  readonly rows: readonly Row[];
  /** Indices of the hidden nodes. */
  readonly hidden: readonly number[];
  /** Scale factor for bar heights. Less than 1 when lanes are crowded. */
  readonly barScale: number;
  /** True in a recording, whose bars rest on their lanes. */
  readonly barsRest: boolean;
  /** Height of a recording's rows that does not fit into the area. They scroll by this much. */
  readonly overflow: number;
  /** The y of the line that describes a recording's partitions. */
  readonly partitionCaption: number | null;
  /** The radius of an event's dot. */
  readonly dot: number;
  /** Top of the fault strip above the lanes. */
  readonly strip: number;
  /** The x at which the run stops for a question, or null if it does not. */
  readonly stop: number | null;
  readonly axis: number | null;
  readonly minimap: Box | null;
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

export interface Row extends RowSpec {
  readonly row: number;
  /** The y of the row's centre. */
  readonly y: number;
  /** Half the height of the row's band. */
  readonly half: number;
  /** Top of the space that the row and its bars occupy. The last row has its bars below it. */
  readonly ceiling: number;
  /** Bottom of the bars that hang below the row. */
  readonly floor: number;
  /** True if the row and its bars are scrolled out of the plot area. */
  readonly isOffscreen: boolean;
}

/**
 * Level of detail. `whole` includes labels, the axis and the minimap. `bare` draws only the marks.
 */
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
  /** True if the view cannot be changed, so that it needs no minimap. */
  readonly isFixed?: boolean;
}

const BAR_HEIGHT = 22;
/** Distance from a lane's centre to the near edge of its first bar. */
const BAR_LIFT = 17;
const ROW_PITCH = BAR_HEIGHT + 4;

/** Footer heights: verdict labels in two rows or one, tick labels, and the minimap. */
const VERDICT_ROWS = 38;
const VERDICT_ROW = 22;
const TICK_LABELS = 24;
const MINIMAP = 22;
const EDGE = 8;

/** Room for a step's number above the first lane of a figure. */
const STEP_HEADROOM = 10;

/** Height of a row of network faults above the lanes: one line of text. */
export const FAULT_ROW = 18;

/** Height of a lane: with room for a figure's labels, otherwise preferred, and at least. */
const LANE = { labelled: 50, fair: 36, least: 26 } as const;
/** Scale factor for bars at each of these heights. */
const BARS = { labelled: 1, fair: 0.8, least: 0.5 } as const;
/** Scale factor for bars in a figure that is short of height. They still hold a label. */
const SLIM_BARS = 0.72;

/** Scale factor for a recording's bars, unless each row has `SPARE` pixels to spare. */
const COMPACT_BARS = 18 / BAR_HEIGHT;
const SPARE = 8;
const GROUP_BAR = 12;
/** A recording's plot has a minimap if it is this high, even if its lanes scroll. */
const MINIMAP_PLOT = 280;

/** Space above the first lane and below the last, as a fraction of the gap between lanes. */
const EDGE_FRACTION = 0.32;
/** Half the height of a folded lane's line. */
const FOLDED = 1.5;
/** Across a wider gap, every message would be steep. */
const MAX_GAP = 250;
/** Maximum fraction of the height for bars. The rest is for messages. */
const MAX_BAR_FRACTION = 0.5;

export function createPlot(traceIndex: TraceIndex, options: PlotOptions): Plot {
  const { width, height, view, furniture, gutter, arrangement = null, scrolled = 0 } = options;
  const timeScale = options.timeScale ?? getTimeScale(traceIndex.trace, options.axis ?? 'physical');
  const whole = furniture === 'whole';
  const assignment = getRowAssignment(traceIndex, arrangement);
  const links = timeScale.axis === 'story' ? getFigure(traceIndex.trace)?.links : undefined;
  const wanted = lanesHeight(traceIndex, assignment.specs, links ? 'labelled' : 'fair');
  const isRecording = whole && traceIndex.trace.data.annotations !== undefined;
  const footer = isRecording ? layOutFixedFooter(options) : layOutFooter(options, wanted);
  const side = whole ? 16 : 0;
  const area = {
    left: gutter,
    right: Math.max(gutter + 1, width - side),
    top: whole ? EDGE + stripHeight(traceIndex) : 0,
    bottom: Math.max(1, height - footer.height),
  };
  const minimap = { ...area, top: height - EDGE - MINIMAP, bottom: height - EDGE };
  const isShort = links !== undefined && area.bottom < wanted;
  const maxScale = whole ? (isShort ? SLIM_BARS : 1) : 0.5;
  const lanesArea = links && whole ? { ...area, top: area.top + STEP_HEADROOM } : area;
  const weights = weighGaps(assignment, links);
  const { rows, ...sizes } = isRecording
    ? stackRows(traceIndex, area, assignment.specs)
    : positionRows(lanesArea, assignment.specs, weights, maxScale);
  const shift = Math.min(scrolled, sizes.overflow);
  const visibleRows = keepPinned(rows, scrolled).map((row) => row && scrollRow(row, shift, area));
  const scale = createScale(traceIndex, timeScale, view, area);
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
    dot: whole ? 3 : 2,
    strip: EDGE - shift,
    stop: options.hasQuestion ? scale.x(traceIndex.trace.ends) : null,
    axis: whole ? Math.floor(area.bottom + footer.verdicts) + 0.5 : null,
    minimap: footer.minimap > 0 ? minimap : null,
  };
}

type Scale = Pick<Plot, 'x' | 'at' | 'xOf' | 'entryOf' | 'visible' | 'pixel'>;

function createScale(
  { trace }: TraceIndex,
  timeScale: TimeScale,
  view: TimeView,
  { left, right }: Box,
): Scale {
  const [start, end] = [timeScale.toAxis(view.from), timeScale.toAxis(view.until)];
  const scale = (right - left) / (end - start);
  const [first, beyond] = [timeScale.firstEvent(start), timeScale.firstEvent(end)];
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
function createRowLookup(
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

/** Keeps pinned rows at the top and hides the rows that are scrolled behind them. */
function keepPinned(rows: readonly Row[], scrolled: number): readonly (Row | null)[] {
  const pinned = rows.filter((row) => row.pinned);
  const last = pinned.at(-1);
  if (!last || scrolled === 0) return rows;
  const next = rows[pinned.length]?.y ?? last.y;
  const edge = scrolled + last.y + (next - last.y) / 2;
  let number = 0;
  return rows.map((row) => {
    if (!row.pinned && row.y < edge) return null;
    return { ...moveRow(row, row.pinned ? scrolled : 0), row: number++ };
  });
}

function moveRow(row: Row, by: number): Row {
  return { ...row, y: row.y + by, ceiling: row.ceiling + by, floor: row.floor + by };
}

function scrollRow(row: Row, by: number, area: Box): Row {
  const isOffscreen = row.floor - by < -row.half || row.ceiling - by > area.bottom + LANE.least;
  return { ...moveRow(row, -by), isOffscreen };
}

/** Returns the minimum height for the lanes and the axis. Below it, the plot scrolls. */
export function computeMinHeight(
  traceIndex: TraceIndex,
  arrangement: Arrangement | null = null,
): number {
  const { specs } = getRowAssignment(traceIndex, arrangement);
  const lanes = traceIndex.trace.data.annotations
    ? measureStack(traceIndex, specs, ROW_PITCH * COMPACT_BARS).height +
      stripHeight(traceIndex) +
      MINIMAP
    : lanesHeight(traceIndex, specs, 'least');
  return lanes + VERDICT_ROW + TICK_LABELS + 2 * EDGE;
}

interface Footer {
  readonly verdicts: number;
  readonly minimap: number;
  readonly height: number;
}

/** A short plot omits the minimap first, and then the second row of verdict labels. */
function layOutFooter({ height, furniture, isFixed }: PlotOptions, lanes: number): Footer {
  if (furniture === 'bare') return { verdicts: 0, minimap: 0, height: 0 };
  const fair = lanes + VERDICT_ROWS + TICK_LABELS + 2 * EDGE;
  const minimap = !isFixed && height >= fair + MINIMAP ? MINIMAP : 0;
  const verdicts = height >= fair - LANE.fair ? VERDICT_ROWS : VERDICT_ROW;
  return { verdicts, minimap, height: verdicts + TICK_LABELS + minimap + EDGE };
}

/** A recording's lanes scroll, so its footer does not depend on them. */
function layOutFixedFooter({ height, isFixed }: PlotOptions): Footer {
  const minimap = !isFixed && height >= MINIMAP_PLOT ? MINIMAP : 0;
  return { verdicts: VERDICT_ROW, minimap, height: VERDICT_ROW + TICK_LABELS + minimap + EDGE };
}

function lanesHeight(
  traceIndex: TraceIndex,
  specs: readonly RowSpec[],
  space: keyof typeof LANE,
): number {
  const bars = specs.reduce((sum, spec) => sum + headroom(spec.bars), 0);
  const lanes = specs.reduce((sum, spec) => sum + rowWeight(spec), 0);
  return stripHeight(traceIndex) + Math.max(1, lanes) * LANE[space] + bars * BARS[space];
}

function stripHeight({ faults }: TraceIndex): number {
  return FAULT_ROW * Math.max(0, ...faults.map(({ row }) => row + 1));
}

type Rows = Pick<Plot, 'half' | 'rows' | 'barScale' | 'barsRest' | 'overflow' | 'partitionCaption'>;

/** Positions a recording's rows. Each gets an equal share of the spare height. */
function stackRows(traceIndex: TraceIndex, area: Box, specs: readonly RowSpec[]): Rows {
  const space = area.bottom - area.top;
  const isRoomy = measureStack(traceIndex, specs, ROW_PITCH).height + SPARE * specs.length <= space;
  const barScale = isRoomy ? 1 : COMPACT_BARS;
  const { extents, height } = measureStack(traceIndex, specs, ROW_PITCH * barScale);
  const share = Math.min(MAX_GAP, Math.max(0, space - height) / specs.length);
  const half = Math.min(6, 3 + share / 16);
  let y = area.top - share / 2;
  let partitionCaption: number | null = null;
  const rows = extents.map(({ gap, above, below, caption }, row): Row => {
    const spec = specs[row]!;
    y += gap + share;
    if (caption !== null) partitionCaption = y - caption;
    const place = { row, y, ceiling: y - above, floor: y + below, isOffscreen: false };
    return { ...spec, ...place, half: spec.folded ? FOLDED : half };
  });
  return {
    rows,
    half,
    barScale,
    barsRest: true,
    overflow: Math.max(0, height - space),
    partitionCaption,
  };
}

/**
 * Positions the rows in the height that the bars do not need. The outer margins are smaller than
 * the gaps.
 */
function positionRows(
  area: Box,
  specs: readonly RowSpec[],
  weights: readonly number[],
  maxScale: number,
): Rows {
  const barHeights = specs.map(({ bars }) => headroom(bars) * maxScale);
  const needed = barHeights.reduce((sum, one) => sum + one, 0);
  const space = area.bottom - area.top;
  const scale = Math.min(1, (MAX_BAR_FRACTION * space) / Math.max(needed, 1));
  const gaps = weights.slice(1).reduce((sum, weight) => sum + weight, 0) + 2 * EDGE_FRACTION;
  const evenGap = (space - needed * scale) / Math.max(gaps, 1);
  const gap = Math.min(evenGap, MAX_GAP);
  const half = Math.max(2, Math.min(8, gap * 0.14));
  let y = area.top + EDGE_FRACTION * gap + ((evenGap - gap) * gaps) / 2;
  const rows = specs.map((spec, row): Row => {
    const above = hasBarsBelow(row, specs.length) ? 0 : (barHeights[row] ?? 0) * scale;
    y += (row === 0 ? 0 : (weights[row] ?? 1) * gap) + above;
    const place = { row, y, ceiling: y - above, floor: y, isOffscreen: false };
    return { ...spec, ...place, half: spec.folded ? FOLDED : half };
  });
  const barScale = maxScale * scale;
  return { half, rows, barScale, barsRest: false, overflow: 0, partitionCaption: null };
}

/** No messages pass below the last row, so its bars go there. */
function hasBarsBelow(row: number, rows: number): boolean {
  return row > 0 && row === rows - 1;
}

function headroom(rows: number): number {
  return rows === 0 ? 0 : BAR_LIFT + rows * ROW_PITCH;
}

/** Returns the stacking level of an operation's bar on its row. */
export function getBarLevel(traceIndex: TraceIndex, { strand }: Row, operation: number): number {
  return (strand === null ? traceIndex.rows : traceIndex.rowsInTrack)[operation] ?? 0;
}

/** Returns the vertical extent of a bar at this stacking level. */
export function barBox(
  { barScale, barsRest, half, rows }: Plot,
  { row, y, members }: Row,
  level: number,
): Pick<Box, 'top' | 'bottom'> {
  // The bars of a folded group overlap, so they are too slim to hold a label.
  if (members.length > 1) return { top: y - GROUP_BAR / 2, bottom: y + GROUP_BAR / 2 };
  const near = barsRest
    ? half + level * ROW_PITCH * barScale
    : (BAR_LIFT + level * ROW_PITCH) * barScale;
  const far = near + BAR_HEIGHT * barScale;
  return !barsRest && hasBarsBelow(row, rows.length)
    ? { top: y + near, bottom: y + far }
    : { top: y - far, bottom: y - near };
}
