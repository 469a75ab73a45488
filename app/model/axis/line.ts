/**
 * A piecewise linear function whose breakpoints increase in both coordinates. A run has one
 * breakpoint per event. D3's scale creates functions for every segment, which takes four seconds
 * for a million events.
 */
import { bisectRight } from 'd3-array';

export interface PiecewiseLine {
  readonly x: Float64Array;
  readonly y: Float64Array;
}

/** Interpolates y at the given x, and extrapolates beyond the ends. */
export function interpolate(x: Float64Array, y: Float64Array, value: number): number {
  const next = bisectRight(x, value, 1, x.length - 1);
  const x0 = x[next - 1] ?? 0;
  const y0 = y[next - 1] ?? 0;
  const x1 = x[next] ?? 0;
  const y1 = y[next] ?? 0;
  return y0 + ((value - x0) * (y1 - y0)) / (x1 - x0);
}

/**
 * Extends the line by its own length on both sides, at its mean slope. The margin around a run is
 * then equally wide on every axis, so a view that includes the margin survives a change of axis.
 */
export function addMargins({ x, y }: PiecewiseLine): PiecewiseLine {
  return { x: padValues(x), y: padValues(y) };
}

function padValues(values: Float64Array): Float64Array {
  const last = Math.max(1, values.at(-1) ?? 0);
  const padded = new Float64Array(values.length + 2);
  padded.set([-last]);
  padded.set(values, 1);
  padded.set([2 * last], values.length + 1);
  return padded;
}
