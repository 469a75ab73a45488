/**
 * Monitor state as JSON. Maps and sets become objects, which discards their insertion order. This
 * also works when nodes are renamed, because the model checker sorts the keys again.
 */
import { bag, type Json } from '../base/json.ts';
import type { Judgement } from './claim.ts';
import { findStateMethod } from './deprecated-fields.ts';

type Key = string | number;

/** JSON, maps and sets of it, and objects with a `state()` method. */
export type Keepable =
  | Json
  | undefined
  | ReadonlySet<Key>
  | ReadonlyMap<Key, Keepable>
  | readonly Keepable[]
  | { state(): Json }
  | { readonly [field: string]: Keepable };

export function asData(value: Keepable): Json {
  if (typeof value !== 'object' || value === null) return value ?? null;
  if (Array.isArray(value)) return value.map(asData);
  if (value instanceof Set) return Object.fromEntries([...value].map((key) => [key, true]));
  const readState = findStateMethod(value as { state?(): Json });
  if (readState) return readState();
  const entries: [Key, Keepable][] = value instanceof Map ? [...value] : Object.entries(value);
  return Object.fromEntries(entries.map(([key, one]) => [key, asData(one)]));
}

/** State of a monitor whose first judgement is final. After that, only the outcome matters. */
export function keptUntil(found: Judgement | null, value: Keepable): Json {
  return found ? found.outcome : asData(value);
}

/** Maps each value to its relevant part, and drops the entries for which that is undefined. */
export function byKey<K extends Key, Value>(
  map: ReadonlyMap<K, Value>,
  matters: (value: Value, key: K) => Keepable,
): Keepable {
  const entries = [...map].map(([key, value]) => [key, matters(value, key)] as const);
  return new Map(entries.filter(([, kept]) => kept !== undefined));
}

/** Returns the keys of a map whose values are irrelevant. @public */
export function keysOf(map: ReadonlyMap<Key, unknown>): Keepable {
  return new Set(map.keys());
}

/** Converts a list to a multiset: the count of each value, keyed by its canonical text. */
export function inAnyOrder(values: Iterable<Keepable>): Json {
  return bag([...values].map(asData));
}
