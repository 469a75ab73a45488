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
import { assert } from '../../base/assert.ts';
import type { Json } from '../../base/json.ts';
import type { Address, NodeId } from '../../base/names.ts';
import type { MachineTimer, Effect, KeyedTimer, Payload } from './effects.ts';
import type { PartInput } from './part.ts';
import { compileFastPath, type FastPath } from './fast-path.ts';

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
export type MachineState = AnyMachineSnapshot;

export interface Stepper {
  start(machine: AnyStateMachine, input: PartInput): StepResult;
  /** Returns the same state object if the input changes nothing. */
  step(machine: AnyStateMachine, state: MachineState, input: Input): StepResult;
}

export interface StepResult {
  readonly state: MachineState;
  /** In the order in which the state machine lists them. */
  readonly effects: readonly Effect[];
}

export function referenceStepper(): Stepper {
  return {
    start(machine, input) {
      const [state, actions] = initialTransition(machine, input);
      return toStepResult(state, actions);
    },
    step(machine, before, input) {
      const [state, actions] = transition(machine, before, input);
      return toStepResult(state, actions);
    },
  };
}

export function standardStepper(): Stepper {
  const scopes = new Map<AnyStateMachine, Scope>();
  const getScope = (machine: AnyStateMachine, input: PartInput): Scope => {
    const cached = scopes.get(machine);
    if (cached) return cached;
    const scope = inertScope(machine, input);
    scopes.set(machine, scope);
    return scope;
  };
  return {
    start(machine, input) {
      const { scope, collected, fastPath, model } = getScope(machine, input);
      const fastResult = fastPath === null ? null : fastPath.start(model, input);
      if (fastResult !== null) return fastResult;
      collected.length = 0;
      return toStepResult(machine.getInitialSnapshot(scope, input), collected);
    },
    step(machine, before, input) {
      const cached = scopes.get(machine);
      assert(cached !== undefined, 'a state machine must start before it steps');
      const { scope, collected, fastPath } = cached;
      const fastResult = fastPath === null ? null : fastPath.step(before, input);
      if (fastResult !== null) return fastResult;
      collected.length = 0;
      return toStepResult(machine.transition(before, input, scope), collected);
    },
  };
}

/** One microstep, with its transitions and resulting state. */
export interface RawMicrostep {
  readonly input: string;
  readonly taken: readonly unknown[];
  readonly state: MachineState;
}

/** A step to explain. If `before` is null, the step is the state machine's start. */
export interface StepToExplain {
  readonly machine: AnyStateMachine;
  /** The input that the state machine was started with. */
  readonly partInput: PartInput;
  readonly before: MachineState | null;
  readonly input: Input | null;
}

