/**
 * Deep freezing for tests and development, which enforces that state machines are pure and events
 * are immutable. A rule that mutates its context or spawns an actor throws immediately, as does a
 * recorder that mutates an event.
 */
import { assert } from '../../base/assert.ts';
import type { Recorder } from './recorder.ts';
import type { StepResult, Stepper } from '../parts/stepper.ts';

/** Wraps a stepper to deep-freeze all inputs, states and effects. */
export function freezeStepper(stepper: Stepper): Stepper {
  return {
    ...stepper,
    start: (machine, input) => freezeResult(stepper.start(machine, deepFreeze(input))),
    step: (machine, state, input) => freezeResult(stepper.step(machine, state, deepFreeze(input))),
  };
}

/** Wraps a recorder to freeze its events, so that neither it nor the kernel can mutate them. */
export function freezeRecorder(recorder: Recorder): Recorder {
  return {
    ...recorder,
    event: (event, entered) => recorder.event(deepFreeze(event), entered),
  };
}

function freezeResult(result: StepResult): StepResult {
  // Actors spawned in an `assign` appear only at run time. `validate-machine.ts` catches the rest.
  const actors = Object.keys(result.state.children);
  assert(
    actors.length === 0,
    `state machine "${result.state.machine.id}" spawned an actor: ${actors[0]}`,
  );
  deepFreeze(result.state.value);
  deepFreeze(result.state.context);
  for (const effect of result.effects) {
    if ('params' in effect) deepFreeze(effect.params);
  }
  return result;
}

/**
 * Skips frozen objects, which is safe because only this function freezes data, leaves first. The
 * cost of a step is proportional to its new data.
 */
function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  for (const field of Object.values(value)) deepFreeze(field);
  return Object.freeze(value);
}
