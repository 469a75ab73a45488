/** What a node can do in a handler or a script. All times are in milliseconds. */
import type { Draw } from './draw.ts';
import type { Operation } from './operations.ts';

/** A duration, or a range `[low, high]` from which each run draws one. */
export type Time = number | readonly [low: number, high: number];

/** A role, the name of a node, or a list of these. */
export type Who = Recipient | readonly Recipient[];

type Recipient = string | { readonly names: readonly string[] };

/** The messages of a protocol that does not declare their types. */
export type AnyMessages = Record<string, Record<string, unknown>>;

export type MessageType<M> = keyof M & string;

/** A message as its receiver sees it. It is plain data, so a node can keep it in its state. */
export type Message<M, T extends MessageType<M> = MessageType<M>> = T extends T
  ? {
      readonly type: T;
      readonly from: string;
      readonly body: M[T];
      /** Present if the sender used `call` or `callMany`, or if the message replies to one. */
      readonly callId?: string;
    }
  : never;

/** The body is optional if its type has no required field. */
type Body<M, T extends MessageType<M>> = NoFields extends M[T] ? [body?: M[T]] : [body: M[T]];

type NoFields = Record<never, never>;

/** A node's position in its role. */
export interface NodeIdentity {
  readonly name: string;
  /** The index among the nodes of its role, from 0. */
  readonly index: number;
  /** The other nodes of its role. */
  readonly peers: readonly string[];
}

/** The `me` of a handler. */
export interface HandlerContext<M, S> extends NodeIdentity {
  /** The node's state. Change it in place. It holds data and instances of classes. */
  state: S;
  /** Sends a message to each recipient, in order. */
  send<T extends MessageType<M>>(to: Who, type: T, ...body: Body<M, T>): void;
  /** Sends a message to each of `me.peers`. */
  broadcast<T extends MessageType<M>>(type: T, ...body: Body<M, T>): void;
  /** Replies to the message that is being handled or served, or that the script received last. */
  reply<T extends MessageType<M>>(type: T, ...body: Body<M, T>): void;
  /** Replies to a message that the node has kept. */
  replyTo<T extends MessageType<M>>(
    request: { readonly from: string; readonly callId?: string | undefined },
    type: T,
    ...body: Body<M, T>
  ): void;
  /** Starts or restarts a timer. Each `key` is a separate timer with the same handler. */
  setTimer(name: string, after: Time, key?: string | number | bigint): void;
  cancelTimer(name: string, key?: string | number | bigint): void;
  /** Picks an option. A run draws it, and the model checker tries every option. */
  choose<const T>(options: readonly T[], settings?: ChoiceSettings): T;
  /** Returns true with this probability. The model checker tries both results. */
  chance(probability: number, label?: string): boolean;
  /** Draws an integer from `low` to `high`, inclusive. The model checker cannot check its use. */
  random(low: number, high: number): number;
  /** Reads the node's clock, with its skew and drift. The model checker cannot check its use. */
  now(): number;
  /** Reads true time, which no real node knows. The model checker cannot check its use. */
  trueTime(): number;
  /** Writes the durable fields at this point, and not before the step's first message. */
  sync(): void;
  /** Starts an operation of the history. A node has one open operation at a time. */
  invoke<Args = object, Name extends string = string>(
    operation: Name,
    ...args: Name extends Operation<infer Typed>
      ? object extends Typed
        ? [args?: Typed]
        : [args: Typed]
      : [args?: NoInfer<Args>]
  ): void;
  /** Ends the open operation, which took effect and returned this value. */
  ok(value?: unknown): void;
  /** Ends the open operation, which certainly had no effect. */
  fail(error: string): void;
  /** Ends the open operation, which may have taken effect or may do so later. */
  unknown(): void;
  /** Records an event for claims about happens-before. */
  mark(label: string, data?: unknown): void;
  /** Adds a mark without an order, at most once. Use it for a fact that no crash may erase. */
  record(label: string, data?: unknown): void;
  /** Adds text to the diagram. */
  note(text: string): void;
  /** Adds values, spans, cuts, clocks, quorums and a graph to the diagram. */
  readonly draw: Draw;
}

interface ChoiceSettings {
  /** The relative probability of each option in a run. By default they are equally likely. */
  readonly weights?: readonly number[];
  /** What is being chosen, for the diagram. */
  readonly label?: string;
  /**
   * Every choice with this key has the same result in one run, on any node. Each must have the same
   * options and weights.
   */
  readonly shared?: string;
}

/** The `me` of a script, which can also wait. Messages that arrive meanwhile stay in a mailbox. */
export interface ScriptContext<M, S> extends HandlerContext<M, S> {
  /** Waits for the oldest message of this type, or returns `undefined` after the timeout. */
  receive<T extends MessageType<M>>(type: Types<T>, options?: Filter<M, T>): Message<M, T>;
  receive<T extends MessageType<M>>(
    type: Types<T>,
    options: Filter<M, T> & Timeout,
  ): Message<M, T> | undefined;
  /**
   * Waits for one message each from `count` nodes, and returns them sorted by sender. After the
   * timeout it returns fewer.
   */
  gather<T extends MessageType<M>>(
    count: number,
    type: Types<T>,
    options?: Filter<M, T> & Partial<Timeout>,
  ): Message<M, T>[];
  /** Sends a request and waits for its reply, or returns `undefined` after the timeout. */
  call<T extends MessageType<M>, R extends MessageType<M>>(
    to: Who,
    type: T,
    body: M[T],
    options: Replies<R>,
  ): Message<M, R>;
  call<T extends MessageType<M>, R extends MessageType<M>>(
    to: Who,
    type: T,
    body: M[T],
    options: Replies<R> & Timeout,
  ): Message<M, R> | undefined;
  /**
   * Sends a request to several nodes, and waits for `count` replies, by default from all of them.
   * Returns them sorted by sender. After the timeout it returns fewer.
   */
  callMany<T extends MessageType<M>, R extends MessageType<M>>(
    to: Who,
    type: T,
    body: M[T],
    options: Replies<R> & Partial<Timeout> & { readonly count?: number },
  ): Message<M, R>[];
  /** Waits until other code has made the condition true. Returns false after the timeout. */
  waitUntil(condition: () => unknown, options?: Partial<Timeout>): boolean;
  sleep(time: Time): void;
  /** Sleeps until the node's clock reads this time. */
  sleepUntil(time: number): void;
}

type Types<T> = T | readonly T[];

interface Filter<M, T extends MessageType<M>> {
  readonly where?: (message: Message<M, T>) => unknown;
}

interface Timeout {
  readonly timeout: Time;
}

interface Replies<R> {
  /** The type of the reply, or a list of types. */
  readonly reply: Types<R>;
}
