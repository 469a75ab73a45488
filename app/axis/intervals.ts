/**
 * Stretches of time, kept so that a frame pays for what it shows. They are sorted into classes by
 * length, each twice as long as the one before, and by start within a class: what touches a window
 * starts at most one class length before it. Where too many touch it, the longest stand for them.
 */
import { bisectLeft as before, bisectRight as after } from 'd3-array';

/** How many of these ascending numbers are less than a value, and how many are no greater. */
export { before, after };

export interface Intervals {
  readonly starts: Float64Array;
  readonly ends: Float64Array;
  /** How many touch the window. */
  count(from: number, until: number): number;
  /**
   * Of those that touch the window and are no shorter than `least`, at most `most`: the longest,
   * and of equally long ones the first.
   */
  longest(window: Window, most: number): number[];
}

interface Window {
  readonly from: number;
  readonly until: number;
  /** Shorter ones are left out. */
  readonly least?: number;
}

interface Class {
  /** The longest that can be in it. */
  readonly length: number;
  readonly starts: Float64Array;
  readonly members: Uint32Array;
}

interface Kept {
  readonly starts: Float64Array;
  readonly ends: Float64Array;
  readonly classes: readonly Class[];
}

/** Prepares intervals given by their starts and ends; one is named by its index. */
export function intervalsOf(starts: Float64Array, ends: Float64Array): Intervals {
  const sortedStarts = starts.slice().sort();
  const sortedEnds = ends.slice().sort();
  const kept = { starts, ends, classes: classesOf(starts, ends) };
  let byLength: Uint32Array | null = null;
  const count = (from: number, until: number): number =>
    after(sortedStarts, until) - before(sortedEnds, from);
  return {
    starts,
    ends,
    count,
    longest(window, most) {
      const touching = count(window.from, window.until);
      if (touching <= most) return allOf(kept, window);
      if (touching * RARE < starts.length) return pickOf(kept, allOf(kept, window), most);
      byLength ??= longestFirst(starts, ends);
      return firstOf(kept, byLength, window, most);
    },
  };
}

/** Some of the intervals, under the names that they have among all. */
export function subsetOf(
  { starts, ends }: Intervals,
  isOf: (member: number) => boolean,
): Intervals {
  const members = Uint32Array.from(starts.keys()).filter(isOf);
  const own = intervalsOf(
    Float64Array.from(members, (member) => starts[member] ?? 0),
    Float64Array.from(members, (member) => ends[member] ?? 0),
  );
  return {
    ...own,
    longest: (window, most) => own.longest(window, most).map((place) => members[place] ?? 0),
  };
}

/** Where but one of so many is in sight, those in sight are fewer than those that are longer. */
const RARE = 12;

/** Few touch the window: they are looked up. */
function allOf({ starts, ends, classes }: Kept, { from, until, least = 0 }: Window): number[] {
  const found: number[] = [];
  for (const { length, starts: own, members } of classes) {
    if (length < least) continue;
    for (let i = before(own, from - length); i < own.length; i++) {
      const start = own[i] ?? 0;
      if (start > until) break;
      const member = members[i] ?? 0;
      const end = ends[member] ?? 0;
      if (end >= from && end - (starts[member] ?? 0) >= least) found.push(member);
    }
  }
  return found;
}

/** Many touch the window: going by length, enough of them are soon met. */
function firstOf({ starts, ends }: Kept, order: Uint32Array, window: Window, most: number) {
  const { from, until, least = 0 } = window;
  const found: number[] = [];
  for (const member of order) {
    const [start = 0, end = 0] = [starts[member], ends[member]];
    if (found.length >= most || end - start < least) break;
    if (start <= until && end >= from) found.push(member);
  }
  return found;
}

function pickOf({ starts, ends }: Kept, members: number[], most: number): number[] {
  const length = (member: number): number => (ends[member] ?? 0) - (starts[member] ?? 0);
  return members.sort((a, b) => length(b) - length(a) || a - b).slice(0, most);
}

/**
 * Numbers made of both, length and member, sort many times as fast as a function that compares
 * would. Lengths are whole microseconds, or told apart as far as a double has bits for them.
 */
function longestFirst(starts: Float64Array, ends: Float64Array): Uint32Array {
  const lengths = ends.map((end, member) => end - (starts[member] ?? 0));
  const most = lengths.reduce((a, b) => Math.max(a, b), 1);
  const fine = Math.min(1, FINEST / most);
  const size = Math.max(1, lengths.length);
  const keys = lengths.map((length, member) => {
    return Math.round((most - length) * fine) * size + member;
  });
  return Uint32Array.from(keys.sort(), (key) => key % size);
}

/** Two million intervals times this is a whole number that a double holds. */
const FINEST = 2 ** 32;

/** There is a class for every length that a double can have, so many at most. */
const CLASSES = 64;

function classesOf(starts: Float64Array, ends: Float64Array): Class[] {
  const numbers = Uint8Array.from(starts, (start, member) => {
    return Math.min(CLASSES - 1, classOf((ends[member] ?? start) - start));
  });
  const sizes = new Uint32Array(CLASSES);
  for (const number of numbers) sizes[number] = (sizes[number] ?? 0) + 1;
  const members = Array.from(sizes, (size) => new Uint32Array(size));
  const filled = new Uint32Array(CLASSES);
  for (const member of byStart(starts)) {
    const number = numbers[member] ?? 0;
    const place = filled[number] ?? 0;
    members[number]![place] = member;
    filled[number] = place + 1;
  }
  return members.flatMap((own, number) => {
    if (own.length === 0) return [];
    const ownStarts = Float64Array.from(own, (member) => starts[member] ?? 0);
    return { length: 2 ** number, starts: ownStarts, members: own };
  });
}

/** Most often they are in that order already. */
function byStart(starts: Float64Array): Uint32Array {
  const members = Uint32Array.from(starts, (_start, member) => member);
  if (starts.every((start, member) => member === 0 || (starts[member - 1] ?? 0) <= start)) {
    return members;
  }
  return members.sort((a, b) => (starts[a] ?? 0) - (starts[b] ?? 0) || a - b);
}

/** 0 for lengths up to 1, 1 up to 2, 2 up to 4 ... */
function classOf(length: number): number {
  return length <= 1 ? 0 : Math.ceil(Math.log2(length));
}

/** Adds to the counts how many of these ascending values are from each edge up to the next. */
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
 * As `before`, for a place known to be at or after `start`. Asked of every lane for every column of
 * pixels, near ones are found in few steps: D3's search from there takes 3 to 15 times as long.
 */
function seek(values: Uint32Array, start: number, value: number): number {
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
