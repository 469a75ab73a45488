import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../base/json.ts';
import {
  anyHistory,
  LARGE,
  SMALL,
  type GeneratedHistory,
} from '../../testing/histories/any-history.ts';
import {
  findCulprit,
  isLinearization,
  isLegal,
  isLinearizable,
  respectsRealTime,
  listKeys,
  selectByKey,
  statesBefore,
  describeAfter,
  type ModelSetup,
} from '../../testing/histories/brute-force.ts';
import type { HistoryOperation } from '../histories/history.ts';
import {
  checkLinearizability,
  type LinearizabilityResult,
  type PartialOrder,
  type Refutation,
} from './linearizability.ts';
import { MODELS, type AnyModel } from '../models/all.ts';

const models = MODELS.map((model) => [model.name, model] as const);

// Depending on the model, 20% to 70% of these histories are not linearizable (42% overall).
describe.each(models)('agrees with brute force on small histories of a %s', (_, model) => {
  const three = { min: 6, max: 6 };
  it.each([
    ['one key', SMALL, 120],
    ['three keys', { ...SMALL, keys: 3, clients: 2, operations: three }, 60],
    ['unique values', { ...SMALL, values: 'unique' }, 100],
    ['unique values and no losses', { ...SMALL, values: 'unique', losses: 0 }, 50],
    ['correct execution points', { ...SMALL, wrongResults: 30, points: 'right' }, 40],
    ['unique values and correct points', { ...SMALL, values: 'unique', points: 'right' }, 30],
    ['wrong execution points', { ...SMALL, wrongResults: 30, points: 'wrong' }, 40],
    ['unique values and wrong points', { ...SMALL, values: 'unique', points: 'wrong' }, 30],
  ] as const)('with %s', async (_name, style, numRuns) => {
    let violated = 0;
    const property = fc.property(anyHistory(model, style), (generated) => {
      const { history, initial } = generated;
      const found = checkLinearizability(model, history, { initial });
      const objects = { model, initial };
      const isValid = isLinearizable(objects, history);
      expect(found.answer).toBe(isValid ? 'linearizable' : 'not linearizable');
      expectEvidence(objects, generated, found);
      if (!isValid) violated++;
    });
    await fc.assert(property, { numRuns });
    // A generator of only valid or only invalid histories would test nothing.
    expect(violated).toBeGreaterThan(0);
    expect(violated).toBeLessThan(numRuns);
  });
});

it.each(models)('with no budget, the result for a %s is unknown or correct', async (_, model) => {
  const style = { ...SMALL, values: 'unique', losses: 5 } as const;
  const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
    const found = checkLinearizability(model, history, { initial, budget: 0 });
    if (found.answer === 'unknown') return;
    const isValid = isLinearizable({ model, initial }, history);
    expect(found.answer).toBe(isValid ? 'linearizable' : 'not linearizable');
  });
  await fc.assert(property, { numRuns: 150 });
});

describe.each(models)('200 operations by many clients on a %s', (name, model) => {
  // A queue's state includes the order of its values, so many clients cause too many states.
  const large = { ...LARGE, clients: name === 'queue' ? 2 : 8 };
  it.each([
    ['few values', large],
    ['unique values', { ...LARGE, values: 'unique' }],
    ['few values and correct points', { ...large, points: 'right' }],
  ] as const)('finds a linearization of a real execution with %s', async (_, style) => {
    const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
      const found = checkLinearizability(model, history, { initial });
      expect(found.answer).toBe('linearizable');
      if (found.answer !== 'linearizable') return;
      const objects = { model, initial };
      for (const { key, order } of found.keys) {
        expect(isLinearization(objects, order, selectByKey(objects, history, key))).toBe(true);
      }
    });
    await fc.assert(property, { numRuns: 4, endOnFailure: true });
  });

  const never = IMPOSSIBLE_RESULTS[name];
  const answers = never === undefined ? [] : [[name, never] as const];
  it.each(answers)('finds an impossible result in a %s', async (_, value) => {
    const style = { ...large, points: 'right' } as const;
    const property = fc.property(anyHistory(model, style), fc.nat(99), (generated, index) => {
      const { history, initial } = generated;
      const candidates = history.filter(
        (one) => one.outcome === 'ok' && hasSameType(one.value, value),
      );
      const victim = candidates[index % candidates.length];
      if (!victim) return;
      const corrupted = { ...victim, value };
      const changed = history.map((one) => (one === victim ? corrupted : one));
      const found = checkLinearizability(model, changed, { initial });
      expect(found.answer).toBe('not linearizable');
      // For a mutation, an operation that depends on it may be the first to fail.
      if (model.operations[victim.name]?.reads) expect(found).toMatchObject({ culprit: corrupted });
    });
    await fc.assert(property, { numRuns: 4, endOnFailure: true });
  });
});

