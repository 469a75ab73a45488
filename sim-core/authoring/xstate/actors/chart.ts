/** An XState machine with the states of a declared statechart, whose functions ask the program. */
import { createMachine, enqueueActions, type AnyStateMachine, type AnyStateNode } from 'xstate';
import { assert } from '../../../base/assert.ts';
import { formatKey } from '../../../conventions/packed.ts';
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import {
  listStates,
  readState,
  type Input,
  type MachineState,
} from '../../../kernel/parts/stepper.ts';
import type { ChartDeclaration, FunctionDeclaration } from '../../program/machine.ts';
import type { InvokeDeclaration, MachineResult } from '../../program/machine.ts';
import type { StateDeclaration, TransitionDeclaration } from '../../program/machine.ts';

/** What a function sees. */
export interface Args {
  readonly context: Fields;
  readonly event: Input;
  /** The state value, for a guard or an action. */
  readonly value?: Json;
  /** See `MachineRequest`. */
  readonly isEntering?: boolean;
}

/** What a machine asks of the actor whose macrostep is in progress. */
export interface ChartCalls {
  /** @param entering the invocations that start after this entry action */
  call(index: number, args: Args, entering?: readonly InvokeDeclaration[]): MachineResult;
  /** Prepares the timer of an `after`. Returns false if its delay has no length. */
  prepareTimer(index: number, args: Args): boolean;
  /** Returns the context after the calls so far. */
  getContext(): Fields;
  invoke(invoke: InvokeDeclaration, args: Args): void;
  cancelInvoke(invoke: InvokeDeclaration): void;
}

/** Holds the actors of the current step. */
export interface Host {
  system: ChartCalls | null;
  readonly hasOldRules: boolean;
}

export function createChart(
  host: Host,
  { root, delays, maxMicrosteps }: ChartDeclaration,
  settings: object,
): AnyStateMachine {
  const config = {
    ...settings,
    ...toStateConfig(host, root),
    // A finite limit also turns off the kernel's fast path, which would bypass `transition`.
    options: { maxIterations: maxMicrosteps },
  };
  // The timer has the real length. Without any, XState raises the event at once.
  const toDelay = (index: number) => (args: Args) =>
    getCalls(host).prepareTimer(index, args) ? 0 : undefined;
  // XState's types cannot describe a machine whose states are known only at run time.
  const machine = createMachine(config as never, { delays: mapValues(delays, toDelay) } as never);
  if (!host.hasOldRules) for (const state of listStates(machine.root)) startActorsLast(state);
  return machine;
}

/** XState appends the actions of `after` to a state's entry, and starts its actors after them. */
function startActorsLast({ entry }: AnyStateNode): void {
  const rank = (action: unknown): number => Number(Object(action).handler?.does === 'invoke');
  entry.sort((a, b) => rank(a) - rank(b));
}

/** A machine with XState's own methods, which the role's machine then replaces. */
export interface Statechart {
  readonly root: StateDeclaration;
  readonly machine: AnyStateMachine;
  readonly transition: AnyStateMachine['transition'];
  readonly start: AnyStateMachine['getInitialSnapshot'];
}

export function toStatechart(machine: AnyStateMachine, { root }: ChartDeclaration): Statechart {
  return { root, machine, transition: machine.transition, start: machine.getInitialSnapshot };
}

function getCalls({ system }: Host): ChartCalls {
  assert(system !== null, 'a machine calls its functions only in a step');
  return system;
}

function toStateConfig(host: Host, state: StateDeclaration): object {
  const { id, type, history, target, initial, output, invoke } = state;
  const toActions = (actions: readonly FunctionDeclaration[], entering?: typeof invoke) =>
    actions.map((action) => toAction(host, action, entering));
  const toTransitions = (transitions: readonly TransitionDeclaration[]) =>
    transitions.map(({ target: targets, reenter, guard, actions }) => ({
      ...(targets.length > 0 && { target: targets }),
      ...(guard && { guard: toGuard(host, guard) }),
      reenter,
      actions: toActions(actions),
    }));
  return {
    ...(id !== null && { id }),
    type,
    history,
    ...(target.length > 0 && { target }),
    ...(initial && { initial: { target: initial.target[0], actions: toActions(initial.actions) } }),
    ...(output !== null && { output: (args: Args) => getCalls(host).call(output, args).result }),
    entry: [...toActions(state.entry, invoke), ...invoke.map((one) => toStart(host, one))],
    exit: [...toActions(state.exit), ...invoke.map((one) => toStop(host, one))],
    on: Object.fromEntries(
      Object.entries(state.on).map(([key, all]) => [formatKey(key), toTransitions(all)]),
    ),
    after: mapValues(state.after, toTransitions),
    ...(state.always.length > 0 && { always: toTransitions(state.always) }),
    ...(state.onDone.length > 0 && { onDone: toTransitions(state.onDone) }),
    states: mapValues(state.states, (child) => toStateConfig(host, child)),
  };
}

function withState({ context, event }: Args, state: MachineState): Args {
  const { value } = readState(state);
  // Only the first microstep has a root that lacks its active children.
  return {
    context,
    event,
    value,
    isEntering: state._nodes.length === 1 && event.type === 'xstate.init',
  };
}

function toGuard(host: Host, { index, name }: FunctionDeclaration): object {
  const guard = createGuard(
    (state, args) => getCalls(host).call(index, withState(args, state)).result === true,
  );
  return Object.assign(guard, { rule: { name } });
}

function toAction(
  host: Host,
  { index, name, does }: FunctionDeclaration,
  entering?: readonly InvokeDeclaration[],
): object {
  const action = enqueueActions(({ enqueue, check }) => {
    const perform = (state: MachineState, args: Args): boolean => {
      const calls = getCalls(host);
      const { hasAssigned, raised } = calls.call(index, withState(args, state), entering);
      const context = calls.getContext();
      if (hasAssigned) enqueue.assign(() => context);
      for (const event of raised) enqueue.raise(event);
      return true;
    };
    check(createGuard(perform));
  });
  return Object.assign(action, { handler: { name, does } });
}

function toStart(host: Host, invoke: InvokeDeclaration): object {
  const action = enqueueActions(({ context, event }) =>
    getCalls(host).invoke(invoke, { context, event }),
  );
  return Object.assign(action, { handler: { name: invoke.actor, does: 'invoke', id: invoke.id } });
}

/** A machine that is done runs all its exit actions first, and stops its actors afterwards. */
function toStop(host: Host, invoke: InvokeDeclaration): object {
  const action = enqueueActions(({ check }) => {
    if (check(createGuard(({ status }) => status !== 'done'))) getCalls(host).cancelInvoke(invoke);
  });
  return Object.assign(action, { handler: { name: invoke.actor, does: 'stop', id: invoke.id } });
}

/** Only a guard's `check` method gets the snapshot, which the user's `stateIn` needs. */
function createGuard(check: (state: MachineState, args: Args) => boolean): () => boolean {
  return Object.assign(() => false, { check });
}

function mapValues<From, To>(
  record: { readonly [key: string]: From },
  map: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));
}
