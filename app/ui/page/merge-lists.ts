/** Three-way merges of lists. `merge.ts` explains the three sides. */
import { isSameData, mergeValues } from './merge.ts';

export interface ListRules<T> {
  keyOf(item: T): string | number;
  /** Resolves the conflict when both sides changed or added an item. */
  resolve(base: T | undefined, mine: T, theirs: T): T;
}

/**
 * Merges lists by key. An item that one side deleted is dropped, unless the other side changed it.
 */
export function mergeLists<T>(
  base: readonly T[],
  mine: readonly T[],
  theirs: readonly T[],
  { keyOf, resolve }: ListRules<T>,
): readonly T[] {
  const index = (list: readonly T[]) => new Map(list.map((item) => [keyOf(item), item]));
  const inBase = index(base);
  const inMine = index(mine);
  const inTheirs = index(theirs);
  const keys = mergeOrder([...inBase.keys()], [...inMine.keys()], [...inTheirs.keys()]);
  return keys.flatMap((key) => {
    const old = inBase.get(key);
    const my = inMine.get(key);
    const their = inTheirs.get(key);
    const merged = mergeValues(old, my, their, () => {
      return my === undefined || their === undefined ? (my ?? their) : resolve(old, my, their);
    });
    return merged === undefined ? [] : [merged];
  });
}

/**
 * Returns the keys in the order of `theirs`, or of `mine` if it moved an item. A key that only the
 * other list has is inserted before its successor in that list.
 */
function mergeOrder<Key>(base: Key[], mine: Key[], theirs: Key[]): Key[] {
  const common = (list: Key[], other: Key[]) => list.filter((key) => other.includes(key));
  const hasMoved = !isSameData(common(mine, base), common(base, mine));
  const [order, other] = hasMoved ? [[...mine], theirs] : [[...theirs], mine];
  let position = order.length;
  for (const key of other.toReversed()) {
    if (order.includes(key)) position = order.indexOf(key);
    else order.splice(position, 0, key);
  }
  return order;
}
