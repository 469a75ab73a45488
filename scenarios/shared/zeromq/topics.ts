/**
 * Subscriptions. A subscription is a prefix of a message's first frame, and the publisher stores
 * it. Until a subscription arrives, the publisher sends that subscriber nothing.
 */
import { parseAddress } from '../../../sim-core/base/names.ts';
import type { Outgoing } from '../../../sim-core/kernel/parts/effects.ts';
import { findPipe } from './connecting.ts';
import type { Fin, LinkChange, Message, ReadyMessage, TopicCommand } from './messages.ts';
import { updatePipe, type Pipe } from './pipe.ts';
import { option, withPipe, type Socket } from './socket.ts';

// SUB.

function command({ peer, connection }: Pipe, type: string, topic: string): Outgoing {
  return { to: peer, type, payload: { connection, topic } };
}

/** Sends all subscriptions on a newly established connection. */
export function resubscribe(socket: Socket, ready: ReadyMessage): readonly Outgoing[] {
  const pipe = findPipe(socket, ready);
  return socket.type !== 'SUB' || !pipe || pipe.silent ? [] : subscriptions(socket, pipe);
}

function subscriptions({ topics }: Socket, pipe: Pipe): readonly Outgoing[] {
  return [...new Set(topics)].map((topic) => command(pipe, 'zmtp.subscribe', topic));
}

/**
 * True if the program has called `recv` and some newly connected publishers still lack the
 * subscriptions.
 */
export function mustAnnounce({ reader, pipes }: Socket): boolean {
  return reader !== null && pipes.some(({ silent }) => silent);
}

export function announceSubscriptions(socket: Socket): readonly Outgoing[] {
  return socket.pipes
    .filter(({ silent, state }) => silent && state === 'up')
    .flatMap((pipe) => subscriptions(socket, pipe));
}

export function markAnnounced({ pipes }: Socket): Partial<Socket> {
  if (!pipes.some(({ silent }) => silent)) return {};
  return { pipes: pipes.map(({ silent: _silent, ...pipe }) => pipe) };
}

// PUB and XPUB. An XPUB reads the first subscription to a topic and the last cancel as messages.

/**
 * Records a subscription. With `XPUB_VERBOSE`, an XPUB reads every subscription, not only the
 * first.
 */
export function addSubscription(socket: Socket, { topic, ...on }: TopicCommand): Partial<Socket> {
  const pipe = findPipe(socket, on);
  if (pipe === undefined) return {};
  const isRepeated = pipe.topics?.includes(topic) === true;
  if (isRepeated && socket.simplified) return {};
  const updated = isRepeated ? pipe : { ...pipe, topics: [...(pipe.topics ?? []), topic] };
  const isFirst = !socket.pipes.some(({ topics }) => topics?.includes(topic));
  const shouldNotify = isFirst || option(socket, 'verbose');
  return { pipes: notify(socket, pipe, updated, shouldNotify ? { subscribes: topic } : null) };
}

/** A subscriber has closed its socket, which cancels its subscriptions. */
export function cancelAfterFin(socket: Socket, fin: Fin): Partial<Socket> {
  const closed = findPipe(socket, fin);
  return cancelAll(socket, (pipe) => pipe === closed);
}

export function cancelAfterLinkDown(socket: Socket, { peer }: LinkChange): Partial<Socket> {
  return cancelAll(socket, (pipe) => parseAddress(pipe.peer).node === peer);
}

/**
 * Cancels the subscriptions on broken pipes. A connecting pipe outlives its connection and keeps
 * its topics, unless `IMMEDIATE` is set.
 */
function cancelAll(socket: Socket, isBroken: (pipe: Pipe) => boolean): Partial<Socket> {
  if (socket.type !== 'XPUB' || socket.simplified) return {};
  let { pipes } = socket;
  for (const [index, pipe] of socket.pipes.entries()) {
    if (!isBroken(pipe) || (pipe.connects && !option(socket, 'immediate'))) continue;
    for (const topic of pipe.topics ?? []) {
      pipes = cancel({ ...socket, pipes }, pipes[index] ?? pipe, topic);
    }
  }
  return { pipes };
}

function cancel(socket: Socket, pipe: Pipe, topic: string): readonly Pipe[] {
  const topics = (pipe.topics ?? []).filter((one) => one !== topic);
  const isLast = !socket.pipes.some((one) => one !== pipe && one.topics?.includes(topic));
  return notify(socket, pipe, updatePipe(pipe, { topics }), isLast ? { cancels: topic } : null);
}

/**
 * Replaces the pipe, and queues the notification for an XPUB's program. Unread notifications share
 * one inbox, so that a cancel and a later subscription to the same topic stay in order.
 */
function notify(socket: Socket, pipe: Pipe, next: Pipe, body: Message['body']): readonly Pipe[] {
  const pipes = withPipe(socket.pipes, pipe, next);
  if (socket.type !== 'XPUB' || body === null) return pipes;
  const shared = socket.simplified ? undefined : pipes.find(({ inbox }) => inbox);
  const holder = shared ?? next;
  const message = { as: 'subscription', envelope: [], body, about: '' };
  return withPipe(pipes, holder, { ...holder, inbox: [...(holder.inbox ?? []), message] });
}
