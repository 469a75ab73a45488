/**
 * Messages between sockets, and a program's calls to a socket. An application message has the type
 * that its program gives it, so that the diagram can show `request` and `HEARTBEAT`. The sockets'
 * own messages are named after ZMTP (RFC 23 and 37) and TCP.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import type { Address, NodeId } from '../../../sim-core/base/names.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import type { Greeting } from './handshake.ts';

/** A message is a list of frames. The last frame is its body, and the others are its envelope. */
export type Message = {
  /** Routing ids, the empty delimiter frame, or a topic. */
  readonly envelope: readonly string[];
  readonly body: Json;
  /** The message type shown in the trace. */
  readonly as: string;
  /**
   * The id of the related request, or ''. It is not a frame, and serves only to identify copies of
   * a request.
   */
  readonly about: string;
};

// Socket calls, as in the manual pages zmq_send, zmq_recv, zmq_setsockopt and so on.

/** Completes with `sent`. */
export interface SendCall {
  readonly type: 'send';
  readonly from: string;
  readonly as: string;
  readonly body: Json;
  readonly envelope?: readonly string[];
  readonly about?: string;
  /**
   * `ZMQ_SNDMORE`: sends only envelope frames, and the rest of the message follows. Default: false.
   */
  readonly more?: boolean;
  /** `SNDTIMEO`: maximum wait for room, in microseconds. 0 never blocks. Default: forever. */
  readonly timeout?: Micros;
}

/**
 * Completes with `received`. A program calls from one thread, so a new call replaces a pending one.
 */
export interface RecvCall {
  readonly type: 'recv';
  readonly from: string;
  /** `RCVTIMEO`, or the timeout of `zmq_poll`. 0 never blocks. Default: forever. */
  readonly timeout?: Micros;
}

/** After `disconnect`, the messages queued for that address are still sent, as `LINGER` allows. */
export interface ConnectCall {
  readonly type: 'connect' | 'disconnect';
  readonly to: Address;
}

/** `open` recreates the socket. `term` terminates its context, and completes with `terminated`. */
export interface LifecycleCall {
  readonly type: 'open' | 'close' | 'term';
  readonly from: string;
  /** `ZMQ_IDENTITY`, set before the new socket connects. Default: the previous identity. */
  readonly identity?: string;
}

/** libzmq's error name, or '' for no error. */
export type SocketError =
  | ''
  | 'EAGAIN'
  | 'EFSM'
  | 'EHOSTUNREACH'
  | 'ENOTSUP'
  | 'ETERM'
  | 'ENOTSOCK';

/** The result of `send`. */
export interface SentInput {
  readonly type: 'sent';
  readonly socket: string;
  readonly error: SocketError;
  /** For `EHOSTUNREACH`: the identity that no connection has. */
  readonly to?: string;
}

/** The result of `recv`: a message or an error. */
export interface Received extends Omit<Message, 'as'> {
  readonly type: 'received';
  readonly socket: string;
  readonly error: SocketError;
  /** The message's type, or '' if there is no message. */
  readonly as: string;
}

// Common fields of messages between sockets. Both ends use the connection name that the connecting
// side chose.

interface ConnectionMessage {
  readonly from: NodeId;
  /** The sending socket. */
  readonly replyTo: Address;
  readonly connection: string;
}

export interface DataMessage extends ConnectionMessage {
  /** The type that the sending program gave the message. */
  readonly type: string;
  readonly request: string;
  readonly envelope: readonly string[];
  readonly body: Json;
}

export type ReadyMessage = ConnectionMessage & Greeting & { readonly type: 'zmtp.ready' };

/** Rejects a greeting because of its keys or its type, or because no socket is open. */
export interface RejectionMessage extends ConnectionMessage {
  readonly type: 'zmtp.error';
  /** The event that a socket monitor would report. */
  readonly event: string;
  /** True if the connecting socket retries. */
  readonly again: boolean;
}

export interface TopicCommand extends ConnectionMessage {
  readonly type: 'zmtp.subscribe';
  readonly topic: string;
}

/** Window update. The receiver has read `read` more messages, which frees as many slots. */
export interface Window extends ConnectionMessage {
  readonly type: 'tcp.window';
  readonly read: number;
}

export interface Fin extends ConnectionMessage {
  readonly type: 'tcp.fin';
}

/** The kernel's notification that the link between two nodes went up or down. */
export interface LinkChange {
  readonly type: 'link.up' | 'link.down';
  readonly peer: NodeId;
}

/** A keyed timer has fired. */
export interface TimerFired {
  readonly type: 'reconnect' | 'rcvtimeo' | 'sndtimeo' | 'linger';
  readonly key: string;
}
