/**
 * Checked reads. An index that must exist throws if it does not, instead of becoming a default.
 *
 * The functions differ only in type. V8 optimises a read for the kinds of array that it has seen
 * there, and one function for all kinds would be slow for every caller.
 */

/** Reads from an ordinary array, outside hot loops. */
export function getItem<Item extends {}>(list: readonly Item[], index: number): Item {
  return list[index] ?? outOfRange(index, list.length);
}

export function getInt(list: Int32Array, index: number): number {
  return list[index] ?? outOfRange(index, list.length);
}

export function getUint(
  list: Uint8Array | Uint16Array | Uint32Array | Float64Array,
  index: number,
): number {
  return list[index] ?? outOfRange(index, list.length);
}

export function outOfRange(index: number, length: number): never {
  throw new Error(`Broken invariant: no index ${index} in a list of ${length}`);
}
