/**
 * A fast path for charts that are one level deep, as most are, or have no states at all. XState is
 * general, and spends most of its time on sets of states that are left and entered. Here one state
 * is left and one entered, or none, and what is done on the way comes down to guards, assignments
 * and parameters, in order:
 *
 *     exit of the old state, actions of the transition, entry of the new one; then `always`,
 *     until none is taken
 *
 * Everything else is left to XState: nested, parallel and final states, raised inputs, named
 * guards, `and`, `or`, `not` and `stateIn`, re-entering the whole chart, and any rule that throws.
 * The fast path then gives up without effect, since rules are pure. The reference stepper is its
 * test.
 */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { EFFECT_ACTIONS } from './chart.ts';
import type { Effect } from './effects.ts';
import type { ChartState, Input, Stepped } from './stepper.ts';

/** The step, or null if this path cannot take it; then nothing was done. */
export type FastPath = (state: ChartState, input: Input) => Stepped | null;

/** An action that is an effect, as data. */
type Translate = (action: { readonly type: string; readonly params: unknown }) => Effect | null;

interface Args {
  readonly context: object;
  readonly event: Input;
}

type Rule<Out> = (args: Args) => Out;

interface Turn {
  /** Null: it is always taken, or it is left to XState together with `acts`. */
  readonly guard: Rule<boolean> | null;
  /** Null: left to XState. */
  readonly acts: readonly Act[] | null;
  /** The state that it enters; null: it stays. */
  readonly enters: string | null;
}

/** An assignment, an effect whose parameters are worked out, or one that is the same each time. */
type Act =
  | { readonly assign: Rule<object> }
  | { readonly type: string; readonly params: Rule<unknown> | null }
  | { readonly effect: Effect };

interface Leaf {
  readonly turns: ReadonlyMap<string, readonly Turn[]>;
  /** For inputs of a type that has no turns of its own. */
  readonly others: readonly Turn[];
  readonly always: readonly Turn[];
  /** Null: left to XState. */
  readonly entry: readonly Act[] | null;
  readonly exit: readonly Act[] | null;
  /** What a snapshot says of it. */
  readonly place: Pick<ChartState, 'value' | '_nodes' | 'tags'>;
}

/** XState's name for an input of any type. */
const ANY = '*';

const NO_EFFECTS: readonly Effect[] = [];

/** The fast path for a chart without states within states, or null. */
export function fastPathOf(machine: AnyStateMachine, translate: Translate): FastPath | null {
  const { root } = machine;
  const states = Object.values<AnyStateNode>(root.states as Record<string, AnyStateNode>);
  if ((root.type !== 'compound' && root.type !== 'atomic') || hasWildcards(root)) return null;
  if (states.some((state) => state.type !== 'atomic' || hasWildcards(state))) return null;
  if (Number.isFinite(machine.options?.maxIterations)) return null;
  const actsOf = (actions: readonly unknown[]) =>
    all(actions.map((one) => actOf(one, machine, translate)));
  const leaves = new Map(states.map((state) => [state.key, leafOf(state, root, actsOf)]));
  const only = states.length === 0 ? leafOf(root, root, actsOf) : null;
  const chart = { leaves, translate };
  return (state, input) => {
    const leaf = only ?? leaves.get(state.value as string);
    if (leaf === undefined) return null;
    try {
      return new Walk(chart, leaf, state, input).step();
    } catch {
      // The rule may need `self` or `spawn`, which only XState passes. If not, it throws there too.
      return null;
    }
  };
}

interface Chart {
  readonly leaves: ReadonlyMap<string, Leaf>;
  readonly translate: Translate;
}

/**
 * A snapshot of the same chart elsewhere. Field by field: to copy an object of so many fields takes
 * ten times as long.
 */
function moved(state: ChartState, { value, _nodes, tags }: Leaf['place'], context: unknown) {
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
  } as ChartState;
}

/** One step, while it is taken. */
class Walk {
  private readonly effects: Effect[] = [];
  private args: Args;

  constructor(
    private readonly chart: Chart,
    private leaf: Leaf,
    private readonly state: ChartState,
    private readonly input: Input,
  ) {
    this.args = { context: state.context, event: input };
  }

  step(): Stepped | null {
    const { leaf: before, args: told, input, state, effects } = this;
    const first = chosen(before.turns.get(input.type) ?? before.others, told);
    if (first !== null && !this.take(first)) return null;
    for (;;) {
      const next = chosen(this.leaf.always, this.args);
      if (next === null) break;
      const { leaf, args } = this;
      if (!this.take(next)) return null;
      // One that changes nothing would be taken for ever: XState takes it once.
      if (this.leaf === leaf && this.args === args) break;
    }
    const { leaf, args } = this;
    if (leaf === before && args === told) {
      return { state, effects: effects.length === 0 ? NO_EFFECTS : effects };
    }
    return { state: moved(state, leaf === before ? state : leaf.place, args.context), effects };
  }

