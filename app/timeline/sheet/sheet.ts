/**
 * Where rows and times are on the sheet. Four spaces, and a name says which one it is in:
 *
 *   time    microseconds of the run       `at`, `from`, `until`
 *   lane    the number of a node          `lane`
 *   row     0 for the uppermost, 1 ...    `row`
 *   css px  what the pointer speaks       `x`, `y`
 *
 * Device pixels exist only where the canvas is.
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
  readonly plot: Box;
  readonly view: TimeView;
  readonly pace: Pace;
  /**
   * The times of all that is in sight. An event can be in sight although its time is not, where
   * what happened at one instant is side by side.
   */
  readonly seen: TimeView;
  /** In microseconds: what is shorter is narrower than a pixel, everywhere on the sheet. */
  readonly pixel: number;
  /** Half the height of a row's band, where it is not folded. */
  readonly half: number;
  /** From the top. A node that is hidden has none, one that is unfolded several. */
  readonly rows: readonly Row[];
  /** Nodes that are not in the picture. */
  readonly hidden: readonly number[];
  /** How much of their height bars keep: less than 1 where lanes are crowded. */
  readonly squeeze: number;
  /** The radius of an event's dot. */
  readonly dot: number;
  /** The top of the strip of faults, above the lanes. */
  readonly strip: number;
  /** Where the run stops to ask how it goes on; null: it goes on to its end. */
  readonly stop: number | null;
  readonly axis: number | null;
  readonly minimap: Box | null;
  x(at: number): number;
  at(x: number): number;
  /** Where an event is along the sheet: what happens at one instant may have places of its own. */
  xOf(event: number): number;
  /** The row that an event is in; null for one of a hidden node, or of the network as a whole. */
  rowOf(event: number): Row | null;
  /** The row of an event's other end. */
  peerRowOf(event: number): Row | null;
  /** All rows of a node, from the top. */
  rowsOf(lane: number): readonly Row[];
}

export interface Row extends Seat {
  readonly row: number;
  /** Its middle. */
  readonly y: number;
  /** Half the height of its band. */
  readonly half: number;
  /** The least y above it that its bars leave free. The last row has its bars below it. */
  readonly ceiling: number;
}

/** `whole` has names, axis and minimap; `bare` is the picture alone. */
export type Furniture = 'whole' | 'bare';

export interface SheetOptions {
  readonly width: number;
  readonly height: number;
  readonly view: TimeView;
  readonly furniture: Furniture;
  /** Room for the names at the left. */
  readonly gutter: number;
  /** None: every lane, in the order of the run. */
  readonly arrangement?: Arrangement | null;
  /** None: physical time. */
  readonly axis?: Axis;
  /** None: that of the run alone. */
  readonly pace?: Pace | null;
  /** How far the sheet is scrolled: pinned rows stay at the top. */
  readonly scrolled?: number;
  /** The run stops to ask how it goes on. */
  readonly asks?: boolean;
}

const BAR_HEIGHT = 22;
/** From a lane's middle to the lower edge of its lowest bar. */
const BAR_LIFT = 17;
const ROW_PITCH = BAR_HEIGHT + 4;

/**
 * Under the lanes: verdicts in two rows of words or in one, the axis with its figures, the minimap.
 */
const VERDICT_ROWS = 38;
const VERDICT_ROW = 22;
const FIGURES = 24;
const MINIMAP = 22;
const EDGE = 8;

/** What happened to the network, above the lanes: a row as high as a line of words. */
export const FAULT_ROW = 18;

/** What a lane takes where there is room, and where it is enough to see that it is there. */
const LANE = { fair: 36, least: 26 } as const;
/** What bars keep of their height in either case. */
const BARS = { fair: 0.8, least: 0.5 } as const;

/** Room above the first and below the last lane, in gaps between lanes. */
const EDGE_SHARE = 0.32;
/** Of a folded lane: half the height of its line, and the room that it needs, in lanes. */
const FOLDED = 1.5;
const FOLDED_SHARE = 0.45;
/** What is not the first row of an unfolded node keeps near it. */
const STRAND_SHARE = 0.75;
/** Bars may take this share of the height: the rest is for messages. */
const MOST_FOR_BARS = 0.5;

