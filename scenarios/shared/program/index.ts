/**
 * Client programs as state tables. A program waits, calls its client library and continues with the
 * result. The table is compiled to an ordinary state machine.
 *
 *     states: {
 *       thinking: waits('think', 'reading'),
 *       reading: asks(getCar, { if: isOk, learns: saw, go: 'writing' }, 'over'),
 *       writing: asks(updateCar, 'over'),
 *       over: {},
 *     }
 *
 * A program that needs more (parallel states, replies to other nodes) defines its state machine
 * directly.
 */
import type { AnyStateMachine } from 'xstate';
import {
  begin,
  call,
  defineMachine,
  end,
  fact,
  setTimer,
  update,
  when,
} from '../../../sim-core/kernel/parts/machine.ts';
import type { Begin, End, PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import {
  definePart,
  type Part,
  type PartInput,
  type TimerRange,
} from '../../../sim-core/kernel/parts/part.ts';

export { notify, notifier } from './notifier.ts';

interface Typed {
  readonly type: string;
}

export interface Program<Memory extends object, Input extends Typed> {
  /** Initial context. An instance also gets the fields that it was opened with. */
  readonly memory: Memory;
  /** Changes to the initial context after the node's n-th restart. */
  readonly restarted?: (lives: number) => Partial<Memory>;
  /** The initial state. */
  readonly begins: string;
  readonly states: { readonly [name: string]: ProgramState<Memory, Input> };
  /** Duration of each timer, by the name that the states use. */
  readonly timers: Readonly<Record<string, TimerRange>>;
  /**
   * Timers that start with the program and run in every state. Each fires as an input with the
   * timer's name.
   */
  readonly runs?: readonly string[];
  /** Transitions for any state that does not handle the input itself. */
  readonly always?: On<Memory, Input>;
}

export interface ProgramState<Memory, Input extends Typed> {
  /** Calls to other parts of the node, made in this order on entry. */
  readonly asks?: CallFactory<Memory> | readonly CallFactory<Memory>[];
  /** Transitions to take when a timer fires, by timer name. */
  readonly waits?: Readonly<Record<string, Targets<Memory, Typed>>>;
  readonly on?: On<Memory, Input>;
  /** Marks a blocking call. The thread accepts only the inputs listed in `on`. */
  readonly blocks?: true;
}

export type CallFactory<Memory> = (memory: Memory) => PartCall;

/** Transitions by input type. */
type On<Memory, Input extends Typed> = {
  readonly [Type in Input['type']]?: Targets<Memory, Extract<Input, { readonly type: Type }>>;
};

/** The first transition whose `if` is true is taken. */
type Targets<Memory, Input> = Target<Memory, Input> | readonly Target<Memory, Input>[];

/** The name of the next state, or a full transition. */
export type Target<Memory, Input> = string | Path<Memory, Input>;

export interface Path<Memory, Input> {
  readonly if?: (memory: Memory, input: Input) => boolean;
  /** Facts to record, computed from the context before `learns` updates it. */
  readonly states?: (memory: Memory, input: Input) => Fact | readonly Fact[];
  readonly learns?: (memory: Memory, input: Input) => Partial<Memory>;
  /** Operations to end and to begin, for a program whose client library does not record them. */
  readonly ends?: (memory: Memory, input: Input) => End;
  readonly begins?: (memory: Memory, input: Input) => Begin;
  /** Calls to make during the transition, computed from the updated context. */
  readonly asks?: (memory: Memory, input: Input) => PartCall | readonly PartCall[];
  /** The target state. If omitted, the program stays in its state without re-entering it. */
  readonly go?: string;
}

/** Compiles a program to a part named `program`. Throws if a transition has an unknown target. */
export function programPart<Memory extends object, Input extends Typed>({
  memory,
  restarted,
  begins,
  states,
  timers,
  runs = [],
  always = {},
}: Program<Memory, Input>): Part {
  const { createMachine } = defineMachine<Record<string, unknown>, Input>()(...Object.keys(timers));
  // XState infers a machine's type from its literal, and a compiled table has no literal.
  const machine = (createMachine as unknown as (machine: object) => AnyStateMachine)({
    id: 'program',
    context: ({ input }: { readonly input: PartInput }) => ({
      ...memory,
      ...(input.lives ? restarted?.(input.lives) : {}),
      ...input.opened,
    }),
    initial: begins,
    entry: runs.map((name) => setTimer(() => ({ name, key: '' }))),
    on: mapByType(always, compileGlobal),
    states: mapValues(states, compileState),
  });
  return definePart({ name: 'program', machine, timers, durable: [] });
}

/** A state that waits for a timer. */
export function waits(timer: string, go: string) {
  return { waits: { [timer]: go } };
}

/** A state that makes a call and continues with the result. */
export function asks<Memory, Result>(
  createCall: CallFactory<Memory>,
  ...targets: readonly Target<Memory, Result>[]
) {
  return { asks: createCall, on: { result: targets } };
}

function compileState<Memory, Input extends Typed>(state: ProgramState<Memory, Input>) {
  const calls = state.asks ?? [];
  return {
    entry: (typeof calls === 'function' ? [calls] : calls).map((createCall) =>
      call(stripInlineName(createCall, 'asks')),
    ),
    after: mapValues(state.waits ?? {}, compileReentering),
    on: mapByType(state.on ?? {}, compileReentering),
    ...(state.blocks ? { tags: 'blocking', meta: { awaits: handles(state.on ?? {}) } } : {}),
  };
}

function handles(on: object) {
  return (_memory: unknown, { type }: Typed) => Object.hasOwn(on, type);
}

/** A self-transition re-enters the state, so its calls and timers start again. */
function compileReentering<Memory, Input>(targets: Targets<Memory, Input>) {
  return compileTargets(targets).map((path) =>
    'target' in path ? { ...path, reenter: true } : path,
  );
}

/** XState requires a leading dot when a root transition targets a child state. */
function compileGlobal<Memory, Input>(targets: Targets<Memory, Input>) {
  return compileTargets(targets).map((path) =>
    'target' in path ? { ...path, target: `.${path.target}` } : path,
  );
}

function compileTargets<Memory, Input>(targets: Targets<Memory, Input>) {
  return toList(targets).map((target) =>
    typeof target === 'string' ? { target } : compilePath(target),
  );
}

function compilePath<Memory, Input>(path: Path<Memory, Input>) {
  const { if: guard, states, learns, ends, begins, asks, go } = path;
  return {
    ...(guard ? { guard: when(stripInlineName(guard, 'if')) } : {}),
    ...(go === undefined ? {} : { target: go }),
    actions: [
      ...(states ? [fact(stripInlineName(states, 'states'))] : []),
      ...(learns
        ? [update(stripInlineName(learns, 'learns') as () => Partial<Memory & object>)]
        : []),
      ...(ends ? [end(stripInlineName(ends, 'ends'))] : []),
      ...(begins ? [begin(stripInlineName(begins, 'begins'))] : []),
      ...(asks ? [call(stripInlineName(asks, 'asks'))] : []),
    ],
  };
}

/**
 * Removes the name of an inline function. JavaScript names such a function after its property in
 * the table (`if`, `learns`), which would not help anyone find it in the source.
 */
function stripInlineName<Memory, Input, Out>(
  rule: (memory: Memory, input: Input) => Out,
  property: string,
): (memory: Memory, input: Input) => Out {
  return rule.name === property ? (memory, input) => rule(memory, input) : rule;
}

function toList<Memory, Input>(targets: Targets<Memory, Input>): readonly Target<Memory, Input>[] {
  return Array.isArray(targets) ? targets : [targets as Target<Memory, Input>];
}

function mapValues<T, Out>(table: Readonly<Record<string, T>>, make: (value: T) => Out) {
  return Object.fromEntries(Object.entries(table).map(([name, value]) => [name, make(value)]));
}

/**
 * Maps transitions by input type. The cast is safe because a transition only runs for inputs of its
 * own type.
 */
function mapByType<Memory, Input extends Typed, Out>(
  on: On<Memory, Input>,
  make: (targets: Targets<Memory, Input>) => Out,
) {
  return mapValues(on as Readonly<Record<string, Targets<Memory, Input>>>, make);
}
