/**
 * State diagrams: a state machine as plain data for drawing, with its nested states, transitions
 * and rule names. It contains nothing executable.
 */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import type { Json } from '../base/json.ts';
import { ruleBehind } from './chart.ts';
import type { Part } from './part.ts';
import { rawMicrostepsOf, statesOf, type StepToExplain } from './stepper.ts';

export interface ChartPicture {
  readonly part: string;
  readonly root: StatePicture;
  readonly transitions: readonly TransitionPicture[];
}

export interface StatePicture {
  /** The state's path, such as `serving.busy`, or '' for the root. */
  readonly path: string;
  readonly name: string;
  readonly kind: AnyStateNode['type'];
  /** Path of the initial child of a compound state. */
  readonly initial: string | null;
  /** Actions of the initial transition, excluding the child's entry actions. */
  readonly initialActions: readonly ActionPicture[];
  readonly entry: readonly ActionPicture[];
  readonly exit: readonly ActionPicture[];
  /** True if the thread accepts only awaited inputs while in this state. */
  readonly blocking: boolean;
  readonly states: readonly StatePicture[];
}

/** A transition. Its index in the list is its number. */
export interface TransitionPicture {
  readonly from: string;
  /** Target paths. Empty for a targetless transition. */
  readonly to: readonly string[];
  /** True if active target states are exited and re-entered. */
  readonly reenters: boolean;
  readonly on: TransitionTrigger;
  /** Name of the guard: '' if it is anonymous, null if there is none. */
  readonly guard: string | null;
  readonly actions: readonly ActionPicture[];
}

/** An input, a timer, or `always` (taken as soon as the guard passes). */
interface TransitionTrigger {
  readonly kind: 'input' | 'timer' | 'always';
  readonly name: string;
}

export interface ActionPicture {
  /** Name of the rule function, or '' if it is inline. */
  readonly rule: string;
  /** `update`, or an effect such as `send` or `persist`. */
  readonly does: string;
  /** Name of the timer that the action sets, if it is constant. */
  readonly about: string;
}

/** One microstep of a step. */
export interface Microstep {
  /** The step's input, or one that the state machine raised. */
  readonly input: string;
  /** Indexes of the transitions that were taken. */
  readonly transitions: readonly number[];
  /** Indexes of higher-priority transitions whose guards failed. */
  readonly rejected: readonly number[];
  /** Paths of the states exited (innermost first) and entered (outermost first). */
  readonly left: readonly string[];
  readonly entered: readonly string[];
  /** The state value after the microstep. */
  readonly value: Json;
}

export function pictureOf({ name, machine, timers }: Part): ChartPicture {
  const turns = definitionsOf(machine).map((definition) => turnOf(definition, timers));
  return { part: name, root: stateOf(machine.root), transitions: turns };
}

/** Returns the microsteps of a step, or of the state machine's start. */
export function microstepsOf(asked: StepToExplain): readonly Microstep[] {
  const all = definitionsOf(asked.machine);
  const microsteps: Microstep[] = [];
  let active = activeIn(asked.before);
  for (const { input, taken, state } of rawMicrostepsOf(asked)) {
    const turns = taken.map((one) => all.indexOf(one as Definition)).filter((n) => n >= 0);
    const refused = refusedIn({ all, active, input, transitions: turns });
    const next = activeIn(state);
    const anew = turns.flatMap((turn) => enteredAnew(all[turn], next));
    const left = active.filter((path) => !next.includes(path) || anew.includes(path)).toReversed();
    const entered = next.filter((path) => !active.includes(path) || anew.includes(path));
    microsteps.push({
      input,
      transitions: turns,
      rejected: refused,
      left,
      entered,
      value: state.value as Json,
    });
    active = next;
  }
  return microsteps;
}

type Definition = NonNullable<AnyStateNode['always']>[number];

/** Returns all transitions, outer states first, in source order. */
function definitionsOf(machine: AnyStateMachine): readonly Definition[] {
  return statesOf(machine.root).flatMap((state) => [
    ...(state.always ?? []),
    ...[...state.transitions.values()].flat(),
  ]);
}

