/**
 * Context termination (`zmq_ctx_term`). It wakes every blocked call with `ETERM`, and returns only
 * when the socket is closed and has nothing left to send.
 */
import type { PartCall } from '../../kernel/effects.ts';
import type { LifeCall, RecvCall, SendCall } from './messages.ts';
import { nothingFor } from './receiving.ts';
import { sentTo } from './sending.ts';
import type { Socket } from './socket.ts';

export function interrupt(socket: Socket): readonly PartCall[] {
  const { reader, writer } = socket;
  return [
    ...(reader ? [nothingFor(socket, reader.part, 'ETERM')] : []),
    ...(writer ? [sentTo(socket, writer.part, 'ETERM')] : []),
  ];
}

export function end(_socket: Socket, { from }: LifeCall): Partial<Socket> {
  return { ender: from, reader: null, writer: null };
}

export function refuseSend(socket: Socket, { from }: SendCall): PartCall {
  return sentTo(socket, from, 'ETERM');
}

export function refuseRecv(socket: Socket, { from }: RecvCall): PartCall {
  return nothingFor(socket, from, 'ETERM');
}

export function refuseClosedSend(socket: Socket, { from }: SendCall): PartCall {
  return sentTo(socket, from, 'ENOTSOCK');
}

export function refuseClosedRecv(socket: Socket, { from }: RecvCall): PartCall {
  return nothingFor(socket, from, 'ENOTSOCK');
}

/** True if termination can complete. Called only for a closed socket. */
export function isOver({ ender, pipes }: Socket): boolean {
  return ender !== '' && pipes.length === 0;
}

export function terminated({ ender }: Socket): PartCall {
  return { part: ender, type: 'terminated' };
}

export function forget(): Partial<Socket> {
  return { ender: '' };
}
