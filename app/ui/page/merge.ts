/**
 * Three-way merges of plain data. `mine` and `theirs` were both derived from `base`, and the result
 * has the changes of both. To undo one change, pass the value after it as `base` and the value
 * before it as `mine`.
 */

export function isSameData(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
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

export function mergeValues<T>(base: T, mine: T, theirs: T, resolve: () => T): T {
  if (isSameData(mine, base) || isSameData(mine, theirs)) return theirs;
  return isSameData(theirs, base) ? mine : resolve();
}
