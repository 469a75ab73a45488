/**
 * A socket: its type, its options under their original names, and its connections. What a program
 * asked for and has no answer to yet is part of it: a call that blocks.
 */
import { ms, type Micros } from '../../base/time.ts';
import type { Address } from '../../base/names.ts';
import type { Range } from '../../base/integers.ts';
import type { PartInput } from '../../kernel/part.ts';
import { NO_KEYS, type Keys } from './keys.ts';
import type { LifeCall, Message } from './messages.ts';
import { USUAL_MARKS, type Marks, type Pipe } from './pipe.ts';

export type SocketType =
  | 'REQ'
  | 'REP'
  | 'DEALER'
  | 'ROUTER'
  | 'PUSH'
  | 'PULL'
  | 'PUB'
  | 'SUB'
  | 'XPUB';

/** As in `zmq_setsockopt`; what is usual there is usual here. */
export type Options = Marks & {
  /** Addresses to connect to, in this order. A socket without one binds. */
  readonly connects: readonly Address[];
  /** How a ROUTER knows it. '': a name of its own for each connection. */
  readonly identity: string;
  /** How long what waits is still sent after `close`, in microseconds. −1: for ever. */
  readonly linger: Micros;
  /** Before each further try to connect, and up to as much again by luck. */
  readonly reconnectIvl: Micros;
  /** The interval doubles up to this. 0: it stays. */
  readonly reconnectIvlMax: Micros;
  /** Messages go only where a connection stands. */
  readonly immediate: boolean;
  /** REQ: may send before it has read the answer. */
  readonly relaxed: boolean;
  /** REQ: numbers its requests, and takes no answer to another one. */
  readonly correlate: boolean;
  /** ROUTER: says so where it cannot deliver a message. */
  readonly mandatory: boolean;
  /** ROUTER: a new connection takes over the identity of an old one. */
  readonly handover: boolean;
  /** XPUB: hears of every subscription, and not only of the first to a topic. */
  readonly verbose: boolean;
  /** XPUB: waits where it would drop. */
  readonly nodrop: boolean;
  /** SUB: what it has subscribed to from the start. */
  readonly topics: readonly string[];
  readonly keys: Keys;
  /** Whether it is open from the start. */
  readonly opens: boolean;
};

const USUAL: Options = {
  connects: [],
  ...USUAL_MARKS,
  identity: '',
  linger: -1,
  reconnectIvl: ms(100),
  reconnectIvlMax: 0,
  immediate: false,
  relaxed: false,
  correlate: false,
  mandatory: false,
  handover: false,
  verbose: false,
  nodrop: false,
  topics: [],
  keys: NO_KEYS,
  opens: true,
};

export type Socket = {
  readonly self: Address;
  readonly type: SocketType;
  /** See `simplifiedSocket` in `index.ts`. */
  readonly simplified: boolean;
  /** Those that are not as usual. */
  readonly options: Partial<Options>;
  /** How often it was opened: its connections are named by it. */
  readonly opened: number;
  /** In the order in which they were made. */
  readonly pipes: readonly Pipe[];
  /** The connection that is next to get a message, and the next to be read. */
  readonly toSend: number;
  readonly toRead: number;
  /** A call of `send` that waits for room, and one of `recv` that waits for a message. */
  readonly writer: Writer | null;
  readonly reader: Reader | null;
  /** Frames of a message that is not complete yet: `ZMQ_SNDMORE`. */
  readonly begun: readonly string[];
  /** REQ: the connection that its request went to. REP: the one that it has to answer. */
  readonly talksTo: string;
  /** REQ: the number of its request. */
  readonly number: number;
  /** REP: the envelope of what it has to answer. */
  readonly envelope: readonly string[];
  /** The request that it is about: what REQ has asked, and REP answers. */
  readonly about: string;
  readonly topics: readonly string[];
  /** How often it has tried to connect in vain, since it last did. */
  readonly tries: number;
  /** How often a connection broke. */
  readonly breaks: number;
  /** The part that ends the socket's context, and waits until it is closed. */
  readonly ender: string;
};

type Writer = {
  readonly part: string;
  readonly message: Message;
  readonly timeout: Micros;
};

