/** Tells a trend from a cycle, in the samples of one number. */
import { ERRATIC, type Course } from '../../conventions/courses.ts';

export interface Point {
  /** From 0 at the start of the second half to 1 at its end. */
  readonly time: number;
  readonly value: number;
}

/** A drift needs this many samples at each end. */
const MIN_DRIFT_SAMPLES = 3;

/** With fewer values, a number is a flag or a phase. */
const MANY_VALUES = 5;

/**
 * @param points the oldest first
 * @param cycle the longest cycle that the number would have gone through by now
 */
export function findCourse(points: readonly Point[], cycle: number): Course {
  const values = points.map(({ value }) => value);
  const first = points[0];
  const last = points.at(-1);
  if (first && last && (isMonotonic(values) || isDrifting(points, first, last))) {
    const span = last.time - first.time;
    // A trend that has only just begun may yet slow down.
    if (span < 1 / 2) return ERRATIC;
    const change = (last.value - first.value) / span;
    const start = first.value - change * first.time;
    const errors = points.map(({ time, value }) => Math.abs(start + change * time - value));
    const noise = (2 * Math.max(...errors)) / span + Math.abs(change) * 1e-6;
    return { low: first.value, high: first.value, change, noise };
  }
  const isVaried = new Set(values).size >= MANY_VALUES;
  if (isVaried && (getRange(values) > cycle || !values.every(Number.isInteger))) return ERRATIC;
  return { low: Math.min(...values), high: Math.max(...values), change: 0, noise: 0 };
}

/** Lists the direction of each change. */
export function listMoves(values: readonly number[]): number[] {
  return values.flatMap((value, at) => Math.sign(value - (values[at - 1] ?? value)) || []);
}

function isMonotonic(values: readonly number[]): boolean {
  return new Set(listMoves(values)).size === 1;
}

/** True if a value that moves both ways, as a backlog does, has left its earlier range. */
function isDrifting(points: readonly Point[], first: Point, last: Point): boolean {
  const quarter = (last.time - first.time) / 4;
  const early = points.flatMap(({ time, value }) => (time <= first.time + quarter ? value : []));
  const late = points.flatMap(({ time, value }) => (time >= last.time - quarter ? value : []));
  if (Math.min(early.length, late.length) < MIN_DRIFT_SAMPLES) return false;
  const gap = getRange([...early, ...late]) - getRange(early) - getRange(late);
  return gap > Math.max(getRange(early), getRange(late)) / 2 && first.value !== last.value;
}

function getRange(values: readonly number[]): number {
  return Math.max(...values) - Math.min(...values);
}
