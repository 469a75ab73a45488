/**
 * What sockets send each other, and what a program asks of them. A message travels under the name
 * that its program gives it, so that the diagram can say `request` and `HEARTBEAT`; what sockets
 * say on their own account has the names of ZMTP (RFC 23 and 37) and TCP.
 */
import type { Json } from '../../base/json.ts';
import type { Address, NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { Greeting } from './handshake.ts';

/** A message is a list of frames: the last one is its body, those before it its envelope. */
export type Message = {
  /** Routing ids, the empty frame that ends them, a topic. */
  readonly envelope: readonly string[];
  readonly body: Json;
  /** The name that it travels under. */
  readonly as: string;
  /** The request that it is about, '' for none. No frame: it tells copies of one request apart. */
  readonly about: string;
};

// What a program calls, as in the manual pages zmq_send, zmq_recv, zmq_setsockopt and so on.

/** Answered with `sent`. */
export interface SendCall {
  readonly type: 'send';
  readonly from: string;
  readonly as: string;
  readonly body: Json;
  readonly envelope?: readonly string[];
  readonly about?: string;
  /** `ZMQ_SNDMORE`: only frames of the envelope; the rest of the message follows. Usual: no. */
  readonly more?: boolean;
  /** `SNDTIMEO`: how long it may wait for room, in microseconds. 0: not at all. Usual: for ever. */
  readonly timeout?: Micros;
}

/**
 * Answered with `received`. A program calls from one thread: a new call takes the place of one that
 * still waits.
 */
export interface RecvCall {
  readonly type: 'recv';
  readonly from: string;
  /** `RCVTIMEO`, or the time that `zmq_poll` is given. 0: do not wait. Usual: for ever. */
  readonly timeout?: Micros;
}

export interface TopicCall {
  readonly type: 'subscribe' | 'unsubscribe';
  readonly topic: string;
}

/** After `disconnect`, the messages queued for that address are still sent, as `LINGER` allows. */
export interface ConnectCall {
  readonly type: 'connect' | 'disconnect';
  readonly to: Address;
}

/** `open` makes the socket anew; `term` ends its context, and is answered with `terminated`. */
export interface LifeCall {
  readonly type: 'open' | 'close' | 'term';
  readonly from: string;
  /** `ZMQ_IDENTITY`, set before the new socket connects. Usual: as before. */
  readonly identity?: string;
}

/** An error's name is the original's; '' if there is none. */
export type SocketError =
  | ''
  | 'EAGAIN'
  | 'EFSM'
  | 'EHOSTUNREACH'
  | 'ENOTSUP'
  | 'ETERM'
  | 'ENOTSOCK';

/** What a program is told of its `send`. */
export interface Sent {
  readonly type: 'sent';
  readonly socket: string;
  readonly error: SocketError;
  /** For `EHOSTUNREACH`: the name that no connection has. */
  readonly to?: string;
}

/** What a program is told of its `recv`: a message, or why there is none. */
export interface Received extends Omit<Message, 'as'> {
  readonly type: 'received';
  readonly socket: string;
  readonly error: SocketError;
  /** The name under which it came, '' for none. */
  readonly as: string;
}

// What sockets take from each other. Both ends call a connection by the name that the one gave it
// which connects.

interface OnConnection {
  readonly from: NodeId;
  /** The other socket. */
  readonly replyTo: Address;
  readonly connection: string;
}

export interface Data extends OnConnection {
  /** The name that its program gave it. */
  readonly type: string;
  readonly request: string;
  readonly envelope: readonly string[];
  readonly body: Json;
}

export type Ready = OnConnection & Greeting & { readonly type: 'zmtp.ready' };

/** The greeting is refused: for its keys or its type, or since no socket is open there. */
export interface Refused extends OnConnection {
  readonly type: 'zmtp.error';
  /** What a socket monitor would report. */
  readonly event: string;
  /** Whether the socket that connects tries again. */
  readonly again: boolean;
}

export interface TopicCommand extends OnConnection {
  readonly type: 'zmtp.subscribe' | 'zmtp.cancel';
  readonly topic: string;
}

/** So many more messages have been read: there is room for as many. */
export interface Window extends OnConnection {
  readonly type: 'tcp.window';
  readonly read: number;
}

export interface Fin extends OnConnection {
  readonly type: 'tcp.fin';
}

/** What the kernel tells of the connection between two nodes. */
export interface LinkChange {
  readonly type: 'link.up' | 'link.down';
  readonly peer: NodeId;
}

/** A timer that was set under a key. */
export interface TimerOver {
  readonly type: 'reconnect' | 'rcvtimeo' | 'sndtimeo' | 'linger';
  readonly key: string;
}
