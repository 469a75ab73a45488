/** Node names and addresses. Names are always ordered by UTF-16 code unit. */

/** A node name, such as `A` or `server`. It is unique within a run and contains no slash. */
export type NodeId = string;

/** A message destination: `node/part`. */
export type Address = string;

/** Compares by code unit. It ignores the locale, so the order is the same on every machine. */
export function compareNames(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

export function sortedByName<T extends { readonly name: string }>(items: readonly T[]): T[] {
  return [...items].sort((a, b) => compareNames(a.name, b.name));
}

export function address(node: NodeId, part: string): Address {
  return `${node}/${part}`;
}

/** Splits an address into node and part. Without a slash, the part is empty. */
export function parseAddress(to: Address): { readonly node: NodeId; readonly part: string } {
  const slash = to.indexOf('/');
  return slash < 0
    ? { node: to, part: '' }
    : { node: to.slice(0, slash), part: to.slice(slash + 1) };
}

/**
 * A map for hot lookups by a few recurring names. V8 compares the keys of an object by address, and
 * those of a `Map` by content. The table has no prototype, so any name is safe. Do not iterate it.
 */
export type NameTable<T> = Record<string, T | undefined>;

export function createNameTable<T>(entries: readonly (readonly [string, T])[] = []): NameTable<T> {
  const table = Object.create(null) as NameTable<T>;
  for (const [name, value] of entries) table[name] = value;
  return table;
}
