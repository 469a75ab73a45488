/** State machine validation. It runs when a part is defined, so an invalid machine never runs. */
import type { AnyStateMachine, AnyStateNode, UnknownAction } from 'xstate';
import { assert } from '../base/assert.ts';
import { EFFECT_ACTIONS } from './chart.ts';
import { statesOf } from './stepper.ts';

const PURE = ['xstate.assign', 'xstate.raise', 'xstate.cancel', ...EFFECT_ACTIONS];

/**
 * Throws if the machine has an action that is not an effect, an invoked or spawned actor, or a
 * delay without a range. The error names the part and the problem.
 */
export function refuseImpure(
  part: string,
  machine: AnyStateMachine,
  timers: readonly string[],
): void {
  for (const state of statesOf(machine.root)) {
    assert(state.invoke.length === 0, `${part}: state "${state.key}" invokes an actor`);
    for (const action of actionsOf(state)) {
      const name = nameOf(action);
      assert(
        PURE.includes(name),
        `${part}: action "${name}" in state "${state.key}" is not an effect`,
      );
    }
    for (const { delay } of state.after) {
      const known = typeof delay === 'string' && timers.includes(delay);
      assert(
        known,
        `${part}: state "${state.key}" waits for "${String(delay)}", which has no range`,
      );
    }
  }
}

/** Returns a state's entry, exit and transition actions, including eventless transitions. */
function actionsOf(state: AnyStateNode): UnknownAction[] {
  const taken = [...state.transitions.values()].flat();
  const transitions = [...taken, ...(state.always ?? []), state.initial];
  return [...state.entry, ...state.exit, ...transitions.flatMap(({ actions }) => actions)];
}

/** Names an action. A plain function never counts as an effect, whatever its name. */
function nameOf(action: UnknownAction): string {
  if (typeof action === 'string') return action;
  if (isDelayedByHand(action)) return 'raise with a delay';
  if ('type' in action && typeof action.type === 'string') return action.type;
  return typeof action === 'function' ? `function ${action.name || '(anonymous)'}` : '(unknown)';
}

/**
 * True for an explicit delayed `raise`. Only those that XState generates for `after` are allowed.
 */
function isDelayedByHand(action: object): boolean {
  const { delay, id } = action as { readonly delay?: unknown; readonly id?: unknown };
  return delay !== undefined && !String(id).startsWith('xstate.after.');
}
