/** Memoization. With a `WeakMap` as the cache, a value lives as long as its key. */

interface Kept<Key, Value> {
  get(key: Key): Value | undefined;
  set(key: Key, value: Value): unknown;
}

/** Returns the cached value for a key, and computes it on the first call. */
export function once<Key, Value>(known: Kept<Key, Value>, key: Key, find: () => Value): Value {
  const before = known.get(key);
  if (before !== undefined) return before;
  const found = find();
  known.set(key, found);
  return found;
}
