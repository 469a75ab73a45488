/** Reads the values that `values.ts` has stored. */
import type { Json } from '../base/json.ts';
import { boundedCache } from './bounded-cache.ts';
import type { TraceData } from './columns.ts';
import type { ReadText } from './texts.ts';

/** The number of a canonical JSON text. */
export const SCALAR = 0;
/** A row of item references. */
export const LIST = 1;
/** A row of references to lists or trees, whose items are concatenated. */
export const TREE = 2;
/** Two lists: the keys in order, and their values. */
export const OBJECT = 3;

export type List = readonly Json[];

/** Returns a reader for values by reference. Values are frozen because all readers share them. */
export function openValues(
  { values }: Pick<TraceData, 'values'>,
  text: ReadText,
): (ref: number) => Json {
  const inRow = (ref: number) =>
    values.refs.subarray(values.starts[ref >> 2], values.starts[(ref >> 2) + 1]);
  const read = boundedCache(make, estimateSize);
  function make(ref: number): Json {
    if ((ref & 3) === SCALAR) return JSON.parse(text(ref >> 2)) as Json;
    const parts = Array.from(inRow(ref), read);
    if ((ref & 3) === LIST) return Object.freeze(parts);
    if ((ref & 3) === TREE) return Object.freeze((parts as List[]).flat());
    const [keys, fields] = parts as [readonly string[], List];
    return Object.freeze(Object.fromEntries(keys.map((key, i) => [key, fields[i] ?? null])));
  }
  return read;
}

function estimateSize(value: Json): number {
  return Array.isArray(value) ? value.length : 1;
}
