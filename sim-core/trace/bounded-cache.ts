/**
 * Cache for values decoded from a trace. Each value is decoded once, so readers share one object.
 * The whole cache is cleared when its weight exceeds a limit, and values are then decoded again.
 */
export interface BoundedCache<T> {
  /** Returns the value with this number, decoding it on a cache miss. */
  (number: number): T;
}

/** Approximate number of list items, fields and characters that the cache holds. */
const MAX_WEIGHT = 1_000_000;

export function boundedCache<T>(
  read: (number: number) => T,
  weightOf: (value: T) => number,
): BoundedCache<T> {
  const cache = new Map<number, T>();
  let weight = 0;
  return (number) => {
    const found = cache.get(number);
    if (found !== undefined) return found;
    const value = read(number);
    weight += 1 + weightOf(value);
    if (weight > MAX_WEIGHT) {
      cache.clear();
      weight = 1 + weightOf(value);
    }
    cache.set(number, value);
    return value;
  };
}
