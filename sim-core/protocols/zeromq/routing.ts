/**
 * Which connections get a message, by the socket's type, and what becomes of one that finds no room
 * or no peer (RFC 28 to 30, and "Summary of characteristics" in the manual page `zmq_socket`).
 *
 *     REQ PUSH DEALER   one after the other, full ones left out; waits if there is none
 *     PUB XPUB          all that subscribed to a prefix of it; drops it for those that are full
 *     ROUTER            the one that it names; drops it, or says so if `MANDATORY`
 *     REP               the one that it answers; drops it
 */
import type { Fact } from '../../kernel/facts.ts';
import type { Message, SocketError } from './messages.ts';
import { isFull, isOpen, type Pipe } from './pipe.ts';
import { marksOf, option, type Socket, type SocketType } from './socket.ts';

/** What becomes of a message that is sent now. */
export interface Route {
  readonly to: readonly Pipe[];
  /** As it travels. */
  readonly message: Message;
  readonly drops: readonly Drop[];
  /** There is no room, and the type waits for it. */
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

/** An empty frame before the body, and before it the request's number if it is to be correlated. */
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

/** A ROUTER that connects queues for a peer that it has named, also while that peer is away. */
function isRoutable({ state, identity, closing }: Pipe): boolean {
  return !closing && (state === 'up' || (state === 'connecting' && identity !== undefined));
}

/** What a ROUTER calls a connection by. */
export function nameOf({ identity, connection }: Pipe): string {
  return identity ?? connection;
}

/** Sending succeeds in any case. */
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
