/**
 * State diagrams: a state machine as plain data for drawing, with its nested states, transitions
 * and rule names. It contains nothing executable.
 */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import type { Json } from '../../base/json.ts';
import { getHandlerRule, getWrappedRule } from './machine.ts';
import type { Part } from './part.ts';
import { replayMicrosteps, listStates, type StepToExplain } from './stepper.ts';

export interface StateDiagram {
  readonly part: string;
  readonly root: DiagramState;
  readonly transitions: readonly DiagramTransition[];
}

export interface DiagramState {
  /** The state's path, such as `serving.busy`, or '' for the root. */
  readonly path: string;
  readonly name: string;
  readonly kind: AnyStateNode['type'];
  /** Path of the initial child of a compound state. */
  readonly initial: string | null;
  /** Actions of the initial transition, excluding the child's entry actions. */
  readonly initialActions: readonly DiagramAction[];
  readonly entry: readonly DiagramAction[];
  readonly exit: readonly DiagramAction[];
  /** True if the thread accepts only awaited inputs while in this state. */
  readonly blocking: boolean;
  readonly states: readonly DiagramState[];
}

/** A transition. Its index in the list is its number. */
export interface DiagramTransition {
  readonly from: string;
  /** Target paths. Empty for a targetless transition. */
  readonly to: readonly string[];
  /** True if active target states are exited and re-entered. */
  readonly reenters: boolean;
  readonly on: TransitionTrigger;
  /** Name of the guard: '' if it is anonymous, null if there is none. */
  readonly guard: string | null;
  readonly actions: readonly DiagramAction[];
}

/** An input, a timer, or `always` (taken as soon as the guard passes). */
interface TransitionTrigger {
  readonly kind: 'input' | 'timer' | 'always';
  readonly name: string;
}

