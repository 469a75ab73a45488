/** The public types of the fixture `scenario`. They do not refer to the engine's own types. */
import type { Json } from '../../../sim-core/base/json.ts';
import type { ProtocolSource } from '../../protocol-input.ts';
import type { RunOptions, RunSpec, Verdict } from '../../runs.ts';

/** Simulated time with its unit: `'250ms'`, `'1.5s'`, `'30d'`. */
export type Duration = `${number}${'us' | 'ms' | 's' | 'min' | 'h' | 'd'}`;

/** The time since the start of the run. Use a number only for microseconds from a result. */
export type Time = Duration | number;

/** A link, a run spec, the path or `file:` URL of a protocol, or a protocol's source. */
export type ScenarioInput = string | RunSpec | ProtocolSource | { readonly href: string };

/** The fields of a spec add to those of a link, and must not contradict them. */
export interface OpenOptions extends Omit<RunOptions, 'ends'> {
  /** Ends the run at this time instead of its own end. */
  readonly ends?: Time | undefined;
  /** Pauses the run at this time, so that the test can act before its end. */
  readonly until?: Time | undefined;
  /** Accepts interventions that match nothing. */
  readonly allowUnmatched?: boolean | undefined;
  /** False turns off the faults, the loss and the duplication that the protocol declares. */
  readonly faults?: boolean | undefined;
  /** False shows nothing, so that the test is much faster and needs no browser. */
  readonly show?: boolean | undefined;
}

/** Selects the oldest message in flight that matches. */
export interface MessageFilter {
  readonly from: string;
  readonly to: string;
  /** The message's type. */
  readonly message?: string;
  /** Counted from 1 among the messages of this type on this link. */
  readonly number?: number;
  /** 0 is the original. */
  readonly copy?: number;
}

/** A protocol's data, in which sets and maps are `Set` and `Map`. */
export type Data = { readonly [field: string]: unknown };

/** A message in flight. `drop`, `hold` and `release` accept it. */
export interface Message extends Required<MessageFilter> {
  readonly body: Data;
  /** True if the test holds it. */
  readonly held: boolean;
}

/** Selects the messages that have all these fields. `body` needs only some of a body's fields. */
export type MessageQuery = Partial<Message>;

export interface NetworkChange {
  /** The percentage of messages that are lost. */
  readonly loss?: number;
  /** The least and the most. Null restores the cluster's own latency. */
  readonly latency?: readonly [Duration, Duration] | null;
}

export interface WaitOptions {
  /** The default is `'10s'`. */
  readonly within?: Duration;
  /** The time between two tests of the condition. The default is `'10ms'`. */
  readonly every?: Duration;
}

export interface PartState<Fields = Data> {
  /** The state machine's state, such as `'leader'`. A nested state is an object. */
  readonly state: Json;
  /** The machine's data, or the `state` of a protocol's role. */
  readonly data: Fields;
  /** The same as JSON, in which a set is `{ $set: [1, 2] }`. */
  readonly context: { readonly [field: string]: Json };
}

/** `state`, `data` and `context` are those of the node's first part. */
export interface NodeState<Fields = Data> extends PartState<Fields> {
  readonly name: string;
  readonly is: 'up' | 'down' | 'paused';
  readonly parts: { readonly [name: string]: PartState };
}

/** A client's call, such as a write. */
export interface Operation {
  readonly node: string;
  readonly name: string;
  readonly key: string;
  readonly args: { readonly [field: string]: Json };
  /** `info` means that the operation ended without a known result. */
  readonly outcome: 'ok' | 'fail' | 'info' | 'pending';
  readonly value: Json;
  readonly error: string;
  /** Times in microseconds. `ended` is null while the operation is pending. */
  readonly begun: number;
  readonly ended: number | null;
}

/**
 * A run that a test controls. A node is given by its name, or by an alias such as `leader`. Each
 * action takes one microsecond, and rejects with an `InputError` if it cannot be done.
 */
