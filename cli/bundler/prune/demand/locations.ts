/** A set of locations, each an object and a key. A variable is an object with only `ANY`. */
import { ANY } from './demand.ts';

export class Locations {
  readonly #keys = new Map<object, Set<string>>();

  get size(): number {
    return this.#keys.size;
  }

  has(object: object): boolean {
    return this.#keys.has(object);
  }

  add(object: object, key: string = ANY): void {
    this.#keys.set(object, (this.#keys.get(object) ?? new Set<string>()).add(key));
  }

  addAll(other: Locations, isIncluded: (object: object) => boolean = () => true): void {
    for (const [object, keys] of other.#keys)
      if (isIncluded(object)) for (const key of keys) this.add(object, key);
  }

  overlaps(other: Locations): boolean {
    if (other.size < this.size) return other.overlaps(this);
    for (const [object, keys] of this.#keys) {
      const others = other.#keys.get(object);
      if (others === undefined) continue;
      if (keys.has(ANY) || others.has(ANY) || [...keys].some((key) => others.has(key))) return true;
    }
    return false;
  }
}
