/**
 * Interval index. It makes the cost of a frame depend only on what is visible.
 *
 * Intervals are grouped into length classes, each twice as long as the previous one, and sorted by
 * start within a class. An interval that overlaps a window therefore starts at most one class
 * length before the window. If too many intervals overlap the window, only the longest are
 * returned.
 */
import { bisectLeft as before, bisectRight as after } from 'd3-array';

/** Binary searches: the number of sorted values below a value, and the number at or below it. */
export { before, after };

export interface Intervals {
  readonly starts: Float64Array;
  readonly ends: Float64Array;
  /** Counts the intervals that overlap the window. */
  count(from: number, until: number): number;
  /**
   * Returns up to `limit` intervals that overlap the window and are at least `minLength` long.
   * Prefers longer intervals, then earlier ones.
   */
  longest(window: Window, limit: number): number[];
}

interface Window {
  readonly from: number;
  readonly until: number;
  /** Shorter intervals are omitted. */
  readonly minLength?: number;
}

interface LengthClass {
  /** Maximum length of an interval in this class. */
  readonly length: number;
  readonly starts: Float64Array;
  readonly members: Uint32Array;
}

interface IntervalData {
  readonly starts: Float64Array;
  readonly ends: Float64Array;
  readonly classes: readonly LengthClass[];
}

/** Indexes intervals given by their starts and ends. An interval's id is its array index. */
export function indexIntervals(starts: Float64Array, ends: Float64Array): Intervals {
  const sortedStarts = starts.slice().sort();
  const sortedEnds = ends.slice().sort();
  const data = { starts, ends, classes: groupByLength(starts, ends) };
  let byLength: Uint32Array | null = null;
  const count = (from: number, until: number): number =>
    after(sortedStarts, until) - before(sortedEnds, from);
  return {
    starts,
    ends,
    count,
    longest(window, limit) {
      if (limit === 0) return [];
      const overlapCount = count(window.from, window.until);
      if (overlapCount <= limit) return findOverlapping(data, window);
      if (overlapCount * SPARSE_RATIO < starts.length)
        return pickLongest(data, findOverlapping(data, window), limit);
      byLength ??= sortByLength(starts, ends);
      return scanByLength(data, byLength, window, limit);
    },
  };
}

/** Returns a subset of the intervals, which keep their original ids. */
export function filterIntervals(
  all: Intervals,
  isIncluded: (member: number) => boolean,
): Intervals {
  return selectIntervals(all, listIds(all.starts).filter(isIncluded));
}

/** Returns the intervals with these ids, which they keep. */
export function selectIntervals(
  { starts, ends }: Intervals,
  members: ArrayLike<number>,
): Intervals {
  const own = indexIntervals(pick(starts, members), pick(ends, members));
  return {
    ...own,
    longest: (window, limit) => own.longest(window, limit).map((index) => members[index] ?? 0),
  };
}

/**
 * If under 1 in 12 intervals is visible, sorting the visible ones is faster than a scan by length.
 */
const SPARSE_RATIO = 12;

/** Looks up all intervals that overlap the window. Used when there are few. */
function findOverlapping(
  { starts, ends, classes }: IntervalData,
  { from, until, minLength = 0 }: Window,
): number[] {
  const found: number[] = [];
  for (const { length, starts: own, members } of classes) {
    if (length < minLength) continue;
    for (let i = before(own, from - length); i < own.length; i++) {
      const start = own[i] ?? 0;
      if (start > until) break;
      const member = members[i] ?? 0;
      const end = ends[member] ?? 0;
      if (end >= from && end - (starts[member] ?? 0) >= minLength) found.push(member);
    }
  }
  return found;
}

/** Scans from longest to shortest. This ends early when many intervals overlap the window. */
function scanByLength(
  { starts, ends }: IntervalData,
  order: Uint32Array,
  window: Window,
  limit: number,
) {
  const { from, until, minLength = 0 } = window;
  const found: number[] = [];
  for (const member of order) {
    const start = starts[member] ?? 0;
    const end = ends[member] ?? 0;
    if (found.length >= limit || end - start < minLength) break;
    if (start <= until && end >= from) found.push(member);
  }
  return found;
}

