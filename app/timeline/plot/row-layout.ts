/** The vertical layout of a plot: where its rows and their bars are, in CSS pixels. */
import { sum } from 'd3-array';
import type { Box } from '../../model/canvas/geometry.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import { rowWeight } from './gaps.ts';
import type { RowSpec } from './rows.ts';
import { measureStack } from './stack.ts';

export interface Row extends RowSpec {
  readonly row: number;
  /** The y of the row's centre. */
  readonly y: number;
  /** Half the height of a box on the row: a call, a role or a value. */
  readonly half: number;
  /** Top of the space that the row and its bars occupy. The last row has its bars below it. */
  readonly ceiling: number;
  /** Bottom of the bars that hang below the row. */
  readonly floor: number;
  /** True if the row and its bars are scrolled out of the plot area. */
  readonly isOffscreen: boolean;
}

export interface RowLayout {
  /** Half the height of a box on an unfolded row. */
  readonly half: number;
  /** Rows from top to bottom. A hidden node has none, and an unfolded node has several. */
  readonly rows: readonly Row[];
  /** Scale factor for the heights of stacked bars. Less than 1 when lanes are crowded. */
  readonly barScale: number;
  /** True in a recording, where even the last row stacks its bars upwards. */
  readonly stacksUp: boolean;
  /** Height of a recording's rows that does not fit into the area. They scroll by this much. */
  readonly overflow: number;
  /** The y of the line that describes a recording's partitions. */
  readonly partitionCaption: number | null;
}

const BAR_HEIGHT = 24;
const ROW_PITCH = BAR_HEIGHT + 3;
/** Half the height of the slimmest box that holds a text. */
export const TEXT_HALF = 8;

/** Height of a row of network faults above the lanes: one line of text. */
export const FAULT_ROW = 18;

/** Height of a lane: with room for a figure's labels, otherwise preferred, and at least. */
export const LANE = { labelled: 50, fair: 36, least: 26 } as const;
/** Scale factor for bars at each of these heights. */
const BARS = { labelled: 1, fair: 0.8, least: 0.5 } as const;

/** Scale factor for a recording's bars, unless each row has `SPARE` pixels to spare. */
const COMPACT_BARS = 18 / BAR_HEIGHT;
const SPARE = 8;
const GROUP_BAR = 12;

/** Space above the first lane and below the last, as a fraction of the gap between lanes. */
const EDGE_FRACTION = 0.32;
/** That space, if the lanes can spare it. It holds a step's number and caption. */
const CAPTION_EDGE = 34;
/** Half the height of a folded lane's line. */
export const FOLDED = 1.5;
/** Across a wider gap, every message would be steep. */
const MAX_GAP = 250;
/** Maximum fraction of the height for bars. The rest is for messages. */
const MAX_BAR_FRACTION = 0.5;

/** Keeps pinned rows at the top and hides the rows that are scrolled behind them. */
export function keepPinned(rows: readonly Row[], scrolled: number): readonly (Row | null)[] {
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

export function scrollRow(row: Row, by: number, area: Box): Row {
  const isOffscreen = row.floor - by < -row.half || row.ceiling - by > area.bottom + LANE.least;
  return { ...moveRow(row, -by), isOffscreen };
}

export function lanesHeight(
  traceIndex: TraceIndex,
  specs: readonly RowSpec[],
  space: keyof typeof LANE,
): number {
  const bars = specs.reduce((total, spec) => total + measureBars(spec.bars), 0);
  const lanes = specs.reduce((total, spec) => total + rowWeight(spec), 0);
  return stripHeight(traceIndex) + Math.max(1, lanes) * LANE[space] + bars * BARS[space];
}

export function stripHeight({ faults }: TraceIndex): number {
  return FAULT_ROW * Math.max(0, ...faults.map(({ row }) => row + 1));
}

/** Returns the height of a recording's rows with compact bars. */
export function measureCompactStack(traceIndex: TraceIndex, specs: readonly RowSpec[]): number {
  return measureStack(traceIndex, specs, ROW_PITCH * COMPACT_BARS).height;
}

/** Positions a recording's rows. Each gets an equal share of the spare height. */
export function stackRows(traceIndex: TraceIndex, area: Box, specs: readonly RowSpec[]): RowLayout {
  const space = area.bottom - area.top;
  const isRoomy = measureStack(traceIndex, specs, ROW_PITCH).height + SPARE * specs.length <= space;
  const barScale = isRoomy ? 1 : COMPACT_BARS;
  const { extents, height } = measureStack(traceIndex, specs, ROW_PITCH * barScale);
  const share = Math.min(MAX_GAP, Math.max(0, space - height) / specs.length);
  const half = (BAR_HEIGHT * barScale) / 2;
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
    stacksUp: true,
    overflow: Math.max(0, height - space),
    partitionCaption,
  };
}

