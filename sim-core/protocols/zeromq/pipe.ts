/**
 * One connection of a socket, with its queues. A socket that connects has one for each address *at
 * once*, before there is an answer, and it outlives a broken connection; a socket that binds has
 * one when a peer has greeted it, and throws away what was still to be sent when that peer goes
 * (libzmq, `session_base.cpp`).
 *
 *     send --> out ----> the connection ----> inbox --> recv
 *              kept by    lost if it           stays, even if its sender
 *              the side   breaks               has gone
 *              that
 *              connects
 *
 * What the queue holds is counted from `send` to `recv`: the peer reports what it has read when
 * that is half of the queue, rounded up. So a full queue takes messages again only then, and a slow
 * reader sees gaps, not every second message (`pipe.cpp`, `compute_lwm`).
 */
import type { Address } from '../../base/names.ts';
import type { Message } from './messages.ts';

/** What is left out is as for a connection on which nothing has happened yet. */
export type Pipe = {
  /** Its name, the same at both ends. */
  readonly connection: string;
  /** The socket at the other end. */
  readonly peer: Address;
  readonly state: PipeState;
  /** This end connects; the other one binds. */
  readonly connects?: true;
  /** It was closed or disconnected: what waits is still sent (`LINGER`), and then it is gone. */
  readonly closing?: true;
  /** What a ROUTER calls it by, if not by the connection's name. */
  readonly identity?: string;
  /** The peer's marks, if they are not the usual ones. */
  readonly marks?: Marks;
  /**
   * SUB that binds: it has not said yet what it wants. libzmq does when the program next calls the
   * socket, however long ago the connection was made.
   */
  readonly silent?: true;
  /** What the peer has subscribed to. */
  readonly topics?: readonly string[];
  /** Waits to be sent. */
  readonly out?: readonly Message[];
  /** How many were sent, and are not known to be read. */
  readonly unread?: number;
  /** Came, and waits to be read. */
  readonly inbox?: readonly Message[];
  /** How many were read since the last report to the peer. */
  readonly read?: number;
  /** How many messages found no room in it. */
  readonly dropped?: number;
};

/** How many messages a socket keeps for each connection, to be sent and to be read. 0: no limit. */
export type Marks = { readonly sndhwm: number; readonly rcvhwm: number };

export const USUAL_MARKS: Marks = { sndhwm: 1000, rcvhwm: 1000 };

/**
 * *connecting*: greets the peer, or will when it is back. *gone*: the peer has left, and what came
 * from it can still be read. *refused*: never tried again. *ignored*: another has its identity.
 */
type PipeState = 'connecting' | 'up' | 'gone' | 'refused' | 'ignored';

/**
 * So many messages are in the connection itself, in the buffers of both operating systems, and are
 * lost with it: 49 of 5,000 messages of 1 kB over a Unix socket. They leave `out` for a peer that
 * does not read.
 */
const IN_CONNECTION = 49;

type Fields = { readonly [Field in Exclude<keyof Pipe, 'connection' | 'peer'>]?: Pipe[Field] };

/** The same connection, changed. A number that is 0 and a list that is empty say nothing. */
export function changed(pipe: Pipe, change: Fields): Pipe {
  const next = Object.entries({ ...pipe, ...change }).filter(([, value]) => !isNothing(value));
  return Object.fromEntries(next) as Pipe; // All that may be left out is optional.
}

function isNothing(value: unknown): boolean {
  return value === 0 || (Array.isArray(value) && value.length === 0);
}

/**
 * A queue has the sender's places and the receiver's. One that has no limit makes the whole
 * endless. What keeps messages for a peer that is away has only its own.
 */
function markOf(sender: Marks, receiver: Marks | null): number {
  if (receiver === null) return sender.sndhwm;
  return sender.sndhwm === 0 || receiver.rcvhwm === 0 ? 0 : sender.sndhwm + receiver.rcvhwm;
}

export function isFull({ state, marks = USUAL_MARKS, out = [], unread = 0 }: Pipe, own: Marks) {
  const mark = markOf(own, state === 'up' ? marks : null);
  return mark > 0 && mark <= out.length + unread;
}

/**
 * Whether the next message that is read makes half of the queue, rounded up; sooner, if the
 * connection itself is full before.
 */
export function isToReport({ state, marks = USUAL_MARKS, read = 0 }: Pipe, own: Marks): boolean {
  const mark = markOf(marks, own);
  const half = mark === 0 ? IN_CONNECTION : Math.min(IN_CONNECTION, mark);
  return state === 'up' && read + 1 >= Math.ceil(half / 2);
}

/** New messages may be put into it: one that was refused takes them, and sends none. */
export function isOpen({ state, closing }: Pipe): boolean {
  return !closing && state !== 'gone' && state !== 'ignored';
}

/** Nothing is before the next message: it leaves at once. */
export function passes({ state, out, unread = 0 }: Pipe): boolean {
  return state === 'up' && out === undefined && unread < IN_CONNECTION;
}

/** A message is on its way, or waits for its turn. */
export function put(pipe: Pipe, message: Message): Pipe {
  if (passes(pipe)) return { ...pipe, unread: (pipe.unread ?? 0) + 1 };
  return { ...pipe, out: [...(pipe.out ?? []), message] };
}

/** Its first message has been read, and that reported if it is time. */
export function take(pipe: Pipe, own: Marks): Pipe {
  const { inbox = [], read = 0, ...rest } = pipe;
  const count = isToReport(pipe, own) ? {} : { read: read + 1 };
  return inbox.length > 1 ? { ...rest, ...count, inbox: inbox.slice(1) } : { ...rest, ...count };
}

/** What the connection takes now. */
export function leaving({ state, out = [], unread = 0 }: Pipe): readonly Message[] {
  return state === 'up' && out.length > 0 ? out.slice(0, IN_CONNECTION - unread) : [];
}

export function afterLeaving(pipe: Pipe): Pipe {
  const { length } = leaving(pipe);
  const { out = [], unread = 0 } = pipe;
  return length === 0 ? pipe : changed(pipe, { out: out.slice(length), unread: unread + length });
}

/** The connection is broken: what was in it is lost, and `out` waits for the peer's return. */
export function broken(pipe: Pipe): Pipe {
  return changed(pipe, { state: 'connecting', unread: 0, read: 0 });
}
