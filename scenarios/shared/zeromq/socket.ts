/**
 * Socket state: its type, its options under their original names, its connections and its blocked
 * calls.
 */
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import type { Address } from '../../../sim-core/base/names.ts';
import type { Range } from '../../../sim-core/base/random/integers.ts';
import type { PartInput } from '../../../sim-core/kernel/parts/part.ts';
import { NO_KEYS, type Keys } from './keys.ts';
import type { LifecycleCall, Message } from './messages.ts';
import { DEFAULT_MARKS, type HighWaterMarks, type Pipe } from './pipe.ts';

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

/** Options as in `zmq_setsockopt`, with the same defaults. */
export type Options = HighWaterMarks & {
  /** Addresses to connect to, in order. If the list is empty, the socket binds. */
  readonly connects: readonly Address[];
  /** The socket's identity at a ROUTER. With '', each connection gets a generated identity. */
  readonly identity: string;
  /**
   * Time for which queued messages are still sent after `close`, in microseconds. −1 means forever.
   */
  readonly linger: Micros;
  /** Delay before each reconnect attempt. A random jitter of up to the same length is added. */
  readonly reconnectIvl: Micros;
  /** The interval doubles up to this limit. With 0, it stays constant. */
  readonly reconnectIvlMax: Micros;
  /** Queue messages only for established connections. */
  readonly immediate: boolean;
  /** REQ: allow a new request before the reply has been read. */
  readonly relaxed: boolean;
  /** REQ: number the requests, and drop replies to other requests. */
  readonly correlate: boolean;
  /** ROUTER: report an error for an unroutable message. */
  readonly mandatory: boolean;
  /** ROUTER: a new connection takes over the identity of an old one. */
  readonly handover: boolean;
  /** XPUB: report every subscription, not only the first to a topic. */
  readonly verbose: boolean;
  /** XPUB: block instead of dropping. */
  readonly nodrop: boolean;
  /** SUB: the initial subscriptions. */
  readonly topics: readonly string[];
  readonly keys: Keys;
  /** True if the socket is open from the start. */
  readonly opens: boolean;
};

const DEFAULT_OPTIONS: Options = {
  connects: [],
  ...DEFAULT_MARKS,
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
  /** The options that differ from the defaults. */
  readonly options: Partial<Options>;
  /** Number of times the socket has been opened. It is part of the connection names. */
  readonly opened: number;
  /** In creation order. */
  readonly pipes: readonly Pipe[];
  /** Indexes of the next connection to send to and the next to read from. */
  readonly toSend: number;
  readonly toRead: number;
  /** A `send` call that is waiting for room, and a `recv` call that is waiting for a message. */
  readonly writer: Writer | null;
  readonly reader: Reader | null;
  /** Frames of an incomplete message (`ZMQ_SNDMORE`). */
  readonly begun: readonly string[];
  /** REQ: the connection that its request went to. REP: the connection to reply to. */
  readonly talksTo: string;
  /** REQ: the number of the current request. */
  readonly number: number;
  /** REP: the envelope of the current request. */
  readonly envelope: readonly string[];
  /** The id of the request that a REQ has sent, or that a REP is serving. */
  readonly about: string;
  readonly topics: readonly string[];
  /** Number of connection attempts since the last successful one. */
  readonly tries: number;
  /** Number of times a connection has broken. */
  readonly breaks: number;
  /** The part that is terminating the context, and waiting for the socket to close. */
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
  /** REQ: the id of the request whose reply is awaited, or '' if a message is available. */
  readonly awaits: string;
};

/** The `timeout` value for no limit. */
export const FOREVER = -1;

/** Upper bound on the number of times a socket is opened between two restarts. */
const MAX_OPENS_PER_RESTART = 1000;

export function newSocket({ self, opened, lives = 0 }: PartInput, simplified: boolean): Socket {
  const { type, ...options } = opened as { readonly type: SocketType } & Partial<Options>;
  return {
    self: `${self.node}/${self.part}`,
    type,
    simplified,
    options,
    // Keeps connection names distinct from those used before the node restarted.
    opened: lives * MAX_OPENS_PER_RESTART,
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

/** Returns an option's value, or its default. */
export function option<Name extends keyof Options>(
  { options }: Pick<Socket, 'options'>,
  name: Name,
): Options[Name] {
  return options[name] ?? DEFAULT_OPTIONS[name];
}

export function getMarks({ options }: Pick<Socket, 'options'>): HighWaterMarks {
  const { sndhwm, rcvhwm } = DEFAULT_MARKS;
  return { sndhwm: options.sndhwm ?? sndhwm, rcvhwm: options.rcvhwm ?? rcvhwm };
}

/** True if the socket opens at startup, without a call from its program. */
export function opensAtOnce(socket: Socket): boolean {
  return option(socket, 'opens') && socket.opened % MAX_OPENS_PER_RESTART === 0;
}

/** Applies the options that the program sets when it reopens the socket. */
export function setOptions({ options }: Socket, { identity }: LifecycleCall): Partial<Socket> {
  return identity === undefined ? {} : { options: { ...options, identity } };
}

/** Adds new connections, and keeps the lingering ones of the closed socket. */
export function open(socket: Socket): Partial<Socket> {
  const opened = socket.opened + 1;
  const created = option(socket, 'connects').map((peer): Pipe => {
    return { connection: `${socket.self} ${opened}`, peer, state: 'connecting', connects: true };
  });
  const pipes = [...socket.pipes, ...created];
  return { opened, pipes, topics: option(socket, 'topics'), tries: 0 };
}

/**
 * Returns the reconnect delay: `RECONNECT_IVL` plus a random jitter of up to the same length. The
 * interval may double with each attempt.
 */
export function getReconnectDelay(socket: Pick<Socket, 'options' | 'tries'>): Range {
  const reconnectIvl = option(socket, 'reconnectIvl');
  const reconnectIvlMax = option(socket, 'reconnectIvlMax');
  let interval = reconnectIvl;
  for (let n = 0; n < socket.tries && interval < reconnectIvlMax; n++) interval *= 2;
  if (reconnectIvlMax > 0) interval = Math.min(interval, reconnectIvlMax);
  return { low: interval, high: interval + Math.max(0, reconnectIvl - 1) };
}

/** Returns the connections with one of them replaced. */
export function withPipe(pipes: readonly Pipe[], pipe: Pipe, next: Pipe): readonly Pipe[] {
  return pipes.with(pipes.indexOf(pipe), next);
}

/**
 * Maps each connection, and removes those mapped to null. Preserves the round-robin positions for
 * reading and sending.
 */
export function mapPipes(
  { pipes, toSend, toRead }: Socket,
  change: (pipe: Pipe) => Pipe | null,
): Pick<Socket, 'pipes' | 'toSend' | 'toRead'> {
  const next = pipes.map(change);
  const countRemaining = (before: number) =>
    next.slice(0, before).filter((pipe) => pipe !== null).length;
  return {
    pipes: next.filter((pipe) => pipe !== null),
    toSend: countRemaining(toSend),
    toRead: countRemaining(toRead),
  };
}

/** Returns the timer duration for a blocked call. */
export function getCallTimeout({ timeout }: Pick<Reader, 'timeout'>): Range {
  return { low: timeout, high: timeout };
}

export function getLingerTime(socket: Pick<Socket, 'options'>): Range {
  const linger = option(socket, 'linger');
  return { low: linger, high: linger };
}