function stateOf(node: AnyStateNode): StatePicture {
  const { initial } = node;
  const target = initial?.target[0];
  return {
    path: pathOf(node),
    name: node.key,
    kind: node.type,
    initial: node.type === 'compound' && target ? pathOf(target) : null,
    initialActions: node.type === 'compound' ? actsOf(initial.actions) : [],
    entry: actsOf(node.entry),
    exit: actsOf(node.exit),
    blocking: node.tags.includes('blocking'),
    states: Object.values(node.states).map((child) => stateOf(child as AnyStateNode)),
  };
}

function turnOf(definition: Definition, timers: Part['timers']): TransitionPicture {
  const { source, target, reenter, eventType, guard, actions } = definition;
  return {
    from: pathOf(source),
    to: (target ?? []).map(pathOf),
    reenters: reenter,
    on: triggerOf(eventType, timers),
    guard: guard === undefined ? null : ruleName(guard),
    actions: actsOf(actions),
  };
}

const AFTER = 'xstate.after.';

function triggerOf(type: string, timers: Part['timers']): TransitionTrigger {
  if (type === '') return { kind: 'always', name: '' };
  if (!type.startsWith(AFTER)) {
    return { kind: Object.hasOwn(timers, type) ? 'timer' : 'input', name: type };
  }
  // The type looks like `xstate.after.timeout.store.waiting`. Timer names contain no dots.
  return { kind: 'timer', name: type.slice(AFTER.length, type.indexOf('.', AFTER.length)) };
}

function actsOf(actions: readonly unknown[]): readonly ActionPicture[] {
  return actions.flatMap((action) => actOf(action as Action) ?? []);
}

interface Action {
  readonly type: string;
  readonly assignment?: unknown;
  readonly params?: unknown;
  readonly id?: unknown;
}

/** Returns null for XState's internal `after` actions, which the transition already shows. */
function actOf({ type, assignment, params, id }: Action): ActionPicture | null {
  switch (type) {
    case 'xstate.assign':
      return { does: 'update', rule: ruleName(assignment), about: '' };
    case 'xstate.cancel':
      return null;
    case 'xstate.raise':
      return String(id).startsWith(AFTER) ? null : { does: 'raise', rule: '', about: '' };
    default:
      return { does: type, rule: ruleName(params), about: timerNamed(params) };
  }
}

function ruleName(made: unknown): string {
  return ruleBehind(made)?.name ?? '';
}

/** A rule without parameters is constant, so it is safe to call. */
function timerNamed(params: unknown): string {
  const rule = ruleBehind(params);
  if (rule === null || rule.length > 0 || rule.name !== '') return '';
  const said = rule() as { readonly name?: unknown } | null;
  return typeof said?.name === 'string' ? said.name : '';
}

function pathOf(node: AnyStateNode): string {
  return node.path.join('.');
}

/** Returns the paths of the active states, including the root. */
function activeIn(state: StepToExplain['before']): readonly string[] {
  return state === null ? [] : state._nodes.map(pathOf);
}

/** Returns the active states that a transition re-enters, including their descendants. */
function enteredAnew(turn: Definition | undefined, active: readonly string[]): readonly string[] {
  if (!turn?.reenter) return [];
  const targets = (turn.target ?? []).map(pathOf);
  return active.filter((path) =>
    targets.some((target) => path === target || path.startsWith(`${target}.`)),
  );
}

interface Choice {
  readonly all: readonly Definition[];
  readonly active: readonly string[];
  readonly input: string;
  readonly transitions: readonly number[];
}

/**
 * Returns the transitions of active states whose guards failed. The first enabled transition of a
 * state wins, so later ones and those of its ancestors were never evaluated.
 */
function refusedIn({ all, active, input, transitions }: Choice): readonly number[] {
  const always = transitions.some((turn) => all[turn]?.eventType === '');
  const type = always ? '' : input;
  const taken = transitions.map((turn) => all[turn]);
  return all.flatMap((one, number) => {
    const isMeant = one.eventType === type || (one.eventType === '*' && !always);
    const asked = isMeant && one.guard !== undefined && !transitions.includes(number);
    if (!asked || !active.includes(pathOf(one.source))) return [];
    return taken.some((by) => by && standsBefore(by, one, all)) ? [] : [number];
  });
}

/** True if taking one transition prevented the other from being evaluated. */
function standsBefore(taken: Definition, other: Definition, all: readonly Definition[]): boolean {
  if (taken.source === other.source) return all.indexOf(taken) < all.indexOf(other);
  const around = other.source.path;
  return around.every((name, depth) => taken.source.path[depth] === name);
}
