import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonical, type Json } from '../../base/json.ts';
import { anyHistory, plain, SMALL, type AnyHistory } from '../../testing/any-history.ts';
import { drawn } from '../../testing/drawing.ts';
import type { ObjectAnswer } from '../../testing/plain-objects.ts';
import type { HistoryOperation } from '../history.ts';
import { MODELS, type AnyModel } from './all.ts';
import { isList } from './model.ts';

const models = MODELS.map((model) => [model.name, model] as const);

describe.each(models)('a %s', (_, model) => {
  it.each(['few', 'unique'] as const)(
    'accepts the results of the reference object, with %s values',
    (values) => {
      forAll(model, { values }, (made) => {
        for (const { one, before, after } of walk(model, made)) {
          expect(after, canonical([before, one.args, one.value])).not.toBeNull();
        }
      });
    },
  );

  it('rejects results from other states and wrong rejections', () => {
    forAll(model, {}, (made) => {
      for (const { one, before, truth } of walk(model, made)) {
        for (const told of otherAnswers(model, made, one, truth)) {
          const accepted = model.apply(before, { ...one, ...told }) !== null;
          expect(accepted, canonical([before, one.name, one.args, told.error, told.value])).toBe(
            isTold(model, one, told, truth),
          );
        }
      }
    });
  });

  it('applies an operation with an unknown outcome, whatever its result', () => {
    forAll(model, {}, (made) => {
      for (const { one, before, after } of walk(model, made)) {
        const lost = { ...one, outcome: 'info', value: null, error: '' } as const;
        expect(model.apply(before, lost)).toEqual(after);
      }
    });
  });

  it('keeps its state on reads and rejected calls', () => {
    forAll(model, {}, (made) => {
      for (const { one, before, after } of walk(model, made)) {
        const isIdle = model.operations[one.name]?.reads === true || one.outcome === 'fail';
        if (isIdle) expect(after?.state).toEqual(before);
      }
    });
  });

  it('reaches only valid states, and describes its states and operations', () => {
    expect(model.holds(model.initial)).toBe(true);
    forAll(model, {}, (made) => {
      for (const { one, before } of walk(model, made)) {
        expect(model.holds(before)).toBe(true);
        expect(model.words(before)).toMatch(/^(?:holds|is|has) ./);
        const { past, object } = model.operations[one.name] ?? { past: '', object: () => '' };
        expect(`${past} ${object(one)}`).toMatch(/^[a-z].* ./);
      }
    });
  });
});

it('describes the state of each model', () => {
  const words = (name: string, state: Json) => modelOf(name).words(state);
  expect(words('register', null)).toBe('holds nothing');
  expect(words('cas-register', 2)).toBe('holds 2');
  expect(words('entry-store', null)).toBe('has no entry');
  expect(words('entry-store', 'sedan')).toBe('holds sedan');
  expect(words('key-value', '')).toBe('holds “”');
  expect(words('set', ['a', 'b'])).toBe('holds {a, b}');
  expect(words('queue', [])).toBe('is empty');
  expect(words('queue', [1, 2])).toBe('holds 1, 2');
  expect(words('mutex', null)).toBe('is free');
  expect(words('mutex', { owner: null })).toBe('is held');
  expect(words('mutex', { owner: 'A' })).toBe('is held by A');
  expect(words('counter', -1)).toBe('is -1');
});

it('rejects values that are not valid states', () => {
  const cannot: readonly (readonly [string, Json])[] = [
    ['entry-store', 1],
    ['key-value', null],
    ['set', 'a'],
    ['queue', null],
    ['mutex', 'A'],
    ['mutex', { holder: 'A' }],
    ['counter', 0.5],
    ['counter', '1'],
  ];
  for (const [name, state] of cannot) expect(modelOf(name).holds(state), name).toBe(false);
});

it('compares composite values by content', () => {
  const [write, read] = drawn('A  |- w1 -|  |- r1 -|');
  const parts = { to: ['a', { b: null }] };
  const written = modelOf('register').apply(null, { ...write!, args: { value: parts } });
  const again = { ...read!, value: { to: ['a', { b: null }] } };
  expect(modelOf('register').apply(written!.state, again)).not.toBeNull();
});

interface Walked {
  readonly one: HistoryOperation;
  readonly before: Json;
  readonly after: { readonly state: Json } | null;
  readonly truth: ObjectAnswer;
}

type Told = Pick<HistoryOperation, 'outcome' | 'value' | 'error'>;

/** Generates histories of one client, with sequential calls and correct results. */
function forAll(
  model: AnyModel,
  style: { readonly values?: 'few' | 'unique' },
  law: (made: AnyHistory) => void,
): void {
  const operations = { min: 1, max: 15 };
  const alone = { ...SMALL, operations, clients: 1, wrongResults: 0, losses: 0, ...style };
  fc.assert(fc.property(anyHistory(model, alone), law), { numRuns: 50 });
}

/** Returns each operation with the state before and after it. */
function walk(model: AnyModel, { history, initial }: AnyHistory): Walked[] {
  const begins = initial['x'];
  let state = begins === undefined ? model.initial : begins;
  const object = plain(model, state);
  return history.map((one) => {
    const before = state;
    const after = model.apply(before, one);
    state = after === null ? before : after.state;
    return { one, before, after, truth: object(one.name, one.args) };
  });
}

/** Returns the results of other calls with the same name, and every possible rejection. */
function otherAnswers(
  model: AnyModel,
  { history }: AnyHistory,
  { name }: HistoryOperation,
  { value }: ObjectAnswer,
): Told[] {
  const elsewhere = history.filter((other) => other.name === name);
  const refusals = model.operations[name]?.refusals ?? [];
  const refused = refusals.map((error): Told => ({ outcome: 'fail', value, error }));
  const seen = elsewhere.map(({ outcome, value: told, error }) => ({
    outcome,
    value: told,
    error,
  }));
  return [...seen, ...refused];
}

/** True if the result equals the true one in every field that the operation defines. */
function isTold(
  model: AnyModel,
  { name }: HistoryOperation,
  told: Told,
  truth: ObjectAnswer,
): boolean {
  if (told.outcome !== truth.outcome || told.error !== truth.error) return false;
  const returns = model.operations[name]?.returns;
  if (returns === undefined) return true;
  if (returns === 'integer or nothing' && told.value === null) return true;
  return spelled(told.value) === spelled(truth.value);
}

/** Returns canonical text, treating lists as sets. */
function spelled(value: Json): string {
  return isList(value) ? value.map(canonical).toSorted().join() : canonical(value);
}

function modelOf(name: string): AnyModel {
  return MODELS.find((model) => model.name === name)!;
}
