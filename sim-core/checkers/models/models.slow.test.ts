import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonical, type Json } from '../../base/json.ts';
import {
  anyHistory,
  createReferenceObject,
  SMALL,
  type GeneratedHistory,
} from '../../testing/histories/any-history.ts';
import { parseDrawing } from '../../testing/histories/drawing.ts';
import type { ObjectResult } from '../../testing/histories/plain-objects.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { MODELS, type AnyModel } from './all.ts';
import { isList } from './model.ts';

const models = MODELS.map((model) => [model.name, model] as const);

describe.each(models)('a %s', (_, model) => {
  it.each(['few', 'unique'] as const)(
    'accepts the results of the reference object, with %s values',
    async (values) => {
      await forAll(model, { values }, (generated) => {
        for (const { one, before, after } of walk(model, generated)) {
          expect(after, canonical([before, one.args, one.value])).not.toBeNull();
        }
      });
    },
  );

  it('rejects results from other states and wrong rejections', async () => {
    await forAll(model, {}, (generated) => {
      for (const { one, before, truth } of walk(model, generated)) {
        for (const result of listOtherResults(model, generated, one, truth)) {
          const accepted = model.apply(before, { ...one, ...result }) !== null;
          expect(
            accepted,
            canonical([before, one.name, one.args, result.error, result.value]),
          ).toBe(isCorrect(model, one, result, truth));
        }
      }
    });
  });

  it('applies an operation with an unknown outcome, whatever its result', async () => {
    await forAll(model, {}, (generated) => {
      for (const { one, before, after } of walk(model, generated)) {
        const lost = { ...one, outcome: 'info', value: null, error: '' } as const;
        expect(model.apply(before, lost)).toEqual(after);
      }
    });
  });

  it('keeps its state on reads and rejected calls', async () => {
    await forAll(model, {}, (generated) => {
      for (const { one, before, after } of walk(model, generated)) {
        const isIdle = model.operations[one.name]?.reads === true || one.outcome === 'fail';
        if (isIdle) expect(after?.state).toEqual(before);
      }
    });
  });

  it('reaches only valid states, and describes its states and operations', async () => {
    expect(model.holds(model.initial)).toBe(true);
    await forAll(model, {}, (generated) => {
      for (const { one, before } of walk(model, generated)) {
        expect(model.holds(before)).toBe(true);
        expect(model.words(before)).toMatch(/^(?:holds|is|has) ./);
        const { past, object } = model.operations[one.name] ?? { past: '', object: () => '' };
        expect(`${past} ${object(one)}`).toMatch(/^[a-z].* ./);
      }
    });
  });
});

it('describes the state of each model', () => {
  const describeState = (name: string, state: Json) => findModel(name).words(state);
  expect(describeState('register', null)).toBe('holds nothing');
  expect(describeState('cas-register', 2)).toBe('holds 2');
  expect(describeState('entry-store', null)).toBe('has no entry');
  expect(describeState('entry-store', 'sedan')).toBe('holds sedan');
  expect(describeState('key-value', '')).toBe('holds “”');
  expect(describeState('set', ['a', 'b'])).toBe('holds {a, b}');
  expect(describeState('queue', [])).toBe('is empty');
  expect(describeState('queue', [1, 2])).toBe('holds 1, 2');
  expect(describeState('mutex', null)).toBe('is free');
  expect(describeState('mutex', { owner: null })).toBe('is held');
  expect(describeState('mutex', { owner: 'A' })).toBe('is held by A');
  expect(describeState('counter', -1)).toBe('is -1');
});

it('rejects values that are not valid states', () => {
  const invalid: readonly (readonly [string, Json])[] = [
    ['entry-store', 1],
    ['key-value', null],
    ['set', 'a'],
    ['queue', null],
    ['mutex', 'A'],
    ['mutex', { holder: 'A' }],
    ['counter', 0.5],
    ['counter', '1'],
  ];
  for (const [name, state] of invalid) expect(findModel(name).holds(state), name).toBe(false);
});

it('compares composite values by content', () => {
  const [write, read] = parseDrawing('A  |- w1 -|  |- r1 -|');
  const parts = { to: ['a', { b: null }] };
  const written = findModel('register').apply(null, { ...write!, args: { value: parts } });
  const again = { ...read!, value: { to: ['a', { b: null }] } };
  expect(findModel('register').apply(written!.state, again)).not.toBeNull();
});

interface WalkStep {
  readonly one: HistoryOperation;
  readonly before: Json;
  readonly after: { readonly state: Json } | null;
  readonly truth: ObjectResult;
}

type CallResult = Pick<HistoryOperation, 'outcome' | 'value' | 'error'>;

/** Generates histories of one client, with sequential calls and correct results. */
async function forAll(
  model: AnyModel,
  style: { readonly values?: 'few' | 'unique' },
  property: (generated: GeneratedHistory) => void,
): Promise<void> {
  const operations = { min: 1, max: 15 };
  const alone = { ...SMALL, operations, clients: 1, wrongResults: 0, losses: 0, ...style };
  await fc.assert(fc.property(anyHistory(model, alone), property), { numRuns: 50 });
}

/** Returns each operation with the state before and after it. */
function walk(model: AnyModel, { history, initial }: GeneratedHistory): WalkStep[] {
  const initialState = initial['x'];
  let state = initialState === undefined ? model.initial : initialState;
  const object = createReferenceObject(model, state);
  return history.map((one) => {
    const before = state;
    const after = model.apply(before, one);
    state = after === null ? before : after.state;
    return { one, before, after, truth: object(one.name, one.args) };
  });
}

/** Returns the results of other calls with the same name, and every possible rejection. */
function listOtherResults(
  model: AnyModel,
  { history }: GeneratedHistory,
  { name }: HistoryOperation,
  { value }: ObjectResult,
): CallResult[] {
  const elsewhere = history.filter((other) => other.name === name);
  const refusals = model.operations[name]?.refusals ?? [];
  const rejected = refusals.map((error): CallResult => ({ outcome: 'fail', value, error }));
  const seen = elsewhere.map(({ outcome, value: result, error }) => ({
    outcome,
    value: result,
    error,
  }));
  return [...seen, ...rejected];
}

/** True if the result equals the true one in every field that the operation defines. */
function isCorrect(
  model: AnyModel,
  { name }: HistoryOperation,
  result: CallResult,
  truth: ObjectResult,
): boolean {
  if (result.outcome !== truth.outcome || result.error !== truth.error) return false;
  const returns = model.operations[name]?.returns;
  if (returns === undefined) return true;
  if (returns === 'integer or nothing' && result.value === null) return true;
  return toCanonical(result.value) === toCanonical(truth.value);
}

/** Returns canonical text, treating lists as sets. */
function toCanonical(value: Json): string {
  return isList(value) ? value.map(canonical).toSorted().join() : canonical(value);
}

function findModel(name: string): AnyModel {
  return MODELS.find((model) => model.name === name)!;
}
