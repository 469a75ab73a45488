/** XState's built-in actions as data: which ones a node supports, and their lines. */
import { escapeTimer } from '../../base/timer-names.ts';
import { UsageError } from '../program/errors.ts';
import { toTitle } from './arguments.ts';
import type { MachineSource } from './definition.ts';

/** The fields that XState's action creators attach to their results. */
export interface BuiltInAction {
  readonly type: string;
  readonly assignment?: unknown;
  readonly to?: unknown;
  readonly event?: unknown;
  readonly delay?: unknown;
  readonly id?: string | undefined;
  readonly sendId?: unknown;
  readonly value?: unknown;
  readonly label?: string | undefined;
  /** For `enqueueActions`, the third item is the enqueued actions. */
  resolve(...args: unknown[]): [unknown, unknown, unknown[]];
}

/** The line at which compiled source created each action (`compiled-module.ts`). */
export const ACTION_LINES = new WeakMap<object, number>();

/** Returns the name by which a machine refers to an action or a guard, or '' if it is inline. */
export function getName(reference: unknown): string {
  if (typeof reference === 'string') return reference;
  return typeof reference === 'object' ? String(Object(reference).type ?? '') : '';
}

/** Returns null for an action that is ignored. Throws if a node cannot perform the action. */
export function findAction(
  { machine, ignore }: MachineSource,
  reference: unknown,
  where: string,
): BuiltInAction | null {
  const name = getName(reference);
  if (ignore.includes(name)) return null;
  // `findProblem` checks that this is a built-in action.
  const action = (name === '' ? reference : machine.implementations.actions[name]) as BuiltInAction;
  const problem = findProblem(action, name);
  if (problem === null) return action;
  const which = name === '' ? 'an action' : `the action “${name}”,`;
  const subject = `${where} has ${which} ${name === '' ? 'that' : 'which'}`;
  throw new UsageError(`${subject} ${problem}`, ACTION_LINES.get(action));
}

/** A timer has the name of its delay. If the delay is a function, it has the name of its event. */
export function nameTimer(delay: unknown, event = ''): string {
  if (typeof delay === 'number') return `${delay}ms`.replace('.', '_');
  const name = typeof delay === 'function' ? event.replaceAll('.', '_') || 'delay' : delay;
  return escapeTimer(toTitle(name, 'A delay’s name'));
}

export function refuseSpawn(): never {
  throw new UsageError(`The machine ${SPAWNS}`);
}

export const DELAYS_DATA = 'raises an event with data after a delay. Keep the data in the context.';

const SPAWNS = 'spawns or stops an actor. Make that actor a role, and send it a message.';

function findProblem(action: BuiltInAction | undefined, name: string): string | null {
  if (typeof action?.resolve !== 'function') {
    const what = action
      ? 'is a plain function, so a replay would repeat its effects'
      : 'is missing';
    const ignore = name === '' ? 'name it and list it in “ignore”' : `add ignore: ['${name}']`;
    return `${what}. Use assign, sendTo, raise, emit or log, or ${ignore}.`;
  }
  const { type, to, delay, event } = action;
  if (type === 'xstate.spawnChild' || type === 'xstate.stopChild') return SPAWNS;
  if (to === '#_parent') return 'sends to its parent. A node has none, so use sendTo with a name.';
  if (delay === undefined) return null;
  if (type === 'xstate.sendTo') return 'sends with a delay. Wait with “after”, and then send.';
  return typeof event === 'object' && Object.keys({ ...event }).length > 1 ? DELAYS_DATA : null;
}
