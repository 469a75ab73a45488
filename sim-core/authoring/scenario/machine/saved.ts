/**
 * A node's actors as data. `RUNTIME_FIELD` has them between two steps. `SAVED_FIELD` has what
 * XState's persisted snapshot would have: states, contexts and inputs, but no timers and no calls.
 */
import type { AnyStateMachine } from 'xstate';
import { assert } from '../../../base/assert.ts';
import { getFields, type Fields } from '../../../base/fields.ts';
import { canonical, type Json } from '../../../base/json.ts';
import { isOwnKey } from '../../../base/packed.ts';
import {
  listRacingStates,
  listStates,
  readHistory,
  readState,
  type MachineState,
} from '../../../kernel/stepper.ts';
import { SAVED_FIELD, type MachineDeclaration } from '../../program/machine.ts';
import { GHOST_FIELD, RUNTIME_FIELD } from '../../program/program.ts';
import type { Actor } from './actor.ts';

type Invocation = {
  readonly actor: string;
  readonly callId?: string;
  /** Present if a restart needs it. */
  readonly input?: Json;
  /** These are present for a child machine. */
  readonly value?: Json;
  readonly context?: Fields;
  readonly history?: Json;
  /** See `listRacingStates`. */
  readonly order?: readonly string[];
};

/** By the actor's name. An actor that has ended has no entry. */
export type Invocations = { readonly [name: string]: Invocation };

type Saved = {
  readonly value?: Json;
  readonly history?: Json;
  readonly invoked?: Invocations;
  /** The optional fields that are durable. */
  readonly context: Fields;
};

export function readSaved(context: Fields): Saved | null {
  // Only `toSaved` writes this field.
  return (context[SAVED_FIELD] ?? null) as Saved | null;
}

/** Returns the root's state with its actors in the context, or the same state if none changed. */
export function storeActors(
  declared: MachineDeclaration,
  root: Actor,
  { delayed, ghost }: { readonly delayed: Json; readonly ghost: Json | undefined },
): MachineState {
  const [{ state }, { saves }] = [root, declared];
  assert(state !== null, 'a machine has a state');
  const before = readState(state).context;
  const hasActors =
    declared.invokes || saves !== null || delayed !== null || RUNTIME_FIELD in before;
  if (!hasActors && ghost === before[GHOST_FIELD]) return state;
  const invoked = toInvocations(root, Boolean(saves?.value));
  const isIdle = Object.keys(invoked).length === 0 && delayed === null;
  const runtime = isIdle ? undefined : { invoked, ...(delayed !== null && { delayed }) };
  const next = saves ? toSaved(declared, root, state) : undefined;
  const saved =
    next && canonical(next) === canonical(before[SAVED_FIELD]) ? before[SAVED_FIELD] : next;
  const fields = { [GHOST_FIELD]: ghost, [RUNTIME_FIELD]: runtime, [SAVED_FIELD]: saved };
  if (Object.entries(fields).every(([key, value]) => value === before[key])) return state;
  const entries = Object.entries({ ...before, ...fields }).filter(([, one]) => one !== undefined);
  return { ...state, context: Object.fromEntries(entries) };
}

function toSaved(declared: MachineDeclaration, root: Actor, state: MachineState): Saved {
  const { saves, contexts } = declared;
  const isKept = ([key]: [string, Json]): boolean =>
    saves?.fields === 'all'
      ? isOwnKey(key) && !Object.hasOwn(contexts[root.name] ?? {}, key)
      : Boolean(saves?.fields.includes(key));
  const context = Object.fromEntries(Object.entries(readState(state).context).filter(isKept));
  if (!saves?.value) return { context };
  const invoked = Object.entries(toInvocations(root, true)).map(
    ([name, { callId: _, order: __, ...one }]) => [name, one],
  );
  return { ...describeState(state), context, invoked: Object.fromEntries(invoked) };
}

function toInvocations(parent: Actor, keepsInputs: boolean): Invocations {
  const invocations: Record<string, Invocation> = {};
  for (const child of parent.children.values()) {
    const { name, invoke, state, callId, input, status } = child;
    if (status !== 'running' || invoke === null) continue;
    const order = state ? listRacingStates(state) : [];
    const invocation: Invocation = state
      ? {
          actor: invoke.actor,
          ...describeState(state),
          context: state.context,
          ...(order.length > 0 && { order }),
        }
      : { actor: invoke.actor, ...(callId !== null && { callId }), ...(keepsInputs && { input }) };
    Object.assign(invocations, { [name]: invocation }, toInvocations(child, keepsInputs));
  }
  return invocations;
}

export function restoreState(
  machine: AnyStateMachine,
  saved: Omit<Invocation, 'actor'>,
): MachineState {
  const findStates = (ids: Json) =>
    [ids].flat().flatMap((id) => listStates(machine.root).filter((one) => one.id === id));
  const history = Object.entries(getFields(saved.history ?? null));
  const state = machine.resolveState({
    value: typeof saved.value === 'string' ? saved.value : Object(saved.value),
    context: saved.context,
    historyValue: Object.fromEntries(history.map(([id, ids]) => [id, findStates(ids)])),
  });
  const { order } = saved;
  if (order === undefined) return state;
  return {
    ...state,
    _nodes: state._nodes.toSorted((a, b) => order.indexOf(a.id) - order.indexOf(b.id)),
  };
}

function describeState(state: MachineState): { value: Json; history?: Json } {
  const [{ value }, history] = [readState(state), readHistory(state)];
  return Object.keys(getFields(history)).length > 0 ? { value, history } : { value };
}
