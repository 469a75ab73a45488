/**
 * Deep freezing for tests and development, which enforces that state machines are pure and events
 * are immutable. A rule that mutates its context or spawns an actor throws immediately, as does a
 * recorder that mutates an event.
 */
import { assert } from '../base/assert.ts';
import type { Recorder } from './recorder.ts';
import type { Stepped, Stepper } from './stepper.ts';

/** Wraps a stepper to deep-freeze all inputs, states and effects. */
export function frozen(stepper: Stepper): Stepper {
  return {
    ...stepper,
    start: (machine, input) => freezeStepped(stepper.start(machine, deepFreeze(input))),
    step: (machine, state, input) => freezeStepped(stepper.step(machine, state, deepFreeze(input))),
  };
}

/** Wraps a recorder to freeze its events, so that neither it nor the kernel can mutate them. */
export function frozenEvents(recorder: Recorder): Recorder {
  return {
    ...recorder,
    event: (event, entered) => recorder.event(deepFreeze(event), entered),
  };
}

function freezeStepped(stepped: Stepped): Stepped {
  // Actors spawned in an `assign` appear only at run time. `validate-machine.ts` catches the rest.
  const actors = Object.keys(stepped.state.children);
  assert(
    actors.length === 0,
    `state machine "${stepped.state.machine.id}" spawned an actor: ${actors[0]}`,
  );
  deepFreeze(stepped.state.value);
  deepFreeze(stepped.state.context);
  for (const effect of stepped.effects) {
    if ('params' in effect) deepFreeze(effect.params);
  }
  return stepped;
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
