/**
 * Sockets and the queues between them at one moment of a run. A queue extends from `send` to
 * `recv`, and each socket knows only its own end of the queue:
 *
 *     sender                                                        receiver
 *     to be sent ─── in flight ──── to be read ──── read, and not reported
 *     `out`           └─────────────────── `unread` ────────────────────┘
 */
import type { Moment } from '../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { ZmqMessage, ZmqSocket } from '../../../scenarios/shared/zeromq/shown-data.ts';
import { read, type Shape, type Shaped } from '../shapes/shape.ts';
import { getDrops, type Drop } from './drops.ts';
import { getSockets, type Socket } from './socket-list.ts';

const MESSAGE = { as: 'string', about: 'string', envelope: 'json' } satisfies Shape<ZmqMessage>;

const SOCKET = {
  about: 'string',
  writer: 'json',
  reader: 'json',
  pipes: [{ peer: 'string', state: 'string', out: [MESSAGE], inbox: [MESSAGE], unread: 'number' }],
} satisfies Shape<ZmqSocket>;

type Pipes = Shaped<typeof SOCKET.pipes>;

export interface SocketState extends Socket {
  /** State of the socket's machine, or `down` if its node is not running. */
  readonly state: string;
  /** Id of the request that the socket has sent or must reply to, or ''. */
  readonly about: string;
  /** The call in which the program is blocked, waiting for capacity or for a message. */
  readonly blocks: 'send' | 'recv' | null;
  /** The socket's ends of its connections. */
  readonly pipes: Pipes;
}

/** The link between two sockets, across all their connections. */
export interface SocketLink {
  /** The socket that connects. */
  readonly from: SocketState;
  /** The socket that binds. */
  readonly to: SocketState;
  /** `up`, `connecting` or `refused`, or `closed` if there is no connection. */
  readonly standing: string;
  /** One queue for each direction in which messages can flow. */
  readonly queues: readonly Queue[];
}

export interface Queue {
  readonly from: SocketState;
  readonly to: SocketState;
  /** In the order in which they will be read. */
  readonly messages: readonly QueuedMessage[];
  /**
   * Slots in use: by `messages`, and by messages that were read but not yet reported to the sender
   * as read.
   */
  readonly taken: number;
  /** Capacity. 0 means no limit. */
  readonly places: number;
  /** Messages for this queue that were dropped, in order. */
  readonly dropped: readonly Drop[];
}

export interface QueuedMessage {
  readonly stage: 'to be read' | 'underway' | 'to be sent';
  /** The program's name for the message, such as `request`. */
  readonly name: string;
  /** Request id, such as `C#1`, or ''. */
  readonly request: string;
}

export interface SocketsSnapshot {
  readonly sockets: readonly SocketState[];
  readonly links: readonly SocketLink[];
  /** Dropped messages that belong to no link. */
  readonly dropped: readonly Drop[];
}

export function socketsAt(trace: Trace, moment: Moment): SocketsSnapshot {
  const sockets = getSockets(trace).map((socket) => socketAt(socket, moment));
  const drops = getDrops(trace).filter(({ event }) => event <= moment.event);
  const links = sockets.flatMap((from) =>
    from.connects.flatMap((address): SocketLink[] => {
      const to = sockets.find((one) => one.address === address);
      if (!to) return [];
      const directions = [[from, to] as const, [to, from] as const].filter(([a, b]) =>
        canFlow(a, b),
      );
      const queues = directions.map(([a, b]): Queue => {
        const dropped = drops.filter((drop) => drop.by === a.address && hasName(b, drop.to));
        return {
          from: a,
          to: b,
          ...queueContents(a, b, findInFlight(trace, moment, a, b)),
          dropped,
        };
      });
      const status = pipesTo(from, to).at(-1)?.state || 'closed';
      return [{ from, to, standing: status, queues }];
    }),
  );
  const assigned = new Set(links.flatMap(({ queues }) => queues.flatMap(({ dropped }) => dropped)));
  return { sockets, links, dropped: drops.filter((drop) => !assigned.has(drop)) };
}

/** A socket has no state while its node is down. */
function socketAt(socket: Socket, { nodes }: Moment): SocketState {
  const node = nodes[socket.lane];
  const part = node?.state?.parts.find(({ name }) => name === socket.part);
  if (!part || node?.down || part.value === null) {
    return { ...socket, state: 'down', about: '', blocks: null, pipes: [] };
  }
  const { about, writer, reader, pipes } = read(SOCKET, part.context);
  return {
    ...socket,
    state: String(part.value),
    about,
    blocks: writer === null ? (reader === null ? null : 'recv') : 'send',
    pipes,
  };
}

/** Socket types that never send, and types that never receive. */
const READERS = new Set(['SUB', 'PULL']);
const SENDERS = new Set(['PUB', 'XPUB', 'PUSH']);

function canFlow(from: Socket, to: Socket): boolean {
  return !READERS.has(from.type) && !SENDERS.has(to.type);
}

function pipesTo({ pipes }: SocketState, { address }: Socket): Pipes {
  return pipes.filter(({ peer }) => peer === address);
}

function queueContents(from: SocketState, to: SocketState, inFlight: readonly QueuedMessage[]) {
  const sending = pipesTo(from, to);
  const reading = pipesTo(to, from);
  const waiting = sending.flatMap(({ out }) => out.map(queuedTo('be sent')));
  const arrived = reading.flatMap(({ inbox }) => inbox.map(queuedTo('be read')));
  const messages = [...arrived, ...inFlight, ...waiting];
  const unread = sending.reduce((sum, pipe) => sum + pipe.unread, 0);
  const isUp = sending.some(({ state }) => state === 'up');
  return {
    messages,
    taken: Math.max(messages.length, unread + waiting.length),
    places: getCapacity(from, isUp ? to : null),
  };
}

export function isFilled({ taken, places }: Queue): boolean {
  return places > 0 && taken >= places;
}

/** While the peer is disconnected, only the sender's capacity counts. */
function getCapacity({ places: { sending } }: Socket, to: Socket | null): number {
  const reading = to?.places.reading ?? 0;
  if (to === null) return sending;
  return sending === 0 || reading === 0 ? 0 : sending + reading;
}

function queuedTo(what: 'be sent' | 'be read') {
  return ({ as, about }: Shaped<typeof MESSAGE>): QueuedMessage => ({
    stage: `to ${what}`,
    name: as,
    request: about,
  });
}

/** Returns the application messages in flight. Unlike transport messages, they have an envelope. */
function findInFlight(
  trace: Trace,
  { inFlight }: Moment,
  from: Socket,
  to: Socket,
): QueuedMessage[] {
  return inFlight.flatMap(({ sent }): QueuedMessage[] => {
    if (trace.lane(sent) !== from.lane || trace.peerLane(sent) !== to.lane) return [];
    const { part, peerPart, data, type, request } = trace.event(sent);
    const isBetween = part === from.part && peerPart === to.part;
    if (!isBetween || read(MESSAGE, data).envelope === null) return [];
    return [{ stage: 'underway', name: type, request }];
  });
}

/** True if `name` is the socket's address, one of its connections (`C/req 2`) or its identity. */
function hasName({ address, identity }: Socket, name: string): boolean {
  return name === address || name.startsWith(`${address} `) || (name !== '' && name === identity);
}
