/** XState's built-in actions as data: which ones a node supports, and their lines. */
import { formatList } from '../../../base/text/format.ts';
import { escapeTimer } from '../../../conventions/timer-names.ts';
import { UsageError } from '../../program/errors.ts';
import type { FunctionDeclaration } from '../../program/machine.ts';
import { writeIgnore } from '../../program/substitutes.ts';
import { toTitle } from '../../runtime/arguments.ts';
import type { Chart, MachineSource } from './definition.ts';

/** The fields that XState's action creators attach to their results. */
export interface BuiltInAction {
  readonly type: string;
  readonly assignment?: unknown;
  readonly collect?: unknown;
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

/** Returns null for a plain function, and for a name that the application provides later. */
export function findAction({ machine }: Chart, reference: unknown): BuiltInAction | null {
  const name = getName(reference);
  const action: BuiltInAction = Object(
    name === '' ? reference : machine.implementations.actions[name],
  );
  return typeof action.resolve === 'function' ? action : null;
}

/** The name by which `ignore` lists an action. An anonymous function has the name of its place. */
export function nameAction(reference: unknown, place: string): string {
  const name = typeof reference === 'function' ? reference.name : getName(reference);
  const isInferred = typeof reference === 'function' && ['entry', 'exit', 'actions'].includes(name);
  return (name === '' || isInferred ? place : name).replace(/[\p{Cc}\p{Cs}]/gu, ' ').slice(0, 120);
}

/** XState evaluates the `params` of any action. Returns null if there is nothing to evaluate. */
export function findParams({ ignore, hasOldRules }: MachineSource, reference: unknown): unknown {
  if (typeof reference !== 'object' || hasOldRules) return null;
  const params: unknown = Object(reference).params;
  const isIgnored = ignore.includes(`${getName(reference)}.params`);
  return typeof params === 'function' && !isIgnored ? params : null;
}

/** Follows an error in the `params` of an ignored action. */
export function adviseOnParams(name: string, ignore: readonly unknown[]): string {
  return (
    `XState also evaluates the params of “${name}”. If they fail only here, and no claim depends ` +
    `on them, give sim.machine the option ${writeIgnore([...ignore, `${name}.params`])}.`
  );
}

/** Matches `enqueue('name')`, `enqueue({ type: 'name' })` and `enqueue(() => …)`. */
const ENQUEUED =
  /\benqueue\(\s*(?:(?:\{\s*type:\s*)?(['"])(.+?)\1|(?:async\s*)?(?:\([^()]*\)|\w+)\s*=>)/g;

/** Finds plain functions in the text of an `enqueueActions`, because a run may not reach them. */
export function listEnqueuedPlain(
  chart: Chart,
  action: BuiltInAction | null,
  place: string,
): string[] {
  if (action?.collect === undefined) return [];
  return [...String(action.collect).matchAll(ENQUEUED)].flatMap(([, , name]) =>
    name !== undefined && findAction(chart, name) ? [] : [nameAction(name, `${place}.enqueued`)],
  );
}

/** The timer of an enqueued delay that is computed. */
export const COMPUTED_DELAY = 'delay';

/** Matches the option `delay`, with its value if that is a name or a number. */
const DELAY = /\bdelay\b(?:\s*:\s*(?:(['"])(.+?)\1|([\d._e]+))\s*[,}])?/g;

/** Finds the delays in the text of an `enqueueActions`, because timers are declared first. */
export function listEnqueuedDelays({ delays }: Chart, action: BuiltInAction | null): unknown[] {
  return [...String(action?.collect).matchAll(DELAY)].flatMap(([, , name, digits]): unknown[] => {
    if (name !== undefined) return Object.hasOwn(delays, name) ? [name] : [];
    const time = Number(digits?.replaceAll('_', ''));
    return [Number.isNaN(time) ? () => 0 : time];
  });
}

/** Returns the error for plain functions that `ignore` does not list. */
export function refusePlain(names: readonly string[], ignore: readonly unknown[]): UsageError {
  const [actions, them] = names.length === 1 ? ['action', 'it'] : ['actions', 'them'];
  return new UsageError(
    `The machine would skip the ${actions} ${formatList(names.map((name) => `“${name}”`))}, ` +
      `because a plain function never runs. If no claim depends on ${them}, give sim.machine ` +
      `the option ${writeIgnore([...ignore, ...names])}. Otherwise use assign, raise or sendTo.`,
  );
}

const VERBS: Readonly<Record<string, FunctionDeclaration['does']>> = {
  'xstate.sendTo': 'send',
  'xstate.raise': 'raise',
  'xstate.cancel': 'cancel',
  'xstate.emit': 'emit',
  'xstate.log': 'log',
};

export function getVerb(action: BuiltInAction | null): FunctionDeclaration['does'] {
  return action === null ? 'skip' : (VERBS[action.type] ?? 'update');
}

/** A timer has the name of its delay. If the delay is a function, it has the name of its event. */
export function nameTimer(delay: unknown, event = ''): string {
  if (typeof delay === 'number') return `${delay}ms`.replace('.', '_');
  const name = typeof delay === 'function' ? event.replaceAll('.', '_') || COMPUTED_DELAY : delay;
  return escapeTimer(toTitle(name, 'A delay’s name'));
}

export function refuseSpawn(): never {
  throw new UsageError(SPAWNS);
}

const SPAWNS = 'The machine spawns or stops an actor. Invoke that actor, or make it a role.';
