import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyHistory, SMALL, type HistoryStyle } from '../../testing/histories/any-history.ts';
import {
  listOrders,
  isLinearizable,
  mayHaveHappened,
} from '../../testing/histories/brute-force.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { getInitialState } from '../linearizability/linearizability.ts';
import { MODELS, type AnyModel } from '../models/all.ts';
import { createLookaheadProblem } from './lookahead.ts';
import { filterInformative } from './problem.ts';
import { search } from './search.ts';

const models = MODELS.map((model) => [model.name, model] as const);

/** Histories that exercise every optimization: losses, equal values and high concurrency. */
const CROWDED: HistoryStyle = {
  ...SMALL,
  operations: { min: 5, max: 6 },
  clients: 6,
  losses: 30,
  wrongResults: 30,
};

/** Number of histories per style. */
const RUNS = Number(process.env['LIGHTCONE_AHEAD'] ?? 150);

describe.each(models)('the lookahead search on a %s', (_, model) => {
  it.each([
    ['few values', CROWDED],
    ['few values and few losses', { ...CROWDED, losses: 5, clients: 3 }],
    ['unique values', { ...CROWDED, values: 'unique' }],
  ] as const)('agrees with brute force, with %s', async (_name, style) => {
    const answers = new Set<string>();
    const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
      const operations = filterInformative(model, history);
      const asked = { model, operations, initial: getInitialState(model, 'x', { initial }) };
      const { answer, order } = search(createLookaheadProblem(asked), Infinity);
      expect(answer).toBe(isLinearizable({ model, initial }, history) ? 'yes' : 'no');
      if (answer === 'yes') expect(isValidOrder(asked, order)).toBe(true);
      answers.add(answer);
    });
    await fc.assert(property, { numRuns: RUNS });
    expect(answers.size).toBe(2);
  });
});

describe.each(models)('the search hints of a %s', (_, model) => {
  const style = { ...CROWDED, operations: { min: 4, max: 5 } };

  it('never rule out a result that some order produces', async () => {
    let ruledOut = 0;
    const unique = { ...style, values: 'unique' } as const;
    await forAll(model, unique, (state, calls) => {
      // One call is omitted, so the value that it wrote is missing.
      const [, asked, ...others] = calls;
      if (!asked) return;
      const supply = model.supply(state);
      for (const other of others) supply.add(other);
      if (supply.allows(asked)) return;
      ruledOut++;
      for (const order of listOrders(others)) {
        const last = applyAll(model, state, order);
        if (last) expect(model.apply(last.state, asked)).toBeNull();
      }
    });
    expect(ruledOut).toBeGreaterThan(0);
  });

  it('merge states only if no sequence of calls distinguishes them', async () => {
    await forAll(model, style, (state, calls) => {
      const merge = model.mergeStates?.(calls);
      if (!merge) return;
      const first = merge(state);
      for (const order of listOrders(calls)) {
        const as = applyAll(model, first, order);
        const was = applyAll(model, state, order);
        expect(as === null).toBe(was === null);
        if (as && was) expect(merge(as.state)).toEqual(merge(was.state));
      }
    });
  });
});

it('a settled call comes right after its predecessors', () => {
  const set = MODELS.find(({ name }) => name === 'set')!;
  const call = (name: string, element: string, value: HistoryOperation['value'] = null) => {
    return { name, args: { element }, outcome: 'ok', value, error: '' } as const;
  };
  const read = { ...call('read', ''), args: {}, value: ['b'] };
  const calls = [call('add', 'a'), call('add', 'b'), call('add', 'c'), read];
  expect(set.settled?.([...calls, call('remove', 'c'), call('contains', 'b', false)])).toEqual([
    [3],
    [5],
    null,
    null,
    null,
    null,
  ]);
});

function isValidOrder(
  { model, operations, initial }: Parameters<typeof createLookaheadProblem>[0],
  order: Int32Array,
): boolean {
  const placed = Array.from(order, (number) => operations[number]!);
  const isWhole = operations.every((one) => one.ended === Infinity || placed.includes(one));
  const inTime = placed.every((one, index) => {
    return placed.slice(index).every((later) => later.ended > one.begun);
  });
  return isWhole && inTime && applyAll(model, initial, placed) !== null;
}

function applyAll(
  model: AnyModel,
  state: HistoryOperation['value'],
  order: readonly HistoryOperation[],
) {
  let now: ReturnType<AnyModel['apply']> = { state };
  for (const one of order) now = now && model.apply(now.state, one);
  return now;
}

/** Checks a property for the calls and initial state of random histories. */
async function forAll(
  model: AnyModel,
  style: HistoryStyle,
  check: (state: HistoryOperation['value'], calls: readonly HistoryOperation[]) => void,
): Promise<void> {
  const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
    const calls = history.filter((one) => mayHaveHappened({ model }, one));
    check(getInitialState(model, 'x', { initial }), filterInformative(model, calls));
  });
  await fc.assert(property, { numRuns: RUNS });
}
