/** Checks one object with no budget for the first search, so the other methods must decide. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyHistory, SMALL, type HistoryStyle } from '../../testing/histories/any-history.ts';
import {
  findCulprit,
  isLinearization,
  isLinearizable,
  respectsRealTime,
} from '../../testing/histories/brute-force.ts';
import { getInitialState } from './linearizability.ts';
import { ObjectChecker } from './linearizability-object.ts';
import { MODELS } from '../models/all.ts';
import { filterInformative } from '../search/problem.ts';

const models = MODELS.map((model) => [model.name, model] as const);

const CROWDED: HistoryStyle = { ...SMALL, clients: 5, losses: 15, wrongResults: 25 };

/** Number of histories per style. */
const RUNS = Number(process.env['LIGHTCONE_OBJECTS'] ?? 120);

describe.each(models)('a %s checked without the first search', (_, model) => {
  it.each([
    ['few values', CROWDED],
    ['few values and no losses', { ...CROWDED, losses: 0 }],
    ['unique values', { ...CROWDED, values: 'unique' }],
  ] as const)('agrees with brute force, with %s', async (_name, style) => {
    const answers = new Set<string>();
    const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
      const objects = { model, initial };
      const operations = filterInformative(model, history);
      const initialState = getInitialState(model, 'x', { initial });
      const checker = new ObjectChecker({
        ...objects,
        key: 'x',
        operations,
        isPart: false,
        initial: initialState,
      });
      const first = checker.firstPass(0, 0);
      const result = first.answer === 'unknown' ? checker.retry(Infinity) : first;
      expect(result.answer).toBe(
        isLinearizable(objects, history) ? 'linearizable' : 'not linearizable',
      );
      answers.add(result.answer);
      if (result.answer === 'linearizable') {
        expect(isLinearization(objects, result.order, operations)).toBe(true);
      }
      if (result.answer !== 'not linearizable') return;
      const { culprit, longest } = result;
      // A partition of a set may fail later than the whole set does.
      const ended = findCulprit(objects, operations)?.ended ?? Infinity;
      if (model.name === 'set') expect(ended).toBeLessThanOrEqual(culprit.ended);
      else expect(ended).toBe(culprit.ended);
      expect(operations).toContain(culprit);
      for (const { order } of longest) {
        expect(respectsRealTime([...order, culprit])).toBe(true);
        for (const one of order) expect(operations).toContain(one);
      }
    });
    await fc.assert(property, { numRuns: RUNS });
    expect(answers.size).toBe(2);
  });
});
