/** The queries of a run, with their durations and dependencies. */
import type { Range } from '../../base/integers.ts';

export type Query = {
  /** Database time for this query, without its dependencies. */
  readonly takes: Takes;
  /** Queries whose results this query reads, in order. */
  readonly needs: readonly string[];
};

/** A range of durations in microseconds. */
type Takes = { readonly low: number; readonly high: number };

export type Queries = { readonly [query: string]: Query };

export function query(takes: Range, ...needs: readonly string[]): Query {
  const { low, high } = takes;
  return { takes: { low, high }, needs };
}

export function takesOf(queries: Queries, name: string): Takes {
  return queries[name]?.takes ?? { low: 0, high: 0 };
}

export function together(one: Takes, other: Takes): Takes {
  return { low: one.low + other.low, high: one.high + other.high };
}

/**
 * Returns the query's transitive dependencies, deepest first and each once, followed by the query
 * itself.
 */
export function withDependencies(queries: Queries, name: string): readonly string[] {
  const found: string[] = [];
  const visit = (one: string, above: readonly string[]): void => {
    // Stops at a dependency cycle, which could never start. `findCycle` rejects such queries.
    if (above.includes(one) || found.includes(one)) return;
    for (const need of queries[one]?.needs ?? []) visit(need, [...above, one]);
    found.push(one);
  };
  visit(name, []);
  return found;
}

/** Returns the queries of a dependency cycle in order, or null if there is none. */
export function circleIn(queries: Queries): readonly string[] | null {
  const free = new Set<string>();
  const visit = (one: string, above: readonly string[]): readonly string[] | null => {
    const place = above.indexOf(one);
    if (place >= 0) return above.slice(place);
    if (free.has(one)) return null;
    for (const need of queries[one]?.needs ?? []) {
      const circle = visit(need, [...above, one]);
      if (circle) return circle;
    }
    free.add(one);
    return null;
  };
  for (const name of Object.keys(queries)) {
    const circle = visit(name, []);
    if (circle) return circle;
  }
  return null;
}
