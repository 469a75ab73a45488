/**
 * A node's actors as data. `RUNTIME_FIELD` has them between two steps. `SAVED_FIELD` has what
 * XState's persisted snapshot would have: states, contexts and inputs, but no timers and no calls.
 */
import type { AnyStateMachine } from 'xstate';
import { assert } from '../../../base/assert.ts';
import { getFields, isObject, type Fields } from '../../../base/text/fields.ts';
import { canonical, type Json } from '../../../base/json.ts';
import { compareNames } from '../../../base/names.ts';
import { isOwnKey } from '../../../conventions/packed.ts';
import {
  listRacingStates,
  listStates,
  readHistory,
  readState,
  type MachineState,
} from '../../../kernel/parts/stepper.ts';
import {
  KEYS_FIELD,
  LINKS_FIELD,
  MARKS_FIELD,
  readMarks,
  SAVED_FIELD,
  type MachineDeclaration,
} from '../../program/machine.ts';
import { EXACT_FIELD, toDiskCopy } from '../../program/fidelity.ts';
import { GHOST_FIELD, RUNTIME_FIELD } from '../../program/program.ts';
import type { Actor } from './actor.ts';
import type { DelayedEvents } from './delayed.ts';
import { renumber, withoutLinks } from './labels.ts';

type Invocation = {
  readonly actor: string;
  /** Present if it is not the actor's name. */
  readonly reference?: string;
  /** Its place among its siblings, if a restart needs that and their states have another order. */
  readonly age?: number;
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
  /** The exact values of all durable fields. */
  readonly exact?: Fields;
};

export function readSaved(context: Fields): Saved | null {
  // Only `toSaved` writes this field.
  return (context[SAVED_FIELD] ?? null) as Saved | null;
}

interface Rest {
  readonly delayed: DelayedEvents;
  readonly durable: readonly string[];
  readonly ties: Json;
  readonly systemIds: readonly string[];
  readonly ghost: Json | undefined;
}

/** Returns the root's state with its actors in the context, or the same state if none changed. */
export function storeActors(
  declared: MachineDeclaration,
  root: Actor,
  { delayed: events, durable, ties, systemIds, ghost }: Rest,
): MachineState {
  const { state } = root;
  const { saves } = declared;
  assert(state !== null, 'a machine has a state');
  const before = readState(state).context;
  const parcels = events.listParcels();
  const isPlain = !declared.invokes && saves === null && parcels.length === 0 && ties === null;
  const hasRecords = RUNTIME_FIELD in before || LINKS_FIELD in before;
  if (isPlain && !hasRecords && ghost === before[GHOST_FIELD]) return state;
  const running = Object.entries(toInvocations(root, declared));
  const contexts = running
    .toSorted(([a], [b]) => compareNames(a, b))
    .map(([, one]) => one.context ?? null);
  const finish = renumber([before, ...contexts, ...parcels]);
  const invoked = mapContexts(running, finish);
  const delayed = events.toJson(finish);
  const runtime =
    running.length === 0 && delayed === null && ties === null
      ? undefined
      : {
          invoked,
          ...(delayed !== null && { delayed }),
          ...(ties !== null && { ties }),
          ...(systemIds.length > 1 && { systemIds: [...systemIds] }),
        };
  const next = saves ? toSaved(declared, root, state, durable) : undefined;
  const saved =
    next && canonical(next) === canonical(before[SAVED_FIELD]) ? before[SAVED_FIELD] : next;
  const fields = {
    [GHOST_FIELD]: ghost,
    [RUNTIME_FIELD]: runtime,
    [SAVED_FIELD]: saved,
    [LINKS_FIELD]: finish(before)[LINKS_FIELD],
  };
  if (Object.entries(fields).every(([key, value]) => value === before[key])) return state;
  const entries = Object.entries({ ...before, ...fields }).filter(([, one]) => one !== undefined);
  return { ...state, context: Object.fromEntries(entries) };
}

