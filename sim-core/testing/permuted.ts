/**
 * Permutations of a world: the order of its nodes, of their parts, and of the keys of every object
 * that a state machine receives or returns. None of these orders may affect a run.
 */
import { defineNode, type NodeSpec } from '../kernel/parts/part.ts';
import type { Effect } from '../kernel/parts/effects.ts';
import type { StepResult, Stepper } from '../kernel/parts/stepper.ts';

/** @param rotation selects the permutation, where 0 reverses the list */
export function permuteList<T>(items: readonly T[], rotation: number): T[] {
  const rest = items.toReversed();
  return [...rest.splice(rest.length - (rotation % (rest.length + 1))), ...rest];
}

export function permuteNodes(nodes: readonly NodeSpec[], rotation: number): NodeSpec[] {
  return permuteList(nodes, rotation).map(({ name, group, parts, ...others }) => ({
    ...others,
    ...defineNode(name, group, permuteList(parts, rotation)),
  }));
}

/** Wraps a stepper so that its contexts, inputs and effects have their keys permuted. */
export function withPermutedKeys(stepper: Stepper, rotation: number): Stepper {
  return {
    ...stepper,
    start: (machine, input) =>
      permuteStep(stepper.start(machine, permuteKeys(input, rotation)), rotation),
    step(machine, state, input) {
      const next = stepper.step(machine, state, permuteKeys(input, rotation));
      // An unchanged state is the same object, which has already been permuted.
      return next.state === state ? withEffects(next, rotation) : permuteStep(next, rotation);
    },
  };
}

function permuteStep(stepped: StepResult, rotation: number): StepResult {
  Object.assign(stepped.state, { context: permuteKeys(stepped.state.context, rotation) });
  return withEffects(stepped, rotation);
}

function withEffects({ state, effects }: StepResult, rotation: number): StepResult {
  const permutedEffects = effects.map((effect): Effect =>
    'params' in effect
      ? ({ ...effect, params: permuteKeys(effect.params as object, rotation) } as Effect)
      : effect,
  );
  return { state, effects: permutedEffects };
}

/** Permutes object keys recursively. Lists keep their order, because it is significant. */
function permuteKeys<T>(value: T, rotation: number): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => permuteKeys(item as T, rotation)) as T;
  const entries = Object.entries(value).map(
    ([key, field]) => [key, permuteKeys(field, rotation)] as const,
  );
  return Object.fromEntries(permuteList(entries, rotation)) as T;
}
