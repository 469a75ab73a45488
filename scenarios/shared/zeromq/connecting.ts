/**
 * Connection lifecycle. The connecting socket sends a greeting (`zmtp.ready`), and the binding
 * socket replies with its own or rejects it. A broken connection is retried after `RECONNECT_IVL`.
 */
import { parseAddress, type NodeId } from '../../../sim-core/base/names.ts';
import type { KeyedTimer, Outgoing, ReplyEffect } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import { checkGreeting, describeSocket, hasInvalidType } from './handshake.ts';
import type {
  ConnectCall,
  Fin,
  LinkChange,
  ReadyMessage,
  RejectionMessage,
  TimerFired,
} from './messages.ts';
import { breakPipe, updatePipe, isOpen, type Pipe } from './pipe.ts';
import { mapPipes, option, withPipe, type Socket } from './socket.ts';

/**
 * Finds the connection on which a message arrived. Returns undefined if it has since been closed.
 */
export function findPipe(
  { pipes }: Socket,
  { connection, replyTo }: { readonly connection: string; readonly replyTo: string },
): Pipe | undefined {
  return pipes.find(
    (pipe) => pipe.connection === connection && pipe.peer === replyTo && pipe.state !== 'gone',
  );
}

// The connecting side.

/** Sends the first greeting on every connection that is not established yet. */
export function greet(socket: Socket): readonly Outgoing[] {
  return socket.pipes.filter(isConnecting).map((pipe) => greeting(socket, pipe));
}

/** Sends the greeting again to the peer whose reconnect timer fired. */
export function greetAgain(socket: Socket, { key }: TimerFired): readonly Outgoing[] {
  return socket.pipes
    .filter((pipe) => isConnecting(pipe) && pipe.peer === key)
    .map((pipe) => greeting(socket, pipe));
}

export function countAttempt({ tries }: Socket): Partial<Socket> {
  return { tries: tries + 1 };
}

function isConnecting({ connects, state }: Pipe): boolean {
  return connects === true && state === 'connecting';
}

function greeting(socket: Socket, { peer, connection }: Pipe): Outgoing {
  return { to: peer, type: 'zmtp.ready', payload: { connection, ...describeSocket(socket) } };
}

/**
 * True if a pending connection leads to the node that has become reachable again. That connection
 * is retried after the reconnect interval.
 */
export function isWaitingForPeer({ pipes }: Socket, { peer }: LinkChange): boolean {
  return pipes.some((pipe) => isConnecting(pipe) && isToNode(pipe, peer));
}

export function reconnectTimer({ pipes }: Socket, { peer }: LinkChange): KeyedTimer {
  const awaited = pipes.find((pipe) => isConnecting(pipe) && isToNode(pipe, peer));
  return { name: 'reconnect', key: awaited?.peer ?? '' };
}

export function isRetryable(_socket: Socket, { again }: RejectionMessage): boolean {
  return again;
}

/** Sets the reconnect timer for a peer that rejected the greeting or closed its socket. */
export function reconnectTimerForSender(
  _socket: Socket,
  { replyTo }: RejectionMessage | Fin,
): KeyedTimer {
  return { name: 'reconnect', key: replyTo };
}

/** Marks a permanently rejected connection, which will never be established. */
export function giveUp(socket: Socket, refused: RejectionMessage | ReadyMessage): Partial<Socket> {
  const pipe = findPipe(socket, refused);
  if (pipe === undefined) return {};
  return { pipes: withPipe(socket.pipes, pipe, { ...pipe, state: 'refused' }) };
}

/**
 * True if the peer's type is incompatible. The binding side could not check, because this socket
 * did not announce its own type.
 */
export function isInvalidPeer(socket: Socket, ready: ReadyMessage): boolean {
  return ready.back === true && hasInvalidType(socket, ready);
}

export function hangUp(_socket: Socket, { connection }: ReadyMessage): ReplyEffect {
  return { type: 'tcp.fin', payload: { connection } };
}

