/** ZMTP handshake: the contents of a greeting, and the reasons to reject a peer. */
import type { Payload } from '../../../sim-core/kernel/parts/effects.ts';
import { NO_KEYS, checkKeys, type Keys, type Rejection } from './keys.ts';
import type { HighWaterMarks } from './pipe.ts';
import { getMarks, option, type Socket, type SocketType } from './socket.ts';

export type Greeting = {
  /** Omitted by a simplified socket. */
  readonly socketType?: SocketType;
  readonly identity?: string;
  readonly marks?: HighWaterMarks;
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
  const hasCustomMarks = sndhwm !== undefined || rcvhwm !== undefined;
  return {
    ...(socket.simplified ? {} : { socketType: socket.type }),
    ...(identity === undefined ? {} : { identity }),
    ...(keys === undefined ? {} : { keys }),
    ...(hasCustomMarks ? { marks: getMarks(socket) } : {}),
  };
}

export function hasInvalidType({ type }: Socket, { socketType }: Greeting): boolean {
  return socketType !== undefined && !PEER_TYPES[type].includes(socketType);
}

/** @returns null if the binding socket accepts the greeting */
export function checkGreeting(socket: Socket, greeting: Greeting): Rejection | null {
  const rejection = checkKeys(option(socket, 'keys'), greeting.keys ?? NO_KEYS);
  if (rejection !== null || !hasInvalidType(socket, greeting)) return rejection;
  return { event: 'HANDSHAKE_FAILED_PROTOCOL', again: false };
}
