/**
 * Context termination (`zmq_ctx_term`). It wakes every blocked call with `ETERM`, and returns only
 * when the socket is closed and has nothing left to send.
 */
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { LifecycleCall, RecvCall, SendCall } from './messages.ts';
import { recvError } from './receiving.ts';
import { sendResult } from './sending.ts';
import type { Socket } from './socket.ts';

export function interrupt(socket: Socket): readonly PartCall[] {
  const { reader, writer } = socket;
  return [
    ...(reader ? [recvError(socket, reader.part, 'ETERM')] : []),
    ...(writer ? [sendResult(socket, writer.part, 'ETERM')] : []),
  ];
}

export function beginTermination(_socket: Socket, { from }: LifecycleCall): Partial<Socket> {
  return { ender: from, reader: null, writer: null };
}

export function rejectSend(socket: Socket, { from }: SendCall): PartCall {
  return sendResult(socket, from, 'ETERM');
}

export function rejectRecv(socket: Socket, { from }: RecvCall): PartCall {
  return recvError(socket, from, 'ETERM');
}

export function rejectClosedSend(socket: Socket, { from }: SendCall): PartCall {
  return sendResult(socket, from, 'ENOTSOCK');
}

export function rejectClosedRecv(socket: Socket, { from }: RecvCall): PartCall {
  return recvError(socket, from, 'ENOTSOCK');
}

/** True if termination can complete. Called only for a closed socket. */
export function isTerminated({ ender, pipes }: Socket): boolean {
  return ender !== '' && pipes.length === 0;
}

export function terminated({ ender }: Socket): PartCall {
  return { part: ender, type: 'terminated' };
}

export function clearTerminator(): Partial<Socket> {
  return { ender: '' };
}
