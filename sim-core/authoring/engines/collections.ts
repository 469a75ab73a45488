/** The standard methods of sets and maps that QuickJS has and older browsers lack. */

type Items = Set<unknown>;

interface SetLike {
  readonly size: number;
  has(item: unknown): boolean;
  keys(): Iterator<unknown>;
}

function toSetLike(other: SetLike) {
  const { size, has, keys } = other;
  if (Number.isNaN(+size) || typeof has !== 'function' || typeof keys !== 'function')
    throw new TypeError('The argument should be a set or a map');
  if (size < 0) throw new RangeError('The size of a set cannot be negative');
  return {
    size,
    has: (item: unknown): boolean => has.call(other, item),
    list: (): unknown[] => [...{ [Symbol.iterator]: () => keys.call(other) }],
  };
}

export const SET_METHODS = {
  union(this: Items, other: SetLike): Items {
    return new Set([...this, ...toSetLike(other).list()]);
  },
  intersection(this: Items, other: SetLike): Items {
    const { size, has, list } = toSetLike(other);
    // The smaller set gives the order.
    return new Set(this.size <= size ? [...this].filter(has) : list().filter(this.has, this));
  },
  difference(this: Items, other: SetLike): Items {
    const { has } = toSetLike(other);
    return new Set([...this].filter((item) => !has(item)));
  },
  symmetricDifference(this: Items, other: SetLike): Items {
    const result = new Set(this);
    for (const item of toSetLike(other).list()) result[this.has(item) ? 'delete' : 'add'](item);
    return result;
  },
  isSubsetOf(this: Items, other: SetLike): boolean {
    const { size, has } = toSetLike(other);
    return this.size <= size && [...this].every(has);
  },
  isSupersetOf(this: Items, other: SetLike): boolean {
    const { size, list } = toSetLike(other);
    return this.size >= size && list().every(this.has, this);
  },
  isDisjointFrom(this: Items, other: SetLike): boolean {
    return ![...this].some(toSetLike(other).has);
  },
};

type GetKey = (item: unknown, index: number) => unknown;

export function groupInMap(items: Iterable<unknown>, getKey: GetKey): Map<unknown, unknown[]> {
  const groups = new Map<unknown, unknown[]>();
  let index = 0;
  for (const item of items) {
    const key = getKey(item, index++);
    groups.set(key, groups.get(key) ?? []);
    groups.get(key)?.push(item);
  }
  return groups;
}

export function groupInObject(items: Iterable<unknown>, getKey: GetKey): object {
  const groups: Record<PropertyKey, unknown[]> = Object.create(null);
  let index = 0;
  for (const item of items) (groups[getKey(item, index++) as PropertyKey] ??= []).push(item);
  return groups;
}