/** Replays a step under XState's inspection and returns the transitions of each microstep. */
export function replayMicrosteps({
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
  // A user's machine that fails to start is stopped, and has taken no transition.
  const state = machine.getInitialSnapshot(scope, partInput);
  if (state.status === 'stopped') return [];
  // A user's machine may also start in a state that it has restored.
  if (steps.length === 0) return [{ input: 'xstate.init', taken: [], state }];
  // For a start, inspection reports only the microsteps after the first.
  const [first] = getInitialMicrosteps(machine, partInput);
  assert(first !== undefined, 'a start must have a microstep');
  return [{ input: 'xstate.init', taken: [], state: first[0] }, ...steps];
}

interface Scope {
  readonly scope: AnyActorScope;
  readonly collected: ExecutableActionObject[];
  readonly fastPath: FastPath | null;
  /** The inert actor's snapshot. */
  readonly model: MachineState;
}

/** Creates a scope that executes nothing. XState requires an actor, but it is never started. */
function inertScope(
  machine: AnyStateMachine,
  input: PartInput,
  onMicrostep?: (step: RawMicrostep) => void,
): Scope {
  const collected: ExecutableActionObject[] = [];
  const options = onMicrostep
    ? { inspect: (inspection: InspectionEvent) => reportMicrostep(inspection, onMicrostep) }
    : {};
  const self = createActor(machine, { input, id: 'part', ...options });
  const noop = () => {};
  const scope = {
    self,
    id: 'part',
    sessionId: 'part',
    system: self.system,
    logger: noop,
    defer: noop,
    stopChild: noop,
    emit: noop,
    actionExecutor: (action: ExecutableActionObject) => void collected.push(action),
  };
  return {
    scope,
    collected,
    fastPath: compileFastPath(machine, translate),
    model: self.getSnapshot(),
  };
}

function reportMicrostep(
  inspection: InspectionEvent,
  onMicrostep: (step: RawMicrostep) => void,
): void {
  if (inspection.type !== '@xstate.microstep') return;
  const { event, snapshot, _transitions: taken } = inspection;
  onMicrostep({ input: event.type, taken, state: snapshot as MachineState });
}

function toStepResult(state: MachineState, actions: readonly ExecutableActionObject[]): StepResult {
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
      return delay === undefined
        ? null
        : { type: 'setTimer', params: parseDelayId(id, event.type) };
    }
    case 'xstate.cancel': {
      const { sendId } = action.params as { readonly sendId: string };
      return { type: 'clearTimer', params: parseDelayId(sendId, sendId) };
    }
    case 'setTimer':
    case 'clearTimer': {
      const { name, key, range, fires = name } = action.params as KeyedTimer & { fires?: string };
      const params = range ? { name, key, fires, range } : { name, key, fires };
      return { type: action.type, params };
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
const DELAYS = new Map<string, MachineTimer>();

/**
 * Parses a delay id. `xstate.after.timeout.store.waiting` is the timer `timeout` of the state
 * `store.waiting`.
 */
export function parseDelayId(id: string, fires: string): MachineTimer {
  const cached = DELAYS.get(id);
  if (cached) return cached;
  assert(id.startsWith(AFTER), 'only `after` may delay an input');
  const dot = id.indexOf('.', AFTER.length);
  const timer = { name: id.slice(AFTER.length, dot), key: id.slice(dot + 1), fires };
  DELAYS.set(id, timer);
  return timer;
}

/** True if any state handles this input type, by name or by a prefix such as `link.*`. */
export function handlesInput(machine: AnyStateMachine, type: string): boolean {
  return machine.events.some((name: string) =>
    name.endsWith('.*') ? type.startsWith(name.slice(0, -1)) : name === type,
  );
}

/** Tag of a state in which the part's thread accepts only awaited inputs. */
const BLOCKING = 'blocking';

/** True if the machine has a blocking state. */
export function mayBlock(machine: AnyStateMachine): boolean {
  const blocks =
    MAY_BLOCK.get(machine) ?? listStates(machine.root).some(({ tags }) => tags.includes(BLOCKING));
  MAY_BLOCK.set(machine, blocks);
  return blocks;
}

const MAY_BLOCK = new WeakMap<AnyStateMachine, boolean>();

/** Returns a state and all its descendants. */
export function listStates(node: AnyStateNode): AnyStateNode[] {
  return [
    node,
    ...Object.values(node.states).flatMap((child) => listStates(child as AnyStateNode)),
  ];
}

export function isBlocking(state: MachineState): boolean {
  return state.hasTag(BLOCKING);
}

/** A blocking state's rule for which inputs it accepts. */
type AwaitsRule = (context: Payload, input: Input) => boolean;

/** True if the current blocking state accepts this input. */
export function isAwaitedInput(state: MachineState, input: Input): boolean {
  const metas = Object.values(state.getMeta()) as readonly (
    | { readonly awaits?: AwaitsRule }
    | undefined
  )[];
  return metas.some((meta) => meta?.awaits?.(state.context as Payload, input) ?? false);
}

/** Returns the paths of the states that are active in `after` but not in `before`. */
export function statesEntered(before: MachineState | null, after: MachineState): readonly string[] {
  const valueBefore = before?.value as Json | undefined;
  const valueAfter = after.value as Json;
  if (valueBefore === valueAfter) return NO_PATHS;
  const activeBefore = valueBefore === undefined ? NO_PATHS : listPaths(valueBefore);
  return listPaths(valueAfter).filter((path) => !activeBefore.includes(path));
}

const NO_PATHS: readonly string[] = [];

/** `{ serving: { busy: 'reading' } }` gives serving, serving.busy and serving.busy.reading. */
function listPaths(value: Json): readonly string[] {
  if (typeof value === 'string') return [value];
  const regions = value as { readonly [state: string]: Json };
  return Object.entries(regions).flatMap(([state, within]) => [
    state,
    ...listPaths(within).map((path) => `${state}.${path}`),
  ]);
}

/** Returns the ids of the states that each history state would restore. */
export function readHistory({ historyValue }: MachineState): Json {
  const entries = Object.entries(historyValue as Record<string, readonly AnyStateNode[]>);
  return Object.fromEntries(entries.map(([id, states]) => [id, states.map((state) => state.id)]));
}

/**
 * Returns a state's value and context as plain data. No other part of a snapshot may leave the
 * kernel.
 */
export function readState(state: MachineState): { value: Json; context: Payload } {
  return { value: state.value as Json, context: state.context as Payload };
}

/**
 * Returns the ids of the active states that have eventless transitions, oldest first, if there are
 * several. XState takes those transitions in this order, which the state value does not show.
 */
export function listRacingStates({ _nodes: nodes }: MachineState): string[] {
  const mayLeave = (node?: AnyStateNode): boolean =>
    node !== undefined && (node.always !== undefined || mayLeave(node.parent));
  const racing = nodes.filter((node) => Object.keys(node.states).length === 0 && mayLeave(node));
  return racing.length > 1 ? racing.map(({ id }) => id) : [];
}
