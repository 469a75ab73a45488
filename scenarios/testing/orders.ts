/**
 * Runs every interleaving of a minimal model that has few enough. A safe variant must be safe in
 * all of them. The numbers of interleavings and violations must equal those that the model checker
 * gets by counting paths through its states. The soak and each family's sweep make this check.
 */
import { assert } from '../../sim-core/base/assert.ts';
import {
  checkInterleavings,
  findMismatches,
  isSafe,
} from '../../sim-core/explore/exhaustive/check-interleavings.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { countOrders, countPaths, type Counts } from '../../sim-core/testing/paths.ts';

const MAX_ORDERS = 20_000;

export interface CheckedOrders {
  readonly orders: number;
  readonly wrong: readonly string[];
}

export function checkOrders(scenario: Scenario, variant: string): CheckedOrders {
  const model = scenario.minimalModel?.(variant);
  assert(!!model, 'the variant has a minimal model');
  const paths = countPaths(model);
  if (paths.runs > MAX_ORDERS) {
    // There are too many to run, so check only that enumeration does not end early.
    const early = countOrders(model, 500);
    return early ? compareCounts(paths, early) : { orders: 0, wrong: [] };
  }
  if (isSafe(scenario.lesson, variant)) {
    const tried = checkInterleavings(scenario, variant, MAX_ORDERS);
    const { orders, violated } = tried;
    const wrong = findMismatches(scenario.lesson, variant, tried);
    if (wrong.length > 0) return { orders, wrong };
    // Both methods count the same runs, unless the model also reorders calls between threads.
    if (orders === paths.runs) return compareCounts(paths, { runs: orders, violated });
  }
  return compareCounts(paths, countOrders(model, MAX_ORDERS));
}

/** @param counted null if the enumeration did not end */
function compareCounts(paths: Counts, counted: Counts | null): CheckedOrders {
  const isEqual =
    counted?.runs === paths.runs &&
    Object.entries(paths.violated).every(([claim, times]) => counted.violated[claim] === times);
  const message = `Paths: ${JSON.stringify(paths)}. Interleavings: ${JSON.stringify(counted)}.`;
  return { orders: paths.runs, wrong: isEqual ? [] : [message] };
}
