/**
 * Monitor state as JSON. Maps and sets become objects, which discards their insertion order. This
 * also works when nodes are renamed, because the model checker sorts the keys again.
 */
import { toMultiset, type Json } from '../../base/json.ts';
import type { Judgement } from './claim.ts';
import { findStateMethod } from './state-method.ts';

type Key = string | number;

/** JSON values, maps and sets of such values, and objects with a `state()` method. */
export type MonitorState =
  | Json
  | undefined
  | ReadonlySet<Key>
  | ReadonlyMap<Key, MonitorState>
  | readonly MonitorState[]
  | { state(): Json }
  | { readonly [field: string]: MonitorState };

export function serializeState(value: MonitorState): Json {
  if (typeof value !== 'object' || value === null) return value ?? null;
  if (Array.isArray(value)) return value.map(serializeState);
  const fields: Record<Key, Json> = {};
  if (value instanceof Map) {
    for (const [key, one] of value) setField(fields, key, serializeState(one));
  } else if (value instanceof Set) {
    for (const key of value) setField(fields, key, true);
  } else {
    const readState = findStateMethod(value as { state?(): Json });
    if (readState) return readState();
    // Maps, sets and lists have been handled.
    const record = value as { readonly [field: string]: MonitorState };
    for (const key of Object.keys(record)) setField(fields, key, serializeState(record[key]));
  }
  return fields;
}

/** An assignment to `__proto__` would not create a field. */
function setField(fields: Record<Key, Json>, key: Key, value: Json): void {
  if (key === '__proto__') Object.defineProperty(fields, key, { value, enumerable: true });
  else fields[key] = value;
}

/** State of a monitor whose first judgement is final. After that, only the outcome matters. */
export function stateUntilDecided(judgement: Judgement | null, value: MonitorState): Json {
  return judgement ? judgement.outcome : serializeState(value);
}

/** Projects each value, and drops the entries whose projection is undefined. */
export function projectMap<K extends Key, Value>(
  map: ReadonlyMap<K, Value>,
  project: (value: Value, key: K) => MonitorState,
): MonitorState {
  const projected = new Map<K, MonitorState>();
  for (const [key, value] of map) {
    const one = project(value, key);
    if (one !== undefined) projected.set(key, one);
  }
  return projected;
}

/** Returns the keys of a map whose values are irrelevant. */
export function toKeySet(map: ReadonlyMap<Key, unknown>): MonitorState {
  return new Set(map.keys());
}

/** Converts a list to a multiset: the count of each value, keyed by its canonical text. */
export function countValues(values: Iterable<MonitorState>): Json {
  return toMultiset([...values].map(serializeState));
}
