/**
 * Memoizes steps by (state, input). This is safe because state machines are pure. A search that
 * runs a tiny configuration thousands of times finds most steps in the cache.
 */
import type { AnyStateMachine } from 'xstate';
import type { MachineState, StepResult, Stepper } from './stepper.ts';

export function memoizeStepper(stepper: Stepper): Stepper {
  const cache = new WeakMap<AnyStateMachine | MachineState, Map<string, StepResult>>();
  const memoize = (
    owner: AnyStateMachine | MachineState,
    input: object,
    step: () => StepResult,
  ): StepResult => {
    let steps = cache.get(owner);
    if (!steps) cache.set(owner, (steps = new Map()));
    // The same code builds equal inputs, so their fields are in the same order.
    const key = JSON.stringify(input);
    let result = steps.get(key);
    if (!result) steps.set(key, (result = step()));
    return result;
  };
  return {
    start: (machine, input) => memoize(machine, input, () => stepper.start(machine, input)),
    step: (machine, state, input) =>
      memoize(state, input, () => stepper.step(machine, state, input)),
  };
}
