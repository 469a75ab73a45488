/**
 * Permutations of a world: the order of its nodes, of their parts, and of the keys of every object
 * that a state machine receives or returns. None of these orders may affect a run.
 */
import { defineNode, type NodeSpec } from '../kernel/part.ts';
import type { Effect } from '../kernel/effects.ts';
import type { Stepped, Stepper } from '../kernel/stepper.ts';

/** @param turn selects the permutation, where 0 reverses the list */
export function permuted<T>(things: readonly T[], turn: number): T[] {
  const rest = things.toReversed();
  return [...rest.splice(rest.length - (turn % (rest.length + 1))), ...rest];
}

export function permutedNodes(nodes: readonly NodeSpec[], turn: number): NodeSpec[] {
  return permuted(nodes, turn).map(({ name, group, parts, ...others }) => ({
    ...others,
    ...defineNode(name, group, permuted(parts, turn)),
  }));
}

/** Wraps a stepper so that its contexts, inputs and effects have their keys permuted. */
export function withPermutedKeys(stepper: Stepper, turn: number): Stepper {
  return {
    ...stepper,
    start: (machine, input) => permute(stepper.start(machine, rekeyed(input, turn)), turn),
    step(machine, state, input) {
      const next = stepper.step(machine, state, rekeyed(input, turn));
      // An unchanged state is the same object, which has already been permuted.
      return next.state === state ? withEffects(next, turn) : permute(next, turn);
    },
  };
}

function permute(stepped: Stepped, turn: number): Stepped {
  Object.assign(stepped.state, { context: rekeyed(stepped.state.context, turn) });
  return withEffects(stepped, turn);
}

function withEffects({ state, effects }: Stepped, turn: number): Stepped {
  const permutedEffects = effects.map((effect): Effect =>
    'params' in effect
      ? ({ ...effect, params: rekeyed(effect.params as object, turn) } as Effect)
      : effect,
  );
  return { state, effects: permutedEffects };
}

/** Permutes object keys recursively. Lists keep their order, because it is significant. */
function rekeyed<T>(value: T, turn: number): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => rekeyed(item as T, turn)) as T;
  const entries = Object.entries(value).map(([key, field]) => [key, rekeyed(field, turn)] as const);
  return Object.fromEntries(permuted(entries, turn)) as T;
}