describe.each(models.filter(([, { plain }]) => plain))('a %s', (_, model) => {
  it('gets the same result from unique values as from search, on longer histories', async () => {
    const { plain: _quick, ...searched } = model;
    const operations = { min: 8, max: 25 };
    // Few wrong results, or every history would be invalid. Half the keys are registers or queues.
    const style = { ...SMALL, operations, wrongResults: 4, losses: 6, values: 'unique' } as const;
    const methods = new Set<string>();
    const property = fc.property(
      anyHistory(restrictToPlainCalls(model), style),
      ({ history, initial }) => {
        const quick = checkLinearizability(model, history, { initial });
        const slow = checkLinearizability(searched, history, { initial });
        expect(quick.answer).toBe(slow.answer);
        methods.add(quick.answer === 'linearizable' ? (quick.keys[0]?.method ?? '') : quick.answer);
        if (quick.answer !== 'linearizable') return;
        const objects = { model, initial };
        for (const { key, order } of quick.keys) {
          expect(isLinearization(objects, order, selectByKey(objects, history, key))).toBe(true);
        }
      },
    );
    await fc.assert(property, { numRuns: 120 });
    expect([...methods]).toEqual(expect.arrayContaining(['unique values', 'not linearizable']));
  });
});

/** Restricts the model to the operations that a register or a queue also has. */
function restrictToPlainCalls(model: AnyModel): AnyModel {
  const operations = Object.entries(model.operations).filter(([name]) => {
    const call = { name, args: {}, outcome: 'ok', value: null, error: '' } as const;
    return model.plain?.(call);
  });
  return { ...model, operations: Object.fromEntries(operations) };
}

/** Results that no generated history contains. A mutex has none. */
const IMPOSSIBLE_RESULTS: { readonly [model: string]: Json } = {
  register: 'never',
  'cas-register': 'never',
  'entry-store': 'never',
  'key-value': 'never',
  set: ['never'],
  queue: 'never',
  counter: 1_000_000,
};

function hasSameType(value: Json, other: Json): boolean {
  return typeof value === typeof other && value !== null;
}

/** Checks the evidence as well as the outcome. */
function expectEvidence(
  objects: ModelSetup,
  { history }: GeneratedHistory,
  found: LinearizabilityResult,
): void {
  expect(found.answer).not.toBe('unknown');
  if (found.answer === 'linearizable') {
    // A key may be omitted if it has only reads without a response.
    const keys = found.keys.map(({ key }) => key);
    const completed = history.filter(({ outcome }) => outcome !== 'info');
    expect(keys).toEqual(expect.arrayContaining(listKeys(objects, completed)));
    expect(listKeys(objects, history)).toEqual(expect.arrayContaining(keys));
    for (const { key, order } of found.keys) {
      const own = selectByKey(objects, history, key);
      expect(isSubset(order, own)).toBe(true);
      expect(isLinearization(objects, order, own)).toBe(true);
    }
  }
  if (found.answer === 'not linearizable') expectRefutation(objects, history, found);
}

function expectRefutation(
  objects: ModelSetup,
  history: readonly HistoryOperation[],
  { key, culprit, longest, states }: Refutation,
): void {
  // A read without a response carries no information, so it does not join the partitions.
  const whole = selectByKey(objects, history, key).filter(({ name, outcome }) => {
    return outcome !== 'info' || !objects.model.operations[name]?.reads;
  });
  expect(culprit).toBe(findCulprit(objects, whole));
  const own = findPartition(objects, whole, culprit);
  const { model } = objects;
  const words: AnyModel['words'] = (state) => model.words(state, culprit);
  const described =
    own.length < whole.length ? { ...objects, model: { ...model, words } } : objects;
  expect(states.toSorted()).toEqual(statesBefore(described, own, culprit));
  expect(longest.length).toBeGreaterThan(0);
  for (const partial of longest) expectPartial(described, own, culprit, partial);
  const lengths = longest.map(({ order }) => order.length);
  expect(lengths).toEqual(lengths.toSorted((a, b) => b - a));
}

/** Returns the culprit's partition, or all operations if a completed one read the whole object. */
function findPartition(
  { model }: ModelSetup,
  whole: readonly HistoryOperation[],
  culprit: HistoryOperation,
): readonly HistoryOperation[] {
  const part = (one: HistoryOperation) => model.part?.(one) ?? null;
  const readsWhole = whole.some((one) => part(one) === null && one.outcome !== 'info');
  const own = whole.filter((one) => part(one) === part(culprit));
  return readsWhole ? whole : own;
}

/**
 * Checks that the order is legal up to the culprit's return, and that the culprit cannot follow.
 */
function expectPartial(
  objects: ModelSetup,
  own: readonly HistoryOperation[],
  culprit: HistoryOperation,
  { order, state }: PartialOrder,
): void {
  const others = own.filter((one) => one !== culprit && one.begun < culprit.ended);
  expect(isSubset(order, others)).toBe(true);
  expect(isLinearization(objects, order, others, culprit.ended)).toBe(true);
  expect(state).toBe(describeAfter(objects, order, culprit.key));
  expect(respectsRealTime([...order, culprit])).toBe(true);
  expect(isLegal(objects, [...order, culprit])).toBe(false);
}

function isSubset(order: readonly HistoryOperation[], all: readonly HistoryOperation[]): boolean {
  return new Set(order).size === order.length && order.every((one) => all.includes(one));
}
