/** Memoized and split steps, compared with the search in which the kernel takes every step. */
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from './all.ts';
import { expectSameAsReference } from './testing/sweep/search.ts';

const model = (id, variant) =>
  SCENARIOS.find(({ lesson }) => lesson.id === id).minimalModel(variant);

describe('the search agrees with its reference', () => {
  it('on all states of the store with a crash and a loss', () => {
    const config = model('store/put-versus-update', 'both-put');
    const report = expectSameAsReference(config, { crashes: 1, losses: 1 }, Infinity);
    expect(report).toMatchObject({ reach: 'all', states: 9995 });
  });

  it('on the store with a partition', () => {
    expectSameAsReference(
      model('store/put-versus-update', 'both-update'),
      { partitions: 1 },
      Infinity,
    );
  });

  it.each(['repaired', 'repaired-lossy'])('on the %s ring with a crash', (variant) => {
    expectSameAsReference(model('ring/resize', variant), { crashes: 1 }, 4000);
  });
});
