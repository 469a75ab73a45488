/** Comparison of the model checker with its reference search, which memoizes no step. */
import { searchStates } from '../explore/exhaustive/search.ts';
import type { SearchOptions } from '../reports/search.ts';
import type { MinimalModel } from '../lesson/scenario.ts';

/**
 * Expands up to this many states with each search. Both results list the hashes of every state's
 * pieces in discovery order, so they are equal only if the searches agree on every step.
 */
export function searchBothWays(config: MinimalModel, options: SearchOptions, states: number) {
  const search = (isReference: boolean) => {
    const one = searchStates(config, { ...options, isReference });
    one.advance(states);
    const { bytes: _, varying: __, ...report } = one.report();
    const rows: string[] = [];
    one.rows.forEach(({ values, length }) => {
      rows.push([...values.subarray(0, length)].map((value) => one.space.values.low[value]).join());
    });
    return { report, rows: rows.join('\n') };
  };
  return { memoized: search(false), reference: search(true) };
}
