/** The queries of a run, with their durations and dependencies. */
import type { Range } from '../../../../sim-core/base/random/integers.ts';

export type Query = {
  /** Database time for this query, without its dependencies. */
  readonly takes: DurationRange;
  /** Queries whose results this query reads, in order. */
  readonly needs: readonly string[];
};

/** A range of durations in microseconds. */
type DurationRange = { readonly low: number; readonly high: number };

export type Queries = { readonly [query: string]: Query };

export function query(takes: Range, ...needs: readonly string[]): Query {
  const { low, high } = takes;
  return { takes: { low, high }, needs };
}

export function getDuration(queries: Queries, name: string): DurationRange {
  return queries[name]?.takes ?? { low: 0, high: 0 };
}

export function addDurations(one: DurationRange, other: DurationRange): DurationRange {
  return { low: one.low + other.low, high: one.high + other.high };
}

/**
 * Returns the query's transitive dependencies, deepest first and each once, followed by the query
 * itself.
 */
export function withDependencies(queries: Queries, name: string): readonly string[] {
  const found: string[] = [];
  const visit = (one: string, path: readonly string[]): void => {
    // Stops at a dependency cycle, which could never start. `findCycle` rejects such queries.
    if (path.includes(one) || found.includes(one)) return;
    for (const need of queries[one]?.needs ?? []) visit(need, [...path, one]);
    found.push(one);
  };
  visit(name, []);
  return found;
}

/** Returns the queries of a dependency cycle in order, or null if there is none. */
export function findCycle(queries: Queries): readonly string[] | null {
  const acyclic = new Set<string>();
  const visit = (one: string, path: readonly string[]): readonly string[] | null => {
    const index = path.indexOf(one);
    if (index >= 0) return path.slice(index);
    if (acyclic.has(one)) return null;
    for (const need of queries[one]?.needs ?? []) {
      const cycle = visit(need, [...path, one]);
      if (cycle) return cycle;
    }
    acyclic.add(one);
    return null;
  };
  for (const name of Object.keys(queries)) {
    const cycle = visit(name, []);
    if (cycle) return cycle;
  }
  return null;
}
