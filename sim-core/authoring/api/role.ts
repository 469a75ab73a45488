/** Roles. A role is a group of nodes that run the same code. */
import type { HandlerContext, Message, MessageType, ScriptContext } from './node.ts';

/** The type of an instance does not list its `#private` fields. */
type Field<S> = (keyof S & string) | `#${string}`;

export interface NodeOptions<S> {
  /** Three acceptors are called A1, A2 and A3. By default there is one node, named as the role. */
  readonly count?: number;
  /** The names of the nodes, instead of `count`. */
  readonly names?: readonly string[];
  /** The fields that survive a crash. A step writes them before it sends anything. */
  readonly durable?: readonly NoInfer<Field<S>>[];
  /** The fields to show on the lanes. Defaults to the first three that are not collections. */
  readonly show?: readonly NoInfer<Field<S>>[];
  /**
   * False turns off symmetry reduction for these nodes. By default the model checker uses it for as
   * long as the nodes behave the same.
   */
  readonly symmetric?: boolean;
  /** True if the role's script and requests may wait forever, which is then no deadlock. */
  readonly mayWaitForever?: boolean;
}

export interface RoleOptions<S> extends NodeOptions<S> {
  /** The initial state of each node: an object or an instance of a class. */
  readonly state?: S;
}

/** The nodes of a role. Only a claim can read their states. */
export interface Nodes<S> {
  readonly names: readonly string[];
  readonly count: number;
  /** More than half of `count`. */
  readonly majority: number;
  /** The state of each node. A crashed node has the state with which it would restart. */
  readonly states: readonly Readonly<S>[];
  /** The state of the role's only node. */
  readonly state: Readonly<S>;
  /** Like `states`, with each node's name and whether it is running. */
  readonly nodes: readonly {
    readonly name: string;
    readonly isUp: boolean;
    /** True if `sim.byzantine` has picked this node in this run. */
    readonly isTraitor: boolean;
    readonly state: Readonly<S>;
  }[];
}

export interface Role<M, S> extends Nodes<S> {
  /** Runs when the node starts, and after a crash unless there is an `onRestart`. */
  onStart(handler: (me: HandlerContext<M, S>) => void): void;
  /** Runs after a crash. The state is the initial state with the durable fields from the disk. */
  onRestart(handler: (me: HandlerContext<M, S>) => void): void;
  /** Handles each message of this type that the role's script is not waiting for. */
  on<T extends MessageType<M>>(
    type: T,
    handler: (me: HandlerContext<M, S>, body: M[T], message: Message<M, T>) => void,
  ): void;
  /**
   * Like `on`, but the handler can wait. It runs once for each request, and the requests interleave
   * at their waits. They share `me.state`, and `me.reply` always answers the handler's own request.
   */
  serve<T extends MessageType<M>>(
    type: T,
    handler: (me: ScriptContext<M, S>, body: M[T], message: Message<M, T>) => void,
  ): void;
  onTimer(name: string, handler: (me: HandlerContext<M, S>, key: string) => void): void;
  /** Runs straight-line code that can wait. It starts with the node, and again after a crash. */
  run(script: (me: ScriptContext<M, S>) => void): void;
  /** Runs a script in rounds. `until` is tested before each round. */
  repeat(
    script: (me: ScriptContext<M, S>) => void,
    options?: { readonly until?: (state: Readonly<S>) => unknown },
  ): void;
  /**
   * Declares a command, which a user gives to a node of a live run. It can wait like a script, and
   * starts when the node's script and its earlier commands have ended.
   */
  command(name: string, handler: (me: ScriptContext<M, S>) => void): void;
  /** @param args an example of each argument, which is a string or an integer, or its choices */
  command<const Args extends CommandExamples>(
    name: string,
    args: Args,
    handler: (me: ScriptContext<M, S>, args: CommandArguments<Args>) => void,
  ): void;
}

type CommandExamples = { readonly [name: string]: string | number | readonly string[] };

type CommandArguments<Args extends CommandExamples> = {
  readonly [Name in keyof Args]: Args[Name] extends readonly string[]
    ? Args[Name][number]
    : Args[Name] extends number
      ? number
      : string;
};

/** The type of `me` in a role's handlers, for helper functions: `Node<typeof acceptors>`. */
export type Node<R> = R extends Role<infer M, infer S> ? HandlerContext<M, S> : never;

/** The type of `me` in a role's script, or in a handler of `serve`. */
export type ScriptNode<R> = R extends Role<infer M, infer S> ? ScriptContext<M, S> : never;
