/**
 * The user's interventions on messages. Each identifies one message by link, type, number and copy.
 * An intervention that matches nothing has no effect, but stays in the run's URL.
 */
import type { NodeId } from '../base/names.ts';
import type { Micros } from '../base/time.ts';

/** The n-th message of a type on a link (from 0), and its copy (0 for the original). */
export interface MessageName {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
  readonly n: number;
  readonly copy: number;
}

export type MessageIntervention =
  /** Drops the message. On an ordered link this breaks the connection. */
  | ({ readonly do: 'drop' } & MessageName)
  /** Delays the message by this much. */
  | ({ readonly do: 'delay'; readonly by: Micros } & MessageName)
  | ({ readonly do: 'duplicate' } & MessageName)
  | FlightEdit
  /**
   * Holds the message on arrival until all other in-flight messages to its receiver have arrived.
   */
  | ({ readonly do: 'last' } & MessageName);

/** An intervention at a fixed time, on a message that is in flight then. */
export type FlightEdit =
  /**
   * Delivers the message, ignoring partitions and clogs. On an ordered link, earlier messages are
   * delivered first.
   */
  | ({ readonly do: 'deliver'; readonly at: Micros } & MessageName)
  /** Like `drop`, but does not wait for the message to arrive. */
  | ({ readonly do: 'dropAt'; readonly at: Micros } & MessageName)
  /** Holds the message until a `release`. On an ordered link, later messages wait behind it. */
  | ({ readonly do: 'hold'; readonly at: Micros } & MessageName)
  /** Lets a held message arrive, unless a partition or an earlier message is in its way. */
  | ({ readonly do: 'release'; readonly at: Micros } & MessageName);

export function isFlightEdit(one: { readonly do: string }): one is FlightEdit {
  return one.do === 'deliver' || one.do === 'dropAt' || one.do === 'hold' || one.do === 'release';
}

/** Drops every reply that would arrive in this interval, at one node or at all nodes. */
export interface LoseReplies {
  readonly do: 'loseReplies';
  readonly from: Micros;
  readonly until: Micros;
  readonly to?: NodeId;
}

/** An intervention that applies when a message is about to arrive. */
export type NetworkIntervention = MessageIntervention | LoseReplies;

/** Returns text such as "put 1 from A to server", counting from 1. */
export function describeMessage({ from, to, type, n, copy }: MessageName): string {
  const copyText = copy === 0 ? '' : `, copy ${copy}`;
  return `${type} ${n + 1}${copyText} from ${from} to ${to}`;
}

/** Returns a unique string key for a message. */
export function messageKey({ from, to, type, n, copy }: MessageName): string {
  return `${from}>${to}:${type}#${n}~${copy}`;
}