export function describeMonitorEvent(
  { self }: Socket,
  { event, replyTo }: RejectionMessage,
): string {
  return `${event}: ${self} to ${replyTo}`;
}

export function addConnection(socket: Socket, { to: peer }: ConnectCall): Partial<Socket> {
  let connection = `${socket.self} ${socket.opened}`;
  // An earlier connection to this address may still linger.
  const lingering = socket.pipes.filter((one) => one.closing && one.peer === peer);
  while (lingering.map((one) => one.connection).includes(connection)) connection += '+';
  const pipe: Pipe = { connection, peer, state: 'connecting', connects: true };
  return { pipes: [...socket.pipes, pipe] };
}

export function greetOne(socket: Socket, { to }: ConnectCall): readonly Outgoing[] {
  const pipes = socket.pipes.filter(({ closing }) => !closing);
  return greetAgain({ ...socket, pipes }, { type: 'reconnect', key: to });
}

/**
 * Like `close`, but for one address. Queued messages are still sent for as long as `LINGER` allows.
 */
export function disconnectFrom(socket: Socket, { to }: ConnectCall): Partial<Socket> {
  return mapPipes(socket, (pipe) => {
    if (pipe.peer !== to) return pipe;
    return outlivesDisconnect(socket, pipe) ? updatePipe(pipe, { closing: true, inbox: [] }) : null;
  });
}

export function sendFinTo(socket: Socket, { to }: ConnectCall): readonly Outgoing[] {
  return socket.pipes
    .filter((pipe) => pipe.peer === to && pipe.state === 'up' && !outlivesDisconnect(socket, pipe))
    .map(createFin);
}

export function needsLingerTimer(socket: Socket, { to }: ConnectCall): boolean {
  const lingers = (pipe: Pipe) => pipe.peer === to && outlivesDisconnect(socket, pipe);
  return option(socket, 'linger') > 0 && socket.pipes.some(lingers);
}

export function lingerTimer(_socket: Socket, { to }: ConnectCall): KeyedTimer {
  return { name: 'linger', key: to };
}

function outlivesDisconnect(socket: Socket, pipe: Pipe): boolean {
  return option(socket, 'linger') !== 0 && shouldLinger(pipe);
}

// The binding side.

export function shouldReject(socket: Socket, ready: ReadyMessage): boolean {
  return !ready.back && checkGreeting(socket, ready) !== null;
}

export function rejectGreeting(socket: Socket, ready: ReadyMessage): ReplyEffect {
  const { connection } = ready;
  return { type: 'zmtp.error', payload: { connection, ...checkGreeting(socket, ready) } };
}

/** Rejects a greeting because no socket is open here. The peer sees a refused TCP connection. */
export function refuseConnection(_socket: Socket, { connection }: ReadyMessage): ReplyEffect {
  return { type: 'zmtp.error', payload: { connection, event: 'CONNECT_RETRIED', again: true } };
}

export function greetBack(
  socket: Socket,
  { connection, back }: ReadyMessage,
): readonly ReplyEffect[] {
  const payload = { connection, back: true, ...describeSocket(socket) };
  return back ? [] : [{ type: 'zmtp.ready', payload }];
}

/** Establishes the connection when a greeting or its reply arrives. */
export function connect(socket: Socket, ready: ReadyMessage): Partial<Socket> {
  const { pipes } = socket;
  const { connection, replyTo: peer, identity, marks } = ready;
  const established = {
    state: 'up',
    ...(identity === undefined ? {} : { identity }),
    ...(marks === undefined ? {} : { marks }),
  } as const;
  const existing = findPipe(socket, ready);
  if (existing) {
    // A ROUTER that connects names its peer once, and keeps that name (libzmq#1575).
    const isNamedOnce = socket.type === 'ROUTER' && existing.connects;
    const name = isNamedOnce ? { identity: existing.identity ?? identity ?? connection } : {};
    return {
      tries: 0,
      pipes: withPipe(pipes, existing, updatePipe(existing, { ...established, ...name })),
    };
  }
  const silent = socket.type === 'SUB' ? ({ silent: true } as const) : {};
  const named = { ...newName(socket, connection), ...established, ...silent };
  if (ready.back) return {};
  const retired = socket.type === 'REP' ? retireName(socket, connection) : {};
  return {
    ...retired,
    pipes: admitPipe({ ...socket, ...retired }, { connection, peer, ...named }),
  };
}

