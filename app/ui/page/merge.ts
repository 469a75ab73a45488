/**
 * Three-way merges of plain data. `mine` and `theirs` were both derived from `base`, and the result
 * has the changes of both. To undo one change, pass the value after it as `base` and the value
 * before it as `mine`.
 */

export interface ListRules<T> {
  keyOf(item: T): string | number;
  /** Resolves the conflict when both sides changed or added an item. */
  resolve(base: T | undefined, mine: T, theirs: T): T;
}

export function isSameData(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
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
  const [inBase, inMine, inTheirs] = [index(base), index(mine), index(theirs)];
  const keys = mergeOrder([...inBase.keys()], [...inMine.keys()], [...inTheirs.keys()]);
  return keys.flatMap((key) => {
    const [old, my, their] = [inBase.get(key), inMine.get(key), inTheirs.get(key)];
    const merged = mergeValues(old, my, their, () => {
      return my === undefined || their === undefined ? (my ?? their) : resolve(old, my, their);
    });
    return merged === undefined ? [] : [merged];
  });
}

/** Merges field by field. `resolve` chooses the value of a field that both sides changed. */
export function mergeFields<T extends object>(
  base: Partial<T>,
  mine: T,
  theirs: T,
  resolve: (name: keyof T) => unknown = (name) => mine[name],
): T {
  // The names come from two values of type T, so the merged object is also a T.
  const names = Object.keys({ ...theirs, ...mine }) as (keyof T)[];
  const fields = names.map((name) => {
    return [name, mergeValues<unknown>(base[name], mine[name], theirs[name], () => resolve(name))];
  });
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined)) as T;
}

/**
 * Applies both sides' edits. Where the edits overlap, the result has the version from `theirs`,
 * then the one from `mine`.
 */
export function mergeText(base: string, mine: string, theirs: string): string {
  return mergeValues(base, mine, theirs, () => {
    const [my, their] = [findEdit(base, mine), findEdit(base, theirs)];
    const [first, second] = my.from < their.from ? [my, their] : [their, my];
    if (first.from < second.from && first.to <= second.from) {
      const between = base.slice(first.to, second.from);
      return base.slice(0, first.from) + first.text + between + second.text + base.slice(second.to);
    }
    const after = base.length - Math.max(my.to, their.to);
    const versions = [theirs, mine].map((text) => text.slice(first.from, text.length - after));
    const middle = versions.filter((text) => text !== '').join(' ');
    return base.slice(0, first.from) + middle + base.slice(base.length - after);
  });
}

function mergeValues<T>(base: T, mine: T, theirs: T, resolve: () => T): T {
  if (isSameData(mine, base) || isSameData(mine, theirs)) return theirs;
  return isSameData(theirs, base) ? mine : resolve();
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

/** The range of `base` that was replaced, and its replacement. */
interface TextEdit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/**
 * Finds the range of `base` that was edited. The range covers whole words, so that a merge never
 * mixes the letters of two words.
 */
function findEdit(base: string, edited: string): TextEdit {
  const splitWords = (text: string) => text.match(/\s+|\S+/g) ?? [];
  const [old, now] = [splitWords(base), splitWords(edited)];
  const shorter = Math.min(old.length, now.length);
  let [head, tail] = [0, 0];
  while (head < shorter && old[head] === now[head]) head++;
  while (head + tail < shorter && old.at(-1 - tail) === now.at(-1 - tail)) tail++;
  return {
    from: old.slice(0, head).join('').length,
    to: old.slice(0, old.length - tail).join('').length,
    text: now.slice(head, now.length - tail).join(''),
  };
}