function pickLongest({ starts, ends }: IntervalData, members: number[], limit: number): number[] {
  const length = (member: number): number => (ends[member] ?? 0) - (starts[member] ?? 0);
  // Numbers sort many times faster without a comparator.
  const least = new Float64Array(members).map(length).sort().at(-limit) ?? 0;
  return members
    .filter((member) => length(member) >= least)
    .sort((a, b) => length(b) - length(a) || a - b)
    .slice(0, limit);
}

/**
 * Sorts ids by descending length. Packing length and id into one number sorts many times faster
 * than a comparator does. Lengths are compared to the microsecond, or as precisely as a double
 * allows.
 */
function sortByLength(starts: Float64Array, ends: Float64Array): Uint32Array {
  const lengths = ends.map((end, member) => end - (starts[member] ?? 0));
  const limit = lengths.reduce((a, b) => Math.max(a, b), 1);
  const precision = Math.min(1, MAX_LENGTH_KEY / limit);
  const size = Math.max(1, lengths.length);
  const keys = lengths.map((length, member) => {
    return Math.round((limit - length) * precision) * size + member;
  });
  return new Uint32Array(keys.sort().map((key) => key % size));
}

/** Largest length key. Multiplied by two million intervals, it is still exact in a double. */
const MAX_LENGTH_KEY = 2 ** 32;

/** Maximum number of length classes, enough for any length. */
const MAX_CLASSES = 64;

function groupByLength(starts: Float64Array, ends: Float64Array): LengthClass[] {
  const numbers = starts.map((start, member) => {
    return Math.min(MAX_CLASSES - 1, getLengthClass((ends[member] ?? start) - start));
  });
  const sizes = new Uint32Array(MAX_CLASSES);
  for (const number of numbers) sizes[number] = (sizes[number] ?? 0) + 1;
  const members = Array.from(sizes, (size) => new Uint32Array(size));
  const filled = new Uint32Array(MAX_CLASSES);
  for (const member of sortByStart(starts)) {
    const number = numbers[member] ?? 0;
    const index = filled[number] ?? 0;
    members[number]![index] = member;
    filled[number] = index + 1;
  }
  return members.flatMap((own, number) => {
    if (own.length === 0) return [];
    const ownStarts = pick(starts, own);
    return { length: 2 ** number, starts: ownStarts, members: own };
  });
}

function listIds({ length }: Float64Array): Uint32Array {
  return new Uint32Array(length).map((_, member) => member);
}

/** A typed array's `from` is several times slower, because it uses an iterator. */
function pick(values: Float64Array, members: ArrayLike<number>): Float64Array {
  return new Float64Array(members).map((member) => values[member] ?? 0);
}

/** Sorts ids by start time. They are usually sorted already. */
function sortByStart(starts: Float64Array): Uint32Array {
  const members = listIds(starts);
  if (starts.every((start, member) => member === 0 || (starts[member - 1] ?? 0) <= start)) {
    return members;
  }
  return members.sort((a, b) => (starts[a] ?? 0) - (starts[b] ?? 0) || a - b);
}

/** Returns 0 for lengths up to 1, 1 for lengths up to 2, 2 for lengths up to 4, and so on. */
function getLengthClass(length: number): number {
  return length <= 1 ? 0 : Math.ceil(Math.log2(length));
}

/** Adds to `counts` the number of sorted values between each edge and the next. */
export function addHistogram(
  counts: Uint32Array,
  values: Uint32Array,
  edges: ArrayLike<number>,
): void {
  let done = before(values, edges[0] ?? 0);
  for (let column = 0; column < counts.length; column++) {
    const next = seek(values, done, edges[column + 1] ?? 0);
    counts[column] = (counts[column] ?? 0) + next - done;
    done = next;
  }
}

/**
 * Galloping search: like `before`, for a result known to be at or after `start`. It runs for every
 * lane and pixel column, and the result is usually near. D3's bisection from `start` takes 3 to 15
 * times as long.
 */
export function seek(values: Uint32Array | Float64Array, start: number, value: number): number {
  let step = 1;
  let low = start;
  while (low + step < values.length && (values[low + step - 1] ?? 0) < value) {
    low += step;
    step *= 2;
  }
  let high = Math.min(values.length, low + step);
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((values[middle] ?? 0) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}
