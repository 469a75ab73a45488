/** State machine validation. It runs when a part is defined, so an invalid machine never runs. */
import type { AnyStateMachine, AnyStateNode, UnknownAction } from 'xstate';
import { assert } from '../../base/assert.ts';
import { EFFECT_ACTIONS, getHandlerRule } from './machine.ts';
import { listStates } from './stepper.ts';

const ALLOWED_ACTIONS = ['xstate.assign', 'xstate.raise', 'xstate.cancel', ...EFFECT_ACTIONS];

/**
 * Throws if the machine has an action that is not an effect, an invoked or spawned actor, or a
 * delay without a range. The error names the part and the problem.
 */
export function validateMachine(
  part: string,
  machine: AnyStateMachine,
  timers: readonly string[],
): void {
  for (const state of listStates(machine.root)) {
    assert(state.invoke.length === 0, `${part}: state "${state.key}" invokes an actor`);
    for (const action of listActions(state)) {
      if (getHandlerRule(action)) continue;
      const name = actionName(action);
      assert(
        ALLOWED_ACTIONS.includes(name),
        `${part}: action "${name}" in state "${state.key}" is not an effect`,
      );
    }
    for (const { delay } of state.after) {
      const hasRange = typeof delay === 'string' && timers.includes(delay);
      assert(
        hasRange,
        `${part}: state "${state.key}" waits for "${String(delay)}", which has no range`,
      );
    }
  }
}

/** Returns a state's entry, exit and transition actions, including eventless transitions. */
function listActions(state: AnyStateNode): UnknownAction[] {
  const taken = [...state.transitions.values()].flat();
  const transitions = [...taken, ...(state.always ?? []), state.initial];
  return [...state.entry, ...state.exit, ...transitions.flatMap(({ actions }) => actions)];
}

/** Names an action. A plain function never counts as an effect, whatever its name. */
function actionName(action: UnknownAction): string {
  if (typeof action === 'string') return action;
  if (isExplicitDelay(action)) return 'raise with a delay';
  if ('type' in action && typeof action.type === 'string') return action.type;
  return typeof action === 'function' ? `function ${action.name || '(anonymous)'}` : '(unknown)';
}

/**
 * True for an explicit delayed `raise`. A delayed `raise` is allowed only if XState generated it
 * for `after`.
 */
function isExplicitDelay(action: object): boolean {
  const { delay, id } = action as { readonly delay?: unknown; readonly id?: unknown };
  return delay !== undefined && !String(id).startsWith('xstate.after.');
}
