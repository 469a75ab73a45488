/** The declarations of a protocol. All times are in milliseconds. */
import type { AssignmentOptions } from './assignment.ts';
import type { History, HistoryOperation, Mark } from './history.ts';
import type { LessonOptions, Outcomes, QuestionOptions, StepOptions } from './lesson.ts';
import type { Machine, MachineOptions, MachineState } from './machine.ts';
import type { MessageType, Time, Who } from './node.ts';
import type { Database, SequentialObjects } from './operations.ts';
import type { Nodes, Role, RoleOptions } from './role.ts';

export interface Sim<M> {
  /** Declares a variant, such as a planted bug. Returns true while that variant is described. */
  variant(name: string, options?: VariantOptions): boolean;
  /** Names the default variant, which is otherwise called `main`. */
  defaultVariant(name: string, options?: VariantOptions): boolean;
  /** Declares an integer that the user can change, and returns its value. */
  parameter(name: string, defaultValue: number, options: ParameterOptions): number;
  /** Declares a group of nodes that run the same handlers. */
  role<S extends object = Record<never, never>>(name: string, options?: RoleOptions<S>): Role<M, S>;
  /** Declares a role whose nodes run an XState machine. */
  machine<Value, Context, Input>(
    name: string,
    machine: Machine<Value, Context, Input>,
    options?: NoInfer<MachineOptions<Context, Input>>,
  ): Nodes<MachineState<Value, Context>>;

  /** By default, messages take 1 to 10 ms, can overtake each other, and are never lost. */
  network(settings: NetworkSettings): void;
  /** Sets how long a write of the durable fields takes. By default it takes no time. */
  disk(settings: { readonly syncLatency: Time }): void;
  /** Crashes nodes. They restart if `for` is given. */
  crash(who: Who, options: CrashOptions): void;
  /** Pauses nodes. Their timers fire late, and their messages wait. */
  pause(who: Who, options: FaultOptions & { readonly at: Time; readonly for: Time }): void;
  /** Cuts these nodes off from the others. The partition heals if `for` is given. */
  partition(who: Who, options: PartitionOptions): void;
  /** Moves the clocks of nodes forwards or backwards, so that `me.now()` jumps. */
  clockJump(who: Who, options: ClockJumpOptions): void;
  /** At most `count` of these nodes, by default of all nodes, are crashed at the same time. */
  maxDown(count: number, who?: Who): void;
  /** Makes some of these nodes traitors, which run the same code but may alter what they send. */
  byzantine(who: Who, options: ByzantineOptions<M>): void;
  /** Offsets each node's clock from true time. The offset may be negative. */
  skew(who: Who, offset: Time): void;
  /** Makes each node's clock and timers run faster: 0.05 is 5% fast, and -0.05 is 5% slow. */
  drift(who: Who, rate: number | readonly [low: number, high: number]): void;
  /** Ends a run that is still busy. The default is 2,000 ms, or 1,000 ms after the last fault. */
  duration(time: number): void;

  /** Claims that a condition is true after every step. */
  always<Data = unknown>(
    name: string,
    condition: Condition<Data>,
    options?: ClaimOptions & Explained<[History<Data>]>,
  ): void;
  /** Claims that a condition is true when a run ends. */
  atEnd<Data = unknown>(
    name: string,
    condition: Condition<Data>,
    options?: ClaimOptions & Explained<[History<Data>]>,
  ): void;
  /** Claims that a condition is true at some point of some run, and finds such a run. */
  possible<Data = unknown>(name: string, condition: Condition<Data>, options?: ClaimOptions): void;
  /** Claims something about every change of a node's state, including one by a crash. */
  everyStep<S>(
    name: string,
    role: Nodes<S>,
    condition: (before: Readonly<S>, after: Readonly<S>) => boolean,
    options?: ClaimOptions & Explained<[before: Readonly<S>, after: Readonly<S>]>,
  ): void;
  /** Claims something about every ordered pair of different marks. */
  forAllPairs<Data = unknown>(
    name: string,
    condition: (a: Mark<Data>, b: Mark<Data>) => boolean,
    options?: ClaimOptions & Explained<[a: Mark<Data>, b: Mark<Data>]>,
  ): void;
  /** Claims that the history is linearizable. Returns the operations for `me.invoke`. */
  linearizable<Name extends keyof SequentialObjects>(
    model: Name,
    options?: { readonly initial?: unknown },
  ): SequentialObjects[Name];
  /** Like `linearizable`, but the order must respect only each node's own order of operations. */
  sequentiallyConsistent<Name extends keyof SequentialObjects>(
    model: Name,
    options?: { readonly initial?: unknown },
  ): SequentialObjects[Name];
  /** Claims that no read returns a value that a write in its causal past has replaced. */
  causallyConsistent(
    model: 'register',
    options?: { readonly initial?: unknown },
  ): SequentialObjects['register'];
  /** Claims that the committed transactions have a serial order. Other keys start as `null`. */
  serializable(options?: { readonly initial?: { readonly [key: string]: unknown } }): Database;
  /** Sets the budgets of the model checker. */
  explore(budgets: ExploreBudgets): void;
  /** Keeps every search within the states in which a condition is true. Seeded runs ignore it. */
  constraint(name: string, condition: () => boolean): void;

