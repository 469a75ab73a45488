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
import type { Arrangement } from '../../run/arrangement.ts';
import type { Box } from '../../canvas/geometry.ts';
import { paceOf } from '../../axis/pace.ts';
import { seatingOf, type Seat, type Seating } from './rows.ts';
import type { Survey } from '../../survey/survey.ts';
import type { TimeView } from '../../axis/view.ts';
import type { Axis, Pace } from '../../axis/axis.ts';

export interface Sheet {
  readonly width: number;
  readonly height: number;
  readonly area: Box;
  readonly view: TimeView;
  readonly timeScale: Pace;
  /**
   * Time range of everything visible. It can exceed the view, because the logical axis spreads out
   * simultaneous events.
   */
  readonly visible: TimeView;
  /** Microseconds per pixel. Anything shorter is narrower than a pixel everywhere in the plot. */
  readonly pixel: number;
  /** Half the height of an unfolded row's band. */
  readonly half: number;
  /** Rows from top to bottom. A hidden node has none, and an unfolded node has several. */
  readonly rows: readonly Row[];
  /** Indices of the hidden nodes. */
  readonly hidden: readonly number[];
  /** Scale factor for bar heights. Less than 1 when lanes are crowded. */
  readonly barScale: number;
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
  /** Returns an event's row, or null for hidden nodes and network-wide events. */
  rowOf(event: number): Row | null;
  /** Returns the row of an event's peer. */
  peerRowOf(event: number): Row | null;
  /** Returns all rows of a node, from top to bottom. */
  rowsOf(lane: number): readonly Row[];
}

export interface Row extends Seat {
  readonly row: number;
  /** The y of the row's centre. */
  readonly y: number;
  /** Half the height of the row's band. */
  readonly half: number;
  /** Top of the space that the row and its bars occupy. The last row has its bars below it. */
  readonly ceiling: number;
}

/** `whole` includes labels, the axis and the minimap. `bare` draws only the marks. */
export type Furniture = 'whole' | 'bare';

export interface SheetOptions {
  readonly width: number;
  readonly height: number;
  readonly view: TimeView;
  readonly furniture: Furniture;
  /** Width reserved for lane names on the left. */
  readonly gutter: number;
  /** Defaults to every lane, in the run's order. */
  readonly arrangement?: Arrangement | null;
  /** Defaults to physical time. */
  readonly axis?: Axis;
  /** Defaults to the run's own scale. */
  readonly timeScale?: Pace | null;
  /** Vertical scroll offset. Pinned rows stay at the top. */
  readonly scrolled?: number;
  /** True if the run stops for a question. */
  readonly hasQuestion?: boolean;
}

const BAR_HEIGHT = 22;
/** Distance from a lane's centre to the near edge of its first bar. */
const BAR_LIFT = 17;
const ROW_PITCH = BAR_HEIGHT + 4;

/** Footer heights: verdict labels in two rows or one, tick labels, and the minimap. */
const VERDICT_ROWS = 38;
const VERDICT_ROW = 22;
const FIGURES = 24;
const MINIMAP = 22;
const EDGE = 8;

/** Height of a row of network faults above the lanes: one line of text. */
export const FAULT_ROW = 18;

/** Preferred and minimum height of a lane. */
const LANE = { fair: 36, least: 26 } as const;
/** Scale factor for bars at each of those heights. */
const BARS = { fair: 0.8, least: 0.5 } as const;

/** Space above the first lane and below the last, as a fraction of the gap between lanes. */
const EDGE_SHARE = 0.32;
/** Half the height of a folded lane's line, and the space that it needs as a fraction of a lane. */
const FOLDED = 1.5;
const FOLDED_SHARE = 0.45;
/** Space for the later rows of an unfolded node, which stay close to the first. */
const STRAND_SHARE = 0.75;
/** Maximum fraction of the height for bars. The rest is for messages. */
const MOST_FOR_BARS = 0.5;

export function sheetOf(survey: Survey, options: SheetOptions): Sheet {
  const { width, height, view, furniture, gutter, arrangement = null, scrolled = 0 } = options;
  const pace = options.timeScale ?? paceOf(survey.trace, options.axis ?? 'physical');
  const whole = furniture === 'whole';
  const seating = seatingOf(survey, arrangement);
  const foot = footOf(survey, options, seating);
  const side = whole ? 16 : 0;
  const plot = {
    left: gutter,
    right: Math.max(gutter + 1, width - side),
    top: whole ? EDGE + stripHeight(survey) : 0,
    bottom: Math.max(1, height - foot.height),
  };
  const minimap = { ...plot, top: height - EDGE - MINIMAP, bottom: height - EDGE };
  const { rows, half, barScale } = rowsIn(plot, seating.specs, whole ? 1 : 0.5);
  const inSight = keepPinned(rows, scrolled);
  const scale = scaleOf(survey, pace, view, plot);
  return {
    width,
    height,
    area: plot,
    view,
    timeScale: pace,
    half,
    barScale,
    ...scale,
    rows: inSight.filter((row) => row !== null),
    ...finderOf(survey, seating, inSight),
    hidden: seating.hidden,
    dot: whole ? 3 : 2,
    strip: EDGE,
    stop: options.hasQuestion ? scale.x(survey.trace.ends) : null,
    axis: whole ? Math.floor(plot.bottom + foot.verdicts) + 0.5 : null,
    minimap: foot.minimap > 0 ? minimap : null,
  };
}

type Scale = Pick<Sheet, 'x' | 'at' | 'xOf' | 'visible' | 'pixel'>;

