/**
 * ZeroMQ sockets as parts of a node: REQ, REP, DEALER, ROUTER, PUSH, PULL, PUB, SUB and XPUB,
 * modelled on libzmq 4.3. Other protocols are built on them. A program calls a socket as it would
 * call the library (`sendTo`, `recvFrom` ...), and gets the result as `sent` or `received`.
 *
 * Not modelled: multiple I/O threads, PAIR, XSUB, STREAM, `CONFLATE`, multicast, and network
 * buffers beyond `IN_CONNECTION`.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import type { Address } from '../../../sim-core/base/names.ts';
import { definePart, type Part } from '../../../sim-core/kernel/parts/part.ts';
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { ConnectCall, LifecycleCall, RecvCall, SendCall } from './messages.ts';
import {
  getLingerTime,
  getReconnectDelay,
  getCallTimeout,
  type Options,
  type SocketType,
} from './socket.ts';
import { getSocketMachine } from './socket.machine.ts';

export type { Received, SentInput, SocketError } from './messages.ts';

/** `thread` is the thread on which the socket runs. It can be omitted if the node has only one. */
export type SocketOptions = Partial<Options> & { readonly thread?: string };

/**
 * Creates a socket as a part of a node. Its address has the form `server/tasks`.
 *
 * @param options libzmq's socket options, under their original names and with the same defaults
 */
export function socket(name: string, type: SocketType, options: SocketOptions = {}): Part {
  const { thread, ...overrides } = options;
  return definePart({
    name,
    machine: getSocketMachine(type, 'full'),
    timers: {
      reconnect: (context) => getReconnectDelay(context as never),
      rcvtimeo: (context) => getCallTimeout(context['reader'] as never),
      sndtimeo: (context) => getCallTimeout(context['writer'] as never),
      linger: (context) => getLingerTime(context as never),
    },
    durable: [],
    options: { type, ...overrides },
    ...(thread === undefined ? {} : { thread }),
  });
}

/**
 * Creates the simplified socket that the built-in protocols use, so that their released runs do not
 * change. It does not announce its type. A simplified XPUB reports neither repeated subscriptions
 * nor the cancel when a subscriber leaves. docs/systems/zeromq.md lists the lessons that depend on
 * this. New protocols use `socket`.
 */
export function simplifiedSocket(
  name: string,
  type: SocketType,
  options: SocketOptions = {},
): Part {
  return { ...socket(name, type, options), machine: getSocketMachine(type, 'simplified') };
}

type CallArgs<Call> = Omit<Call, 'type' | 'from'>;

/** Input types that a socket treats as calls and not as messages. */
const CALLS: ReadonlySet<string> = new Set([
  'send',
  'recv',
  'open',
  'close',
  'term',
  'linger',
  'connect',
  'disconnect',
]);

/** `zmq_send`. Completes with `sent`. */
export function sendTo(part: string, message: CallArgs<SendCall>): PartCall {
  assert(
    !CALLS.has(message.as),
    `a message must not have the name of a socket call: ${message.as}`,
  );
  return { part, type: 'send', payload: { ...message } };
}

/** `zmq_recv`, or `zmq_poll` with a timeout in microseconds. Completes with `received`. */
export function recvFrom(part: string, options: CallArgs<RecvCall> = {}): PartCall {
  return { part, type: 'recv', payload: { ...options } };
}

/** `zmq_connect` and `zmq_disconnect` on an open socket. There is no result. */
export function connectTo(part: string, type: ConnectCall['type'], to: Address): PartCall {
  return { part, type, payload: { to } };
}

/** `zmq_socket` (to reopen), `zmq_close` and `zmq_ctx_term`. */
export function callSocket(
  part: string,
  type: LifecycleCall['type'],
  overrides?: Pick<LifecycleCall, 'identity'>,
): PartCall {
  return { part, type, ...(overrides ? { payload: { ...overrides } } : {}) };
}
