/** Checks one object with no budget for the first search, so the other methods must decide. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyHistory, SMALL, type HistoryStyle } from '../testing/any-history.ts';
import { culpritOf, explains, isLinearizable, keepsRealTime } from '../testing/brute-force.ts';
import { initialOf } from './linearizability.ts';
import { ObjectJudge } from './linearizability-object.ts';
import { MODELS } from './models/all.ts';
import { tellingOperations } from './search/problem.ts';

const models = MODELS.map((model) => [model.name, model] as const);

const CROWDED: HistoryStyle = { ...SMALL, clients: 5, losses: 15, wrongResults: 25 };

/** Number of histories per style. */
const RUNS = Number(process.env['LIGHTCONE_OBJECTS'] ?? 120);

describe.each(models)('a %s checked without the first search', (_, model) => {
  it.each([
    ['few values', CROWDED],
    ['few values and no losses', { ...CROWDED, losses: 0 }],
    ['unique values', { ...CROWDED, values: 'unique' }],
  ] as const)('agrees with brute force, with %s', (_name, style) => {
    const answers = new Set<string>();
    const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
      const objects = { model, initial };
      const operations = tellingOperations(model, history);
      const begins = initialOf(model, 'x', { initial });
      const judge = new ObjectJudge({
        ...objects,
        key: 'x',
        operations,
        isPart: false,
        initial: begins,
      });
      const first = judge.firstPass(0, 0);
      const judged = first.answer === 'unknown' ? judge.retry(Infinity) : first;
      expect(judged.answer).toBe(
        isLinearizable(objects, history) ? 'linearizable' : 'not linearizable',
      );
      answers.add(judged.answer);
      if (judged.answer === 'linearizable') {
        expect(explains(objects, judged.order, operations)).toBe(true);
      }
      if (judged.answer !== 'not linearizable') return;
      const { culprit, longest } = judged;
      // A partition of a set may fail later than the whole set does.
      const ended = culpritOf(objects, operations)?.ended ?? Infinity;
      if (model.name === 'set') expect(ended).toBeLessThanOrEqual(culprit.ended);
      else expect(ended).toBe(culprit.ended);
      expect(operations).toContain(culprit);
      for (const { order } of longest) {
        expect(keepsRealTime([...order, culprit])).toBe(true);
        for (const one of order) expect(operations).toContain(one);
      }
    });
    fc.assert(property, { numRuns: RUNS });
    expect(answers.size).toBe(2);
  });
});
