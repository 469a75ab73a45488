/**
 * Subscriptions. A subscription is a prefix of a message's first frame, and the publisher stores
 * it. Until a subscription arrives, the publisher sends that subscriber nothing.
 */
import { parseAddress } from '../../base/names.ts';
import type { Outgoing } from '../../kernel/effects.ts';
import { findPipe } from './connecting.ts';
import type {
  Fin,
  LinkChange,
  Message,
  ReadyMessage,
  RecvCall,
  TopicCall,
  TopicCommand,
} from './messages.ts';
import { updatePipe, type Pipe } from './pipe.ts';
import { mapPipes, option, withPipe, type Socket } from './socket.ts';

// SUB.

export function subscribe({ topics }: Socket, { topic }: TopicCall): Partial<Socket> {
  return { topics: [...topics, topic] };
}

export function unsubscribe({ topics }: Socket, { topic }: TopicCall): Partial<Socket> {
  const index = topics.indexOf(topic);
  return { topics: topics.filter((_, n) => n !== index) };
}

/** Every subscription is sent, even a repeated one. Only the last cancel of a topic is sent. */
export function sendSubscribe(socket: Socket, { topic }: TopicCall): readonly Outgoing[] {
  return broadcastCommand(socket, 'zmtp.subscribe', topic);
}

export function sendCancel(socket: Socket, { topic }: TopicCall): readonly Outgoing[] {
  const isLast = socket.topics.filter((one) => one === topic).length === 1;
  return isLast ? broadcastCommand(socket, 'zmtp.cancel', topic) : [];
}

function broadcastCommand(
  { pipes }: Socket,
  type: TopicCommand['type'],
  topic: string,
): readonly Outgoing[] {
  return pipes.filter(({ state }) => state === 'up').map((pipe) => command(pipe, type, topic));
}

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

/**
 * A SUB also filters when its program reads. It discards messages up to the first one that matches.
 */
export function discardUnsubscribed(socket: Socket): Partial<Socket> {
  return mapPipes(socket, (pipe) => {
    const count = countUnsubscribed(socket, pipe);
    if (count === 0) return pipe;
    const rest = updatePipe(pipe, { inbox: pipe.inbox?.slice(count) ?? [], read: 0 });
    return rest.state === 'gone' && !rest.inbox ? null : rest;
  });
}

/** Discarded messages free their slots in the publisher's queue. */
export function reportDiscarded(socket: Socket): readonly Outgoing[] {
  return socket.pipes.flatMap((pipe) => {
    const { state, peer, connection, read = 0 } = pipe;
    const count = countUnsubscribed(socket, pipe);
    if (count === 0 || state !== 'up') return [];
    return [{ to: peer, type: 'tcp.window', payload: { connection, read: read + count } }];
  });
}

export function mustDiscard(socket: Socket): boolean {
  return socket.reader !== null && hasUnsubscribed(socket);
}

/**
 * True if a non-blocking `recv` finds only messages that match no subscription. That call discards
 * them too.
 */
export function findsOnlyUnsubscribed(socket: Socket, { timeout }: RecvCall): boolean {
  return timeout === 0 && hasUnsubscribed(socket) && !hasMatch(socket);
}

export function hasMatch(socket: Socket): boolean {
  return socket.pipes.some(({ inbox }) => inbox?.some((message) => matches(socket, message)));
}

function hasUnsubscribed(socket: Socket): boolean {
  return socket.pipes.some((pipe) => countUnsubscribed(socket, pipe) > 0);
}

function countUnsubscribed(socket: Socket, { inbox = [] }: Pipe): number {
  const first = inbox.findIndex((message) => matches(socket, message));
  return first < 0 ? inbox.length : first;
}

function matches({ topics }: Socket, { envelope: [topic = ''] }: Message): boolean {
  return topics.some((prefix) => topic.startsWith(prefix));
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

export function removeSubscription(
  socket: Socket,
  { topic, ...on }: TopicCommand,
): Partial<Socket> {
  const pipe = findPipe(socket, on);
  return pipe === undefined ? {} : { pipes: cancel(socket, pipe, topic) };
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
