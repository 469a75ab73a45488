/**
 * XState machines as roles. A message arrives as an event with the fields of its body, `type` and
 * `from`. Wherever XState has a reference to an actor, such as `self` or `system.get(name)`, the
 * machine gets a name, which has an `id`.
 *
 * The event of a `me.call` also has a `callId`. A message to the caller is a reply if the machine
 * sends it in the same step, or with that `callId`.
 */
import type { NodeIdentity, Time, Who } from './node.ts';
import type { NodeOptions } from './role.ts';

/** The result of XState's `createMachine`. */
export interface Machine<Value, Context, Input> {
  getInitialSnapshot(scope: never, input?: Input): MachineFields<Value, Context>;
}

interface MachineFields<Value, Context> {
  readonly value: Value;
  readonly context: Readonly<Context>;
}

/** A crashed node has the state with which it would restart. */
export interface MachineState<Value, Context> extends MachineFields<Value, Context> {
  /** True in this state or one of its children, as in XState: `matches('paying.card')`. */
  matches(state: StatePattern): boolean;
  /** The child machines that are running, by `id`, or else by `src`. */
  readonly children: Readonly<Record<string, ChildState | undefined>>;
}

type ChildState = MachineState<unknown, Record<string, unknown>>;

type EventData = Readonly<Record<string, unknown>>;

type StatePattern = string | { readonly [state: string]: StatePattern };

/** `show` names fields of the context. */
export interface MachineOptions<Context, Input> extends Omit<NodeOptions<Context>, 'durable'> {
  /** The machine's input on each node. Defaults to `{ name, index, peers }`. */
  readonly input?: Input | ((node: NodeIdentity) => Input);
  /**
   * What each invoked actor does, by its name or id. Its own code never runs. A child machine needs
   * no entry.
   */
  readonly actors?: Readonly<Record<string, Who | RequestBinding | OutcomeBinding>>;
  /**
   * An example of each event that has data. Its strings and integers are a command's arguments. A
   * function computes the data of each such command or message, as a screen does from the context.
   */
  readonly events?: Readonly<
    Record<string, EventData | ((state: { context: Context }) => EventData)>
  >;
  /**
   * The fields of the context that survive a crash, and `'value'` for the state. `true` keeps all
   * of them, as a persisted snapshot does.
   */
  readonly durable?: true | readonly NoInfer<(keyof Context & string) | 'value'>[];
  /**
   * Replaces named delays. Each delay is a timer with the delay's name, such as `retry` or `300ms`.
   */
  readonly delays?: Readonly<Record<string, Time>>;
  /**
   * The names of actions to leave out, such as those that update a screen. It also allows an
   * optional field, as in `event.note`, and a call of an import that cannot load.
   */
  readonly ignore?: readonly string[];
}

/** The actor is a request to another node. The body is the actor's input, or else `{ input }`. */
interface RequestBinding {
  /** One node, which may depend on the caller. */
  readonly to: Who | ((caller: NodeIdentity) => Who);
  /** The type of the request. Defaults to the actor's name. */
  readonly request?: string;
  /** The types of reply that lead to `onDone`. Defaults to `done`. */
  readonly reply?: string | readonly string[];
  /** Computes `event.output` from such a reply. By default the output is the body. */
  output?(body: Readonly<Record<string, unknown>>): unknown;
  /**
   * The types of reply that lead to `onError`. Defaults to `error`. `event.error` is an `Error`
   * with the fields of the body.
   */
  readonly errors?: string | readonly string[];
  /** The types of reply that are events, as from a callback's `sendBack`. The actor continues. */
  readonly events?: string | readonly string[];
  /** The types of reply that lead to `onSnapshot`, as an observable's values do. */
  readonly snapshots?: string | readonly string[];
}

/** The actor has one of these outcomes. A run draws it, and the model checker tries each. */
interface OutcomeBinding {
  /** The values of `event.output`. An actor without any outcome runs until it is stopped. */
  readonly results?: readonly unknown[];
  /** The values of `event.error`. */
  readonly errors?: readonly unknown[];
  /** Events, as from a callback's `sendBack`. */
  readonly events?: readonly { readonly type: string; readonly [field: string]: unknown }[];
  /** The values of `event.snapshot.context`, as from an observable. */
  readonly snapshots?: readonly unknown[];
  /** How long the actor takes in a run, by default 1 to 10 ms. The model checker tries any time. */
  readonly after?: Time;
}