  /** Makes the file a lesson. Its links then open on the run that the question is about. */
  lesson(options: LessonOptions): void;
  /** Asks students which outcomes can happen. Lightcone works out the answer. */
  question<Data = unknown>(
    text: string,
    outcomes: Outcomes<M, Data>,
    options?: QuestionOptions<M>,
  ): void;
  /** Tells an event in each run that has it. `{node}`, `{peer}` and `{field}` are filled in. */
  step(text: string, event: StepOptions<M>): void;
  /** Makes the file an assignment. Put the solution between the two comments that mark it. */
  assignment(options: AssignmentOptions<M>): void;

  /** For a claim: the messages that were sent, and were neither lost nor received yet. */
  readonly inFlight: readonly InFlightMessage<M>[];
  /** For a claim: true time. The model checker cannot check a claim that reads it. */
  readonly now: number;
  /** For a claim: true if a chain of steps and messages leads from `a` to `b`. */
  happensBefore(a: Mark, b: Mark): boolean;
  /** For a claim: true if `a` had ended with `ok` or `fail` before `b` started. */
  precedes(a: HistoryOperation, b: HistoryOperation): boolean;
}

/** A claim that takes the history as a parameter makes the model checker's states more numerous. */
type Condition<Data> = (history: History<Data>) => boolean;

type InFlightMessage<M, T extends MessageType<M> = MessageType<M>> = T extends T
  ? { readonly type: T; readonly from: string; readonly to: string; readonly body: M[T] }
  : never;

interface ClaimOptions {
  /** True if the claim relies on the declared latencies, so that only seeded runs can check it. */
  readonly timed?: boolean;
  /** Replaces the id that comes from the name, so that a renamed claim keeps its links. */
  readonly id?: string;
}

interface Explained<Args extends unknown[]> {
  /** Returns the sentence for a violation. It is called when the condition is false. */
  readonly explain?: (...args: Args) => string | undefined;
}

interface VariantOptions {
  /**
   * The claims that the variant violates in at least one run. An object gives each claim's expected
   * rate of violations, from 0 to 1.
   */
  readonly breaks?: string | readonly string[] | Readonly<Record<string, number>>;
}

interface ParameterOptions {
  readonly min: number;
  readonly max: number;
  /** The value for model checking. Defaults to the parameter's default value. */
  readonly explore?: number;
  /** The value for the liveness search. It may exceed `max`. Defaults to `explore`. */
  readonly liveness?: number;
  readonly unit?: 'ms';
}

interface NetworkSettings {
  /**
   * The kind of all links. `unordered` is the default. `fifo` keeps the order between two nodes.
   * `tcp` also holds messages during a partition, and loses them only if a node crashes.
   */
  readonly link?: 'unordered' | 'fifo' | 'tcp';
  readonly latency?: Time;
  /** With this probability, a message has this latency instead. */
  readonly tailLatency?: { readonly probability: number; readonly latency: Time };
  /** The probability that a message is lost. Not for `tcp`. */
  readonly lossRate?: number;
  /** The probability that a message arrives again. Only for `unordered`. */
  readonly duplicationRate?: number;
  /** Limits these settings to messages from these nodes. */
  readonly from?: Who;
  /** Limits these settings to messages to these nodes. */
  readonly to?: Who;
}

interface FaultOptions {
  readonly for?: Time;
  /** The probability that the fault occurs on a node. Defaults to 1. */
  readonly probability?: number;
  /** Each run picks this many of the nodes. Defaults to all. */
  readonly count?: number;
  /** Repeats the fault: `at` moves on by this time, and the nodes and times are drawn again. */
  readonly every?: Time;
  /** With `every`: the number of rounds, including the first. At most 100. */
  readonly times?: number;
}

interface ClockJumpOptions extends Omit<FaultOptions, 'for'> {
  readonly at: Time;
  /** The size of the jump. A negative one goes backwards. */
  readonly by: Time;
  /** True if the node's timers follow its clock, so that a forward jump fires them early. */
  readonly timers?: boolean;
}

/** Give one of `at`, `afterSending` and `midStep`. The model checker tries every point anyway. */
interface CrashOptions extends FaultOptions {
  /** Crashes at this time. */
  readonly at?: Time;
  /** Crashes just after sending a message of this type, with `probability` each time. */
  readonly afterSending?: string;
  /** Crashes between two messages or writes of one step, with `probability` (0.2) each time. */
  readonly midStep?: boolean;
}

interface PartitionOptions extends FaultOptions {
  readonly at: Time;
  /** The other side. Defaults to all other nodes. */
  readonly from?: Who;
}

interface ByzantineOptions<M> {
  /** Each run picks this many traitors, and the model checker tries every set. Defaults to 1. */
  readonly count?: number;
  /** By message type, what a traitor may send to each recipient instead of the true body. */
  readonly lies: {
    readonly [T in MessageType<M>]?:
      | Lies<M[T]>
      | ((body: M[T], link: { readonly from: string; readonly to: string }) => Lies<M[T]>);
  };
}

/** `null` stands for silence: the message is not sent. */
type Lies<Body> = readonly (Body | null)[];

interface ExploreBudgets {
  /**
   * How often each timer may fire on a node, or limits by timer, role or node. Defaults to 1.
   * `Infinity` lifts a limit, for a search that `sim.constraint` keeps finite.
   */
  readonly maxTimeouts?: number | Readonly<Record<string, number>>;
  /** Defaults to the number of declared crashes. */
  readonly maxCrashes?: number;
  /** Defaults to 1 if there is a `lossRate`. */
  readonly maxLosses?: number;
  /** Defaults to 1 if there is a `duplicationRate`. */
  readonly maxDuplicates?: number;
  /** Timers that are so long that they fire only when nothing else can happen. */
  readonly longTimers?: readonly string[];
}
