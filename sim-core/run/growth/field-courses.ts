/** Follows each number in the samples of a state or a message, and files it by its names. */
import { ERRATIC, type FieldCourse } from '../../conventions/courses.ts';
import { isObject } from '../../base/text/fields.ts';
import { getOrAdd } from '../../base/get-or-add.ts';
import type { Json } from '../../base/json.ts';
import { formatKey, isOwnKey, ITEMS, LITERAL, MAP, SET } from '../../conventions/packed.ts';
import { findCourse, listMoves, type Point } from './course.ts';

export interface Sample {
  readonly time: number;
  readonly data: Json;
}

interface NodeRhythm {
  /** See `findCourse`. */
  readonly cycle: number;
  /** Infinity if it is not known. */
  countChanges(field: string): number;
  /** True if luck may take this field further than it has been. */
  isLoose(field: string): boolean;
}

interface Place {
  readonly path: string;
  /** The path without its indexes and keys. */
  readonly shape: string;
  /** The fields that contain the value, the outermost first. */
  readonly names: readonly string[];
  /** True for an item of the last of those fields. */
  readonly isItem: boolean;
  /** True for a number in a text, such as a node's name. */
  readonly isText?: boolean;
}

interface Series extends Place {
  readonly kind: FieldCourse['kind'];
  readonly points: Point[];
}

interface Entry {
  readonly key: Json;
  readonly item: Json;
  /** False for an item of a list, a set or a map. */
  readonly isField: boolean;
}

/** A size has a trend if it has changed this often. A name grows once, from `job-9` to `job-10`. */
const MIN_SIZE_CHANGES = 3;

/** A text with this many values, apart from its last number, may be a cursor or a hash. */
const MANY_WORDS = 12;

/** Only the end of a longer text is followed. */
const MAX_TEXT = 200;

export class FieldCourses {
  readonly byName = new Map<string, FieldCourse[]>();
  hasShrinkingData = false;

  /** @param samples the oldest first */
  add(roots: readonly string[], samples: readonly Sample[], node: NodeRhythm): void {
    const all = new Map<string, Series>();
    const words = new Map<string, { place: Place; texts: string[] }>();
    for (const { time, data } of samples) {
      const root = { path: '', shape: '', names: roots, isItem: false };
      this.visit(data, root, (place, kind, value) => {
        if (typeof value === 'string')
          return void getOrAdd(words, place.path, () => ({ place, texts: [] })).texts.push(value);
        const create = (): Series => ({ ...place, kind, points: [] });
        getOrAdd(all, `${kind} ${place.path}`, create).points.push({ time, value });
      });
    }
    for (const { place, texts } of words.values())
      if (isWandering(texts)) this.file(place, { ...ERRATIC, kind: 'value' });
    const isLasting = ({ path, shape, points }: Series) =>
      path === shape || points.length === samples.length;
    const passing = [...all.values()].filter((one) => !isLasting(one));
    const shapes = Map.groupBy(passing, ({ kind, shape }) => `${kind} ${shape}`);
    const lasting = [...all.values()].filter(isLasting);
    for (const series of [...lasting, ...[...shapes.values()].flatMap(listExtremes)])
      this.file(series, this.follow(series, node));
  }

  private follow(
    { kind, names, isText, points }: Series,
    node: NodeRhythm,
  ): Omit<FieldCourse, 'isInside'> {
    let course = findCourse(points, node.cycle);
    const values = points.map(({ value }) => value);
    if (kind === 'size' && listMoves(values).length < MIN_SIZE_CHANGES)
      course = { low: Math.min(...values), high: Math.max(...values), change: 0, noise: 0 };
    this.hasShrinkingData ||= kind === 'size' && course.change < 0;
    const name = names.at(-1) ?? '';
    const isLoose = course.low < course.high && !isText && node.isLoose(name);
    const steps = course.change === 0 ? Infinity : Math.min(node.cycle, node.countChanges(name));
    return { ...course, kind, isLoose, steps };
  }

  private file({ names, isItem }: Place, course: Omit<FieldCourse, 'isInside'>): void {
    for (const [at, name] of names.entries())
      this.byName.get(name)?.push({ ...course, isInside: isItem || at < names.length - 1 });
  }

  private visit(
    value: Json,
    place: Place,
    see: (place: Place, kind: Series['kind'], value: number | string) => void,
  ): void {
    for (const name of place.names) getOrAdd(this.byName, name, () => []);
    const number = toNumber(value);
    if (number !== null) see({ ...place, isText: typeof value === 'string' }, 'value', number);
    if (typeof value === 'string')
      see(place, 'value', value.slice(-MAX_TEXT).replace(/\d+(?=\D*$)/, ''));
    if (typeof value === 'string') see({ ...place, isText: true }, 'size', value.length);
    if (typeof value !== 'object' || value === null || LITERAL in value) return;
    const entries = listEntries(value);
    see(place, 'size', entries.length);
    for (const { key, item, isField } of entries) {
      const path = `${place.path}.${typeof key === 'string' ? key : JSON.stringify(key)}`;
      const keyNumber = Array.isArray(value) ? null : toNumber(key);
      const shape = `${place.shape}.${isField && keyNumber === null ? key : '#'}`;
      if (keyNumber !== null)
        see({ ...place, path, shape, isText: typeof key === 'string' }, 'key', keyNumber);
      const names = isField ? [...place.names, String(key)] : place.names;
      this.visit(item, { path, shape, names, isItem: !isField }, see);
    }
  }
}

/** True if a text has many values, or has ended with one that it did not have before. */
function isWandering(texts: readonly string[]): boolean {
  const runs = texts.filter((text, at) => text !== texts[at - 1]);
  const isNew = runs.length > 1 && runs.indexOf(runs.at(-1) ?? '') === runs.length - 1;
  return isNew || new Set(runs).size >= MANY_WORDS;
}

/** Entries that come and go are followed by their least and their greatest number. */
function listExtremes(group: readonly Series[]): Series[] {
  const all = group.flatMap(({ points }) => points).sort((a, b) => a.time - b.time);
  const times = [...Map.groupBy(all, ({ time }) => time)];
  return group.slice(0, 1).flatMap((series) =>
    [Math.min, Math.max].map((pick) => ({
      ...series,
      points: times.map(([time, points]) => ({
        time,
        value: points.map(({ value }) => value).reduce((a, b) => pick(a, b)),
      })),
    })),
  );
}

function listEntries(value: Json & object): Entry[] {
  if (!isObject(value)) return value.map((item, key) => ({ key, item, isField: false }));
  return Object.entries(value).flatMap(([tag, part]): Entry | Entry[] => {
    if (isOwnKey(tag)) return { key: formatKey(tag), item: part, isField: true };
    if (!Array.isArray(part) || ![SET, MAP, ITEMS].includes(tag)) return [];
    return part.map((one: Json, index) => {
      const pair = tag === MAP && Array.isArray(one) ? one : [tag === SET ? one : index, one];
      return { key: pair[0] ?? null, item: pair[1] ?? null, isField: false };
    });
  });
}

/** Of a text such as `page-7`, returns the last number. */
function toNumber(value: Json): number | null {
  if (isObject(value)) return toNumber(value[LITERAL] ?? null);
  if (typeof value !== 'string') return typeof value === 'number' ? value : null;
  const digits = /(?:^-)?\d{1,15}(?=\D*$)/.exec(value.slice(-MAX_TEXT))?.[0];
  return digits === undefined ? null : Number(digits);
}
