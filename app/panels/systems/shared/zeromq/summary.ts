/** Title of the sockets panel: the most serious finding at one moment. */
import { count } from '../../../../../sim-core/base/text/format.ts';
import type { Names } from '../../../../../sim-core/trace/guide.ts';
import type { Drop } from '../../../../model/trace-index/drops.ts';
import {
  isFilled,
  type QueuedMessage,
  type SocketState,
} from '../../../../model/trace-index/sockets.ts';
import type { SocketsSnapshot } from '../../../../model/trace-index/sockets.ts';

/** @param names display names of messages */
export function summarizeSockets(now: SocketsSnapshot, names: Names = {}): string {
  for (const check of FINDINGS) {
    const found = check(now, names);
    if (found !== null) return found;
  }
  return 'All queues are empty';
}

type Check = (now: SocketsSnapshot, names: Names) => string | null;

const FINDINGS: readonly Check[] = [
  describeLostRequest,
  describeBlockedSend,
  describeMissingPeer,
  describeDrops,
  describeFullQueue,
  describeUnread,
  describeProcessing,
  describeInFlight,
  describeDisconnected,
];

/**
 * Describes a client whose request is lost. ZeroMQ never retransmits, so a request is lost if no
 * queue and no reply (REP) socket holds it.
 */
function describeLostRequest({ sockets, links }: SocketsSnapshot): string | null {
  const queued = links.flatMap(({ queues }) => queues.flatMap(({ messages }) => messages));
  const known = new Set(queued.map(({ request }) => request));
  for (const { type, state, about } of sockets) {
    if (type === 'REP' && state === 'working') known.add(about);
  }
  const client = sockets.find((socket) => {
    const peers = links.filter(({ from }) => from === socket).map(({ to }) => to);
    const isSure = peers.length > 0 && peers.every(({ type }) => type === 'REP');
    return isAwaitingReply(socket) && isSure && !known.has(socket.about);
  });
  return client ? `${client.node} waits for a reply that will never arrive` : null;
}

function isAwaitingReply({ type, state, about }: SocketState): boolean {
  return type === 'REQ' && state === 'waiting' && about !== '';
}

function describeBlockedSend({ sockets, links }: SocketsSnapshot): string | null {
  const writer = sockets.find(({ blocks }) => blocks === 'send');
  if (!writer) return null;
  const full = links
    .flatMap(({ queues }) => queues)
    .find((queue) => {
      return queue.from === writer && isFilled(queue);
    });
  return full
    ? `${writer.node} waits for space in its queue to ${full.to.node}`
    : `${writer.node} waits for a connection`;
}

function describeMissingPeer({ links }: SocketsSnapshot, names: Names): string | null {
  for (const { standing, queues } of links) {
    for (const { messages, to } of standing === 'up' ? [] : queues) {
      const waiting = messages.filter(({ stage }) => stage === 'to be sent');
      if (waiting.length === 0) continue;
      const status = to.state === 'down' ? 'is down' : 'is not connected';
      return `${formatWaiting(waiting, names)} for ${to.node}, which ${status}`;
    }
  }
  return null;
}

function describeDrops({ links, dropped }: SocketsSnapshot): string | null {
  const [queue] = links
    .flatMap(({ queues }) => queues.filter((one) => one.dropped.length > 0))
    .toSorted((a, b) => b.dropped.length - a.dropped.length);
  const drops = queue ? queue.dropped : dropped.filter(({ by }) => by === dropped[0]?.by);
  const [first] = drops;
  if (!first) return null;
  const by = first.by.slice(0, first.by.indexOf('/'));
  const subject = `${by} dropped ${count(drops.length, 'message')}`;
  const reason = formatReason(drops.at(-1) ?? first);
  return `${subject}${queue ? ` for ${queue.to.node}` : ''}: ${reason}`;
}

function formatReason({ why }: Drop): string {
  switch (why) {
    case 'full':
      return 'the queue was full';
    case 'no subscriber':
      return 'there was no subscriber';
    case 'peer left':
      return 'the peer had left';
    case 'no condition':
      return 'no condition matches it';
    case 'no call':
      return 'no call reads it';
    default:
      return 'the requesting socket was closed';
  }
}

function describeFullQueue({ links }: SocketsSnapshot): string | null {
  const queue = links.flatMap(({ queues }) => queues).find(isFilled);
  return queue ? `The queue from ${queue.from.node} to ${queue.to.node} is full` : null;
}

function describeUnread({ links }: SocketsSnapshot, names: Names): string | null {
  for (const { messages, to } of links.flatMap(({ queues }) => queues)) {
    const waiting = messages.filter(({ stage }) => stage === 'to be read');
    if (waiting.length === 0) continue;
    const isBusy = to.type === 'REP' && to.state === 'working' && to.about !== '';
    const until = isBusy
      ? `until ${to.node} has replied to ${getClient(to.about)}`
      : `at ${to.node}`;
    return `${formatWaiting(waiting, names)} ${until}`;
  }
  return null;
}

function describeProcessing({ sockets }: SocketsSnapshot): string | null {
  const client = sockets.find(isAwaitingReply);
  const worker =
    client &&
    sockets.find(({ type, state, about }) => {
      return type === 'REP' && state === 'working' && about === client.about;
    });
  return worker ? `${client.node} waits while ${worker.node} processes its request` : null;
}

function describeInFlight({ links }: SocketsSnapshot, names: Names): string | null {
  for (const { messages, to } of links.flatMap(({ queues }) => queues)) {
    const [first, ...others] = messages;
    if (!first) continue;
    if (others.length > 0)
      return `${count(messages.length, 'message')} are in flight to ${to.node}`;
    const isReply = getClient(first.request) === to.node;
    const subject = isReply
      ? `The ${names[first.name] ?? first.name}`
      : formatMessage(first, names);
    return `${subject} is in flight to ${to.node}`;
  }
  return null;
}

function describeDisconnected({ links }: SocketsSnapshot): string | null {
  const link = links.find(({ standing }) => standing !== 'up');
  return link ? `${link.from.node} is not connected to ${link.to.node}` : null;
}

/** "C’s request waits", "3 messages wait". */
function formatWaiting(messages: readonly QueuedMessage[], names: Names): string {
  const [first, ...others] = messages;
  if (!first || others.length > 0) return `${count(messages.length, 'message')} wait`;
  return `${formatMessage(first, names)} waits`;
}

function formatMessage({ name, request }: QueuedMessage, names: Names): string {
  const label = names[name] ?? name;
  return request === '' ? `A message (${label})` : `${getClient(request)}’s ${label}`;
}

/** Returns the client in a request id such as `C#2`. */
function getClient(request: string): string {
  return request.slice(0, request.lastIndexOf('#'));
}
