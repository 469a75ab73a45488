/** Send path, from a program's call through the queue to the connection. */
import type { Outgoing, PartCall } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { finOf, pipeOf } from './connecting.ts';
import type { Message, SendCall, SocketError, Window } from './messages.ts';
import { afterLeaving, changed, leaving, passes, put, type Pipe } from './pipe.ts';
import { routeOf } from './routing.ts';
import { eachPipe, FOR_EVER, withPipe, type Socket } from './socket.ts';

// Handling of a `send` call.

/** True for the frames of an incomplete message (`ZMQ_SNDMORE`). */
export function isPart(_socket: Socket, { more = false }: SendCall): boolean {
  return more;
}

export function keepPart({ begun }: Socket, { envelope = [] }: SendCall): Partial<Socket> {
  return { begun: [...begun, ...envelope] };
}

export function isImpossible(socket: Socket, call: SendCall): boolean {
  return routeOf(socket, messageOf(socket, call)).error !== '';
}

export function impossible(socket: Socket, call: SendCall): PartCall {
  const message = messageOf(socket, call);
  const { error } = routeOf(socket, message);
  const told = sentTo(socket, call.from, error);
  const [to = ''] = message.envelope;
  return error === 'EHOSTUNREACH' ? { ...told, payload: { ...told.payload, to } } : told;
}

/** True if there is no room and the call is non-blocking. */
export function wouldBlock(socket: Socket, call: SendCall): boolean {
  return call.timeout === 0 && routeOf(socket, messageOf(socket, call)).blocks;
}

export function isTimed(socket: Socket, call: SendCall): boolean {
  return (call.timeout ?? 0) > 0 && routeOf(socket, messageOf(socket, call)).blocks;
}

export function write(socket: Socket, call: SendCall): Partial<Socket> {
  const { from: part, timeout = FOR_EVER } = call;
  return { writer: { part, message: messageOf(socket, call), timeout }, begun: [] };
}

function messageOf({ begun }: Socket, { as, body, envelope = [], about = '' }: SendCall): Message {
  return { as, body, about, envelope: [...begun, ...envelope] };
}

export function sayPart(socket: Socket, { from }: SendCall): PartCall {
  return sentTo(socket, from, '');
}

export function tryAgain(socket: Socket, { from }: SendCall): PartCall {
  return sentTo(socket, from, 'EAGAIN');
}

export function wrongState(socket: Socket, { from }: SendCall): PartCall {
  return sentTo(socket, from, 'EFSM');
}

export function sentTo({ self }: Pick<Socket, 'self'>, part: string, error: SocketError): PartCall {
  return { part, type: 'sent', payload: { socket: partOf(self), error } };
}

/** Returns the socket's part name, by which programs refer to it. */
export function partOf(self: string): string {
  return self.slice(self.indexOf('/') + 1);
}

export function timedOut(socket: Socket): readonly PartCall[] {
  return socket.writer ? [sentTo(socket, socket.writer.part, 'EAGAIN')] : [];
}

export function stop(): Partial<Socket> {
  return { writer: null };
}

// Routing a message, either immediately or when there is room.

export function mayWrite(socket: Socket): boolean {
  return socket.writer !== null && !routeOf(socket, socket.writer.message).blocks;
}

export function sent(socket: Socket): readonly PartCall[] {
  return socket.writer ? [sentTo(socket, socket.writer.part, '')] : [];
}

export function drops(socket: Socket): readonly Fact[] {
  if (!socket.writer) return [];
  const { about } = socket.writer.message;
  return routeOf(socket, socket.writer.message).drops.map((drop) => ({
    fact: 'dropped',
    ...drop,
    for: about,
  }));
}

/** Sends the message immediately on the connections that have no backlog. */
export function straight(socket: Socket): readonly Outgoing[] {
  if (socket.writer === null) return [];
  const { to, message } = routeOf(socket, socket.writer.message);
  return to.filter(passes).map((pipe) => onTheWay(pipe, message));
}

export function queue(socket: Socket): Partial<Socket> {
  const { writer, pipes, toSend, number } = socket;
  if (writer === null) return {};
  const { to, message, drops: dropped } = routeOf(socket, writer.message);
  const [first] = to;
  const next = [...pipes];
  for (const pipe of to) next[pipes.indexOf(pipe)] = put(pipe, message);
  for (const { to: peer, why } of dropped) {
    const place = why === 'full' ? pipes.findIndex((pipe) => pipe.peer === peer) : -1;
    const pipe = pipes[place];
    if (pipe) next[place] = { ...pipe, dropped: (pipe.dropped ?? 0) + 1 };
  }
  const place = first ? pipes.indexOf(first) + 1 : toSend;
  return {
    pipes: next,
    writer: null,
    toSend: place < pipes.length ? place : 0,
    ...(socket.type === 'REQ' && first
      ? { talksTo: first.connection, number: number + 1, about: message.about }
      : {}),
  };
}

// Flushing the queues to the connections.

export function outbox({ pipes }: Socket): readonly Outgoing[] {
  return pipes.flatMap((pipe) => {
    const gone = leaving(pipe);
    const messages = gone.map((message) => onTheWay(pipe, message));
    const isLast = pipe.closing && pipe.state === 'up' && gone.length === (pipe.out ?? []).length;
    return isLast ? [...messages, finOf(pipe)] : messages;
  });
}

function onTheWay({ peer, connection }: Pipe, { as, about, envelope, body }: Message): Outgoing {
  return {
    to: peer,
    type: as,
    payload: { connection, envelope, body },
    ...(about === '' ? {} : { request: about }),
  };
}

export function afterOutbox(socket: Socket): Partial<Socket> {
  if (!socket.pipes.some(({ out }) => out)) return {};
  return eachPipe(socket, (pipe) => {
    const next = afterLeaving(pipe);
    return next.closing && next.state === 'up' && !next.out ? null : next;
  });
}

/** Applies a window update, which frees slots in the queue. */
export function makeRoom(socket: Socket, window: Window): Partial<Socket> {
  const pipe = pipeOf(socket, window);
  if (pipe === undefined) return {};
  const unread = Math.max(0, (pipe.unread ?? 0) - window.read);
  return { pipes: withPipe(socket.pipes, pipe, changed(pipe, { unread })) };
}
