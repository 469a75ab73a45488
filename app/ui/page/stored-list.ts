/** Parts of a `StoredValue` that holds a list in JSON. */
import type { Json } from '../../../sim-core/base/json.ts';
import type { StorageFormat } from './storage.ts';

/** A list with an item that this version cannot read is unreadable as a whole. */
export function toListFormat<T>(
  isItem: (item: Json) => boolean,
): Pick<StorageFormat<readonly T[]>, 'empty' | 'parse' | 'serialise'> {
  return {
    empty: () => [],
    parse(text) {
      const read: unknown = JSON.parse(text);
      return Array.isArray(read) && read.every(isItem) ? read : undefined;
    },
    serialise: (items) => JSON.stringify(items),
  };
}

/** Returns a random id, so that two tabs never give their items the same one. */
export function createId(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join('-');
}
