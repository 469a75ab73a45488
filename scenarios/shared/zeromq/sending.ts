/** Send path, from a program's call through the queue to the connection. */
import type { Outgoing, PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import { createFin, findPipe } from './connecting.ts';
import type { Message, SendCall, SocketError, Window } from './messages.ts';
import { afterSending, updatePipe, getSendable, canSendNow, put, type Pipe } from './pipe.ts';
import { computeRoute } from './routing.ts';
import { mapPipes, FOREVER, withPipe, type Socket } from './socket.ts';

// Handling of a `send` call.

/** True for the frames of an incomplete message (`ZMQ_SNDMORE`). */
export function isPartial(_socket: Socket, { more = false }: SendCall): boolean {
  return more;
}

export function bufferFrames({ begun }: Socket, { envelope = [] }: SendCall): Partial<Socket> {
  return { begun: [...begun, ...envelope] };
}

export function isUnroutable(socket: Socket, call: SendCall): boolean {
  return computeRoute(socket, buildMessage(socket, call)).error !== '';
}

export function failUnroutable(socket: Socket, call: SendCall): PartCall {
  const message = buildMessage(socket, call);
  const { error } = computeRoute(socket, message);
  const result = sendResult(socket, call.from, error);
  const [to = ''] = message.envelope;
  return error === 'EHOSTUNREACH' ? { ...result, payload: { ...result.payload, to } } : result;
}

/** True if there is no room and the call is non-blocking. */
export function wouldBlock(socket: Socket, call: SendCall): boolean {
  return call.timeout === 0 && computeRoute(socket, buildMessage(socket, call)).blocks;
}

export function blocksWithTimeout(socket: Socket, call: SendCall): boolean {
  return (call.timeout ?? 0) > 0 && computeRoute(socket, buildMessage(socket, call)).blocks;
}

export function write(socket: Socket, call: SendCall): Partial<Socket> {
  const { from: part, timeout = FOREVER } = call;
  return { writer: { part, message: buildMessage(socket, call), timeout }, begun: [] };
}

function buildMessage(
  { begun }: Socket,
  { as, body, envelope = [], about = '' }: SendCall,
): Message {
  return { as, body, about, envelope: [...begun, ...envelope] };
}

export function acknowledgeFrames(socket: Socket, { from }: SendCall): PartCall {
  return sendResult(socket, from, '');
}

export function failWouldBlock(socket: Socket, { from }: SendCall): PartCall {
  return sendResult(socket, from, 'EAGAIN');
}

export function failWrongState(socket: Socket, { from }: SendCall): PartCall {
  return sendResult(socket, from, 'EFSM');
}

export function sendResult(
  { self }: Pick<Socket, 'self'>,
  part: string,
  error: SocketError,
): PartCall {
  return { part, type: 'sent', payload: { socket: getPartName(self), error } };
}

/** Returns the socket's part name, by which programs refer to it. */
export function getPartName(self: string): string {
  return self.slice(self.indexOf('/') + 1);
}

export function timedOut(socket: Socket): readonly PartCall[] {
  return socket.writer ? [sendResult(socket, socket.writer.part, 'EAGAIN')] : [];
}

export function stop(): Partial<Socket> {
  return { writer: null };
}

// Routing a message, either immediately or when there is room.

export function canWrite(socket: Socket): boolean {
  return socket.writer !== null && !computeRoute(socket, socket.writer.message).blocks;
}

export function sent(socket: Socket): readonly PartCall[] {
  return socket.writer ? [sendResult(socket, socket.writer.part, '')] : [];
}

export function drops(socket: Socket): readonly Fact[] {
  if (!socket.writer) return [];
  const { about } = socket.writer.message;
  return computeRoute(socket, socket.writer.message).drops.map((drop) => ({
    fact: 'dropped',
    ...drop,
    for: about,
  }));
}

/** Sends the message immediately on the connections that have no backlog. */
export function sendImmediately(socket: Socket): readonly Outgoing[] {
  if (socket.writer === null) return [];
  const { to, message } = computeRoute(socket, socket.writer.message);
  return to.filter(canSendNow).map((pipe) => toOutgoing(pipe, message));
}

export function enqueue(socket: Socket): Partial<Socket> {
  const { writer, pipes, toSend, number } = socket;
  if (writer === null) return {};
  const { to, message, drops: dropped } = computeRoute(socket, writer.message);
  const [first] = to;
  const next = [...pipes];
  for (const pipe of to) next[pipes.indexOf(pipe)] = put(pipe, message);
  for (const { to: peer, why } of dropped) {
    const index = why === 'full' ? pipes.findIndex((pipe) => pipe.peer === peer) : -1;
    const pipe = pipes[index];
    if (pipe) next[index] = { ...pipe, dropped: (pipe.dropped ?? 0) + 1 };
  }
  const index = first ? pipes.indexOf(first) + 1 : toSend;
  return {
    pipes: next,
    writer: null,
    toSend: index < pipes.length ? index : 0,
    ...(socket.type === 'REQ' && first
      ? { talksTo: first.connection, number: number + 1, about: message.about }
      : {}),
  };
}

// Flushing the queues to the connections.

export function flushQueues({ pipes }: Socket): readonly Outgoing[] {
  return pipes.flatMap((pipe) => {
    const sendable = getSendable(pipe);
    const messages = sendable.map((message) => toOutgoing(pipe, message));
    const isLast =
      pipe.closing && pipe.state === 'up' && sendable.length === (pipe.out ?? []).length;
    return isLast ? [...messages, createFin(pipe)] : messages;
  });
}

function toOutgoing({ peer, connection }: Pipe, { as, about, envelope, body }: Message): Outgoing {
  return {
    to: peer,
    type: as,
    payload: { connection, envelope, body },
    ...(about === '' ? {} : { request: about }),
  };
}

export function afterFlush(socket: Socket): Partial<Socket> {
  if (!socket.pipes.some(({ out }) => out)) return {};
  return mapPipes(socket, (pipe) => {
    const next = afterSending(pipe);
    return next.closing && next.state === 'up' && !next.out ? null : next;
  });
}

/** Applies a window update, which frees slots in the queue. */
export function makeRoom(socket: Socket, window: Window): Partial<Socket> {
  const pipe = findPipe(socket, window);
  if (pipe === undefined) return {};
  const unread = Math.max(0, (pipe.unread ?? 0) - window.read);
  return { pipes: withPipe(socket.pipes, pipe, updatePipe(pipe, { unread })) };
}
