/**
 * A fast path for flat state machines. Most state machines are flat. XState is general and spends
 * most of its time computing exit and entry sets. A flat transition exits and enters at most one
 * state, so it reduces to running guards, assignments and effect parameters in order:
 *
 *     exit of the old state, actions of the transition, entry of the new one; then `always`,
 *     until none is taken
 *
 * Everything else falls back to XState: nested, parallel and final states, raised inputs, named
 * guards, `and`, `or`, `not` and `stateIn`, re-entering the root, and any rule that throws. Falling
 * back mid-step is safe because rules are pure. Tests compare the fast path with the reference
 * stepper.
 */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { createNameTable, type NameTable } from '../../base/names.ts';
import { EFFECT_ACTIONS, getDirectRule, getHandlerRule, type HandlerRule } from './machine.ts';
import type { Effect, Payload } from './effects.ts';
import type { PartInput } from './part.ts';
import type { MachineState, Input, StepResult } from './stepper.ts';

/** Each method returns its result, or null (with no side effects) if XState must take the step. */
export interface FastPath {
  /** @param model any snapshot of the machine, from which XState's own fields are copied */
  start(model: MachineState, input: PartInput): StepResult | null;
  step(state: MachineState, input: Input): StepResult | null;
}

/** Converts an XState action to an effect. */
type Translate = (action: { readonly type: string; readonly params: unknown }) => Effect | null;

type Rule<Out> = (context: object, input: Input) => Out;

interface FlatTransition {
  /** Null if there is no guard, or if the transition falls back to XState (see `actions`). */
  readonly guard: Rule<boolean> | null;
  /** Null means fall back to XState. */
  readonly actions: readonly FlatAction[] | null;
  /** The target state, or null if the state does not change. */
  readonly enters: string | null;
}

/**
 * An assignment, a handler, an effect with computed parameters, or a constant effect. All four have
 * the same fields, so that V8 sees one object shape.
 */
type FlatAction =
  | { readonly kind: 'assign'; readonly type: ''; readonly body: Rule<object> }
  | { readonly kind: 'handle'; readonly type: ''; readonly body: HandlerRule }
  | { readonly kind: 'compute'; readonly type: string; readonly body: Rule<unknown> | null }
  | { readonly kind: 'constant'; readonly type: ''; readonly body: Effect };

interface FlatState {
  readonly transitions: NameTable<readonly FlatTransition[]>;
  /** Wildcard transitions, for input types that have none of their own. */
  readonly wildcard: readonly FlatTransition[];
  readonly always: readonly FlatTransition[];
  /** Null means fall back to XState. */
  readonly entry: readonly FlatAction[] | null;
  readonly exit: readonly FlatAction[] | null;
  /** The snapshot fields for this state. */
  readonly snapshotFields: Pick<MachineState, 'value' | '_nodes' | 'tags'>;
}

/** XState's wildcard input type. */
const ANY = '*';

const NO_EFFECTS: readonly Effect[] = [];

/** Compiles the fast path for a flat machine. Returns null for any other machine. */
export function compileFastPath(machine: AnyStateMachine, translate: Translate): FastPath | null {
  const { root } = machine;
  const states = Object.values<AnyStateNode>(root.states as Record<string, AnyStateNode>);
  if ((root.type !== 'compound' && root.type !== 'atomic') || hasWildcards(root)) return null;
  if (states.some((state) => state.type !== 'atomic' || hasWildcards(state))) return null;
  if (Number.isFinite(machine.options?.maxIterations)) return null;
  const compileActions = (actions: readonly unknown[]) =>
    allOrNull(actions.map((one) => compileAction(one, machine, translate)));
  const compiledRoot = compileState(root, root, compileActions);
  const leaves = createNameTable(
    states.map((state) => [
      state.key,
      inherit(compileState(state, root, compileActions), compiledRoot),
    ]),
  );
  const rootLeaf = states.length === 0 ? compiledRoot : null;
  const initial = rootLeaf ?? leaves[root.initial.target[0]?.key ?? ''];
  const rootEntry = compileActions(rootLeaf ? [] : [...root.entry, ...root.initial.actions]);
  const flatMachine = { leaves, translate };
  // If a rule throws, it may need `self` or `spawn`, which only XState passes. A real error is
  // thrown again under XState.
  return {
    start(model, input) {
      if (initial === undefined || model.status !== 'active') return null;
      try {
        const fields = rootLeaf ? model : initial.snapshotFields;
        const state = nextSnapshot(model, fields, createContext(machine, input));
        // XState's first event has the part's input, which is not JSON in the type system.
        const event = { type: 'xstate.init', input } as unknown as Input;
        return new FastStep(flatMachine, initial, state, event).start(rootEntry);
      } catch {
        return null;
      }
    },
    step(state, input) {
      const leaf = rootLeaf ?? leaves[state.value as string];
      if (leaf === undefined) return null;
      try {
        return new FastStep(flatMachine, leaf, state, input).step();
      } catch {
        return null;
      }
    },
  };
}