  /** False if it is not for this path. */
  private take({ acts, enters }: Turn): boolean {
    if (enters === null) return this.act(acts);
    const target = this.chart.leaves.get(enters);
    if (target === undefined || !this.act(this.leaf.exit) || !this.act(acts)) return false;
    this.leaf = target;
    return this.act(target.entry);
  }

  private act(acts: readonly Act[] | null): boolean {
    if (acts === null) return false;
    for (const act of acts) {
      if ('assign' in act) {
        const context = { ...this.args.context, ...act.assign(this.args) };
        this.args = { context, event: this.input };
      } else if ('effect' in act) {
        this.effects.push(act.effect);
      } else {
        const params = act.params === null ? undefined : act.params(this.args);
        const effect = this.chart.translate({ type: act.type, params });
        if (effect) this.effects.push(effect);
      }
    }
    return true;
  }
}

/** The first that is taken. */
function chosen(turns: readonly Turn[], args: Args): Turn | null {
  for (const turn of turns) if (turn.guard === null || turn.guard(args)) return turn;
  return null;
}

type ActsOf = (actions: readonly unknown[]) => readonly Act[] | null;

/**
 * The state's own transitions come before those of the whole chart, and in either those that name
 * an input before those for any.
 */
function leafOf(state: AnyStateNode, root: AnyStateNode, actsOf: ActsOf): Leaf {
  const nodes = state === root ? [root] : [state, root];
  const turn = (definition: Definition) => turnOf(definition, root, actsOf);
  const turnsOf = (type: string): readonly Turn[] =>
    nodes.flatMap(({ transitions }) =>
      [...new Set([type, ANY])].flatMap((one) => (transitions.get(one) ?? []).map(turn)),
    );
  const types = new Set(nodes.flatMap(({ transitions }) => [...transitions.keys()]));
  return {
    turns: new Map([...types].map((type) => [type, turnsOf(type)])),
    others: turnsOf(ANY),
    always: nodes.flatMap(({ always = [] }) => always).map(turn),
    entry: actsOf(state.entry),
    exit: actsOf(state.exit),
    place: {
      value: state.key,
      _nodes: nodes.toReversed(),
      tags: new Set(nodes.toReversed().flatMap(({ tags }) => tags)),
    },
  };
}

type Definition = NonNullable<AnyStateNode['always']>[number];

function turnOf(definition: Definition, root: AnyStateNode, actsOf: ActsOf): Turn {
  const { guard, target, source, reenter, actions } = definition;
  // XState's own guards are functions that must not be called: it evaluates their `check`.
  const isRule = typeof guard === 'function' && !('check' in guard);
  const isPlain = guard === undefined || isRule;
  const [goal, another] = target ?? [];
  // A way to the state itself stays there, unless it says that it comes in anew.
  const enters = goal === undefined || (goal === source && !reenter) ? null : goal.key;
  const isOne = another === undefined && !(source === root && reenter) && goal !== root;
  return {
    guard: isRule ? (guard as unknown as Rule<boolean>) : null,
    acts: isPlain && isOne ? actsOf(actions) : null,
    enters,
  };
}

function actOf(action: unknown, machine: AnyStateMachine, translate: Translate): Act | null {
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
    return typeof assignment === 'function' ? { assign: assignment as Rule<object> } : null;
  }
  // What a state with an `after` does on its way in and out.
  if (type === 'xstate.raise' && isOfAfter(id) && typeof event === 'object') {
    const isFixed = typeof (typeof delay === 'string' ? delays[delay] : delay) === 'number';
    return isFixed ? same(translate({ type, params: { event, id, delay } })) : null;
  }
  if (type === 'xstate.cancel' && isOfAfter(sendId)) {
    return same(translate({ type, params: { sendId } }));
  }
  const isEffect = (EFFECT_ACTIONS as readonly (string | undefined)[]).includes(type);
  if (!isEffect || type === undefined || typeof action !== 'object') return null;
  // `setup` or `provide` has bound the effect's name to one of XState's own actions.
  if ('resolve' in (actions[type] ?? {})) return null;
  if (params === undefined) return { type, params: null };
  return typeof params === 'function' ? { type, params: params as Rule<unknown> } : null;
}

function isOfAfter(id: unknown): boolean {
  return typeof id === 'string' && id.startsWith('xstate.after.');
}

function same(effect: Effect | null): Act | null {
  return effect && { effect };
}

function all(acts: readonly (Act | null)[]): readonly Act[] | null {
  return acts.every((act) => act !== null) ? acts : null;
}

function hasWildcards(state: AnyStateNode): boolean {
  return [...state.transitions.keys()].some((type) => type !== ANY && type.includes('*'));
}
