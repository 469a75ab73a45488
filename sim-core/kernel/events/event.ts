/**
 * Trace events. An event is a point on a node's lane or on the network's. A run is a list of
 * events, indexed from 0 in the order in which they happened.
 */
import { getFields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { Instant } from '../../base/time.ts';

export const EVENT_KINDS = [
  'start', // a node starts
  'crash', // a process crashes and loses its memory
  'restart', // a process restarts, with its disk or with an empty one
  'pause', // a process is paused
  'resume',
  'take', // a thread starts serving an input; the step follows after the service time
  'step', // a part handles an input
  'call', // a part passes an input to another part of its node
  'send',
  'deliver',
  'lose', // the network, a partition or the user dropped a message; see `why`
  'duplicate', // the network duplicated a message; `copy` numbers the duplicate
  'delay', // a retransmission, a partition or the user delayed a message
  'timerSet',
  'timerFired',
  'timerCancelled',
  'persist', // the durable fields are written to disk
  'synced', // the write is synced (only if the disk has latency)
  'open', // an instance of a part opens
  'close',
  'begin', // a client operation is invoked
  'end', // a client operation completes; `why` is its outcome
  'fact',
  'note', // text for the user; `why` is set if Lightcone wrote it
  'partition', // a partition starts
  'heal', // all partitions heal
  'clog', // messages on some links are held
  'unclog',
  'linkDown', // a connection breaks and its in-flight messages are lost
  'linkUp', // a connection is re-established
  'weather', // the network conditions change
  'clock', // a node's clock jumps or starts to drift
  'slowSync', // a node's disk latency changes
  // liveness mode starts: a core of nodes is healed and all other faults become permanent
  'liveness',
  'blocked', // a thread waits for a specific input or for room on a link; see `data`
  'unblocked',
  'bound', // the run reached a bound; `why` names it
  'command', // a user gives a node a command; see `data`
] as const;

export type EventKind = (typeof EVENT_KINDS)[number];

/** The reason that a message was lost or delayed. */
export type Reason =
  | 'loss'
  | 'partition'
  | 'you'
  | 'retransmission'
  | 'clog'
  /** The connection broke or was down. */
  | 'reset'
  /** The receiver was not running. */
  | 'down'
  /** The link was full. */
  | 'full'
  /** The receiving instance was closed or never existed. */
  | 'closed';

export interface TraceEvent {
  /** Index in the run, from 0. */
  readonly index: number;
  readonly at: Instant;
  readonly kind: EventKind;
  /**
   * The node whose lane shows the event. A `lose` is on the lane of the receiver, which does not
   * observe it.
   */
  readonly node: NodeId;
  readonly part: string;
  /** The other end of a message or call, or ''. */
  readonly peer: NodeId;
  /** The part at the other end. For a timer, its key or the path of the waiting state. */
  readonly peerPart: string;
  /** The message type, input type, or name of the timer, operation or fact. */
  readonly type: string;
  /** Index of the causing event, or -1. For example a step's input or a delivery's send. */
  readonly cause: number;
  /** Sequence number of the message (per link and type), operation (per node) or timer setting. */
  readonly n: number;
  /** 0 for the original message, 1 and up for duplicates. */
  readonly copy: number;
  readonly request: string;
  /** A `Reason`, an operation's outcome or the bound that was reached. Otherwise ''. */
  readonly why: string;
  /** The message's payload, the operation's arguments or result, or the fact. */
  readonly data: Json;
  /** The canonical text of `data`; '' for null. */
  readonly text: string;
}

/**
 * True for kinds that the fingerprint excludes because only users and checkers read them. `blocked`
 * and `unblocked` are excluded because they contain state names, which may be renamed.
 */
export function isSilent(kind: EventKind): boolean {
  return kind === 'fact' || kind === 'note' || kind === 'blocked' || kind === 'unblocked';
}

/** True for kinds that happen to an in-flight message, not to the node whose lane shows them. */
export function isInTransit(kind: EventKind): boolean {
  return kind === 'lose' || kind === 'duplicate' || kind === 'delay';
}

/** The error of an operation that the end of the run closes. It is hashed, so it never changes. */
export const LEFT_OPEN = 'still open at the end of the run';

/** A protocol can fail an operation with the same text, but that gives another outcome. */
export function isLeftOpen({ kind, why, data }: TraceEvent): boolean {
  return kind === 'end' && why === 'info' && getFields(data)['error'] === LEFT_OPEN;
}

/** True if a delay for this reason has no length, but lasts until a fault is repaired. */
export function isHoldReason(why: string): boolean {
  return why === 'partition' || why === 'clog';
}

interface CrashData {
  readonly unsynced?: 'lost' | 'torn';
  /** The effect that a scripted crash within a step followed. */
  readonly after?: { readonly part: string; readonly effect: string; readonly n: number };
  /** The position of a crash that was a decision within a step. */
  readonly crashPoint?: number;
  /** The code with which a process exited by itself. */
  readonly exit?: number;
}

/** Reads the data of a `crash` event. In a recording it is not validated, so only display it. */
export function readCrash(data: Json): CrashData {
  return (data ?? {}) as CrashData;
}
