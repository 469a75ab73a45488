/**
 * Receive path. A program reads with fair queuing, one message in turn from each connection that
 * has any. Messages that do not fit the socket's type are silently discarded.
 */
import type { Outgoing, PartCall } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { parseAddress } from '../../base/names.ts';
import { pipeOf } from './connecting.ts';
import type { Data, Message, RecvCall, SocketError } from './messages.ts';
import { changed, isToReport, take, type Pipe } from './pipe.ts';
import { nameOf } from './routing.ts';
import { partOf } from './sending.ts';
import { eachPipe, FOR_EVER, marksOf, option, withPipe, type Socket } from './socket.ts';
import { hasMatch } from './topics.ts';

/** Adds a message that has arrived to its connection's inbox. */
export function arrive(socket: Socket, data: Data): Partial<Socket> {
  const pipe = pipeOf(socket, data);
  if (pipe === undefined || pipe.state === 'ignored' || !isWanted(socket, pipe, data)) return {};
  const { type: as, envelope, body, request: about } = data;
  const inbox = [...(pipe.inbox ?? []), { as, envelope, body, about }];
  return { pipes: withPipe(socket.pipes, pipe, { ...pipe, inbox }) };
}

function isWanted(socket: Socket, { connection }: Pipe, { envelope }: Data): boolean {
  const { type, talksTo, number } = socket;
  switch (type) {
    case 'REP':
      return envelope.includes('');
    case 'REQ':
      if (connection !== talksTo || !envelope.includes('')) return false;
      return !option(socket, 'correlate') || envelope[0] === String(number);
    case 'PUSH':
    case 'PUB':
    case 'XPUB':
      return false;
    default:
      return true;
  }
}

// Handling of a `recv` call.

export function cannotRead({ type }: Socket): boolean {
  return type === 'PUSH' || type === 'PUB';
}

export function hasSome(socket: Socket): boolean {
  return socket.type === 'SUB' ? hasMatch(socket) : nextOf(socket) !== undefined;
}

/** True for a non-blocking call. Checked when no message is queued. */
export function mustNotWait(_socket: Socket, { timeout }: RecvCall): boolean {
  return timeout === 0;
}

export function isTimed(_socket: Socket, { timeout = 0 }: RecvCall): boolean {
  return timeout > 0;
}

export function read(_socket: Socket, { from: part, timeout = FOR_EVER }: RecvCall) {
  return { reader: { part, timeout, awaits: '' } };
}

/** Like `read`, for when no message is queued yet. */
export function wait({ about, type }: Socket, { from: part, timeout = FOR_EVER }: RecvCall) {
  return { reader: { part, timeout, awaits: type === 'REQ' ? about : '' } };
}

export function stop(): Partial<Socket> {
  return { reader: null };
}

export function noSuchCall(socket: Socket, { from }: RecvCall): PartCall {
  return nothingFor(socket, from, 'ENOTSUP');
}

export function nothingThere(socket: Socket, { from }: RecvCall): PartCall {
  return nothingFor(socket, from, 'EAGAIN');
}

export function wrongState(socket: Socket, { from }: RecvCall): PartCall {
  return nothingFor(socket, from, 'EFSM');
}

export function timedOut(socket: Socket): readonly PartCall[] {
  return socket.reader ? [nothingFor(socket, socket.reader.part, 'EAGAIN')] : [];
}

export function nothingFor({ self }: Socket, part: string, error: SocketError): PartCall {
  const none = { envelope: [], body: null, as: '', about: '' };
  return { part, type: 'received', payload: { socket: partOf(self), error, ...none } };
}

// Reading a message, either immediately or when it arrives.

export function mayRead(socket: Socket): boolean {
  return socket.reader !== null && nextOf(socket) !== undefined;
}

function nextOf({ pipes, toRead }: Socket): Pipe | undefined {
  const mayBeRead = ({ inbox, closing }: Pipe) => inbox !== undefined && !closing;
  return pipes.find((pipe, place) => place >= toRead && mayBeRead(pipe)) ?? pipes.find(mayBeRead);
}

export function received(socket: Socket): readonly PartCall[] {
  const pipe = nextOf(socket);
  const message = pipe?.inbox?.[0];
  if (!pipe || !message || !socket.reader) return [];
  const { body, as, about } = message;
  const envelope = opened(socket, pipe, message);
  const payload = { socket: partOf(socket.self), error: '', envelope, body, as, about };
  return [{ part: socket.reader.part, type: 'received', payload }];
}

/** Returns the part of the envelope that the program sees. */
function opened({ type }: Socket, pipe: Pipe, { envelope }: Message): readonly string[] {
  switch (type) {
    case 'REQ':
    case 'REP':
      return envelope.slice(envelope.indexOf('') + 1);
    case 'ROUTER':
      return [nameOf(pipe), ...envelope];
    default:
      return envelope;
  }
}

/**
 * Sends a window update when half of a queue has been read. An XPUB sends none, because it reads
 * only subscriptions, which take no slots.
 */
export function report(socket: Socket): readonly Outgoing[] {
  const pipe = nextOf(socket);
  if (!pipe || socket.type === 'XPUB' || !isToReport(pipe, marksOf(socket))) return [];
  const { peer, connection, read: before = 0 } = pipe;
  return [{ to: peer, type: 'tcp.window', payload: { connection, read: before + 1 } }];
}

export function afterRead(socket: Socket): Partial<Socket> {
  const { pipes, type } = socket;
  const pipe = nextOf(socket);
  const message = pipe?.inbox?.[0];
  if (!pipe || !message) return {};
  const isOver = pipe.state === 'gone' && pipe.inbox?.length === 1;
  const place = pipes.indexOf(pipe);
  const { envelope, about } = message;
  return {
    ...(isOver
      ? eachPipe({ ...socket, toRead: place }, (one) => (one === pipe ? null : one))
      : { pipes: pipes.with(place, take(pipe, marksOf(socket))), toRead: place + 1 }),
    reader: null,
    ...(type === 'REP'
      ? { talksTo: pipe.connection, envelope: envelope.slice(0, envelope.indexOf('') + 1), about }
      : {}),
  };
}

// REQ.

/**
 * Before it sends a request, a REQ discards the replies that have already arrived. Later ones are
 * not affected.
 */
export function forgetReplies({ pipes }: Socket): Partial<Socket> {
  if (pipes.every(({ inbox = [] }) => inbox.length === 0)) return {};
  return { pipes: pipes.map((pipe) => changed(pipe, { inbox: [] })) };
}

export function isStrict(socket: Socket): boolean {
  return !option(socket, 'relaxed');
}

/** Reports that the program is blocked until its request gets a reply. */
export function awaits({ reader, talksTo, pipes }: Socket): readonly Fact[] {
  const pipe = pipes.find(({ connection }) => connection === talksTo);
  if (reader === null || reader.awaits === '' || !pipe) return [];
  return [{ fact: 'awaits', request: reader.awaits, of: parseAddress(pipe.peer).node }];
}

export function resumes({ reader }: Socket): readonly Fact[] {
  const request = reader?.awaits ?? '';
  return request === '' ? [] : [{ fact: 'resumes', request }];
}
