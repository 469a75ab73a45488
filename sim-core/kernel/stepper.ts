/**
 * Steppers: the pure transition (state, input) -> (state, effects). This file translates XState's
 * actions into effects. Code outside `kernel/` does not know which stepper runs.
 *
 * The *standard* stepper uses the fast path where it can. Otherwise it calls `machine.transition`
 * with one reused inert scope that collects actions. The *reference* stepper calls XState's public
 * `transition`, which creates an actor per call and is 5 to 50 times slower. Random walks over
 * every state machine check that the two agree.
 */
import {
  createActor,
  getInitialMicrosteps,
  initialTransition,
  transition,
  type AnyActorScope,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type AnyStateNode,
  type ExecutableActionObject,
  type InspectionEvent,
} from 'xstate';
import { assert } from '../base/assert.ts';
import type { Json } from '../base/json.ts';
import type { Address, NodeId } from '../base/names.ts';
import type { ChartTimer, Effect, KeyedTimer, Payload } from './effects.ts';
import type { PartInput } from './part.ts';
import { fastPathOf, type FastPath } from './short-way.ts';

/** False for input types that XState reserves. */
export function isInputType(type: string): boolean {
  return type !== '' && type !== '*' && !type.startsWith('xstate.');
}

/**
 * An input to a state machine. XState calls it an event, but we reserve that word for the trace.
 */
export interface Input {
  readonly type: string;
  /** The sending node, or the calling part for a call. */
  readonly from?: NodeId;
  readonly request?: string;
  /** The reply address. A state machine that parks a request must store it. */
  readonly replyTo?: Address;
  readonly [field: string]: Json | undefined;
}

/** An opaque snapshot of a state machine's active states and context. Never store it in a trace. */
export type ChartState = AnyMachineSnapshot;

export interface Stepper {
  start(machine: AnyStateMachine, input: PartInput): Stepped;
  /** Returns the same state object if the input changes nothing. */
  step(machine: AnyStateMachine, state: ChartState, input: Input): Stepped;
}

export interface Stepped {
  readonly state: ChartState;
  /** In the order in which the state machine lists them. */
  readonly effects: readonly Effect[];
}

export function referenceStepper(): Stepper {
  return {
    start(machine, input) {
      const [state, actions] = initialTransition(machine, input);
      return stepped(state, actions);
    },
    step(machine, before, input) {
      const [state, actions] = transition(machine, before, input);
      return stepped(state, actions);
    },
  };
}

export function standardStepper(): Stepper {
  const scopes = new Map<AnyStateMachine, Scope>();
  const scopeOf = (machine: AnyStateMachine, input: PartInput): Scope => {
    const known = scopes.get(machine);
    if (known) return known;
    const scope = inertScope(machine, input);
    scopes.set(machine, scope);
    return scope;
  };
  return {
    start(machine, input) {
      const { scope, collected } = scopeOf(machine, input);
      collected.length = 0;
      return stepped(machine.getInitialSnapshot(scope, input), collected);
    },
    step(machine, before, input) {
      const known = scopes.get(machine);
      assert(known !== undefined, 'a state machine must start before it steps');
      const { scope, collected, fastPath } = known;
      const short = fastPath === null ? null : fastPath(before, input);
      if (short !== null) return short;
      collected.length = 0;
      return stepped(machine.transition(before, input, scope), collected);
    },
  };
}

/** One microstep, with its transitions and resulting state. */
export interface RawMicrostep {
  readonly input: string;
  readonly taken: readonly unknown[];
  readonly state: ChartState;
}

/** A step to explain. If `before` is null, the step is the state machine's start. */
export interface StepToExplain {
  readonly machine: AnyStateMachine;
  /** The input that the state machine was started with. */
  readonly partInput: PartInput;
  readonly before: ChartState | null;
  readonly input: Input | null;
}

/** Replays a step under XState's inspection and returns the transitions of each microstep. */
export function rawMicrostepsOf({
  machine,
  partInput,
  before,
  input,
}: StepToExplain): readonly RawMicrostep[] {
  const steps: RawMicrostep[] = [];
  const { scope } = inertScope(machine, partInput, (step) => steps.push(step));
  steps.length = 0; // Discard the start of the inert actor, which XState also reported.
  if (before !== null && input !== null) {
    machine.transition(before, input, scope);
    return steps;
  }
  // For a start, inspection reports only the microsteps after the first.
  const [first] = getInitialMicrosteps(machine, partInput);
  assert(first !== undefined, 'a start must have a microstep');
  machine.getInitialSnapshot(scope, partInput);
  return [{ input: 'xstate.init', taken: [], state: first[0] }, ...steps];
}

interface Scope {
  readonly scope: AnyActorScope;
  readonly collected: ExecutableActionObject[];
  readonly fastPath: FastPath | null;
}

/** Creates a scope that executes nothing. XState requires an actor, but it is never started. */
function inertScope(
  machine: AnyStateMachine,
  input: PartInput,
  see?: (step: RawMicrostep) => void,
): Scope {
  const collected: ExecutableActionObject[] = [];
  const options = see ? { inspect: (told: InspectionEvent) => seeStep(told, see) } : {};
  const self = createActor(machine, { input, id: 'part', ...options });
  const nothing = () => {};
  const scope = {
    self,
    id: 'part',
    sessionId: 'part',
    system: self.system,
    logger: nothing,
    defer: nothing,
    stopChild: nothing,
    emit: nothing,
    actionExecutor: (action: ExecutableActionObject) => void collected.push(action),
  };
  return { scope, collected, fastPath: fastPathOf(machine, translate) };
}