export type Reader = {
  readonly part: string;
  readonly timeout: Micros;
  /** REQ: the request whose answer it waits for; '' if there is something to read. */
  readonly awaits: string;
};

/** Of a `timeout`: no end. */
export const FOR_EVER = -1;

/** No node opens a socket as often as this in one life. */
const LIVES = 1000;

export function newSocket({ self, opened, lives = 0 }: PartInput, simplified: boolean): Socket {
  const { type, ...options } = opened as { readonly type: SocketType } & Partial<Options>;
  return {
    self: `${self.node}/${self.part}`,
    type,
    simplified,
    options,
    // A socket of an earlier life of its node had other connections.
    opened: lives * LIVES,
    pipes: [],
    toSend: 0,
    toRead: 0,
    writer: null,
    reader: null,
    begun: [],
    talksTo: '',
    number: 0,
    envelope: [],
    about: '',
    topics: [],
    tries: 0,
    breaks: 0,
    ender: '',
  };
}

/** As it was set, or else as usual. */
export function option<Name extends keyof Options>(
  { options }: Pick<Socket, 'options'>,
  name: Name,
): Options[Name] {
  return options[name] ?? USUAL[name];
}

export function marksOf({ options }: Pick<Socket, 'options'>): Marks {
  const { sndhwm, rcvhwm } = USUAL_MARKS;
  return { sndhwm: options.sndhwm ?? sndhwm, rcvhwm: options.rcvhwm ?? rcvhwm };
}

/** It is open from the start, unless its program opens it. */
export function opensAtOnce(socket: Socket): boolean {
  return option(socket, 'opens') && socket.opened % LIVES === 0;
}

/** What its program sets before it opens it anew. */
export function set({ options }: Socket, { identity }: LifeCall): Partial<Socket> {
  return identity === undefined ? {} : { options: { ...options, identity } };
}

/** New connections, beside those of the closed socket that still have something to send. */
export function open(socket: Socket): Partial<Socket> {
  const opened = socket.opened + 1;
  const made = option(socket, 'connects').map((peer): Pipe => {
    return { connection: `${socket.self} ${opened}`, peer, state: 'connecting', connects: true };
  });
  const pipes = [...socket.pipes, ...made];
  return { opened, pipes, topics: option(socket, 'topics'), tries: 0 };
}

/** `RECONNECT_IVL`, and up to as much again by luck; the interval may double each time. */
export function reconnectsAfter(socket: Pick<Socket, 'options' | 'tries'>): Range {
  const reconnectIvl = option(socket, 'reconnectIvl');
  const reconnectIvlMax = option(socket, 'reconnectIvlMax');
  let interval = reconnectIvl;
  for (let n = 0; n < socket.tries && interval < reconnectIvlMax; n++) interval *= 2;
  if (reconnectIvlMax > 0) interval = Math.min(interval, reconnectIvlMax);
  return { low: interval, high: interval + Math.max(0, reconnectIvl - 1) };
}

/** The connections with this one changed. */
export function withPipe(pipes: readonly Pipe[], pipe: Pipe, next: Pipe): readonly Pipe[] {
  return pipes.with(pipes.indexOf(pipe), next);
}

/**
 * Each connection changed, or gone (null). Whose turn it is to be read, and to be sent to, stays.
 */
export function eachPipe(
  { pipes, toSend, toRead }: Socket,
  change: (pipe: Pipe) => Pipe | null,
): Pick<Socket, 'pipes' | 'toSend' | 'toRead'> {
  const next = pipes.map(change);
  const staying = (before: number) => next.slice(0, before).filter((pipe) => pipe !== null).length;
  return {
    pipes: next.filter((pipe) => pipe !== null),
    toSend: staying(toSend),
    toRead: staying(toRead),
  };
}

/** As long as the call that waits wants to. */
export function waits({ timeout }: Pick<Reader, 'timeout'>): Range {
  return { low: timeout, high: timeout };
}

export function lingers(socket: Pick<Socket, 'options'>): Range {
  const linger = option(socket, 'linger');
  return { low: linger, high: linger };
}
