/** Exhaustive interleavings confirm what random seeds suggest: the log accepts one result. */
import { expect, it } from 'vitest';
import { problemsIn, tryEveryOrder } from '../../../sim-core/explore/every-order.ts';
import { scenario as jobs } from './scenario.ts';

it.each(jobs.lesson.variants)('behaves as expected in every interleaving: $id', ({ id }) => {
  const tried = tryEveryOrder(jobs, id, 3000);
  expect(problemsIn(jobs.lesson, id, tried)).toEqual([]);
  expect(tried.orders).toBeGreaterThan(100);
});
