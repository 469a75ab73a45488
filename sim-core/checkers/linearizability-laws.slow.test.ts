import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../base/json.ts';
import { anyHistory, LARGE, SMALL, type AnyHistory } from '../testing/any-history.ts';
import {
  culpritOf,
  explains,
  isLegal,
  isLinearizable,
  keepsRealTime,
  keysOf,
  operationsOf,
  statesBefore,
  wordsAfter,
  type Objects,
} from '../testing/brute-force.ts';
import type { HistoryOperation } from './history.ts';
import {
  checkLinearizability,
  type Linearizability,
  type PartialOrder,
  type Refutation,
} from './linearizability.ts';
import { MODELS, type AnyModel } from './models/all.ts';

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
  ] as const)('with %s', (_name, style, numRuns) => {
    let violated = 0;
    const property = fc.property(anyHistory(model, style), (made) => {
      const { history, initial } = made;
      const found = checkLinearizability(model, history, { initial });
      const objects = { model, initial };
      const is = isLinearizable(objects, history);
      expect(found.answer).toBe(is ? 'linearizable' : 'not linearizable');
      expectEvidence(objects, made, found);
      if (!is) violated++;
    });
    fc.assert(property, { numRuns });
    // A generator of only valid or only invalid histories would test nothing.
    expect(violated).toBeGreaterThan(0);
    expect(violated).toBeLessThan(numRuns);
  });
});

it.each(models)('with no budget, the result for a %s is unknown or correct', (_, model) => {
  const style = { ...SMALL, values: 'unique', losses: 5 } as const;
  const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
    const found = checkLinearizability(model, history, { initial, budget: 0 });
    if (found.answer === 'unknown') return;
    const is = isLinearizable({ model, initial }, history);
    expect(found.answer).toBe(is ? 'linearizable' : 'not linearizable');
  });
  fc.assert(property, { numRuns: 150 });
});

describe.each(models)('200 operations by many clients on a %s', (name, model) => {
  // A queue's state includes the order of its values, so many clients cause too many states.
  const large = { ...LARGE, clients: name === 'queue' ? 2 : 8 };
  it.each([
    ['few values', large],
    ['unique values', { ...LARGE, values: 'unique' }],
    ['few values and correct points', { ...large, points: 'right' }],
  ] as const)('finds a linearization of a real execution with %s', (_, style) => {
    const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
      const found = checkLinearizability(model, history, { initial });
      expect(found.answer).toBe('linearizable');
      if (found.answer !== 'linearizable') return;
      const objects = { model, initial };
      for (const { key, order } of found.keys) {
        expect(explains(objects, order, operationsOf(objects, history, key))).toBe(true);
      }
    });
    fc.assert(property, { numRuns: 4, endOnFailure: true });
  });

  const never = NEVER[name];
  const answers = never === undefined ? [] : [[name, never] as const];
  it.each(answers)('finds an impossible result in a %s', (_, value) => {
    const style = { ...large, points: 'right' } as const;
    const property = fc.property(anyHistory(model, style), fc.nat(99), (made, place) => {
      const { history, initial } = made;
      const telling = history.filter((one) => one.outcome === 'ok' && isLike(one.value, value));
      const liar = telling[place % telling.length];
      if (!liar) return;
      const lie = { ...liar, value };
      const changed = history.map((one) => (one === liar ? lie : one));
      const found = checkLinearizability(model, changed, { initial });
      expect(found.answer).toBe('not linearizable');
      // For a mutation, an operation that depends on it may be the first to fail.
      if (model.operations[liar.name]?.reads) expect(found).toMatchObject({ culprit: lie });
    });
    fc.assert(property, { numRuns: 4, endOnFailure: true });
  });
});

describe.each(models.filter(([, { plain }]) => plain))('a %s', (_, model) => {
  it('gets the same result from unique values as from search, on longer histories', () => {
    const { plain: _quick, ...searched } = model;
    const operations = { min: 8, max: 25 };
    // Few wrong results, or every history would be invalid. Half the keys are registers or queues.
    const style = { ...SMALL, operations, wrongResults: 4, losses: 6, values: 'unique' } as const;
    const ways = new Set<string>();
    const property = fc.property(anyHistory(plainly(model), style), ({ history, initial }) => {
      const quick = checkLinearizability(model, history, { initial });
      const slow = checkLinearizability(searched, history, { initial });
      expect(quick.answer).toBe(slow.answer);
      ways.add(quick.answer === 'linearizable' ? (quick.keys[0]?.method ?? '') : quick.answer);
      if (quick.answer !== 'linearizable') return;
      const objects = { model, initial };
      for (const { key, order } of quick.keys) {
        expect(explains(objects, order, operationsOf(objects, history, key))).toBe(true);
      }
    });
    fc.assert(property, { numRuns: 120 });
    expect([...ways]).toEqual(expect.arrayContaining(['unique values', 'not linearizable']));
  });
});

