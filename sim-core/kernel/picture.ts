/**
 * A chart as data, to be drawn: its states within states, its transitions, and the rules by name.
 * Nothing in it can be run.
 */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import type { Json } from '../base/json.ts';
import { ruleBehind } from './chart.ts';
import type { Part } from './part.ts';
import { rawMicrostepsOf, statesOf, type StepToExplain } from './stepper.ts';

export interface ChartPicture {
  readonly part: string;
  readonly root: StatePicture;
  readonly turns: readonly TransitionPicture[];
}

export interface StatePicture {
  /** Names from the outside in: `serving.busy`; '' for the chart itself. */
  readonly path: string;
  readonly name: string;
  readonly kind: AnyStateNode['type'];
  /** The path of the state that it begins in, for one that has states one at a time. */
  readonly initial: string | null;
  /** What is done on the way into the initial state, besides what that state does itself. */
  readonly begins: readonly ActionPicture[];
  readonly entry: readonly ActionPicture[];
  readonly exit: readonly ActionPicture[];
  /** While it is in this state its thread takes only what it awaits. */
  readonly blocking: boolean;
  readonly states: readonly StatePicture[];
}

/** A transition. Its place in the list is its number. */
export interface TransitionPicture {
  readonly from: string;
  /** Paths; none: it stays where it is. */
  readonly to: readonly string[];
  /** Whether states that it leads to are left and entered even where it is in them. */
  readonly reenters: boolean;
  readonly on: TransitionTrigger;
  /** The rule that must say yes; '' for one without a name, null where none is asked. */
  readonly guard: string | null;
  readonly acts: readonly ActionPicture[];
}

/** An input, a timer's end, or nothing at all: it is taken as soon as its guard says yes. */
interface TransitionTrigger {
  readonly kind: 'input' | 'timer' | 'always';
  readonly name: string;
}

export interface ActionPicture {
  /** The rule by the name of its function; '' for one that was written where it is used. */
  readonly rule: string;
  /** `update`, or the effect: `send`, `persist` … */
  readonly does: string;
  /** What it comes to, where that depends on nothing: the timer that is set. */
  readonly about: string;
}

/** One of the small steps of which a step is made. */
export interface Microstep {
  /** What it was taken on: the step's input, or one that the chart raised itself. */
  readonly input: string;
  /** The numbers of the transitions that were taken. */
  readonly turns: readonly number[];
  /** ... and of those before them, whose guards said no. */
  readonly refused: readonly number[];
  /** Paths of the states that it left and entered, from the inside out and from the outside in. */
  readonly left: readonly string[];
  readonly entered: readonly string[];
  /** Where the chart was then. */
  readonly value: Json;
}

export function pictureOf({ name, machine, timers }: Part): ChartPicture {
  const turns = definitionsOf(machine).map((definition) => turnOf(definition, timers));
  return { part: name, root: stateOf(machine.root), turns };
}

/** What a step did, small step by small step; of the first one also how the chart starts. */
export function microstepsOf(asked: StepToExplain): readonly Microstep[] {
  const all = definitionsOf(asked.machine);
  const microsteps: Microstep[] = [];
  let active = activeIn(asked.before);
  for (const { input, taken, state } of rawMicrostepsOf(asked)) {
    const turns = taken.map((one) => all.indexOf(one as Definition)).filter((n) => n >= 0);
    const refused = refusedIn({ all, active, input, turns });
    const next = activeIn(state);
    const anew = turns.flatMap((turn) => enteredAnew(all[turn], next));
    const left = active.filter((path) => !next.includes(path) || anew.includes(path)).toReversed();
    const entered = next.filter((path) => !active.includes(path) || anew.includes(path));
    microsteps.push({ input, turns, refused, left, entered, value: state.value as Json });
    active = next;
  }
  return microsteps;
}

type Definition = NonNullable<AnyStateNode['always']>[number];

/** Every transition of a chart, state by state from the outside in, in the order of the text. */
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
    begins: node.type === 'compound' ? actsOf(initial.actions) : [],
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
    acts: actsOf(actions),
  };
}

const AFTER = 'xstate.after.';

function triggerOf(type: string, timers: Part['timers']): TransitionTrigger {
  if (type === '') return { kind: 'always', name: '' };
  if (!type.startsWith(AFTER)) {
    return { kind: Object.hasOwn(timers, type) ? 'timer' : 'input', name: type };
  }
  // `xstate.after.timeout.store.waiting`: a timer has no dot in its name.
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

/** Null for what XState does by itself to begin and end an `after`: the transition shows it. */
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

/** A rule that takes nothing always says the same. */
function timerNamed(params: unknown): string {
  const rule = ruleBehind(params);
  if (rule === null || rule.length > 0 || rule.name !== '') return '';
  const said = rule() as { readonly name?: unknown } | null;
  return typeof said?.name === 'string' ? said.name : '';
}

function pathOf(node: AnyStateNode): string {
  return node.path.join('.');
}

/** The paths of the states that a chart is in, the chart itself among them. */
function activeIn(state: StepToExplain['before']): readonly string[] {
  return state === null ? [] : state._nodes.map(pathOf);
}

/** States that a transition leaves and enters although it was in them, and those in them. */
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
  readonly turns: readonly number[];
}

/**
 * Transitions of the states it was in whose guards said no. Of those on one input in one state the
 * first that may is taken, so those after it were not asked; nor were those of the states around.
 */
function refusedIn({ all, active, input, turns }: Choice): readonly number[] {
  const always = turns.some((turn) => all[turn]?.eventType === '');
  const type = always ? '' : input;
  const taken = turns.map((turn) => all[turn]);
  return all.flatMap((one, number) => {
    const isMeant = one.eventType === type || (one.eventType === '*' && !always);
    const asked = isMeant && one.guard !== undefined && !turns.includes(number);
    if (!asked || !active.includes(pathOf(one.source))) return [];
    return taken.some((by) => by && standsBefore(by, one, all)) ? [] : [number];
  });
}

/** Whether a transition, being taken, kept another from being asked. */
function standsBefore(taken: Definition, other: Definition, all: readonly Definition[]): boolean {
  if (taken.source === other.source) return all.indexOf(taken) < all.indexOf(other);
  const around = other.source.path;
  return around.every((name, depth) => taken.source.path[depth] === name);
}
