import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { anyHistory, SMALL } from '../../testing/histories/any-history.ts';
import { isLinearizable } from '../../testing/histories/brute-force.ts';
import { getInitialState } from '../linearizability/linearizability.ts';
import { MODELS } from '../models/all.ts';
import { filterInformative } from './problem.ts';
import { searchSparse } from './sparse.ts';

it.each(MODELS.map((model) => [model.name, model] as const))(
  'the sparse search on a %s returns only valid orders, and finds most',
  async (_, model) => {
    const counts = { valid: 0, found: 0 };
    const style = { ...SMALL, losses: 0, wrongResults: 40 };
    const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
      const operations = filterInformative(model, history);
      let state = getInitialState(model, 'x', { initial });
      const order = searchSparse({ model, operations, initial: state }, Infinity);
      if (isLinearizable({ model, initial }, history)) counts.valid++;
      if (!order) return;
      counts.found++;
      expect(order.toSorted((a, b) => a.begun - b.begun)).toEqual(operations);
      order.forEach((one, index) => {
        expect(order.slice(index).every((later) => later.ended > one.begun)).toBe(true);
        ({ state } = model.apply(state, one)!);
      });
    });
    await fc.assert(property, { numRuns: 40 });
    expect(counts.found).toBeGreaterThan(counts.valid / 2);
  },
);
