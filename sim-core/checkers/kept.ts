/**
 * What a monitor has kept, as data. Maps and sets become objects, so the order in which they were
 * filled is gone. That holds under other names of nodes as well: a search sorts keys anew.
 */
import { bag, type Json } from '../base/json.ts';
import type { Judgement } from './claim.ts';

type Key = string | number;

/** Data; maps and sets of it; and what can say itself what it has kept. */
export type Keepable =
  | Json
  | undefined
  | ReadonlySet<Key>
  | ReadonlyMap<Key, Keepable>
  | readonly Keepable[]
  | { kept(): Json }
  | { readonly [field: string]: Keepable };

export function asData(value: Keepable): Json {
  if (typeof value !== 'object' || value === null) return value ?? null;
  if (Array.isArray(value)) return value.map(asData);
  if (value instanceof Set) return Object.fromEntries([...value].map((key) => [key, true]));
  if (saysItself(value)) return value.kept();
  const entries: [Key, Keepable][] = value instanceof Map ? [...value] : Object.entries(value);
  return Object.fromEntries(entries.map(([key, one]) => [key, asData(one)]));
}

/** Of a monitor whose first judgement stands: once there is one, nothing else matters. */
export function keptUntil(found: Judgement | null, value: Keepable): Json {
  return found ? found.outcome : asData(value);
}

/** A map with only what matters of each value; without those of which that is undefined. */
export function byKey<K extends Key, Value>(
  map: ReadonlyMap<K, Value>,
  matters: (value: Value, key: K) => Keepable,
): Keepable {
  const entries = [...map].map(([key, value]) => [key, matters(value, key)] as const);
  return new Map(entries.filter(([, kept]) => kept !== undefined));
}

/** A map of which only the keys matter. @public */
export function keysOf(map: ReadonlyMap<Key, unknown>): Keepable {
  return new Set(map.keys());
}

/** A list whose order does not matter: how often each value is in it, by its text. */
export function inAnyOrder(values: Iterable<Keepable>): Json {
  return bag([...values].map(asData));
}

function saysItself(value: object): value is { kept(): Json } {
  return 'kept' in value && typeof value.kept === 'function';
}
