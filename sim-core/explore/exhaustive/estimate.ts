/**
 * Estimate of the total number of states, from the completed depths. The number of states per depth
 * forms a bell curve: the growth factor between depths falls roughly evenly until no states are
 * left. This is only an extrapolation, and even an infinite search gets an estimate.
 */
import { getItem } from '../../base/checked.ts';
import { sum } from '../../base/lists.ts';

/** Number of depths over which the growth factor is averaged, because single depths fluctuate. */
const SPAN = 3;

/** Maximum number of depths to extrapolate. */
const MAX_DEPTHS = 200;

/** An estimate above this multiple of the states found so far has rarely been accurate. */
const MAX_RATIO = 30;

/** Returns null while the growth is not slowing down. */
export function estimateStates(widths: readonly number[]): number | null {
  const last = widths.length - 1;
  if (last < 2 * SPAN) return null;
  const sumTo = (depth: number) => sum(widths.slice(depth - SPAN + 1, depth + 1));
  const factorAt = (depth: number) => sumTo(depth) / sumTo(depth - 1);
  const fall = (factorAt(last - SPAN) - factorAt(last)) / SPAN;
  let factor = factorAt(last) - Math.max(0, fall);
  // The factor falls more slowly towards the end.
  const decay = Math.max(0, fall) / factorAt(last - SPAN);
  let width = getItem(widths, last);
  let states = sum(widths);
  for (let depth = 0; depth < MAX_DEPTHS; depth++) {
    factor *= 1 - decay;
    width *= factor;
    if (width < 1) return states > MAX_RATIO * sum(widths) ? null : Math.round(states);
    states += width;
  }
  return null;
}