function toSaved(
  declared: MachineDeclaration,
  root: Actor,
  state: MachineState,
  durable: readonly string[],
): Saved | undefined {
  const { saves, contexts } = declared;
  const isKept = ([key]: [string, Json]): boolean =>
    saves?.fields === 'all'
      ? isOwnKey(key) && !Object.hasOwn(contexts[root.name] ?? {}, key)
      : Boolean(saves?.fields.includes(key));
  const { context: fields } = readState(state);
  const keys = saves?.fields === 'all' && fields[KEYS_FIELD];
  const kept = Object.fromEntries(Object.entries(fields).filter(isKept));
  const names = [...durable, ...Object.keys(kept)];
  const marks = readMarks(fields).filter((one) => names.includes(one.split(/[.[{]/)[1] ?? ''));
  const context = {
    ...kept,
    ...(keys && { [KEYS_FIELD]: keys }),
    ...(marks.length > 0 && { [MARKS_FIELD]: marks }),
  };
  const exact = toSavedExact(fields, names);
  const data = Object.keys(exact).length > 0 ? { context, exact } : { context };
  const isNeeded = 'exact' in data || marks.length > 0 || saves?.fields.length !== 0;
  if (!saves?.value) return isNeeded ? data : undefined;
  const invoked = Object.entries(toInvocations(root, declared)).map(
    ([name, { callId: _, order: __, ...one }]): [string, Invocation] => [name, one],
  );
  return { ...describeState(state), ...data, invoked: mapContexts(invoked, withoutLinks) };
}

/** A context has no exact values until its first call, and the disk then keeps its own. */
function toSavedExact(context: Fields, durable: readonly string[]): Fields {
  if (!(EXACT_FIELD in context)) return readSaved(context)?.exact ?? {};
  const exact = Object.entries(getFields(context[EXACT_FIELD] ?? null));
  const kept = exact.filter(([field]) => durable.includes(field));
  return Object.fromEntries(kept.map(([field, value]) => [field, toDiskCopy(value)]));
}

/** Returns a context that a start has computed again, with the disk's fields. */
export function addRestored(created: Fields, restored: Fields): Fields {
  if (!(EXACT_FIELD in created)) return { ...created, ...restored };
  const saved = readSaved(restored);
  const own = Object.entries(getFields(created[EXACT_FIELD] ?? null));
  const kept = own.filter(([field]) => !Object.hasOwn(restored, field));
  return {
    ...created,
    ...restored,
    [EXACT_FIELD]: { ...Object.fromEntries(kept), ...saved?.exact },
  };
}

function mapContexts(
  invoked: readonly (readonly [string, Invocation])[],
  map: (context: Fields) => Fields,
): Invocations {
  const entries = invoked.map(([name, one]) => [
    name,
    one.context ? { ...one, context: map(one.context) } : one,
  ]);
  return Object.fromEntries(entries);
}

function toInvocations(
  parent: Actor,
  declared: MachineDeclaration,
  invocations: Record<string, Invocation> = {},
): Invocations {
  const isSaved = Boolean(declared.saves?.value);
  const running = [...parent.children.values()].filter(({ status }) => status === 'running');
  const hasAges = isSaved && !declared.hasOldRules && !isInStateOrder(parent, running);
  for (const [age, child] of running.entries()) {
    const { name, reference, invoke, state, callId, input } = child;
    const order = state ? listRacingStates(state) : [];
    invocations[name] = {
      actor: invoke?.actor ?? '',
      ...(reference !== name && { reference }),
      ...(hasAges && { age }),
      ...(state && { ...describeState(state), context: state.context }),
      ...(order.length > 0 && { order }),
      ...(callId !== null && { callId }),
      ...(isSaved && !state && { input: isObject(input) ? withoutLinks(input) : input }),
    };
    toInvocations(child, declared, invocations);
  }
  return invocations;
}

function isInStateOrder(parent: Actor, children: readonly Actor[]): boolean {
  if (children.length < 2) return true;
  const own = new Set(children.map(({ invoke }) => invoke));
  const invokes = parent.listActiveStates().flatMap(({ invoke }) => invoke);
  return invokes.filter((one) => own.has(one)).every((one, age) => one === children[age]?.invoke);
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
  const { value } = readState(state);
  const history = readHistory(state);
  return Object.keys(getFields(history)).length > 0 ? { value, history } : { value };
}
