/** Trends: the numbers and the sizes in a node's data that keep rising, or keep falling. */
import { isObject } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';

export interface Trend {
  /** The change per step of the run. */
  readonly rate: number;
  /** How many of the samples have differed from the one before. */
  readonly changes: number;
}

export interface Sample {
  /** The number of the step. */
  readonly index: number;
  readonly values: ReadonlyMap<string, number>;
}

interface Point {
  readonly index: number;
  readonly value: number;
}

/** Rates that differ by less than this share are one rate, measured at other moments. */
const TOLERANCE = 0.05;

/** A clock reading is in microseconds, and the code keeps it in milliseconds. */
const UNITS = [1, 1000, 1 / 1000];

/** A string with one number, such as `page-7` or a packed bigint. A call's id has a `#`. */
const NUMBERED = /^([^\d#]*?)((?:^-)?\d{1,15})([^\d#]*)$/;

/** A drift needs this many samples at each end. */
const MIN_DRIFT_SAMPLES = 3;

/** Calls `see` with each value and its path, such as `.state.next.2`. */
export function visit(value: Json, path: string, see: (value: Json, path: string) => void): void {
  see(value, path);
  if (typeof value !== 'object' || value === null) return;
  for (const [key, part] of Object.entries(value)) visit(part, `${path}.${key}`, see);
}

/** Returns the numbers by their paths. */
export function listNumbers(data: Json): Map<string, number> {
  return measure(data, toNumber);
}

/** Returns the size of each list, object and string, by its path. */
export function listSizes(data: Json): Map<string, number> {
  return measure(data, (value) => {
    if (typeof value === 'string' || Array.isArray(value)) return value.length;
    return isObject(value) ? Object.keys(value).length : null;
  });
}

/** @param samples the oldest first */
export function findTrends(samples: readonly Sample[]): Map<string, Trend> {
  const courses = new Map<string, Point[]>();
  for (const { index, values } of samples) {
    for (const [path, value] of values) {
      const course = courses.get(path) ?? [];
      course.push({ index, value });
      courses.set(path, course);
    }
  }
  const trends = new Map<string, Trend>();
  for (const [path, course] of courses) {
    const signs = course.flatMap(({ value }, at) => {
      return Math.sign(value - (course[at - 1]?.value ?? value)) || [];
    });
    const first = course[0];
    const last = course.at(-1);
    if (!first || !last || (new Set(signs).size !== 1 && !isDrifting(course, first, last)))
      continue;
    const measured = (last.value - first.value) / (last.index - first.index);
    trends.set(path, { rate: matchRate(measured, trends), changes: signs.length });
  }
  return trends;
}

/** Returns the data as it would be after this many more steps of the run. */
export function extrapolate(data: Json, trends: ReadonlyMap<string, Trend>, steps: number): Json {
  return replace(data, '', (value, path) => {
    const number = toNumber(value);
    const trend = trends.get(path);
    if (number === null || !trend) return value;
    const shift = trend.rate * steps;
    if (typeof value === 'string')
      return value.replace(NUMBERED, (_, start, __, end) => {
        return `${start}${number + Math.round(shift)}${end}`;
      });
    return number + (Number.isInteger(number) ? Math.round(shift) : shift);
  });
}

/** Maps each value, the parts first. An object without a changed part stays the same object. */
export function replace(value: Json, path: string, map: (value: Json, path: string) => Json): Json {
  if (typeof value !== 'object' || value === null) return map(value, path);
  const before = Object.entries(value);
  const after = before.map(([key, part]) => [key, replace(part, `${path}.${key}`, map)] as const);
  if (after.every(([, part], at) => part === before[at]?.[1])) return map(value, path);
  return map(isObject(value) ? Object.fromEntries(after) : after.map(([, part]) => part), path);
}

/** True if a value that moves both ways, as a backlog does, has left its earlier range. */
function isDrifting(course: readonly Point[], first: Point, last: Point): boolean {
  const quarter = (last.index - first.index) / 4;
  const early = course.flatMap(({ index, value }) => (index <= first.index + quarter ? value : []));
  const late = course.flatMap(({ index, value }) => (index >= last.index - quarter ? value : []));
  if (Math.min(early.length, late.length) < MIN_DRIFT_SAMPLES) return false;
  const getRange = (values: readonly number[]) => Math.max(...values) - Math.min(...values);
  const gap = getRange([...early, ...late]) - getRange(early) - getRange(late);
  return gap > Math.max(getRange(early), getRange(late)) / 2 && first.value !== last.value;
}

/**
 * A sequence number and the last one that was seen must stay next to each other, however far they
 * are extrapolated. They therefore get exactly the same rate.
 */
function matchRate(rate: number, earlier: ReadonlyMap<string, Trend>): number {
  for (const trend of earlier.values()) {
    const unit = UNITS.find((one) => Math.abs(rate / (trend.rate * one) - 1) < TOLERANCE);
    if (unit !== undefined) return trend.rate * unit;
  }
  return rate;
}

function measure(data: Json, read: (value: Json) => number | null): Map<string, number> {
  const values = new Map<string, number>();
  visit(data, '', (value, path) => {
    const number = read(value);
    if (number !== null) values.set(path, number);
  });
  return values;
}

function toNumber(value: Json): number | null {
  const digits = typeof value === 'string' ? NUMBERED.exec(value)?.[2] : undefined;
  if (digits !== undefined) return Number(digits);
  return typeof value === 'number' ? value : null;
}