export interface DiagramAction {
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

export function buildStateDiagram({ name, machine, timers }: Part): StateDiagram {
  const nameInput = createInputNamer(machine);
  const transitions = listTransitions(machine).map((definition) =>
    describeTransition(definition, timers, nameInput),
  );
  return { part: name, root: describeState(machine.root), transitions };
}

/** Returns the microsteps of a step, or of the state machine's start. */
export function explainStep(asked: StepToExplain): readonly Microstep[] {
  const all = listTransitions(asked.machine);
  const nameInput = createInputNamer(asked.machine);
  const microsteps: Microstep[] = [];
  let active = activePaths(asked.before);
  for (const { input, taken, state } of replayMicrosteps(asked)) {
    const transitions = taken.map((one) => all.indexOf(one as Definition)).filter((n) => n >= 0);
    const rejected = findFailedGuards({ all, active, input, transitions });
    const next = activePaths(state);
    const reentered = transitions.flatMap((transition) => reenteredPaths(all[transition], next));
    const exited = active
      .filter((path) => !next.includes(path) || reentered.includes(path))
      .toReversed();
    const entered = next.filter((path) => !active.includes(path) || reentered.includes(path));
    microsteps.push({
      input: nameInput(input),
      transitions,
      rejected,
      left: exited,
      entered,
      value: state.value as Json,
    });
    active = next;
  }
  return microsteps;
}

type Definition = NonNullable<AnyStateNode['always']>[number];

/** Returns all transitions, outer states first, in source order. */
function listTransitions(machine: AnyStateMachine): readonly Definition[] {
  return listStates(machine.root).flatMap((state) => [
    ...(state.always ?? []),
    ...[...state.transitions.values()].flat(),
  ]);
}

function describeState(node: AnyStateNode): DiagramState {
  const { initial } = node;
  const target = initial?.target[0];
  return {
    path: statePath(node),
    name: node.key,
    kind: node.type,
    initial: node.type === 'compound' && target ? statePath(target) : null,
    initialActions: node.type === 'compound' ? describeActions(initial.actions) : [],
    entry: describeActions(node.entry),
    exit: describeActions(node.exit),
    blocking: node.tags.includes('blocking'),
    states: Object.values(node.states).map((child) => describeState(child as AnyStateNode)),
  };
}

/** Returns the user's words for XState's own event types: `done`, `charge done`, `charge error`. */
function createInputNamer(machine: AnyStateMachine): (type: string) => string {
  const handlers = listStates(machine.root).flatMap(({ entry }) => entry.map(getHandler));
  return (type) => {
    if (type.startsWith('xstate.done.state.')) return 'done';
    const [, outcome, id] = /^xstate\.(done|error)\.actor\.(.*)$/s.exec(type) ?? [];
    if (id === undefined) return type;
    return `${handlers.find((one) => one?.id === id)?.name ?? id} ${outcome}`;
  };
}

function describeTransition(
  definition: Definition,
  timers: Part['timers'],
  nameInput: (type: string) => string,
): DiagramTransition {
  const { source, target, reenter, eventType, guard, actions } = definition;
  return {
    from: statePath(source),
    to: (target ?? []).map(statePath),
    reenters: reenter,
    on: describeTrigger(nameInput(eventType), timers),
    guard: guard === undefined ? null : ruleName(guard),
    actions: describeActions(actions),
  };
}

const AFTER = 'xstate.after.';

function describeTrigger(type: string, timers: Part['timers']): TransitionTrigger {
  if (type === '') return { kind: 'always', name: '' };
  if (!type.startsWith(AFTER)) {
    return { kind: Object.hasOwn(timers, type) ? 'timer' : 'input', name: type };
  }
  // The type looks like `xstate.after.timeout.store.waiting`. Timer names contain no dots.
  return { kind: 'timer', name: type.slice(AFTER.length, type.indexOf('.', AFTER.length)) };
}

function describeActions(actions: readonly unknown[]): readonly DiagramAction[] {
  return actions.flatMap((action) => describeAction(action as Action) ?? []);
}

interface Action {
  readonly type: string;
  readonly assignment?: unknown;
  readonly params?: unknown;
  readonly id?: unknown;
}

/** An action of a user's machine also says what it does, and which invocation it starts. */
interface Handler {
  readonly name: string;
  readonly does?: string;
  readonly id?: string;
}

function getHandler(action: unknown): Handler | null {
  return getHandlerRule(action);
}

/** Returns null for what a state implies: the actions of `after`, and the end of an invocation. */
function describeAction(action: Action): DiagramAction | null {
  const { type, assignment, params, id } = action;
  const handler = getHandler(action);
  if (handler) {
    const { does = 'update', name } = handler;
    return does === 'stop' ? null : { does, rule: name, about: '' };
  }
  switch (type) {
    case 'xstate.assign':
      return { does: 'update', rule: ruleName(assignment), about: '' };
    case 'xstate.cancel':
      return null;
    case 'xstate.raise':
      return String(id).startsWith(AFTER) ? null : { does: 'raise', rule: '', about: '' };
    default:
      return { does: type, rule: ruleName(params), about: constantTimerName(params) };
  }
}

function ruleName(wrapper: unknown): string {
  return getWrappedRule(wrapper)?.name ?? '';
}

/**
 * Returns the timer name of an inline rule without parameters, or ''. Such a rule is constant, so
 * it is safe to call.
 */
function constantTimerName(params: unknown): string {
  const rule = getWrappedRule(params);
  if (rule === null || rule.length > 0 || rule.name !== '') return '';
  const result = rule() as { readonly name?: unknown } | null;
  return typeof result?.name === 'string' ? result.name : '';
}

function statePath(node: AnyStateNode): string {
  return node.path.join('.');
}

/** Returns the paths of the active states, including the root. */
function activePaths(state: StepToExplain['before']): readonly string[] {
  return state === null ? [] : state._nodes.map(statePath);
}

/** Returns the active states that a transition re-enters, including their descendants. */
function reenteredPaths(
  transition: Definition | undefined,
  active: readonly string[],
): readonly string[] {
  if (!transition?.reenter) return [];
  const targets = (transition.target ?? []).map(statePath);
  return active.filter((path) =>
    targets.some((target) => path === target || path.startsWith(`${target}.`)),
  );
}

interface TransitionChoice {
  readonly all: readonly Definition[];
  readonly active: readonly string[];
  readonly input: string;
  readonly transitions: readonly number[];
}

/**
 * Returns the transitions of active states whose guards failed. The first enabled transition of a
 * state wins, so the state's later transitions and its ancestors' transitions were never evaluated.
 */
function findFailedGuards({
  all,
  active,
  input,
  transitions,
}: TransitionChoice): readonly number[] {
  const always = transitions.some((transition) => all[transition]?.eventType === '');
  const type = always ? '' : input;
  const taken = transitions.map((transition) => all[transition]);
  return all.flatMap((one, number) => {
    const matchesInput = one.eventType === type || (one.eventType === '*' && !always);
    const asked = matchesInput && one.guard !== undefined && !transitions.includes(number);
    if (!asked || !active.includes(statePath(one.source))) return [];
    return taken.some((by) => by && preempts(by, one, all)) ? [] : [number];
  });
}

/** True if taking one transition prevented the other from being evaluated. */
function preempts(taken: Definition, other: Definition, all: readonly Definition[]): boolean {
  if (taken.source === other.source) return all.indexOf(taken) < all.indexOf(other);
  const ancestorPath = other.source.path;
  return ancestorPath.every((name, depth) => taken.source.path[depth] === name);
}