/** Restricts the model to the operations that a register or a queue also has. */
function plainly(model: AnyModel): AnyModel {
  const operations = Object.entries(model.operations).filter(([name]) => {
    const call = { name, args: {}, outcome: 'ok', value: null, error: '' } as const;
    return model.plain?.(call);
  });
  return { ...model, operations: Object.fromEntries(operations) };
}

/** Results that no generated history contains. A mutex has none. */
const NEVER: { readonly [model: string]: Json } = {
  register: 'never',
  'cas-register': 'never',
  'entry-store': 'never',
  'key-value': 'never',
  set: ['never'],
  queue: 'never',
  counter: 1_000_000,
};

function isLike(value: Json, other: Json): boolean {
  return typeof value === typeof other && value !== null;
}

/** Checks the evidence as well as the outcome. */
function expectEvidence(objects: Objects, { history }: AnyHistory, found: Linearizability): void {
  expect(found.answer).not.toBe('unknown');
  if (found.answer === 'linearizable') {
    // A key may be omitted if it has only reads without a response.
    const keys = found.keys.map(({ key }) => key);
    const answered = history.filter(({ outcome }) => outcome !== 'info');
    expect(keys).toEqual(expect.arrayContaining(keysOf(objects, answered)));
    expect(keysOf(objects, history)).toEqual(expect.arrayContaining(keys));
    for (const { key, order } of found.keys) {
      const own = operationsOf(objects, history, key);
      expect(isPartOf(order, own)).toBe(true);
      expect(explains(objects, order, own)).toBe(true);
    }
  }
  if (found.answer === 'not linearizable') expectRefutation(objects, history, found);
}

function expectRefutation(
  objects: Objects,
  history: readonly HistoryOperation[],
  { key, culprit, longest, states }: Refutation,
): void {
  // A read without a response carries no information, so it does not join the partitions.
  const whole = operationsOf(objects, history, key).filter(({ name, outcome }) => {
    return outcome !== 'info' || !objects.model.operations[name]?.reads;
  });
  expect(culprit).toBe(culpritOf(objects, whole));
  const own = partOf(objects, whole, culprit);
  const { model } = objects;
  const words: AnyModel['words'] = (state) => model.words(state, culprit);
  const told = own.length < whole.length ? { ...objects, model: { ...model, words } } : objects;
  expect(states.toSorted()).toEqual(statesBefore(told, own, culprit));
  expect(longest.length).toBeGreaterThan(0);
  for (const partial of longest) expectPartial(told, own, culprit, partial);
  const lengths = longest.map(({ order }) => order.length);
  expect(lengths).toEqual(lengths.toSorted((a, b) => b - a));
}

/** Returns the culprit's partition, or all operations if a completed one read the whole object. */
function partOf(
  { model }: Objects,
  whole: readonly HistoryOperation[],
  culprit: HistoryOperation,
): readonly HistoryOperation[] {
  const part = (one: HistoryOperation) => model.part?.(one) ?? null;
  const looks = whole.some((one) => part(one) === null && one.outcome !== 'info');
  const own = whole.filter((one) => part(one) === part(culprit));
  return looks ? whole : own;
}

/** Checks that the order is legal, reaches the culprit's return, and cannot continue with it. */
function expectPartial(
  objects: Objects,
  own: readonly HistoryOperation[],
  culprit: HistoryOperation,
  { order, state }: PartialOrder,
): void {
  const others = own.filter((one) => one !== culprit && one.begun < culprit.ended);
  expect(isPartOf(order, others)).toBe(true);
  expect(explains(objects, order, others, culprit.ended)).toBe(true);
  expect(state).toBe(wordsAfter(objects, order, culprit.key));
  expect(keepsRealTime([...order, culprit])).toBe(true);
  expect(isLegal(objects, [...order, culprit])).toBe(false);
}

function isPartOf(order: readonly HistoryOperation[], all: readonly HistoryOperation[]): boolean {
  return new Set(order).size === order.length && order.every((one) => all.includes(one));
}
