/**
 * Runs every interleaving of each minimal model that has few enough. The result must agree with the
 * lesson, and with the paths that the model checker counts through the same model's states.
 */
import { expect, it } from 'vitest';
import { hasFewOrders, problemsIn, tryEveryOrder } from '../sim-core/explore/every-order.ts';
import { countPaths } from '../sim-core/testing/paths.ts';
import { SCENARIOS } from './all.ts';

const MAX_ORDERS = 20_000;

const VARIANTS = SCENARIOS.flatMap((scenario) =>
  scenario.lesson.variants
    .filter(({ id }) => hasFewOrders(scenario, id))
    .map(({ id }) => [scenario.lesson.id, id, scenario] as const),
);

it.each(VARIANTS)('%s, %s', (_, variant, scenario) => {
  const paths = countPaths(scenario.smallest(variant));
  if (paths.runs > MAX_ORDERS) return;
  const tried = tryEveryOrder(scenario, variant, MAX_ORDERS);
  expect.soft(problemsIn(scenario.lesson, variant, tried)).toEqual([]);
  expect({ runs: tried.orders, violated: tried.violated }).toMatchObject(paths);
});
