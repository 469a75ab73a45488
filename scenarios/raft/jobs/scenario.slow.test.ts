/** Luck shows that the log takes one result; here nothing is left to it. */
import { expect, it } from 'vitest';
import { problemsIn, tryEveryOrder } from '../../../sim-core/explore/every-order.ts';
import { scenario as jobs } from './scenario.ts';

it.each(jobs.lesson.variants)('is in every order as it says: $id', ({ id }) => {
  const tried = tryEveryOrder(jobs, id, 3000);
  expect(problemsIn(jobs.lesson, id, tried)).toEqual([]);
  expect(tried.orders).toBeGreaterThan(100);
});