function scaleOf({ trace }: Survey, pace: Pace, view: TimeView, { left, right }: Box): Scale {
  const [start, end] = [pace.toAxis(view.from), pace.toAxis(view.until)];
  const scale = (right - left) / (end - start);
  const [first, beyond] = [pace.firstEvent(start), pace.firstEvent(end)];
  const seen = {
    from: first < trace.length ? Math.min(view.from, trace.at(first)) : view.from,
    until: beyond > 0 ? Math.max(view.until, trace.at(beyond - 1)) : view.until,
  };
  return {
    x: (at) => left + (pace.toAxis(at) - start) * scale,
    at: (x) => pace.at(start + (x - left) / scale),
    xOf: (event) => left + (pace.position(event) - start) * scale,
    visible: seen,
    pixel: pace.axis === 'physical' ? 1 / scale : 0,
  };
}

type Finder = Pick<Sheet, 'rowOf' | 'peerRowOf' | 'rowsOf'>;

/** @param rows by row spec, with null for rows that are not visible */
function finderOf(
  { trace, trackByPlace }: Survey,
  { rowByTrack }: Seating,
  rows: readonly (Row | null)[],
): Finder {
  const { place, peer } = trace.data;
  const rowAt = (one: number | undefined): Row | null =>
    rows[rowByTrack[trackByPlace[one ?? 0] ?? -1] ?? -1] ?? null;
  return {
    rowOf: (event) => rowAt(place[event]),
    peerRowOf: (event) => rowAt(peer[event]),
    rowsOf: (lane) => rows.filter((row) => row !== null).filter((row) => row.lane === lane),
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
    const by = row.pinned ? scrolled : 0;
    return { ...row, row: number++, y: row.y + by, ceiling: row.ceiling + by };
  });
}

/** Returns the minimum height for the lanes and the axis. Below it, the plot scrolls. */
export function leastHeight(survey: Survey, arrangement: Arrangement | null = null): number {
  const { specs } = seatingOf(survey, arrangement);
  return lanesHeight(survey, specs, 'least') + VERDICT_ROW + FIGURES + 2 * EDGE;
}

interface Foot {
  readonly verdicts: number;
  readonly minimap: number;
  readonly height: number;
}

/** A short plot omits the minimap first, and then the second row of verdict labels. */
function footOf(survey: Survey, { height, furniture }: SheetOptions, { specs }: Seating): Foot {
  if (furniture === 'bare') return { verdicts: 0, minimap: 0, height: 0 };
  const fair = lanesHeight(survey, specs, 'fair') + VERDICT_ROWS + FIGURES + 2 * EDGE;
  const minimap = height >= fair + MINIMAP ? MINIMAP : 0;
  const verdicts = height >= fair - LANE.fair ? VERDICT_ROWS : VERDICT_ROW;
  return { verdicts, minimap, height: verdicts + FIGURES + minimap + EDGE };
}

function lanesHeight(survey: Survey, seats: readonly Seat[], room: keyof typeof LANE): number {
  const bars = seats.reduce((sum, seat) => sum + headroom(seat.bars), 0);
  const lanes = seats.reduce((sum, seat) => sum + shareOf(seat), 0);
  return stripHeight(survey) + Math.max(1, lanes) * LANE[room] + bars * BARS[room];
}

function stripHeight({ faults }: Survey): number {
  return FAULT_ROW * Math.max(0, ...faults.map(({ row }) => row + 1));
}

type Rows = Pick<Sheet, 'half' | 'rows' | 'barScale'>;

/**
 * Divides the height left by the bars among the rows. The outer margins are smaller than the gaps.
 */
function rowsIn(plot: Box, seats: readonly Seat[], most: number): Rows {
  const tall = seats.map(({ bars }) => headroom(bars) * most);
  const needed = tall.reduce((sum, one) => sum + one, 0);
  const room = plot.bottom - plot.top;
  const scale = Math.min(1, (MOST_FOR_BARS * room) / Math.max(needed, 1));
  const shares = seats.map(gapShare);
  const gaps = shares.slice(1).reduce((sum, share) => sum + share, 0) + 2 * EDGE_SHARE;
  const gap = (room - needed * scale) / Math.max(gaps, 1);
  const half = Math.max(2, Math.min(8, gap * 0.14));
  let y = plot.top + EDGE_SHARE * gap;
  const rows = seats.map((seat, row): Row => {
    const above = isUnderneath(row, seats.length) ? 0 : (tall[row] ?? 0) * scale;
    y += (row === 0 ? 0 : (shares[row] ?? 1) * gap) + above;
    return { ...seat, row, y, half: seat.folded ? FOLDED : half, ceiling: y - above };
  });
  return { half, rows, barScale: most * scale };
}

/** Returns the relative gap above a row: the mean of its weight and its neighbour's. */
function gapShare(seat: Seat, row: number, seats: readonly Seat[]): number {
  return (shareOf(seat) + shareOf(seats[row - 1] ?? seat)) / 2;
}

/** Returns the space that a row needs, as a fraction of a lane. */
function shareOf({ folded, first }: Seat): number {
  return folded ? FOLDED_SHARE : first ? 1 : STRAND_SHARE;
}

/** No messages pass below the last row, so its bars go there. */
function isUnderneath(row: number, rows: number): boolean {
  return row > 0 && row === rows - 1;
}

function headroom(rows: number): number {
  return rows === 0 ? 0 : BAR_LIFT + rows * ROW_PITCH;
}

/** Returns the vertical extent of a bar at this stacking level. */
export function barBox(
  { barScale, rows }: Sheet,
  { row, y }: Row,
  storey: number,
): Pick<Box, 'top' | 'bottom'> {
  const near = (BAR_LIFT + storey * ROW_PITCH) * barScale;
  const far = near + BAR_HEIGHT * barScale;
  return isUnderneath(row, rows.length)
    ? { top: y + near, bottom: y + far }
    : { top: y - far, bottom: y - near };
}
