/** List operations for hot paths. */

/** Like the method of arrays, which takes about ten times as long in V8. */
export function flatMap<T, U>(items: readonly T[], expand: (item: T) => readonly U[]): U[] {
  const all: U[] = [];
  for (const item of items) for (const one of expand(item)) all.push(one);
  return all;
}
