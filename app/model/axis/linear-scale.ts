/**
 * Invertible linear scales. They give the same numbers as D3's `scaleLinear`, which would add its
 * colour and number formatting to the first load.
 */
import { bisectRight } from 'd3-array';

export interface LinearScale {
  (value: number): number;
  readonly invert: (value: number) => number;
}

/** The scale is linear between successive points, and extrapolates beyond the ends. */
export function createLinearScale(
  domain: readonly number[],
  range: readonly number[],
): LinearScale {
  const invert = (value: number): number => convert(value, range, domain);
  return Object.assign((value: number): number => convert(value, domain, range), { invert });
}

/** Unlike `interpolate`, this is exact at both ends of a segment, and allows empty segments. */
function convert(value: number, from: readonly number[], to: readonly number[]): number {
  const next = bisectRight(from, value, 1, from.length - 1);
  const start = from[next - 1] ?? 0;
  const length = (from[next] ?? 0) - start;
  const fraction = length === 0 ? 0.5 : (value - start) / length;
  return (to[next - 1] ?? 0) * (1 - fraction) + (to[next] ?? 0) * fraction;
}