/**
 * Positions the rows in the height that the bars do not need. The outer margins are smaller than
 * the gaps.
 */
export function positionRows(
  area: Box,
  specs: readonly RowSpec[],
  weights: readonly number[],
  maxScale: number,
): RowLayout {
  const barHeights = specs.map(({ bars }) => measureBars(bars) * maxScale);
  const needed = sum(barHeights);
  const space = area.bottom - area.top;
  const scale = Math.min(1, (MAX_BAR_FRACTION * space) / Math.max(needed, 1));
  const free = space - needed * scale;
  const gaps = sum(weights.slice(1));
  const spare = (free - (specs.length - 1) * LANE.labelled) / 2;
  const edge = Math.max(
    (free * EDGE_FRACTION) / (Math.max(gaps, specs.length - 1) + 2 * EDGE_FRACTION),
    Math.min(CAPTION_EDGE, spare),
  );
  const gap = Math.min(gaps > 0 ? (free - 2 * edge) / gaps : free, MAX_GAP);
  const getAbove = (row: number): number =>
    hasBarsBelow(row, specs.length) ? 0 : (barHeights[row] ?? 0) * scale;
  const distances = widenNarrowGaps(
    specs.slice(1).map((spec, index) => {
      const row = index + 1;
      const isThin = [spec, specs[index]!].some(({ folded, isUnused }) => folded && !isUnused);
      const bars = getAbove(row);
      return { bars, distance: (weights[row] ?? 1) * gap + bars, least: isThin ? 0 : LANE.fair };
    }),
  );
  const between = distances.filter((_, row) => !specs[row]!.folded && !specs[row + 1]!.folded);
  const half = Math.min(Math.floor(edge), fitHalf(Math.min(...between)));
  let y = area.top + (free - gap * gaps) / 2;
  const rows = specs.map((spec, row): Row => {
    const above = getAbove(row);
    y += distances[row - 1] ?? above;
    const place = { row, y, ceiling: y - above - half, floor: y, isOffscreen: false };
    return { ...spec, ...place, half: spec.folded ? FOLDED : half };
  });
  const barScale = maxScale * scale;
  return { half, rows, barScale, stacksUp: false, overflow: 0, partitionCaption: null };
}

/** Returns half the height of the boxes on lanes that are this far apart. Arrows need the rest. */
export function fitHalf(pitch: number): number {
  return Math.min(BAR_HEIGHT / 2, Math.max(TEXT_HALF, pitch * 0.2), pitch * 0.42);
}

interface RowDistance {
  readonly distance: number;
  readonly least: number;
  /** The part of the distance that bars take. */
  readonly bars: number;
}

/** Room between a bar and the lane above it. */
const BAR_CLEARANCE = 26;

/** Gives each gap its least distance, as far as the wider gaps can spare the height. */
function widenNarrowGaps(gaps: readonly RowDistance[]): number[] {
  const lacks = gaps.map(({ distance, least }) => Math.max(0, least - distance));
  const spares = gaps.map(({ distance, least, bars }) => {
    return least === 0 ? 0 : Math.max(0, distance - Math.max(least, bars + BAR_CLEARANCE));
  });
  const lack = sum(lacks);
  const spare = sum(spares);
  const moved = Math.min(lack, spare);
  return gaps.map(({ distance }, index) => {
    if (moved === 0) return distance;
    return distance + (lacks[index]! * moved) / lack - (spares[index]! * moved) / spare;
  });
}

/** No messages pass below the last row, so its bars go there. */
export function hasBarsBelow(row: number, rows: number): boolean {
  return row > 0 && row === rows - 1;
}

/** Returns the height that concurrent calls add to a row. The first level lies on the lane. */
export function measureBars(levels: number): number {
  return Math.max(0, levels - 1) * ROW_PITCH;
}

/** Returns the stacking level of an operation's bar on its row. */
export function getBarLevel(traceIndex: TraceIndex, { strand }: Row, operation: number): number {
  return (strand === null ? traceIndex.rows : traceIndex.rowsInTrack)[operation] ?? 0;
}

/** Returns the vertical extent of a bar at this stacking level. */
export function barBox(
  { barScale, stacksUp, half, rows }: RowLayout,
  { row, y, members, bars }: Row,
  level: number,
): Pick<Box, 'top' | 'bottom'> {
  // The bars of a folded group overlap, so they are too slim to hold a label.
  if (members.length > 1) return { top: y - GROUP_BAR / 2, bottom: y + GROUP_BAR / 2 };
  const own = bars > 1 ? Math.min(half, (BAR_HEIGHT * barScale) / 2) : half;
  const side = !stacksUp && hasBarsBelow(row, rows.length) ? 1 : -1;
  const middle = y + side * level * 2 * own * (ROW_PITCH / BAR_HEIGHT);
  return { top: middle - own, bottom: middle + own };
}