export function sheetOf(survey: Survey, options: SheetOptions): Sheet {
  const { width, height, view, furniture, gutter, arrangement = null, scrolled = 0 } = options;
  const pace = options.pace ?? paceOf(survey.trace, options.axis ?? 'physical');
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
  const { rows, half, squeeze } = rowsIn(plot, seating.seats, whole ? 1 : 0.5);
  const inSight = keepPinned(rows, scrolled);
  const scale = scaleOf(survey, pace, view, plot);
  return {
    width,
    height,
    plot,
    view,
    pace,
    half,
    squeeze,
    ...scale,
    rows: inSight.filter((row) => row !== null),
    ...finderOf(survey, seating, inSight),
    hidden: seating.hidden,
    dot: whole ? 3 : 2,
    strip: EDGE,
    stop: options.asks ? scale.x(survey.trace.ends) : null,
    axis: whole ? Math.floor(plot.bottom + foot.verdicts) + 0.5 : null,
    minimap: foot.minimap > 0 ? minimap : null,
  };
}

type Scale = Pick<Sheet, 'x' | 'at' | 'xOf' | 'seen' | 'pixel'>;

function scaleOf({ trace }: Survey, pace: Pace, view: TimeView, { left, right }: Box): Scale {
  const [start, end] = [pace.shown(view.from), pace.shown(view.until)];
  const scale = (right - left) / (end - start);
  const [first, beyond] = [pace.first(start), pace.first(end)];
  const seen = {
    from: first < trace.length ? Math.min(view.from, trace.at(first)) : view.from,
    until: beyond > 0 ? Math.max(view.until, trace.at(beyond - 1)) : view.until,
  };
  return {
    x: (at) => left + (pace.shown(at) - start) * scale,
    at: (x) => pace.at(start + (x - left) / scale),
    xOf: (event) => left + (pace.place(event) - start) * scale,
    seen,
    pixel: pace.axis === 'physical' ? 1 / scale : 0,
  };
}

type Finder = Pick<Sheet, 'rowOf' | 'peerRowOf' | 'rowsOf'>;

/** @param rows by seat; null for what is not in sight */
function finderOf(
  { trace, trackOf }: Survey,
  { seatOf }: Seating,
  rows: readonly (Row | null)[],
): Finder {
  const { place, peer } = trace.data;
  const rowAt = (one: number | undefined): Row | null =>
    rows[seatOf[trackOf[one ?? 0] ?? -1] ?? -1] ?? null;
  return {
    rowOf: (event) => rowAt(place[event]),
    peerRowOf: (event) => rowAt(peer[event]),
    rowsOf: (lane) => rows.filter((row) => row !== null).filter((row) => row.lane === lane),
  };
}

/** Pinned rows stay at the top, and what has been scrolled under them is out of sight. */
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

/** The height that shows these lanes and the axis at all. With less the sheet scrolls. */
export function leastHeight(survey: Survey, arrangement: Arrangement | null = null): number {
  const { seats } = seatingOf(survey, arrangement);
  return lanesHeight(survey, seats, 'least') + VERDICT_ROW + FIGURES + 2 * EDGE;
}

interface Foot {
  readonly verdicts: number;
  readonly minimap: number;
  readonly height: number;
}

/** A low sheet does without the minimap, and then without the second row of verdicts' names. */
function footOf(survey: Survey, { height, furniture }: SheetOptions, { seats }: Seating): Foot {
  if (furniture === 'bare') return { verdicts: 0, minimap: 0, height: 0 };
  const fair = lanesHeight(survey, seats, 'fair') + VERDICT_ROWS + FIGURES + 2 * EDGE;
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

type Rows = Pick<Sheet, 'half' | 'rows' | 'squeeze'>;

/** Rows share what their bars leave; above the first and below the last there is less. */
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
  return { half, rows, squeeze: most * scale };
}

/** The gap above a seat, in gaps between lanes: half of it is its own, half its neighbour's. */
function gapShare(seat: Seat, row: number, seats: readonly Seat[]): number {
  return (shareOf(seat) + shareOf(seats[row - 1] ?? seat)) / 2;
}

/** The room that a seat needs, in lanes. */
function shareOf({ folded, first }: Seat): number {
  return folded ? FOLDED_SHARE : first ? 1 : STRAND_SHARE;
}

/** Nothing passes under the last row, so there is room for its bars. */
function isUnderneath(row: number, rows: number): boolean {
  return row > 0 && row === rows - 1;
}

function headroom(rows: number): number {
  return rows === 0 ? 0 : BAR_LIFT + rows * ROW_PITCH;
}

/** The box of a bar in this storey beside its row. */
export function barBox(
  { squeeze, rows }: Sheet,
  { row, y }: Row,
  storey: number,
): Pick<Box, 'top' | 'bottom'> {
  const near = (BAR_LIFT + storey * ROW_PITCH) * squeeze;
  const far = near + BAR_HEIGHT * squeeze;
  return isUnderneath(row, rows.length)
    ? { top: y + near, bottom: y + far }
    : { top: y - far, bottom: y - near };
}
