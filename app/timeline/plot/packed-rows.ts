/**
 * The rows of a compared run that is short of height. Each gap gets only what it needs. The bars
 * shrink before the lanes come closer than a fair distance.
 */
import { range, sum } from 'd3-array';
import type { Box } from '../../model/canvas/geometry.ts';
import { fitHalf, FOLDED, hasBarsBelow, LANE, measureBars, type RowLayout } from './row-layout.ts';
import type { RowSpec } from './rows.ts';

interface Packing {
  /** The least distance between two lanes. */
  readonly pitch: number;
  readonly barScale: number;
}

export const PACKINGS = {
  /** The bars hold their labels. */
  labelled: { pitch: LANE.fair, barScale: 0.72 },
  /** The last packing whose lanes are a fair distance apart. */
  thin: { pitch: LANE.fair, barScale: 0.4 },
  /** Any closer, and a step's disc would touch the next lane's. */
  closest: { pitch: 20, barScale: 0.3 },
} as const satisfies Record<string, Packing>;

/** From the roomiest to the closest. */
const CANDIDATES: readonly Packing[] = [
  ...range(72, 39, -2).map((percent) => ({ pitch: LANE.fair, barScale: percent / 100 })),
  ...range(35, 27, -1).map((pitch) => ({ pitch, barScale: 0.4 })),
  ...range(28, 19, -1).map((pitch) => ({ pitch, barScale: 0.3 })),
];

/** The least distance between the top level of bars and the lane above it. */
const CLEARANCE = 24;
/** Room beside an outer lane, at a scale of 1, unless the lanes are too close. */
const MARGIN = 34;
/** A step's disc fits into this margin. */
const MIN_MARGIN = 12;
/** The outer margins get no more of the spare height than this. */
const MAX_EDGE = 6;
const FOLDED_PITCH = 18;

/** Returns the distance above each row, and then the one below the last. */
function listDistances(specs: readonly RowSpec[], { pitch, barScale }: Packing): number[] {
  const getBars = (row: number, isBelow: boolean): number =>
    hasBarsBelow(row, specs.length) === isBelow ? measureBars(specs[row]?.bars ?? 0) : 0;
  const getMargin = (bars: number) =>
    Math.max(MIN_MARGIN + barScale * bars, pitch < LANE.fair ? 0 : barScale * MARGIN);
  const gaps = specs.slice(1).map(({ folded }, above) => {
    const least = folded || specs[above]!.folded ? Math.min(pitch, FOLDED_PITCH) : pitch;
    return Math.max(least, barScale * getBars(above + 1, false) + Math.min(least, CLEARANCE));
  });
  return [getMargin(getBars(0, false)), ...gaps, getMargin(getBars(specs.length - 1, true))];
}

export function measurePackedRows(specs: readonly RowSpec[], packing: Packing): number {
  return Math.ceil(sum(listDistances(specs, packing)));
}

/** @param weights the share of the spare height that goes above each row */
export function packRows(
  { top, bottom }: Box,
  specs: readonly RowSpec[],
  weights: readonly number[],
): RowLayout {
  const packing =
    CANDIDATES.find((one) => measurePackedRows(specs, one) <= bottom - top) ?? CANDIDATES.at(-1)!;
  const { pitch, barScale } = packing;
  const distances = listDistances(specs, packing);
  const spare = Math.max(0, bottom - top - sum(distances));
  const edge = Math.min(MAX_EDGE, spare / (specs.length + 1));
  const share = (spare - 2 * edge) / Math.max(1, sum(weights.slice(1)));
  const half = fitHalf(pitch + share * Math.min(1, ...weights.slice(1)));
  let y = top + edge;
  const rows = specs.map((spec, row) => {
    y += distances[row]! + (row === 0 ? 0 : share * weights[row]!);
    const above = hasBarsBelow(row, specs.length) ? 0 : measureBars(spec.bars) * barScale;
    const place = { row, y, ceiling: y - above - half, floor: y, isOffscreen: false };
    return { ...spec, ...place, half: spec.folded ? FOLDED : half };
  });
  return { half, rows, barScale, stacksUp: false, overflow: 0, partitionCaption: null };
}
