/**
 * Readers of untrusted data. A reader returns its value without unknown fields, or throws.
 * They are not zod schemas, because every feature of zod that is used joins the page's first load.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Result } from '../../../../sim-core/base/result.ts';

export type Reader<T> = (value: unknown) => T;

/** One reader for each field, so that a new field cannot be forgotten. */
export type FieldReaders<T> = { readonly [Key in keyof Required<T>]: Reader<T[Key]> };

/** Deeper data would overflow the stack of code that walks it. */
export const MAX_DEPTH = 200;

export function check(condition: boolean, expected: string): asserts condition {
  if (!condition) throw new Error(`expected ${expected}`);
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return (
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    !ArrayBuffer.isView(value)
  );
}

/** Bounds the work of every later walk, even if the data has cycles, shared parts or holes. */
export function checkSize(data: unknown, maxBytes: number): void {
  let bytes = 0;
  const visit = (value: unknown, depth: number): void => {
    bytes += 16 + (typeof value === 'string' ? value.length : 0);
    if (ArrayBuffer.isView(value)) bytes += value.buffer.byteLength;
    check(bytes <= maxBytes, `at most ${maxBytes / 1e6} MB`);
    check(depth <= MAX_DEPTH, `at most ${MAX_DEPTH} levels of nesting`);
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return;
    const items = Array.isArray(value) ? value : Object.entries(value).flat();
    for (const item of items) visit(item, depth + 1);
  };
  visit(data, 0);
}

export function where<T>(isValid: (value: unknown) => boolean, expected: string): Reader<T> {
  return (value) => {
    check(isValid(value), expected);
    return value as T;
  };
}

export const text = where<string>((value) => typeof value === 'string', 'a string');
export const flag = where<boolean>((value) => typeof value === 'boolean', 'true or false');
export const number = where<number>(
  (value) => typeof value === 'number' && !Number.isNaN(value),
  'a number',
);
export const count = integer(0, Number.MAX_SAFE_INTEGER);

/** An id that a link may contain without escaping. */
export const word = where<string>(
  (value) => typeof value === 'string' && /^[\w-]{1,100}$/.test(value),
  'a word',
);

export function integer(min: number, max: number): Reader<number> {
  const isInRange = (value: number) => Number.isInteger(value) && value >= min && value <= max;
  return where((value) => isInRange(value as number), `a whole number from ${min} to ${max}`);
}

export function oneOf<const T>(...options: readonly T[]): Reader<T> {
  return where((value) => options.includes(value as T), options.map(String).join(' or '));
}

export function optional<T>(read: Reader<T>): Reader<T | undefined> {
  return (value) => (value === undefined ? value : read(value));
}

export function nullable<T>(read: Reader<T>): Reader<T | null> {
  return (value) => (value === null ? value : read(value));
}

export function listOf<T>(read: Reader<T>, maxLength = Infinity): Reader<T[]> {
  return (value) => {
    check(Array.isArray(value), 'a list');
    check(value.length <= maxLength, `at most ${maxLength} items`);
    return Array.from(value, (item) => read(item));
  };
}

export const texts = listOf(text);
export const counts = listOf(count);
export const emptyList = listOf(oneOf<never>(), 0);

export function recordOf<T>(read: Reader<T>): Reader<Record<string, T>> {
  return (value) => {
    check(isObject(value), 'an object');
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, read(one)]));
  };
}

export function object<T>(readers: FieldReaders<T>): Reader<T> {
  const entries = Object.entries<Reader<unknown>>(readers);
  return (value) => {
    check(isObject(value), 'an object');
    const fields = entries.map(([key, read]) => [key, readField(key, read, value[key])]);
    return Object.fromEntries(fields.filter(([, field]) => field !== undefined)) as T;
  };
}

function readField(key: string, read: Reader<unknown>, value: unknown): unknown {
  try {
    return read(value);
  } catch (error) {
    throw new Error(`${key}: ${(error as Error).message}`, { cause: error });
  }
}

/** Reads a union whose members differ in the field `tag`. */
export function union<T extends Record<Tag, string>, Tag extends string>(
  tag: Tag,
  members: { readonly [Name in T[Tag]]: FieldReaders<Omit<Extract<T, Record<Tag, Name>>, Tag>> },
): Reader<T> {
  const readName = oneOf(...(Object.keys(members) as T[Tag][]));
  return (value) => {
    check(isObject(value), 'an object');
    const name = readName(value[tag]);
    return { [tag]: name, ...object(members[name])(value) } as unknown as T;
  };
}

export function json(value: unknown): Json {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number') return value;
  return Array.isArray(value) ? listOf(json)(value) : recordOf(json)(value);
}

/** Turns one of the engine's parsers into a reader. */
export function parsedBy<T>(parse: (value: unknown) => Result<T>): Reader<T> {
  return (value) => {
    const parsed = parse(value);
    if (!parsed.ok) throw new Error(parsed.error);
    return parsed.value;
  };
}
