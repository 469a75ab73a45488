/** Exhaustive interleavings confirm what random seeds suggest: the log accepts one result. */
import { expect, it } from 'vitest';
import {
  findMismatches,
  checkInterleavings,
} from '../../../../sim-core/explore/exhaustive/check-interleavings.ts';
import { scenario as jobs } from './scenario.ts';

it.each(jobs.lesson.variants)('behaves as expected in every interleaving: $id', ({ id }) => {
  const tried = checkInterleavings(jobs, id, 3000);
  expect(findMismatches(jobs.lesson, id, tried)).toEqual([]);
  expect(tried.orders).toBeGreaterThan(100);
});
