/**
 * Pipe: one connection of a socket, with its queues. A connecting socket creates a pipe for each
 * address *immediately*, before the handshake, and the pipe outlives a broken connection. A binding
 * socket creates a pipe when a peer greets it, and discards the unsent messages when that peer
 * disconnects (libzmq, `session_base.cpp`).
 *
 *     send --> out ----> the connection ----> inbox --> recv
 *              kept by    lost if it           stays, even if its sender
 *              the side   breaks               has gone
 *              that
 *              connects
 *
 * A message counts against the queue from `send` to `recv`. The peer reports its progress when it
 * has read half of the queue, rounded up. A full queue accepts messages again only then, so a slow
 * reader sees gaps and not every second message (`pipe.cpp`, `compute_lwm`).
 */
import type { Address } from '../../../sim-core/base/names.ts';
import type { Message } from './messages.ts';

/** An omitted field has its value for a new connection. */
export type Pipe = {
  /** The connection's name, which is the same at both ends. */
  readonly connection: string;
  /** The socket at the other end. */
  readonly peer: Address;
  readonly state: PipeState;
  /** Set if this end connects and the other binds. */
  readonly connects?: true;
  /**
   * Set after a close or disconnect. The pipe is removed once its queued messages are sent
   * (`LINGER`).
   */
  readonly closing?: true;
  /** The peer's identity at a ROUTER. Defaults to the connection's name. */
  readonly identity?: string;
  /** The peer's high-water marks, if they differ from the defaults. */
  readonly marks?: HighWaterMarks;
  /**
   * Set on a binding SUB that has not sent its subscriptions yet. libzmq sends them when the
   * program next calls the socket, however long ago the connection was made.
   */
  readonly silent?: true;
  /** The peer's subscriptions. */
  readonly topics?: readonly string[];
  /** Messages waiting to be sent. */
  readonly out?: readonly Message[];
  /** Number of messages sent that are not known to have been read. */
  readonly unread?: number;
  /** Messages received and waiting to be read. */
  readonly inbox?: readonly Message[];
  /** Number of messages read since the last report to the peer. */
  readonly read?: number;
  /** Number of messages dropped because the queue was full. */
  readonly dropped?: number;
};

/**
 * High-water marks: the maximum number of outgoing and incoming messages per connection. 0 means no
 * limit.
 */
export type HighWaterMarks = { readonly sndhwm: number; readonly rcvhwm: number };

export const DEFAULT_MARKS: HighWaterMarks = { sndhwm: 1000, rcvhwm: 1000 };

/**
 * State of a pipe, apart from *up*:
 * - *connecting*: greeting the peer, or waiting until it is reachable.
 * - *gone*: the peer has left, but its messages can still be read.
 * - *refused*: rejected, and never retried.
 * - *ignored*: another peer has the same identity.
 */
type PipeState = 'connecting' | 'up' | 'gone' | 'refused' | 'ignored';

/**
 * Number of messages that fit in the connection itself, in the buffers of both operating systems.
 * They are lost if it breaks. Measured as 49 of 5,000 messages of 1 kB over a Unix socket. This
 * many messages leave `out` even if the peer does not read.
 */
const IN_CONNECTION = 49;

type Fields = { readonly [Field in Exclude<keyof Pipe, 'connection' | 'peer'>]?: Pipe[Field] };

/** Returns an updated copy of the pipe. Fields that are 0 or an empty list are omitted. */
export function updatePipe(pipe: Pipe, change: Fields): Pipe {
  const next = Object.entries({ ...pipe, ...change }).filter(([, value]) => !isEmpty(value));
  // The cast is safe because every field that can be omitted is optional.
  return Object.fromEntries(next) as Pipe;
}

function isEmpty(value: unknown): boolean {
  return value === 0 || (Array.isArray(value) && value.length === 0);
}

/**
 * Returns the queue's capacity, which is the sum of the sender's and the receiver's marks. If
 * either has no limit, the queue has none. While the peer is disconnected, only the sender's mark
 * counts.
 */
function getCapacity(sender: HighWaterMarks, receiver: HighWaterMarks | null): number {
  if (receiver === null) return sender.sndhwm;
  return sender.sndhwm === 0 || receiver.rcvhwm === 0 ? 0 : sender.sndhwm + receiver.rcvhwm;
}

export function isFull(
  { state, marks = DEFAULT_MARKS, out = [], unread = 0 }: Pipe,
  localMarks: HighWaterMarks,
) {
  const mark = getCapacity(localMarks, state === 'up' ? marks : null);
  return mark > 0 && mark <= out.length + unread;
}

/**
 * True if a window update is due: the next read reaches half of the queue, rounded up, or half of
 * the connection's buffer if that is smaller.
 */
export function isReportDue(
  { state, marks = DEFAULT_MARKS, read = 0 }: Pipe,
  localMarks: HighWaterMarks,
): boolean {
  const mark = getCapacity(marks, localMarks);
  const half = mark === 0 ? IN_CONNECTION : Math.min(IN_CONNECTION, mark);
  return state === 'up' && read + 1 >= Math.ceil(half / 2);
}

/** True if the pipe accepts new messages. A rejected pipe accepts them but never sends them. */
export function isOpen({ state, closing }: Pipe): boolean {
  return !closing && state !== 'gone' && state !== 'ignored';
}

/** True if the next message can be sent immediately, because nothing is queued ahead of it. */
export function canSendNow({ state, out, unread = 0 }: Pipe): boolean {
  return state === 'up' && out === undefined && unread < IN_CONNECTION;
}

/** Counts a message as in flight, or appends it to the outgoing queue. */
export function put(pipe: Pipe, message: Message): Pipe {
  if (canSendNow(pipe)) return { ...pipe, unread: (pipe.unread ?? 0) + 1 };
  return { ...pipe, out: [...(pipe.out ?? []), message] };
}

/** Removes the first received message, and resets the read count if a report is due. */
export function take(pipe: Pipe, localMarks: HighWaterMarks): Pipe {
  const { inbox = [], read = 0, ...rest } = pipe;
  const count = isReportDue(pipe, localMarks) ? {} : { read: read + 1 };
  return inbox.length > 1 ? { ...rest, ...count, inbox: inbox.slice(1) } : { ...rest, ...count };
}

/** Returns the queued messages that the connection can accept now. */
export function getSendable({ state, out = [], unread = 0 }: Pipe): readonly Message[] {
  return state === 'up' && out.length > 0 ? out.slice(0, IN_CONNECTION - unread) : [];
}

export function afterSending(pipe: Pipe): Pipe {
  const { length } = getSendable(pipe);
  const { out = [], unread = 0 } = pipe;
  return length === 0
    ? pipe
    : updatePipe(pipe, { out: out.slice(length), unread: unread + length });
}

/**
 * Returns the pipe after its connection broke. Messages in flight are lost, and `out` waits for the
 * reconnect.
 */
export function breakPipe(pipe: Pipe): Pipe {
  return updatePipe(pipe, { state: 'connecting', unread: 0, read: 0 });
}
