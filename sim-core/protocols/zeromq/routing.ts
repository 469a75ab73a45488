/**
 * Routing by socket type. Selects the connections that get a message, and handles a full queue or a
 * missing peer (RFC 28 to 30, and "Summary of characteristics" in the manual page `zmq_socket`).
 *
 *     REQ PUSH DEALER   round-robin, skipping full queues; blocks if there is none
 *     PUB XPUB          all subscribers to a prefix of the topic; drops for full queues
 *     ROUTER            the peer named in the envelope; drops, or reports it if `MANDATORY`
 *     REP               the sender of the request; drops
 */
import type { Fact } from '../../kernel/facts.ts';
import type { Message, SocketError } from './messages.ts';
import { isFull, isOpen, type Pipe } from './pipe.ts';
import { marksOf, option, type Socket, type SocketType } from './socket.ts';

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

type Way = (socket: Socket, message: Message) => Partial<Route>;

const WAYS: Readonly<Record<SocketType, Way>> = {
  REQ: (socket, message) => ({ ...inTurn(socket), message: asRequest(socket, message) }),
  REP: back,
  DEALER: inTurn,
  ROUTER: toTheNamed,
  PUSH: inTurn,
  PULL: never,
  PUB: toSubscribers,
  XPUB: toSubscribers,
  SUB: never,
};

export function routeOf(socket: Socket, message: Message): Route {
  const usual = { to: [], message, drops: [], blocks: false, error: '' } as const;
  return { ...usual, ...WAYS[socket.type](socket, message) };
}

function never(): Partial<Route> {
  return { error: 'ENOTSUP' };
}

function inTurn(socket: Socket): Partial<Route> {
  const { pipes, toSend } = socket;
  const marks = marksOf(socket);
  const onlyWhereItStands = option(socket, 'immediate');
  const mayGet = (pipe: Pipe) =>
    isOpen(pipe) && !isFull(pipe, marks) && (pipe.state === 'up' || !onlyWhereItStands);
  const pipe = pipes.find((one, place) => place >= toSend && mayGet(one)) ?? pipes.find(mayGet);
  return pipe ? { to: [pipe] } : { blocks: true };
}

/** Prepends an empty frame, preceded by the request number if `CORRELATE` is set. */
function asRequest(socket: Socket, message: Message): Message {
  const numbered = option(socket, 'correlate') ? [String(socket.number + 1)] : [];
  return { ...message, envelope: [...numbered, '', ...message.envelope] };
}

function back(socket: Socket, message: Message): Partial<Route> {
  const { pipes, talksTo, envelope, about } = socket;
  const asker = pipes.find(({ connection }) => connection === talksTo);
  const pipe = asker?.state === 'up' ? asker : undefined;
  const answer = { ...message, envelope: [...envelope, ...message.envelope], about };
  return { ...toOne(socket, pipe, talksTo), message: answer };
}

function toTheNamed(socket: Socket, message: Message): Partial<Route> {
  const [name = '', ...envelope] = message.envelope;
  const pipe = socket.pipes.find((one) => nameOf(one) === name && isRoutable(one));
  const rest = { message: { ...message, envelope } };
  if (!option(socket, 'mandatory')) return { ...toOne(socket, pipe, name), ...rest };
  if (!pipe) return { error: 'EHOSTUNREACH' };
  return isFull(pipe, marksOf(socket)) ? { blocks: true } : { to: [pipe], ...rest };
}

/**
 * A connecting ROUTER queues messages for a peer whose identity it knows, even while that peer is
 * disconnected.
 */
function isRoutable({ state, identity, closing }: Pipe): boolean {
  return !closing && (state === 'up' || (state === 'connecting' && identity !== undefined));
}

/** Returns a connection's identity at a ROUTER. */
export function nameOf({ identity, connection }: Pipe): string {
  return identity ?? connection;
}

/** The send always succeeds, even if the message is dropped. */
function toOne(socket: Socket, pipe: Pipe | undefined, name: string): Partial<Route> {
  if (!pipe) return { drops: [{ to: name, why: 'no peer' }] };
  if (isFull(pipe, marksOf(socket))) return { drops: [{ to: pipe.peer, why: 'full' }] };
  return { to: [pipe] };
}

function toSubscribers(socket: Socket, { envelope: [topic = ''] }: Message): Partial<Route> {
  const marks = marksOf(socket);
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
