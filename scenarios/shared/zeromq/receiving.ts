/**
 * Receive path. A program reads with fair queuing, one message in turn from each connection that
 * has any. Messages that do not fit the socket's type are silently discarded.
 */
import type { Outgoing, PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import { parseAddress } from '../../../sim-core/base/names.ts';
import { findPipe } from './connecting.ts';
import type { DataMessage, Message, RecvCall, SocketError } from './messages.ts';
import { updatePipe, isReportDue, take, type Pipe } from './pipe.ts';
import { getIdentity } from './routing.ts';
import { getPartName } from './sending.ts';
import { mapPipes, FOREVER, getMarks, option, withPipe, type Socket } from './socket.ts';

/** Adds a message that has arrived to its connection's inbox. */
export function arrive(socket: Socket, data: DataMessage): Partial<Socket> {
  const pipe = findPipe(socket, data);
  if (pipe === undefined || pipe.state === 'ignored' || !isWanted(socket, pipe, data)) return {};
  const { type: as, envelope, body, request: about } = data;
  const inbox = [...(pipe.inbox ?? []), { as, envelope, body, about }];
  return { pipes: withPipe(socket.pipes, pipe, { ...pipe, inbox }) };
}

function isWanted(socket: Socket, { connection }: Pipe, { envelope }: DataMessage): boolean {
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

export function hasMessage(socket: Socket): boolean {
  return findNextPipe(socket) !== undefined;
}

/** True for a non-blocking call. Checked when no message is queued. */
export function isNonBlocking(_socket: Socket, { timeout }: RecvCall): boolean {
  return timeout === 0;
}

export function hasTimeout(_socket: Socket, { timeout = 0 }: RecvCall): boolean {
  return timeout > 0;
}

export function read(_socket: Socket, { from: part, timeout = FOREVER }: RecvCall) {
  return { reader: { part, timeout, awaits: '' } };
}

/** Like `read`, for when no message is queued yet. */
export function wait({ about, type }: Socket, { from: part, timeout = FOREVER }: RecvCall) {
  return { reader: { part, timeout, awaits: type === 'REQ' ? about : '' } };
}

export function stop(): Partial<Socket> {
  return { reader: null };
}

export function failUnsupported(socket: Socket, { from }: RecvCall): PartCall {
  return recvError(socket, from, 'ENOTSUP');
}

export function failWouldBlock(socket: Socket, { from }: RecvCall): PartCall {
  return recvError(socket, from, 'EAGAIN');
}

export function failWrongState(socket: Socket, { from }: RecvCall): PartCall {
  return recvError(socket, from, 'EFSM');
}

export function timedOut(socket: Socket): readonly PartCall[] {
  return socket.reader ? [recvError(socket, socket.reader.part, 'EAGAIN')] : [];
}

export function recvError({ self }: Socket, part: string, error: SocketError): PartCall {
  const none = { envelope: [], body: null, as: '', about: '' };
  return { part, type: 'received', payload: { socket: getPartName(self), error, ...none } };
}

// Reading a message, either immediately or when it arrives.

export function canRead(socket: Socket): boolean {
  return socket.reader !== null && findNextPipe(socket) !== undefined;
}

function findNextPipe({ pipes, toRead }: Socket): Pipe | undefined {
  const isReadable = ({ inbox, closing }: Pipe) => inbox !== undefined && !closing;
  return pipes.find((pipe, index) => index >= toRead && isReadable(pipe)) ?? pipes.find(isReadable);
}

export function received(socket: Socket): readonly PartCall[] {
  const pipe = findNextPipe(socket);
  const message = pipe?.inbox?.[0];
  if (!pipe || !message || !socket.reader) return [];
  const { body, as, about } = message;
  const envelope = getVisibleEnvelope(socket, pipe, message);
  const payload = { socket: getPartName(socket.self), error: '', envelope, body, as, about };
  return [{ part: socket.reader.part, type: 'received', payload }];
}

/** Returns the part of the envelope that the program sees. */
function getVisibleEnvelope(
  { type }: Socket,
  pipe: Pipe,
  { envelope }: Message,
): readonly string[] {
  switch (type) {
    case 'REQ':
    case 'REP':
      return envelope.slice(envelope.indexOf('') + 1);
    case 'ROUTER':
      return [getIdentity(pipe), ...envelope];
    default:
      return envelope;
  }
}

/**
 * Sends a window update when half of a queue has been read. An XPUB sends none, because it reads
 * only subscriptions, which take no slots.
 */
export function sendWindowUpdate(socket: Socket): readonly Outgoing[] {
  const pipe = findNextPipe(socket);
  if (!pipe || socket.type === 'XPUB' || !isReportDue(pipe, getMarks(socket))) return [];
  const { peer, connection, read: before = 0 } = pipe;
  return [{ to: peer, type: 'tcp.window', payload: { connection, read: before + 1 } }];
}

export function afterRead(socket: Socket): Partial<Socket> {
  const { pipes, type } = socket;
  const pipe = findNextPipe(socket);
  const message = pipe?.inbox?.[0];
  if (!pipe || !message) return {};
  const isDrained = pipe.state === 'gone' && pipe.inbox?.length === 1;
  const index = pipes.indexOf(pipe);
  const { envelope, about } = message;
  return {
    ...(isDrained
      ? mapPipes({ ...socket, toRead: index }, (one) => (one === pipe ? null : one))
      : { pipes: pipes.with(index, take(pipe, getMarks(socket))), toRead: index + 1 }),
    reader: null,
    ...(type === 'REP'
      ? { talksTo: pipe.connection, envelope: envelope.slice(0, envelope.indexOf('') + 1), about }
      : {}),
  };
}

// REQ.

/**
 * Before it sends a request, a REQ discards the replies that have already arrived. Replies that
 * arrive later are not discarded.
 */
export function discardReplies({ pipes }: Socket): Partial<Socket> {
  if (pipes.every(({ inbox = [] }) => inbox.length === 0)) return {};
  return { pipes: pipes.map((pipe) => updatePipe(pipe, { inbox: [] })) };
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
