/** ZMTP handshake: the contents of a greeting, and the reasons to reject a peer. */
import type { Payload } from '../../kernel/effects.ts';
import { NO_KEYS, refusalOf, type Keys, type Refusal } from './keys.ts';
import type { Marks } from './pipe.ts';
import { marksOf, option, type Socket, type SocketType } from './socket.ts';

export type Greeting = {
  /** Omitted by a simplified socket. */
  readonly socketType?: SocketType;
  readonly identity?: string;
  readonly marks?: Marks;
  readonly keys?: Keys;
  /** Set on the second greeting, which replies to the first. */
  readonly back?: true;
};

/** The valid peers of each type (RFC 23, "The Socket-Type Property"). */
const PEER_TYPES: Readonly<Record<SocketType, readonly SocketType[]>> = {
  REQ: ['REP', 'ROUTER'],
  REP: ['REQ', 'DEALER'],
  DEALER: ['REP', 'DEALER', 'ROUTER'],
  ROUTER: ['REQ', 'DEALER', 'ROUTER'],
  PUSH: ['PULL'],
  PULL: ['PUSH'],
  PUB: ['SUB'],
  XPUB: ['SUB'],
  SUB: ['PUB', 'XPUB'],
};

export function describeSocket(socket: Socket): Greeting & Payload {
  const { identity, keys, sndhwm, rcvhwm } = socket.options;
  const isMarked = sndhwm !== undefined || rcvhwm !== undefined;
  return {
    ...(socket.simplified ? {} : { socketType: socket.type }),
    ...(identity === undefined ? {} : { identity }),
    ...(keys === undefined ? {} : { keys }),
    ...(isMarked ? { marks: marksOf(socket) } : {}),
  };
}

export function hasInvalidType({ type }: Socket, { socketType }: Greeting): boolean {
  return socketType !== undefined && !PEER_TYPES[type].includes(socketType);
}

/** @returns null if the binding socket accepts the greeting */
export function checkGreeting(socket: Socket, greeting: Greeting): Refusal | null {
  const refusal = refusalOf(option(socket, 'keys'), greeting.keys ?? NO_KEYS);
  if (refusal !== null || !hasInvalidType(socket, greeting)) return refusal;
  return { event: 'HANDSHAKE_FAILED_PROTOCOL', again: false };
}
