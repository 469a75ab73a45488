import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyHistory, SMALL, type HistoryStyle } from '../../testing/histories/any-history.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { getInitialState } from '../linearizability/linearizability.ts';
import { MODELS, type AnyModel } from '../models/all.ts';
import { buildRealTimeChains } from './chains.ts';
import { createLookaheadProblem } from './lookahead.ts';
import { createProblem, filterInformative, truncateAtReturn, type SearchInput } from './problem.ts';
import { search } from './search.ts';
import { narrowUnknownOutcomes } from './unknown-outcomes.ts';
import { findImpassable } from './window.ts';

const LOSSY: HistoryStyle = {
  ...SMALL,
  operations: { min: 6, max: 10 },
  losses: 35,
  wrongResults: 30,
};

const RUNS = Number(process.env['LIGHTCONE_AHEAD'] ?? 60);

// Other tests compare the plain search with brute force.
describe.each(MODELS.map((model) => [model.name, model] as const))('on a %s', (_, model) => {
  it('narrowing and pooling unknown outcomes keep the verdict and the culprit', async () => {
    await forAll(model, (input) => {
      const { operations, originals } = narrowUnknownOutcomes(input);
      const found = search(createLookaheadProblem({ ...input, operations }, true), Infinity);
      const expected = searchPlainly(input);
      expect(found.answer).toBe(expected.answer);
      if (found.answer === 'yes' || !model.traceEffects?.(input.initial, [])) return;
      // Pruning may stop either lookahead search before the culprit, but never after it.
      expect(originals[found.due]!.ended).toBeLessThanOrEqual(
        input.operations[expected.due]!.ended,
      );
    });
  });

  it('a window refutes only a history that has no order', async () => {
    await forAll(model, (input) => {
      input.operations.forEach((_due, number) => {
        const last = input.operations[findImpassable(input, number)];
        if (!last) return;
        const operations = truncateAtReturn(last, input.operations);
        expect(searchPlainly({ ...input, operations }).answer).toBe('no');
      });
    });
  });
});

/** A call of a correct store. It executes at its place in the list, unless it is lost. */
const anyCall = fc.record({
  name: fc.constantFrom('put', 'append', 'append', 'get', 'get'),
  value: fc.constantFrom('a', 'b', 'ab'),
  fate: fc.constantFrom('ok', 'ok', 'unknown', 'lost'),
  before: fc.constantFrom(0, 0, 1, 3),
  after: fc.constantFrom(0, 0, 1, 3),
});

it.each(['key-value', 'register'])(
  'a valid %s history with ambiguous results stays valid',
  async (name) => {
    const model = MODELS.find((one) => one.name === name)!;
    const property = fc.property(fc.array(anyCall, { minLength: 5, maxLength: 9 }), (calls) => {
      let state = model.initial;
      const history = calls.map((call, place): HistoryOperation => {
        const isRead = call.name === 'get';
        const isUnknown = !isRead && call.fate !== 'ok';
        const operation = {
          node: '',
          process: 0,
          key: 'x',
          request: '',
          error: '',
          point: -1,
          name: name === 'key-value' ? call.name : isRead ? 'read' : 'write',
          args: isRead ? {} : { value: call.value },
          begun: 100 * (place - call.before) + place,
          ended: isUnknown ? Infinity : 100 * (place + call.after) + 50 + place,
          outcome: isUnknown ? 'info' : 'ok',
          value: isRead ? state : null,
        } as const;
        if (call.fate !== 'lost' || isRead) ({ state } = model.apply(state, operation)!);
        return operation;
      });
      history.sort((a, b) => a.begun - b.begun);
      const input = { model, operations: history, initial: model.initial };
      const narrowed = { ...input, operations: narrowUnknownOutcomes(input).operations };
      expect(search(createLookaheadProblem(narrowed, true), Infinity).answer).toBe('yes');
      const first = history.reduce((a, b) => (b.ended < a.ended ? b : a));
      expect(findImpassable(input, history.indexOf(first))).toBe(-1);
    });
    await fc.assert(property, { numRuns: 25 * RUNS });
  },
);

function searchPlainly(input: SearchInput) {
  return search(createProblem(input, buildRealTimeChains(input.operations)), Infinity);
}

async function forAll(model: AnyModel, check: (input: SearchInput) => void): Promise<void> {
  const histories = fc.oneof(
    anyHistory(model, LOSSY),
    anyHistory(model, { ...LOSSY, values: 'unique' }),
  );
  const property = fc.property(histories, ({ history, initial }) => {
    const operations = filterInformative(model, history);
    check({ model, operations, initial: getInitialState(model, 'x', { initial }) });
  });
  await fc.assert(property, { numRuns: RUNS });
}