function seeStep(told: InspectionEvent, see: (step: RawMicrostep) => void): void {
  if (told.type !== '@xstate.microstep') return;
  const { event, snapshot, _transitions: taken } = told;
  see({ input: event.type, taken, state: snapshot as ChartState });
}

function stepped(state: ChartState, actions: readonly ExecutableActionObject[]): Stepped {
  if (state.status === 'error') throw state.error;
  if (actions.length === 0) return { state, effects: NONE };
  const effects: Effect[] = [];
  for (const action of actions) {
    const effect = translate(action);
    if (effect) effects.push(effect);
  }
  return { state, effects };
}

const NONE: readonly Effect[] = [];

/**
 * Converts an XState action to an effect. Returns null for actions that XState resolves within the
 * step (assign, immediate raise).
 */
function translate(action: { readonly type: string; readonly params: unknown }): Effect | null {
  switch (action.type) {
    case 'xstate.raise': {
      const { event, id, delay } = action.params as RaiseParams;
      return delay === undefined ? null : { type: 'setTimer', params: timerOf(id, event.type) };
    }
    case 'xstate.cancel': {
      const { sendId } = action.params as { readonly sendId: string };
      return { type: 'clearTimer', params: timerOf(sendId, sendId) };
    }
    case 'setTimer':
    case 'clearTimer': {
      const { name, key } = action.params as KeyedTimer;
      return { type: action.type, params: { name, key, fires: name } };
    }
    case 'xstate.assign':
      return null;
    default:
      return action as Effect; // `validateMachine` has rejected everything else
  }
}

interface RaiseParams {
  readonly event: { readonly type: string };
  readonly id: string;
  readonly delay: number | undefined;
}

const AFTER = 'xstate.after.';

/** Cache of parsed delay ids. Each state machine has only a few. */
const DELAYS = new Map<string, ChartTimer>();

/**
 * Parses a delay id. `xstate.after.timeout.store.waiting` is the timer `timeout` of the state
 * `store.waiting`.
 */
function timerOf(id: string, fires: string): ChartTimer {
  const known = DELAYS.get(id);
  if (known) return known;
  assert(id.startsWith(AFTER), 'only `after` may delay an input');
  const dot = id.indexOf('.', AFTER.length);
  const timer = { name: id.slice(AFTER.length, dot), key: id.slice(dot + 1), fires };
  DELAYS.set(id, timer);
  return timer;
}

/** True if any state handles this input type, by name or by a prefix such as `link.*`. */
export function takes(machine: AnyStateMachine, type: string): boolean {
  return machine.events.some((name: string) =>
    name.endsWith('.*') ? type.startsWith(name.slice(0, -1)) : name === type,
  );
}

/** Tag of a state in which the part's thread accepts only awaited inputs. */
const BLOCKING = 'blocking';

/** True if the machine has a blocking state. */
export function mayBlock(machine: AnyStateMachine): boolean {
  return statesOf(machine.root).some(({ tags }) => tags.includes(BLOCKING));
}

/** Returns a state and all its descendants. */
export function statesOf(node: AnyStateNode): AnyStateNode[] {
  return [node, ...Object.values(node.states).flatMap((child) => statesOf(child as AnyStateNode))];
}

export function isBlocking(state: ChartState): boolean {
  return state.hasTag(BLOCKING);
}

/** A blocking state's rule for which inputs it accepts. */
type Awaits = (context: Payload, input: Input) => boolean;

/** True if the current blocking state accepts this input. */
export function awaits(state: ChartState, input: Input): boolean {
  const metas = Object.values(state.getMeta()) as readonly (
    | { readonly awaits?: Awaits }
    | undefined
  )[];
  return metas.some((meta) => meta?.awaits?.(state.context as Payload, input) ?? false);
}

/** Returns the paths of the states that are active in `after` but not in `before`. */
export function statesEntered(before: ChartState | null, after: ChartState): readonly string[] {
  const [was, is] = [before?.value as Json | undefined, after.value as Json];
  if (was === is) return NOWHERE;
  const left = was === undefined ? NOWHERE : pathsOf(was);
  return pathsOf(is).filter((path) => !left.includes(path));
}

const NOWHERE: readonly string[] = [];

/** `{ serving: { busy: 'reading' } }` gives serving, serving.busy and serving.busy.reading. */
function pathsOf(value: Json): readonly string[] {
  if (typeof value === 'string') return [value];
  const regions = value as { readonly [state: string]: Json };
  return Object.entries(regions).flatMap(([state, within]) => [
    state,
    ...pathsOf(within).map((path) => `${state}.${path}`),
  ]);
}

/** Returns the ids of the states that each history state would restore. */
export function historyOf({ historyValue }: ChartState): Json {
  const kept = Object.entries(historyValue as Record<string, readonly AnyStateNode[]>);
  return Object.fromEntries(kept.map(([id, states]) => [id, states.map((state) => state.id)]));
}

/** Returns a state's value and context as plain data. Nothing else of it may leave the kernel. */
export function readState(state: ChartState): { value: Json; context: Payload } {
  return { value: state.value as Json, context: state.context as Payload };
}