export interface Scenario {
  /**
   * Opens a run. A lesson or a protocol runs to its end, and a live cluster has just started.
   * Rejects an unknown name or field, a wrong fingerprint and an intervention that matches nothing.
   */
  open(what: ScenarioInput, options?: OpenOptions): Promise<void>;
  command(node: string, name: string, ...args: readonly (string | number)[]): Promise<void>;
  /** Performs lines of the live screen's console, such as `'crash leader'`. */
  perform(...lines: readonly [string, ...string[]]): Promise<void>;
  crash(node: string): Promise<void>;
  restart(node: string): Promise<void>;
  pause(node: string): Promise<void>;
  resume(node: string): Promise<void>;
  isolate(node: string): Promise<void>;
  /** Fires a timer now. The default is the node's main timeout. */
  timeout(node: string, timer?: string, key?: string): Promise<void>;
  /** A single group is cut off from all other nodes. */
  partition(...groups: readonly (readonly string[])[]): Promise<void>;
  heal(): Promise<void>;
  /**
   * Drops the oldest message in flight that matches. If there is none, it first waits for one, as
   * `waitForMessage` does.
   */
  drop(message: MessageQuery, options?: Pick<WaitOptions, 'within'>): Promise<void>;
  /** Like `drop`, but keeps the message until `release`. */
  hold(message: MessageQuery, options?: Pick<WaitOptions, 'within'>): Promise<void>;
  release(message: MessageQuery): Promise<void>;
  /** Advances until a message that matches is in flight, and returns it. */
  waitForMessage(message: MessageQuery, options?: Pick<WaitOptions, 'within'>): Promise<Message>;
  network(change: NetworkChange): Promise<void>;
  advance(by: Duration): Promise<void>;
  advanceTo(time: Time): Promise<void>;
  /**
   * Advances until the condition is true, and rejects if the time runs out first. The condition
   * counts as false while it reads an alias, such as `leader`, that names no node.
   */
  advanceUntil(condition: () => boolean, options?: WaitOptions): Promise<void>;
  /**
   * Ends the run, so that its claims are decided. By default, a lesson or a protocol runs to its
   * own end. A live cluster, or a run that is past its own end, gets time to settle.
   */
  finish(after?: Duration): Promise<void>;
  /** The present, in microseconds. */
  readonly now: number;
  readonly fingerprint: string;
  /** A fragment that opens the run so far. */
  readonly link: string;
  readonly verdicts: readonly ScenarioVerdict[];
  /** Throws if the run has no such claim. */
  verdict(claim: string): ScenarioVerdict;
  /** Returns a node's state now, or at an earlier time. */
  nodeState<Fields = Data>(node: string, at?: Time): NodeState<Fields>;
  /** The names of all nodes. */
  readonly nodes: readonly string[];
  /** Lists the messages in flight, oldest first. */
  messages(query?: MessageQuery): readonly Message[];
  /** Returns a text with the variants, parameters, nodes, commands, message types and claims. */
  describe(): string;
  /** Lists every operation of one node or of all nodes, in the order in which they began. */
  operations(node?: string): readonly Operation[];
}

export interface HoldOptions {
  /** Accepts a claim that holds only because nothing in the run could have violated it. */
  readonly allowUnexercised?: boolean;
  /** Checks only the run so far, although the rest of the run may change the verdict. */
  readonly soFar?: boolean;
}

export interface SearchOptions extends Pick<HoldOptions, 'allowUnexercised'> {
  /** Accepts a search that has found no violation, but has no proof either. */
  readonly allowUnproved?: boolean;
  /** The number of seeded runs. The default is 200. */
  readonly seeds?: number;
  /** The model checker's limit. The default is 100,000, or as many as a lesson needs. */
  readonly states?: number;
  /** For a protocol without a proof: scales the guided search. The default is 1. */
  readonly effort?: number;
}

export interface ScenarioVerdict extends Verdict {
  /** The claim is about the end of the run. It holds now, but the run is not finished. */
  readonly soFar?: true;
}
