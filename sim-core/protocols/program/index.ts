/**
 * What a client does, as a table of its states: it waits, asks its client library for something,
 * and goes on with the answer. The table becomes a chart like any other.
 *
 *     states: {
 *       thinking: waits('think', 'reading'),
 *       reading: asks(getCar, { if: isOk, learns: saw, go: 'writing' }, 'over'),
 *       writing: asks(updateCar, 'over'),
 *       over: {},
 *     }
 *
 * A program that needs more than this (several states at a time, answers to other nodes) writes its
 * chart in full.
 */
import type { AnyStateMachine } from 'xstate';
import { begin, call, chartOf, end, fact, setTimer, update, when } from '../../kernel/chart.ts';
import type { Begin, End, PartCall } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { definePart, type Part, type PartInput, type TimerRange } from '../../kernel/part.ts';

export { tell, word } from './word.ts';

interface Typed {
  readonly type: string;
}

export interface Program<Memory extends object, Input extends Typed> {
  /** What it knows at the start; an instance knows what it was opened with, too. */
  readonly memory: Memory;
  /** The state in which it begins. */
  readonly begins: string;
  readonly states: { readonly [name: string]: ProgramState<Memory, Input> };
  /** How long each wait is, by the name that the states give it. */
  readonly timers: Readonly<Record<string, TimerRange>>;
  /** Timers that run from the start, whatever state it is in: each is an input by its name. */
  readonly runs?: readonly string[];
  /** What it does about an input in whatever state, where the state itself says nothing. */
  readonly always?: On<Memory, Input>;
}

export interface ProgramState<Memory, Input extends Typed> {
  /** What it asks of the other parts of its node on the way in, in this order. */
  readonly asks?: Asking<Memory> | readonly Asking<Memory>[];
  /** By timer: where it goes when the time is over. */
  readonly waits?: Readonly<Record<string, Targets<Memory, Typed>>>;
  readonly on?: On<Memory, Input>;
  /** A call that blocks: its thread takes nothing but what `on` has. */
  readonly blocks?: true;
}

export type Asking<Memory> = (memory: Memory) => PartCall;

/** By the input's type. */
type On<Memory, Input extends Typed> = {
  readonly [Type in Input['type']]?: Targets<Memory, Extract<Input, { readonly type: Type }>>;
};

/** The first whose `if` says yes is taken. */
type Targets<Memory, Input> = Target<Memory, Input> | readonly Target<Memory, Input>[];

/** The next state by name, or a path to it. */
export type Target<Memory, Input> = string | Path<Memory, Input>;

export interface Path<Memory, Input> {
  readonly if?: (memory: Memory, input: Input) => boolean;
  /** What it states, knowing what it knew before. */
  readonly states?: (memory: Memory, input: Input) => Fact | readonly Fact[];
  readonly learns?: (memory: Memory, input: Input) => Partial<Memory>;
  /** Of its own operations, where no client library has them: the one that ends, and begins. */
  readonly ends?: (memory: Memory, input: Input) => End;
  readonly begins?: (memory: Memory, input: Input) => Begin;
  /** What it asks for on the way, with what it has learned. */
  readonly asks?: (memory: Memory, input: Input) => PartCall | readonly PartCall[];
  /** Left out: it stays, and does not come in anew. */
  readonly go?: string;
}

/** A part called `program` that does this. Throws if a way leads to no state. */
export function programPart<Memory extends object, Input extends Typed>({
  memory,
  begins,
  states,
  timers,
  runs = [],
  always = {},
}: Program<Memory, Input>): Part {
  const { createMachine } = chartOf<Record<string, unknown>, Input>()(...Object.keys(timers));
  // XState reads a chart's type off its literal, and a table has none.
  const machine = (createMachine as unknown as (chart: object) => AnyStateMachine)({
    id: 'program',
    context: ({ input }: { readonly input: PartInput }) => ({ ...memory, ...input.opened }),
    initial: begins,
    entry: runs.map((name) => setTimer(() => ({ name, key: '' }))),
    on: byType(always, fromAnywhere),
    states: byName(states, stateOf),
  });
  return definePart({ name: 'program', machine, timers, durable: [] });
}

/** A state in which nothing happens until the time is over. */
export function waits(timer: string, go: string) {
  return { waits: { [timer]: go } };
}

/** A state that asks, and goes on with the result. */
export function asks<Memory, Result>(
  asking: Asking<Memory>,
  ...ways: readonly Target<Memory, Result>[]
) {
  return { asks: asking, on: { result: ways } };
}

function stateOf<Memory, Input extends Typed>(state: ProgramState<Memory, Input>) {
  const asked = state.asks ?? [];
  return {
    entry: (typeof asked === 'function' ? [asked] : asked).map((asking) =>
      call(byItsName(asking, 'asks')),
    ),
    after: byName(state.waits ?? {}, comesIn),
    on: byType(state.on ?? {}, comesIn),
    ...(state.blocks ? { tags: 'blocking', meta: { awaits: isIn(state.on ?? {}) } } : {}),
  };
}

function isIn(on: object) {
  return (_memory: unknown, { type }: Typed) => Object.hasOwn(on, type);
}

/** A way to the state that it is in comes in anew, and so asks and waits again. */
function comesIn<Memory, Input>(ways: Targets<Memory, Input>) {
  return pathsOf(ways).map((path) => ('target' in path ? { ...path, reenter: true } : path));
}

/** To XState a state within the chart begins with a dot, seen from the chart. */
function fromAnywhere<Memory, Input>(ways: Targets<Memory, Input>) {
  return pathsOf(ways).map((path) =>
    'target' in path ? { ...path, target: `.${path.target}` } : path,
  );
}

function pathsOf<Memory, Input>(ways: Targets<Memory, Input>) {
  return listOf(ways).map((way) => (typeof way === 'string' ? { target: way } : taken(way)));
}

function taken<Memory, Input>(path: Path<Memory, Input>) {
  const { if: may, states, learns, ends, begins, asks, go } = path;
  return {
    ...(may ? { guard: when(byItsName(may, 'if')) } : {}),
    ...(go === undefined ? {} : { target: go }),
    actions: [
      ...(states ? [fact(byItsName(states, 'states'))] : []),
      ...(learns ? [update(byItsName(learns, 'learns') as () => Partial<Memory & object>)] : []),
      ...(ends ? [end(byItsName(ends, 'ends'))] : []),
      ...(begins ? [begin(byItsName(begins, 'begins'))] : []),
      ...(asks ? [call(byItsName(asks, 'asks'))] : []),
    ],
  };
}

/**
 * A function that was written where it is used is called after its place in the table, by the
 * language. That is no name by which a reader could find it: it has none.
 */
function byItsName<Memory, Input, Out>(
  rule: (memory: Memory, input: Input) => Out,
  place: string,
): (memory: Memory, input: Input) => Out {
  return rule.name === place ? (memory, input) => rule(memory, input) : rule;
}

function listOf<Memory, Input>(ways: Targets<Memory, Input>): readonly Target<Memory, Input>[] {
  return Array.isArray(ways) ? ways : [ways as Target<Memory, Input>];
}

function byName<T, Made>(table: Readonly<Record<string, T>>, make: (one: T) => Made) {
  return Object.fromEntries(Object.entries(table).map(([name, one]) => [name, make(one)]));
}

/** Each type has ways for its own inputs; a chart asks only those of the type that came. */
function byType<Memory, Input extends Typed, Made>(
  on: On<Memory, Input>,
  make: (ways: Targets<Memory, Input>) => Made,
) {
  return byName(on as Readonly<Record<string, Targets<Memory, Input>>>, make);
}
