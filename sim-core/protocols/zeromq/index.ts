/**
 * ZeroMQ's sockets, as parts of a node: REQ, REP, DEALER, ROUTER, PUSH, PULL, PUB, SUB and XPUB,
 * after libzmq 4.3. Other protocols stand on them. A program calls a socket as it would call the
 * library (`sendTo`, `recvFrom` ...), and is answered with `sent` and `received`.
 *
 * Left out: more than one thread of input and output, PAIR, XSUB and STREAM, `CONFLATE`, multicast,
 * and the buffers of the network beyond what `IN_CONNECTION` says.
 */
import { assert } from '../../base/assert.ts';
import type { Address } from '../../base/names.ts';
import { definePart, type Part } from '../../kernel/part.ts';
import type { PartCall } from '../../kernel/effects.ts';
import type { ConnectCall, LifeCall, RecvCall, SendCall, TopicCall } from './messages.ts';
import { lingers, reconnectsAfter, waits, type Options, type SocketType } from './socket.ts';
import { socketChart } from './socket.machine.ts';

export type { Received, Sent, SocketError } from './messages.ts';
export type { SocketType } from './socket.ts';

/** The thread on which its node calls it; left out: the only one. */
export type SocketOptions = Partial<Options> & { readonly thread?: string };

/**
 * A socket as a part of a node; addresses name it: `server/tasks`.
 *
 * @param options under their original names; what is left out is as libzmq has it
 */
export function socket(name: string, type: SocketType, options: SocketOptions = {}): Part {
  const { thread, ...set } = options;
  return definePart({
    name,
    machine: socketChart(type, 'full'),
    timers: {
      reconnect: (context) => reconnectsAfter(context as never),
      rcvtimeo: (context) => waits(context['reader'] as never),
      sndtimeo: (context) => waits(context['writer'] as never),
      linger: (context) => lingers(context as never),
    },
    durable: [],
    options: { type, ...set },
    ...(thread === undefined ? {} : { thread }),
  });
}

/**
 * The socket of the built-in protocols, whose released runs must not change. It does not announce
 * its type, and an XPUB reads neither a repeated subscription nor a cancel for a subscriber that
 * has left. docs/zeromq.md lists the lessons that depend on this. New protocols use `socket`.
 */
export function simplifiedSocket(
  name: string,
  type: SocketType,
  options: SocketOptions = {},
): Part {
  return { ...socket(name, type, options), machine: socketChart(type, 'simplified') };
}

type Asked<Call> = Omit<Call, 'type' | 'from'>;

/** What a socket takes for a call and not for a message. */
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

/** `zmq_send`; answered with `sent`. */
export function sendTo(part: string, message: Asked<SendCall>): PartCall {
  assert(!CALLS.has(message.as), `a message is not called like a call of a socket: ${message.as}`);
  return { part, type: 'send', payload: { ...message } };
}

/** `zmq_recv`, or `zmq_poll` with its time in microseconds; answered with `received`. */
export function recvFrom(part: string, how: Asked<RecvCall> = {}): PartCall {
  return { part, type: 'recv', payload: { ...how } };
}

/** `zmq_connect` and `zmq_disconnect`, on a socket that is open; not answered. */
export function connectTo(part: string, type: ConnectCall['type'], to: Address): PartCall {
  return { part, type, payload: { to } };
}

/**
 * `ZMQ_SUBSCRIBE` and `ZMQ_UNSUBSCRIBE`, on a SUB that is open; not answered.
 * @public
 */
export function setTopic(part: string, type: TopicCall['type'], topic: string): PartCall {
  return { part, type, payload: { topic } };
}

/** `zmq_socket` again, `zmq_close`, `zmq_ctx_term`. */
export function callSocket(
  part: string,
  type: LifeCall['type'],
  set?: Pick<LifeCall, 'identity'>,
): PartCall {
  return { part, type, ...(set ? { payload: { ...set } } : {}) };
}
