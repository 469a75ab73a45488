/**
 * Connection lifecycle. The connecting socket sends a greeting (`zmtp.ready`), and the binding
 * socket replies with its own or rejects it. A broken connection is retried after `RECONNECT_IVL`.
 */
import { parseAddress, type NodeId } from '../../base/names.ts';
import type { KeyedTimer, Outgoing, ReplyEffect } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { checkGreeting, describeSocket, hasInvalidType } from './handshake.ts';
import type { ConnectCall, Fin, LinkChange, Ready, Refused, TimerOver } from './messages.ts';
import { broken, changed, isOpen, type Pipe } from './pipe.ts';
import { eachPipe, option, withPipe, type Socket } from './socket.ts';

/**
 * Finds the connection on which a message arrived. Returns undefined if it has since been closed.
 */
export function pipeOf(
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
export function greetAgain(socket: Socket, { key }: TimerOver): readonly Outgoing[] {
  return socket.pipes
    .filter((pipe) => isConnecting(pipe) && pipe.peer === key)
    .map((pipe) => greeting(socket, pipe));
}

export function countTry({ tries }: Socket): Partial<Socket> {
  return { tries: tries + 1 };
}

function isConnecting({ connects, state }: Pipe): boolean {
  return connects === true && state === 'connecting';
}

function greeting(socket: Socket, { peer, connection }: Pipe): Outgoing {
  return { to: peer, type: 'zmtp.ready', payload: { connection, ...describeSocket(socket) } };
}

/**
 * True if a pending connection leads to the node that has become reachable again. It is retried
 * after the reconnect interval.
 */
export function isAwaited({ pipes }: Socket, { peer }: LinkChange): boolean {
  return pipes.some((pipe) => isConnecting(pipe) && isOn(pipe, peer));
}

export function retry({ pipes }: Socket, { peer }: LinkChange): KeyedTimer {
  const awaited = pipes.find((pipe) => isConnecting(pipe) && isOn(pipe, peer));
  return { name: 'reconnect', key: awaited?.peer ?? '' };
}

export function triesAgain(_socket: Socket, { again }: Refused): boolean {
  return again;
}

/** Sets the reconnect timer for a peer that rejected the greeting or closed its socket. */
export function retryAt(_socket: Socket, { replyTo }: Refused | Fin): KeyedTimer {
  return { name: 'reconnect', key: replyTo };
}

/** Marks a permanently rejected connection, which will never be established. */
export function giveUp(socket: Socket, refused: Refused | Ready): Partial<Socket> {
  const pipe = pipeOf(socket, refused);
  if (pipe === undefined) return {};
  return { pipes: withPipe(socket.pipes, pipe, { ...pipe, state: 'refused' }) };
}

/**
 * True if the peer's type is incompatible. The binding side could not check, because this socket
 * did not announce its own type.
 */
export function isInvalidPeer(socket: Socket, ready: Ready): boolean {
  return ready.back === true && hasInvalidType(socket, ready);
}

export function hangUp(_socket: Socket, { connection }: Ready): ReplyEffect {
  return { type: 'tcp.fin', payload: { connection } };
}

export function monitored({ self }: Socket, { event, replyTo }: Refused): string {
  return `${event}: ${self} to ${replyTo}`;
}

export function connectAlso(socket: Socket, { to: peer }: ConnectCall): Partial<Socket> {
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
  return eachPipe(socket, (pipe) => {
    if (pipe.peer !== to) return pipe;
    return outlivesDisconnect(socket, pipe) ? changed(pipe, { closing: true, inbox: [] }) : null;
  });
}

export function finTo(socket: Socket, { to }: ConnectCall): readonly Outgoing[] {
  return socket.pipes
    .filter((pipe) => pipe.peer === to && pipe.state === 'up' && !outlivesDisconnect(socket, pipe))
    .map(finOf);
}

export function needsLingerTimer(socket: Socket, { to }: ConnectCall): boolean {
  const lingers = (pipe: Pipe) => pipe.peer === to && outlivesDisconnect(socket, pipe);
  return option(socket, 'linger') > 0 && socket.pipes.some(lingers);
}

export function lingerTimer(_socket: Socket, { to }: ConnectCall): KeyedTimer {
  return { name: 'linger', key: to };
}

function outlivesDisconnect(socket: Socket, pipe: Pipe): boolean {
  return option(socket, 'linger') !== 0 && isToLinger(pipe);
}

// The binding side.

export function isRefused(socket: Socket, ready: Ready): boolean {
  return !ready.back && checkGreeting(socket, ready) !== null;
}

export function refuse(socket: Socket, ready: Ready): ReplyEffect {
  const { connection } = ready;
  return { type: 'zmtp.error', payload: { connection, ...checkGreeting(socket, ready) } };
}

/** Rejects a greeting because no socket is open here. The peer sees a refused TCP connection. */
export function refuseClosed(_socket: Socket, { connection }: Ready): ReplyEffect {
  return { type: 'zmtp.error', payload: { connection, event: 'CONNECT_RETRIED', again: true } };
}

export function greetBack(socket: Socket, { connection, back }: Ready): readonly ReplyEffect[] {
  const payload = { connection, back: true, ...describeSocket(socket) };
  return back ? [] : [{ type: 'zmtp.ready', payload }];
}

/** Establishes the connection when a greeting or its reply arrives. */
export function connect(socket: Socket, ready: Ready): Partial<Socket> {
  const { pipes } = socket;
  const { connection, replyTo: peer, identity, marks } = ready;
  const stands = {
    state: 'up',
    ...(identity === undefined ? {} : { identity }),
    ...(marks === undefined ? {} : { marks }),
  } as const;
  const known = pipeOf(socket, ready);
  if (known) {
    // A ROUTER that connects names its peer once, and keeps that name (libzmq#1575).
    const isNamedOnce = socket.type === 'ROUTER' && known.connects;
    const name = isNamedOnce ? { identity: known.identity ?? identity ?? connection } : {};
    return { tries: 0, pipes: withPipe(pipes, known, changed(known, { ...stands, ...name })) };
  }
  const silent = socket.type === 'SUB' ? ({ silent: true } as const) : {};
  const named = { ...newName(socket, connection), ...stands, ...silent };
  return ready.back ? {} : { pipes: admitted(socket, { connection, peer, ...named }) };
}

/**
 * A ROUTER gives an anonymous peer a new identity on each connection, so a reply to the old
 * identity finds no peer. The first identity is the connection's name.
 */
function newName({ type, opened, breaks }: Socket, connection: string) {
  const before = opened - 1 + breaks;
  return type === 'ROUTER' && before > 0 ? { identity: `${connection}.${before}` } : {};
}

/**
 * If two peers have the same identity, a ROUTER accepts the first, or the last with `HANDOVER`. A
 * disconnected peer keeps its identity until its last message is read (libzmq#2010).
 */
function admitted(socket: Socket, pipe: Pipe): readonly Pipe[] {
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
  return { breaks: socket.breaks + 1, ...breakPipes(socket, (pipe) => isOn(pipe, peer)) };
}

/**
 * Reports the queued messages that are dropped with a connection. The connecting side drops none.
 */
export function lost({ pipes }: Socket, { peer }: LinkChange): readonly Fact[] {
  return pipes.filter((pipe) => isOn(pipe, peer) && !pipe.connects).flatMap(lostWith);
}

/** Handles the peer closing its socket. */
export function finish(socket: Socket, fin: Fin): Partial<Socket> {
  const pipe = pipeOf(socket, fin);
  return breakPipes(socket, (one) => one === pipe);
}

export function lostByFin(socket: Socket, fin: Fin): readonly Fact[] {
  const pipe = pipeOf(socket, fin);
  return pipe && !pipe.connects ? lostWith(pipe) : [];
}

/** The connecting side always retries, whatever happened to its peer. */
export function isToRetry(socket: Socket, fin: Fin): boolean {
  const pipe = pipeOf(socket, fin);
  return pipe?.connects === true && isOpen(pipe);
}

function lostWith({ out = [], peer }: Pipe): readonly Fact[] {
  return out.map(({ about }) => ({ fact: 'dropped', to: peer, why: 'peer left', for: about }));
}

/** With `IMMEDIATE` each reconnection has a new pipe, and the old one ends like a bound one. */
function breakPipes(socket: Socket, isBroken: (pipe: Pipe) => boolean): Partial<Socket> {
  const rest = eachPipe(socket, (pipe) => (isBroken(pipe) ? left(socket, pipe) : pipe));
  if (!option(socket, 'immediate')) return rest;
  const unread = socket.pipes
    .filter((pipe) => isBroken(pipe) && pipe.connects && pipe.state === 'up' && pipe.inbox)
    .map(gone);
  return { ...rest, pipes: [...rest.pipes, ...unread] };
}

/** libzmq discards the old pipes of `IMMEDIATE`, with their unread messages, at the next `send`. */
export function discardOldPipes(socket: Socket): Partial<Socket> {
  if (!option(socket, 'immediate')) return {};
  return eachPipe(socket, (pipe) => (pipe.connects && pipe.state === 'gone' ? null : pipe));
}

function gone(pipe: Pipe): Pipe {
  return changed(pipe, { state: 'gone', out: [], unread: 0, topics: [] });
}

/**
 * Returns the pipe after its peer has left. The connecting side keeps its outgoing queue, unless it
 * is `IMMEDIATE`. The binding side keeps only received messages.
 */
function left(socket: Socket, pipe: Pipe): Pipe | null {
  const { connection, peer, connects, state, inbox, closing, out } = pipe;
  if (state === 'refused' || state === 'gone') return pipe;
  if (!connects) {
    return inbox ? gone(pipe) : null;
  }
  if (closing && !out) return null;
  if (!option(socket, 'immediate')) return broken(pipe);
  return closing ? null : { connection, peer, state: 'connecting', connects };
}

function isOn({ peer }: Pipe, node: NodeId): boolean {
  return parseAddress(peer).node === node;
}

// Closing.

/** True for the reply to a greeting, which a lingering connection still needs. */
export function isBack(_socket: Socket, { back }: Ready): boolean {
  return back === true;
}

/**
 * Closes the socket. Unread messages are discarded. Queued outgoing messages are still sent for as
 * long as `LINGER` allows.
 */
export function close(socket: Socket): Partial<Socket> {
  const staying = option(socket, 'linger') === 0 ? [] : socket.pipes.filter(isToLinger);
  return {
    pipes: staying.map((pipe) => changed(pipe, { closing: true, inbox: [] })),
    writer: null,
    reader: null,
    talksTo: '',
    envelope: [],
    about: '',
    topics: [],
  };
}

export function lingersForAWhile(socket: Socket): boolean {
  return option(socket, 'linger') > 0 && socket.pipes.some(isToLinger);
}

export function fins(socket: Socket): readonly Outgoing[] {
  const isPatient = option(socket, 'linger') !== 0;
  return socket.pipes
    .filter((pipe) => pipe.state === 'up' && !(isPatient && isToLinger(pipe)))
    .map(finOf);
}

export function finOf({ peer, connection }: Pipe): Outgoing {
  return { to: peer, type: 'tcp.fin', payload: { connection } };
}

function isToLinger({ state, out, closing }: Pipe): boolean {
  return closing === true || (out !== undefined && (state === 'up' || state === 'connecting'));
}

/**
 * Discards unsent messages when `LINGER` expires. After `disconnect`, the timer's key is the peer.
 */
export function stopLingering(socket: Socket, { key }: TimerOver): Partial<Socket> {
  const isOver = ({ closing, peer }: Pipe) => closing && (key === '' || key === peer);
  return eachPipe(socket, (pipe) => (isOver(pipe) ? null : pipe));
}
