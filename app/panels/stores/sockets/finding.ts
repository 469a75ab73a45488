/** Title of the sockets panel: the most serious finding at one moment. */
import { count } from '../../../../sim-core/base/numbers-in-words.ts';
import type { Names } from '../../../../sim-core/trace/guide.ts';
import type { Drop } from '../../../survey/drops.ts';
import { isFilled, type Queued, type SocketNow } from '../../../survey/sockets.ts';
import type { SocketsNow } from '../../../survey/sockets.ts';

/** @param names display names of messages */
export function findingOf(now: SocketsNow, names: Names = {}): string {
  for (const look of FINDINGS) {
    const found = look(now, names);
    if (found !== null) return found;
  }
  return 'All queues are empty';
}

type Look = (now: SocketsNow, names: Names) => string | null;

const FINDINGS: readonly Look[] = [
  waitsInVain,
  waitsForRoom,
  waitsForThePeer,
  hasDropped,
  isFull,
  waitsToBeRead,
  waitsForItsAnswer,
  isUnderway,
  isNotConnected,
];

/** ZeroMQ never retransmits, so a request that is in no queue and at no REP socket is lost. */
function waitsInVain({ sockets, links }: SocketsNow): string | null {
  const queued = links.flatMap(({ queues }) => queues.flatMap(({ messages }) => messages));
  const known = new Set(queued.map(({ request }) => request));
  for (const { type, state, about } of sockets) {
    if (type === 'REP' && state === 'working') known.add(about);
  }
  const asker = sockets.find((socket) => {
    const peers = links.filter(({ from }) => from === socket).map(({ to }) => to);
    const isSure = peers.length > 0 && peers.every(({ type }) => type === 'REP');
    return isAsking(socket) && isSure && !known.has(socket.about);
  });
  return asker ? `${asker.node} waits for a reply that will never arrive` : null;
}

function isAsking({ type, state, about }: SocketNow): boolean {
  return type === 'REQ' && state === 'waiting' && about !== '';
}

function waitsForRoom({ sockets, links }: SocketsNow): string | null {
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

function waitsForThePeer({ links }: SocketsNow, names: Names): string | null {
  for (const { standing, queues } of links) {
    for (const { messages, to } of standing === 'up' ? [] : queues) {
      const waiting = messages.filter(({ stage }) => stage === 'to be sent');
      if (waiting.length === 0) continue;
      const how = to.state === 'down' ? 'is down' : 'is not connected';
      return `${subject(waiting, names)} for ${to.node}, which ${how}`;
    }
  }
  return null;
}

function hasDropped({ links, dropped }: SocketsNow): string | null {
  const [queue] = links
    .flatMap(({ queues }) => queues.filter((one) => one.dropped.length > 0))
    .toSorted((a, b) => b.dropped.length - a.dropped.length);
  const drops = queue ? queue.dropped : dropped.filter(({ by }) => by === dropped[0]?.by);
  const [first] = drops;
  if (!first) return null;
  const by = first.by.slice(0, first.by.indexOf('/'));
  const what = `${by} dropped ${count(drops.length, 'message')}`;
  return `${what}${queue ? ` for ${queue.to.node}` : ''}: ${whyWords(drops.at(-1) ?? first)}`;
}

function whyWords({ why }: Drop): string {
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

function isFull({ links }: SocketsNow): string | null {
  const queue = links.flatMap(({ queues }) => queues).find(isFilled);
  return queue ? `The queue from ${queue.from.node} to ${queue.to.node} is full` : null;
}

function waitsToBeRead({ links }: SocketsNow, names: Names): string | null {
  for (const { messages, to } of links.flatMap(({ queues }) => queues)) {
    const waiting = messages.filter(({ stage }) => stage === 'to be read');
    if (waiting.length === 0) continue;
    const isBusy = to.type === 'REP' && to.state === 'working' && to.about !== '';
    const until = isBusy ? `until ${to.node} has replied to ${ownerOf(to.about)}` : `at ${to.node}`;
    return `${subject(waiting, names)} ${until}`;
  }
  return null;
}

function waitsForItsAnswer({ sockets }: SocketsNow): string | null {
  const asker = sockets.find(isAsking);
  const worker =
    asker &&
    sockets.find(({ type, state, about }) => {
      return type === 'REP' && state === 'working' && about === asker.about;
    });
  return worker ? `${asker.node} waits while ${worker.node} processes its request` : null;
}

function isUnderway({ links }: SocketsNow, names: Names): string | null {
  for (const { messages, to } of links.flatMap(({ queues }) => queues)) {
    const [first, ...others] = messages;
    if (!first) continue;
    if (others.length > 0)
      return `${count(messages.length, 'message')} are in flight to ${to.node}`;
    const isAnswer = ownerOf(first.request) === to.node;
    const what = isAnswer ? `The ${names[first.name] ?? first.name}` : called(first, names);
    return `${what} is in flight to ${to.node}`;
  }
  return null;
}

function isNotConnected({ links }: SocketsNow): string | null {
  const link = links.find(({ standing }) => standing !== 'up');
  return link ? `${link.from.node} is not connected to ${link.to.node}` : null;
}

/** "C’s request waits", "3 messages wait". */
function subject(messages: readonly Queued[], names: Names): string {
  const [first, ...others] = messages;
  if (!first || others.length > 0) return `${count(messages.length, 'message')} wait`;
  return `${called(first, names)} waits`;
}

function called({ name, request }: Queued, names: Names): string {
  const said = names[name] ?? name;
  return request === '' ? `A message (${said})` : `${ownerOf(request)}’s ${said}`;
}

/** Returns the client in a request id such as `C#2`. */
function ownerOf(request: string): string {
  return request.slice(0, request.lastIndexOf('#'));
}