/**
 * A peer that reconnects or restarts uses its connection's name again. A REP replies only on the
 * connection that brought the request, so the broken connection gives up that name.
 */
function retireName({ pipes, talksTo }: Socket, connection: string): Partial<Socket> {
  const rename = (name: string) => (name === connection ? `${name} (broken)` : name);
  return {
    talksTo: rename(talksTo),
    pipes: pipes.map((pipe) =>
      pipe.state === 'gone' ? { ...pipe, connection: rename(pipe.connection) } : pipe,
    ),
  };
}

/**
 * Returns the identity that a ROUTER gives an anonymous peer. It changes with each connection, so a
 * reply to the old identity finds no peer. The first identity is the connection's name.
 */
function newName({ type, opened, breaks }: Socket, connection: string) {
  const before = opened - 1 + breaks;
  return type === 'ROUTER' && before > 0 ? { identity: `${connection}.${before}` } : {};
}

/**
 * If two peers have the same identity, a ROUTER accepts the first, or the last with `HANDOVER`. A
 * disconnected peer keeps its identity until its last message is read (libzmq#2010).
 */
function admitPipe(socket: Socket, pipe: Pipe): readonly Pipe[] {
  const { pipes, type } = socket;
  const { identity } = pipe;
  const holdsIdentity = ({ state }: Pipe) => state === 'up' || state === 'gone';
  const other = pipes.find((one) => identity && one.identity === identity && holdsIdentity(one));
  if (!other || type !== 'ROUTER') return [...pipes, pipe];
  if (!option(socket, 'handover')) return [...pipes, { ...pipe, state: 'ignored' }];
  const replaced: Pipe =
    other.state === 'gone'
      ? { ...other, identity: `${other.connection} replaced` }
      : { ...other, state: 'ignored' };
  return [...withPipe(pipes, other, replaced), pipe];
}

// Broken and closed connections.

/** Handles the peer's node becoming unreachable. */
export function disconnect(socket: Socket, { peer }: LinkChange): Partial<Socket> {
  return { breaks: socket.breaks + 1, ...breakPipes(socket, (pipe) => isToNode(pipe, peer)) };
}

/**
 * Reports the queued messages that are dropped with a connection. The connecting side drops none.
 */
export function droppedByLinkDown({ pipes }: Socket, { peer }: LinkChange): readonly Fact[] {
  return pipes.filter((pipe) => isToNode(pipe, peer) && !pipe.connects).flatMap(droppedWithPipe);
}

/** Handles the peer closing its socket. */
export function handleFin(socket: Socket, fin: Fin): Partial<Socket> {
  const pipe = findPipe(socket, fin);
  return breakPipes(socket, (one) => one === pipe);
}

export function droppedByFin(socket: Socket, fin: Fin): readonly Fact[] {
  const pipe = findPipe(socket, fin);
  return pipe && !pipe.connects ? droppedWithPipe(pipe) : [];
}

/** The connecting side always retries, whatever happened to its peer. */
export function shouldReconnect(socket: Socket, fin: Fin): boolean {
  const pipe = findPipe(socket, fin);
  return pipe?.connects === true && isOpen(pipe);
}

function droppedWithPipe({ out = [], peer }: Pipe): readonly Fact[] {
  return out.map(({ about }) => ({ fact: 'dropped', to: peer, why: 'peer left', for: about }));
}