function createContext({ config: { context } }: AnyStateMachine, input: PartInput): object {
  return typeof context === 'function' ? { ...context({ input }) } : (context ?? {});
}

interface FlatMachine {
  readonly leaves: NameTable<FlatState>;
  readonly translate: Translate;
}

/**
 * Builds the next snapshot. The fields are listed explicitly because spreading an object this large
 * takes ten times as long.
 */
function nextSnapshot(
  state: MachineState,
  { value, _nodes, tags }: FlatState['snapshotFields'],
  context: unknown,
) {
  const { status, output, error, machine, children, historyValue } = state;
  const { matches, hasTag, can, getMeta, toJSON } = state;
  return {
    status,
    output,
    error,
    machine,
    context,
    _nodes,
    value,
    tags,
    children,
    historyValue,
    matches,
    hasTag,
    can,
    getMeta,
    toJSON,
  } as MachineState;
}

/** A step in progress. */
class FastStep {
  private readonly effects: Effect[] = [];
  private context: object;
  /** Number of assignments so far. For XState each is a change, even if it changes no field. */
  private assignments = 0;

  constructor(
    private readonly flatMachine: FlatMachine,
    private leaf: FlatState,
    private readonly state: MachineState,
    private readonly input: Input,
  ) {
    this.context = state.context;
  }

  /** Enters the root and then the initial state. */
  start(rootEntry: readonly FlatAction[] | null): StepResult | null {
    const { leaf } = this;
    return this.act(rootEntry) && this.act(leaf.entry) ? this.settle(leaf) : null;
  }

  step(): StepResult | null {
    const { leaf } = this;
    const first = this.select(leaf.transitions[this.input.type] ?? leaf.wildcard);
    return first === null || this.take(first) ? this.settle(leaf) : null;
  }

  /** Takes the eventless transitions, and returns the result. */
  private settle(before: FlatState): StepResult | null {
    for (;;) {
      const { leaf, assignments } = this;
      const next = this.select(leaf.always);
      if (next === null) break;
      if (!this.take(next)) return null;
      // An eventless transition that changes nothing would loop forever. XState takes it once.
      if (this.leaf === leaf && this.assignments === assignments) break;
    }
    const { state, effects, leaf, context } = this;
    if (leaf === before && this.assignments === 0) {
      return { state, effects: effects.length === 0 ? NO_EFFECTS : effects };
    }
    const fields = leaf === before ? state : leaf.snapshotFields;
    return { state: nextSnapshot(state, fields, context), effects };
  }

  /** Returns the first enabled transition. */
  private select(candidates: readonly FlatTransition[]): FlatTransition | null {
    for (const transition of candidates) {
      const { guard } = transition;
      if (guard === null || guard(this.context, this.input)) return transition;
    }
    return null;
  }

  /** Returns false if the transition must fall back to XState. */
  private take({ actions, enters }: FlatTransition): boolean {
    if (enters === null) return this.act(actions);
    const target = this.flatMachine.leaves[enters];
    if (target === undefined || !this.act(this.leaf.exit) || !this.act(actions)) return false;
    this.leaf = target;
    return this.act(target.entry);
  }

  private act(flatActions: readonly FlatAction[] | null): boolean {
    if (flatActions === null) return false;
    for (const act of flatActions) {
      if (act.kind === 'compute') {
        const params = act.body === null ? undefined : act.body(this.context, this.input);
        const effect = this.flatMachine.translate({ type: act.type, params });
        if (effect) this.effects.push(effect);
      } else if (act.kind === 'assign') {
        this.assign(act.body(this.context, this.input));
      } else if (act.kind === 'handle') {
        // The rule was attached to this machine, so it accepts the machine's context and inputs.
        const { changes, effects } = act.body(this.context as never, this.input as never);
        if (changes) this.assign(changes);
        for (const effect of effects) this.effects.push(effect);
      } else {
        this.effects.push(act.body);
      }
    }
    return true;
  }

  /** Copying a context is the most expensive part of a step, so an unchanged one is shared. */
  private assign(changes: object): void {
    if (hasChange(this.context, changes)) this.context = Object.assign({}, this.context, changes);
    this.assignments++;
  }
}

function hasChange(context: object, changes: object): boolean {
  // Contexts are plain data with string keys.
  const before = context as Payload;
  const after = changes as Payload;
  for (const field in after) {
    const value = after[field];
    if (value === undefined || !Object.is(value, before[field])) return true;
  }
  return false;
}

/** Converts a function of XState's arguments, such as a guard, to a rule. */
function toRule<Out>(wrapper: object): Rule<Out> {
  // The wrapper belongs to this machine, so it accepts the machine's context and inputs.
  const call = wrapper as (args: { readonly context: object; readonly event: Input }) => Out;
  const direct = getDirectRule(wrapper) as Rule<Out> | null;
  return direct ?? ((context, event) => call({ context, event }));
}

