/**
 * Routing by socket type. Selects the connections that get a message, and handles a full queue or a
 * missing peer (RFC 28 to 30, and "Summary of characteristics" in the manual page `zmq_socket`).
 *
 *     REQ PUSH DEALER   round-robin, skipping full queues; blocks if there is none
 *     PUB XPUB          all subscribers to a prefix of the topic; drops for full queues
 *     ROUTER            the peer named in the envelope; drops, or reports it if `MANDATORY`
 *     REP               the sender of the request; drops
 */
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import type { Message, SocketError } from './messages.ts';
import { isFull, isOpen, type Pipe } from './pipe.ts';
import { getMarks, option, type Socket, type SocketType } from './socket.ts';

/** The outcome of sending a message now. */
export interface Route {
  readonly to: readonly Pipe[];
  /** The message as it is sent, with its final envelope. */
  readonly message: Message;
  readonly drops: readonly Drop[];
  /** True if there is no room and this socket type blocks. */
  readonly blocks: boolean;
  readonly error: SocketError;
}

type Drop = Pick<Extract<Fact, { readonly fact: 'dropped' }>, 'to' | 'why'>;

type RoutingRule = (socket: Socket, message: Message) => Partial<Route>;

const ROUTING_RULES: Readonly<Record<SocketType, RoutingRule>> = {
  REQ: (socket, message) => ({ ...roundRobin(socket), message: asRequest(socket, message) }),
  REP: toRequester,
  DEALER: roundRobin,
  ROUTER: toIdentity,
  PUSH: roundRobin,
  PULL: unsupported,
  PUB: toSubscribers,
  XPUB: toSubscribers,
  SUB: unsupported,
};

export function computeRoute(socket: Socket, message: Message): Route {
  const defaults = { to: [], message, drops: [], blocks: false, error: '' } as const;
  return { ...defaults, ...ROUTING_RULES[socket.type](socket, message) };
}

function unsupported(): Partial<Route> {
  return { error: 'ENOTSUP' };
}

function roundRobin(socket: Socket): Partial<Route> {
  const { pipes, toSend } = socket;
  const marks = getMarks(socket);
  const needsConnection = option(socket, 'immediate');
  const canAccept = (pipe: Pipe) =>
    isOpen(pipe) && !isFull(pipe, marks) && (pipe.state === 'up' || !needsConnection);
  const pipe =
    pipes.find((one, index) => index >= toSend && canAccept(one)) ?? pipes.find(canAccept);
  return pipe ? { to: [pipe] } : { blocks: true };
}

/** Prepends an empty frame, preceded by the request number if `CORRELATE` is set. */
function asRequest(socket: Socket, message: Message): Message {
  const numbered = option(socket, 'correlate') ? [String(socket.number + 1)] : [];
  return { ...message, envelope: [...numbered, '', ...message.envelope] };
}

function toRequester(socket: Socket, message: Message): Partial<Route> {
  const { pipes, talksTo, envelope, about } = socket;
  const requester = pipes.find(({ connection }) => connection === talksTo);
  const pipe = requester?.state === 'up' ? requester : undefined;
  const reply = { ...message, envelope: [...envelope, ...message.envelope], about };
  return { ...toOne(socket, pipe, talksTo), message: reply };
}

function toIdentity(socket: Socket, message: Message): Partial<Route> {
  const [name = '', ...envelope] = message.envelope;
  const pipe = socket.pipes.find((one) => getIdentity(one) === name && isRoutable(one));
  const rest = { message: { ...message, envelope } };
  if (!option(socket, 'mandatory')) return { ...toOne(socket, pipe, name), ...rest };
  if (!pipe) return { error: 'EHOSTUNREACH' };
  return isFull(pipe, getMarks(socket)) ? { blocks: true } : { to: [pipe], ...rest };
}

/**
 * A connecting ROUTER queues messages for a peer whose identity it knows, even while that peer is
 * disconnected.
 */
function isRoutable({ state, identity, closing }: Pipe): boolean {
  return !closing && (state === 'up' || (state === 'connecting' && identity !== undefined));
}

/** Returns a connection's identity at a ROUTER. */
export function getIdentity({ identity, connection }: Pipe): string {
  return identity ?? connection;
}

/**
 * Routes to a single connection. The send succeeds even if the message is dropped because the peer
 * is missing or its queue is full.
 */
function toOne(socket: Socket, pipe: Pipe | undefined, name: string): Partial<Route> {
  if (!pipe) return { drops: [{ to: name, why: 'no peer' }] };
  if (isFull(pipe, getMarks(socket))) return { drops: [{ to: pipe.peer, why: 'full' }] };
  return { to: [pipe] };
}

function toSubscribers(socket: Socket, { envelope: [topic = ''] }: Message): Partial<Route> {
  const marks = getMarks(socket);
  const subscribed = socket.pipes.filter(
    (pipe) => isOpen(pipe) && pipe.topics?.some((prefix) => topic.startsWith(prefix)),
  );
  const full = subscribed.filter((pipe) => isFull(pipe, marks));
  if (option(socket, 'nodrop') && full.length > 0) return { blocks: true };
  if (subscribed.length === 0) return { drops: [{ to: '', why: 'no subscriber' }] };
  return {
    to: subscribed.filter((pipe) => !full.includes(pipe)),
    drops: full.map(({ peer }) => ({ to: peer, why: 'full' })),
  };
}