/**
 * Breaks the selected pipes. With `IMMEDIATE`, each reconnection gets a new pipe. The old pipe then
 * keeps only its unread messages, like a pipe on the binding side.
 */
function breakPipes(socket: Socket, isBroken: (pipe: Pipe) => boolean): Partial<Socket> {
  const rest = mapPipes(socket, (pipe) => (isBroken(pipe) ? afterPeerLeft(socket, pipe) : pipe));
  if (!option(socket, 'immediate')) return rest;
  const unread = socket.pipes
    .filter((pipe) => isBroken(pipe) && pipe.connects && pipe.state === 'up' && pipe.inbox)
    .map(markGone);
  return { ...rest, pipes: [...rest.pipes, ...unread] };
}

/** libzmq discards the old pipes of `IMMEDIATE`, with their unread messages, at the next `send`. */
export function discardOldPipes(socket: Socket): Partial<Socket> {
  if (!option(socket, 'immediate')) return {};
  return mapPipes(socket, (pipe) => (pipe.connects && pipe.state === 'gone' ? null : pipe));
}

function markGone(pipe: Pipe): Pipe {
  return updatePipe(pipe, { state: 'gone', out: [], unread: 0, topics: [] });
}

/**
 * Returns the pipe after its peer has left. The connecting side keeps its outgoing queue, unless it
 * is `IMMEDIATE`. The binding side keeps only received messages.
 */
function afterPeerLeft(socket: Socket, pipe: Pipe): Pipe | null {
  const { connection, peer, connects, state, inbox, closing, out } = pipe;
  if (state === 'refused' || state === 'gone') return pipe;
  if (!connects) {
    return inbox ? markGone(pipe) : null;
  }
  if (closing && !out) return null;
  if (!option(socket, 'immediate')) return breakPipe(pipe);
  return closing ? null : { connection, peer, state: 'connecting', connects };
}

function isToNode({ peer }: Pipe, node: NodeId): boolean {
  return parseAddress(peer).node === node;
}

// Closing.

/** True for the reply to a greeting, which a lingering connection still needs. */
export function isGreetingReply(_socket: Socket, { back }: ReadyMessage): boolean {
  return back === true;
}

/**
 * Closes the socket. Unread messages are discarded. Queued outgoing messages are still sent for as
 * long as `LINGER` allows.
 */
export function close(socket: Socket): Partial<Socket> {
  const staying = option(socket, 'linger') === 0 ? [] : socket.pipes.filter(shouldLinger);
  return {
    pipes: staying.map((pipe) => updatePipe(pipe, { closing: true, inbox: [] })),
    writer: null,
    reader: null,
    talksTo: '',
    envelope: [],
    about: '',
    topics: [],
  };
}

export function hasTimedLinger(socket: Socket): boolean {
  return option(socket, 'linger') > 0 && socket.pipes.some(shouldLinger);
}

export function sendFins(socket: Socket): readonly Outgoing[] {
  const mayLinger = option(socket, 'linger') !== 0;
  return socket.pipes
    .filter((pipe) => pipe.state === 'up' && !(mayLinger && shouldLinger(pipe)))
    .map(createFin);
}

export function createFin({ peer, connection }: Pipe): Outgoing {
  return { to: peer, type: 'tcp.fin', payload: { connection } };
}

function shouldLinger({ state, out, closing }: Pipe): boolean {
  return closing === true || (out !== undefined && (state === 'up' || state === 'connecting'));
}

/**
 * Discards unsent messages when `LINGER` expires. After `disconnect`, the timer's key is the peer.
 */
export function stopLingering(socket: Socket, { key }: TimerFired): Partial<Socket> {
  const hasExpired = ({ closing, peer }: Pipe) => closing && (key === '' || key === peer);
  return mapPipes(socket, (pipe) => (hasExpired(pipe) ? null : pipe));
}
