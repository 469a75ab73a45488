/** Relative heights of the gaps between rows. A gap between two ordinary lanes has weight 1. */
import { asPartition, separates } from '../../../sim-core/spec/spec.ts';
import type { Figure } from '../../model/figure/plan.ts';
import type { RowAssignment, RowSpec } from './rows.ts';
import { findWalls } from './partition-strips.ts';

const FOLDED_WEIGHT = 0.45;
/** The further rows of an unfolded node stay close to its first. */
const STRAND_WEIGHT = 0.75;
/** Factor for a gap that none of the figure's arrows crosses. */
const UNCROSSED = 0.6;
/** Factor for a gap with a partition's strip, where lost and held messages gather. */
const PARTITIONED = 1.5;
/** An unused lane gets little more than the least gap. */
const UNUSED_WEIGHT = 0.15;
/** The weight of each level of served requests. */
const REQUEST_WEIGHT = 0.3;
/** The number of levels that get that weight. */
const MAX_REQUESTS = 8;

/** Returns the weight of the gap above each row: the mean of the two rows' weights. */
export function weighGaps(
  { specs, rowByTrack }: RowAssignment,
  figure?: Figure | null,
): readonly number[] {
  const { links = [], partitions = [] } = figure ?? {};
  const names = new Map(specs.map(({ lane, name }) => [lane, name]));
  const strips = partitions.flatMap(({ wall }) =>
    findWalls(specs, (a, b) =>
      separates(asPartition(wall), names.get(a) ?? '', names.get(b) ?? ''),
    ),
  );
  const isCrossed = (row: number): boolean =>
    links.some(([from, to]) => (rowByTrack[from] ?? 0) < row !== (rowByTrack[to] ?? 0) < row);
  const firstUsed = specs.findIndex(({ isUnused }) => !isUnused);
  return specs.map((spec, row) => {
    if (spec.isUnused || (row > 0 && row === firstUsed)) return UNUSED_WEIGHT;
    // Requests lie below their row, but above the last row.
    const requests = (specs[row - 1]?.requests ?? 0) + (specs[row + 1] ? 0 : (spec.requests ?? 0));
    const weight =
      (rowWeight(spec) + rowWeight(specs[row - 1] ?? spec)) / 2 +
      REQUEST_WEIGHT * Math.min(requests, MAX_REQUESTS);
    if (strips.includes(row - 1)) return weight * PARTITIONED;
    return links.length === 0 || isCrossed(row) ? weight : weight * UNCROSSED;
  });
}

/** Returns the space that a row needs, as a fraction of a lane. */
export function rowWeight({ folded, first }: RowSpec): number {
  return folded ? FOLDED_WEIGHT : first ? 1 : STRAND_WEIGHT;
}
