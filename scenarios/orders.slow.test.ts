/**
 * Runs every interleaving of each minimal model that has few enough. A safe variant must be safe in
 * all of them. The numbers of interleavings and violations must equal those that the model checker
 * gets by counting paths through its states.
 */
import { expect, it } from 'vitest';
import {
  canEnumerate,
  isSafe,
  findMismatches,
  checkInterleavings,
} from '../sim-core/explore/check-interleavings.ts';
import { countOrders, countPaths } from '../sim-core/testing/paths.ts';
import { SCENARIOS } from './all.ts';

const MAX_ORDERS = 20_000;

const VARIANTS = SCENARIOS.flatMap((scenario) =>
  scenario.lesson.variants
    .filter(({ id }) => canEnumerate(scenario, id))
    .map(({ id }) => [scenario.lesson.id, id, scenario] as const),
);

it.each(VARIANTS)('%s, %s', (_, variant, scenario) => {
  const config = scenario.smallest(variant);
  const paths = countPaths(config);
  if (paths.runs > MAX_ORDERS) {
    // There are too many to run, so check only that enumeration does not end early.
    expect(countOrders(config, 500)).toBeNull();
    return;
  }
  if (isSafe(scenario.lesson, variant)) {
    const tried = checkInterleavings(scenario, variant, MAX_ORDERS);
    expect(findMismatches(scenario.lesson, variant, tried)).toEqual([]);
    // Both methods count the same runs, unless the model also reorders calls between threads.
    if (tried.orders === paths.runs) return expect(tried.violated).toMatchObject(paths.violated);
  }
  expect(countOrders(config, MAX_ORDERS)).toEqual(paths);
});
