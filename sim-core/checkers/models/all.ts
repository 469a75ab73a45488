/** Registry of the sequential models. */
import type { Json } from '../../base/json.ts';
import { counter } from './counter.ts';
import { entryStore } from './entry-store.ts';
import { keyValue } from './key-value.ts';
import type { Model } from './model.ts';
import { mutex } from './mutex.ts';
import { queue } from './queue.ts';
import { casRegister, register } from './register.ts';
import { set } from './set.ts';

/** In display order. */
export const MODELS: readonly AnyModel[] = [
  toAnyModel(register),
  toAnyModel(casRegister),
  toAnyModel(entryStore),
  toAnyModel(keyValue),
  toAnyModel(set),
  toAnyModel(queue),
  toAnyModel(mutex),
  toAnyModel(counter),
];

/** A model whose states are opaque to other code. */
export type AnyModel = Model;

/**
 * Erases the model's state type. The casts are safe because a model receives only its own states,
 * and `holds` validates the initial states.
 */
export function toAnyModel<State extends Json>(model: Model<State>): AnyModel {
  return {
    ...model,
    apply: (state, call) => model.apply(state as State, call),
    supply: (state) => model.supply(state as State),
    traceEffects: (state, calls) => model.traceEffects?.(state as State, calls) ?? null,
    mergeStates(calls) {
      const reduce = model.mergeStates?.(calls);
      return reduce ? (state) => reduce(state as State) : null;
    },
    ...(model.normal ? { normal: (state) => model.normal?.(state as State) ?? state } : {}),
    words: (state, about) => model.words(state as State, about),
    holds: (value): value is Json => model.holds(value),
  };
}
