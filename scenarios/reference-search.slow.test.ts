/** Memoized and split steps, compared with the search in which the kernel takes every step. */
import { describe, expect, it } from 'vitest';
import { searchBothWays } from '../sim-core/testing/reference-search.ts';
import { SCENARIOS } from './all.ts';

const model = (id, variant) => SCENARIOS.find(({ lesson }) => lesson.id === id).smallest(variant);

function expectSame(config, budgets, states) {
  const { memoized, reference } = searchBothWays(config, { budgets, seed: 1 }, states);
  expect(memoized.report).toEqual(reference.report);
  expect(memoized.rows === reference.rows, 'the same states in the same order').toBe(true);
  return memoized.report;
}

describe('the search agrees with its reference', () => {
  it('on all states of the store with a crash and a loss', () => {
    const config = model('store/put-versus-update', 'both-put');
    const report = expectSame(config, { crashes: 1, losses: 1 }, Infinity);
    expect(report).toMatchObject({ reach: 'all', states: 8855 });
  });

  it('on the store with a partition', () => {
    expectSame(model('store/put-versus-update', 'both-update'), { partitions: 1 }, Infinity);
  });

  it.each(['repaired', 'repaired-lossy'])('on the %s ring with a crash', (variant) => {
    expectSame(model('ring/resize', variant), { crashes: 1 }, 4000);
  });

  const models = SCENARIOS.flatMap((one) => {
    const variant = one.lesson.variants.findLast(({ id }) => one.smallest?.(id));
    return variant ? [[one.lesson.id, variant.id]] : [];
  });

  it.each(models)('on %s, %s, with every kind of fault', (id, variant) => {
    const budgets = { crashes: 1, losses: 1, duplicates: 1, partitions: 1 };
    expectSame(model(id, variant), budgets, 120);
  });
});
