/** Stands in for `Map.prototype.getOrInsertComputed`, which Firefox ESR lacks. */
export function getOrAdd<Key, Value>(map: Map<Key, Value>, key: Key, create: () => Value): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