type CompileActions = (actions: readonly unknown[]) => readonly FlatAction[] | null;

/** Compiles a state's own transitions. Named inputs take priority over the wildcard. */
function compileState(
  state: AnyStateNode,
  root: AnyStateNode,
  compileActions: CompileActions,
): FlatState {
  const nodes = state === root ? [root] : [root, state];
  const compileAll = (definitions: readonly Definition[] = []) =>
    definitions.map((definition) => compileTransition(definition, root, compileActions));
  const wildcard = compileAll(state.transitions.get(ANY));
  const transitions = createNameTable<readonly FlatTransition[]>();
  for (const [type, definitions] of state.transitions) {
    if (type !== ANY) transitions[type] = compileAll(definitions).concat(wildcard);
  }
  return {
    transitions,
    wildcard,
    always: compileAll(state.always),
    entry: compileActions(state.entry),
    exit: compileActions(state.exit),
    snapshotFields: {
      value: state.key,
      _nodes: nodes,
      tags: new Set(nodes.flatMap(({ tags }) => tags)),
    },
  };
}

/** Adds the root's transitions to a state. The state's own take priority. */
function inherit(own: FlatState, root: FlatState): FlatState {
  const transitions = createNameTable<readonly FlatTransition[]>();
  for (const type of [...Object.keys(own.transitions), ...Object.keys(root.transitions)]) {
    const first = own.transitions[type] ?? own.wildcard;
    transitions[type] = first.concat(root.transitions[type] ?? root.wildcard);
  }
  const { entry, exit, snapshotFields } = own;
  const wildcard = own.wildcard.concat(root.wildcard);
  const always = own.always.concat(root.always);
  return { transitions, wildcard, always, entry, exit, snapshotFields };
}

type Definition = NonNullable<AnyStateNode['always']>[number];

function compileTransition(
  definition: Definition,
  root: AnyStateNode,
  compileActions: CompileActions,
): FlatTransition {
  const { guard, target, source, reenter, actions } = definition;
  // XState's built-in guards must not be called directly. XState evaluates their `check`.
  const isRule = typeof guard === 'function' && !('check' in guard);
  const isPlain = guard === undefined || isRule;
  const [firstTarget, another] = target ?? [];
  // A self-transition does not exit the state unless it has `reenter`.
  const enters =
    firstTarget === undefined || (firstTarget === source && !reenter) ? null : firstTarget.key;
  const hasSimpleTarget =
    another === undefined && !(source === root && reenter) && firstTarget !== root;
  return {
    guard: isRule ? toRule(guard) : null,
    actions: isPlain && hasSimpleTarget ? compileActions(actions) : null,
    enters,
  };
}

function compileAction(
  action: unknown,
  machine: AnyStateMachine,
  translate: Translate,
): FlatAction | null {
  const handler = getHandlerRule(action);
  if (handler) return { kind: 'handle', type: '', body: handler };
  const { actions, delays } = machine.implementations;
  const { type, assignment, params, event, id, delay, sendId } = action as {
    readonly type?: string;
    readonly assignment?: unknown;
    readonly params?: unknown;
    readonly event?: unknown;
    readonly id?: unknown;
    readonly delay?: unknown;
    readonly sendId?: unknown;
  };
  if (type === 'xstate.assign') {
    if (typeof assignment !== 'function') return null;
    return { kind: 'assign', type: '', body: toRule(assignment) };
  }
  // The entry and exit actions that XState generates for `after`.
  if (type === 'xstate.raise' && isAfterId(id) && typeof event === 'object') {
    const isFixed = typeof (typeof delay === 'string' ? delays[delay] : delay) === 'number';
    return isFixed ? constantAction(translate({ type, params: { event, id, delay } })) : null;
  }
  if (type === 'xstate.cancel' && isAfterId(sendId)) {
    return constantAction(translate({ type, params: { sendId } }));
  }
  const isEffect = (EFFECT_ACTIONS as readonly (string | undefined)[]).includes(type);
  if (!isEffect || type === undefined || typeof action !== 'object') return null;
  // `setup` or `provide` has bound the effect's name to one of XState's own actions.
  if ('resolve' in (actions[type] ?? {})) return null;
  if (params === undefined) return { kind: 'compute', type, body: null };
  return typeof params === 'function' ? { kind: 'compute', type, body: toRule(params) } : null;
}

function isAfterId(id: unknown): boolean {
  return typeof id === 'string' && id.startsWith('xstate.after.');
}

function constantAction(effect: Effect | null): FlatAction | null {
  return effect && { kind: 'constant', type: '', body: effect };
}

function allOrNull(flatActions: readonly (FlatAction | null)[]): readonly FlatAction[] | null {
  return flatActions.every((act) => act !== null) ? flatActions : null;
}

function hasWildcards(state: AnyStateNode): boolean {
  return [...state.transitions.keys()].some((type) => type !== ANY && type.includes('*'));
}
