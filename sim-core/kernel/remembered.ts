/**
 * Memoizes steps by (state, input). This is safe because state machines are pure. A search that
 * runs a tiny configuration thousands of times finds most steps in the cache.
 */
import type { AnyStateMachine } from 'xstate';
import type { ChartState, Stepped, Stepper } from './stepper.ts';

export function remembered(stepper: Stepper): Stepper {
  const known = new WeakMap<AnyStateMachine | ChartState, Map<string, Stepped>>();
  const once = (of: AnyStateMachine | ChartState, input: object, step: () => Stepped): Stepped => {
    let steps = known.get(of);
    if (!steps) known.set(of, (steps = new Map()));
    // The same code builds equal inputs, so their fields are in the same order.
    const key = JSON.stringify(input);
    let stepped = steps.get(key);
    if (!stepped) steps.set(key, (stepped = step()));
    return stepped;
  };
  return {
    start: (machine, input) => once(machine, input, () => stepper.start(machine, input)),
    step: (machine, state, input) => once(state, input, () => stepper.step(machine, state, input)),
  };
}
