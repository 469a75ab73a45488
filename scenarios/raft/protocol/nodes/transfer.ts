/**
 * Leadership transfer (thesis, section 3.10). The leader stops accepting commands, brings the
 * target up to date and sends it TimeoutNow. To the others it looks as if the target's clock had
 * jumped forward.
 */
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing, ReplyEffect } from '../../../../sim-core/kernel/parts/effects.ts';
import { isVoter } from './configuration.ts';
import { lastIndex } from './log.ts';
import type { Command, Status, TransferLeadership } from './messages.ts';
import { appendEntriesTo, toClient } from './replication.ts';
import type { Server } from './server.ts';

export type Transfer = Pick<Command, 'clientId' | 'sequenceNum'> & {
  readonly to: NodeId;
  /** True once TimeoutNow has been sent. */
  readonly isSent: boolean;
};

function getTarget({ command }: TransferLeadership): NodeId {
  return String((command as { readonly target?: NodeId }).target ?? ''); // See `messages.ts`.
}

/** True if the target is another voter. Learners cannot become leader. */
export function canTransfer(server: Server, request: TransferLeadership): boolean {
  const target = getTarget(request);
  return target !== server.self && isVoter(server.configuration, target);
}

/** Starts a transfer in place of any earlier transfer, whose operator is notified. */
export function startTransfer(_server: Server, request: TransferLeadership): Partial<Server> {
  const { clientId, sequenceNum } = request;
  return { transfer: { clientId, sequenceNum, to: getTarget(request), isSent: false } };
}

/** True for a retry of the transfer in progress. A retry does not extend the timeout. */
export function isInProgress({ transfer }: Server, request: TransferLeadership): boolean {
  return transfer?.to === getTarget(request);
}

export function recordOperator({ transfer }: Server, request: TransferLeadership): Partial<Server> {
  const { clientId, sequenceNum } = request;
  return transfer ? { transfer: { ...transfer, clientId, sequenceNum } } : {};
}

export function bringUpToDate(server: Server): readonly Outgoing[] {
  return server.transfer ? [appendEntriesTo(server, server.transfer.to)] : [];
}

export function rejectTransfer({ self }: Server, request: TransferLeadership): ReplyEffect {
  const response = getTarget(request) === self ? 'it leads already' : 'it is no voter';
  const payload = { status: 'REFUSED', response, leaderHint: self } as const;
  return { type: 'ClientReply', payload };
}

export function isTransferring({ transfer }: Server): boolean {
  return !!transfer;
}

export function isTargetReady(server: Server): boolean {
  const { transfer, matchIndex } = server;
  return !!transfer && !transfer.isSent && matchIndex[transfer.to] === lastIndex(server);
}

export function timeoutNow({ transfer, currentTerm, self }: Server): readonly Outgoing[] {
  if (!transfer) return [];
  const payload = { term: currentTerm, leaderId: self };
  return [{ to: address(transfer.to, 'raft'), type: 'TimeoutNow', payload }];
}

export function noteTimeoutNow({ transfer }: Server): Partial<Server> {
  return transfer ? { transfer: { ...transfer, isSent: true } } : {};
}

/** Redirects clients to the target, which will be the next leader. */
export function redirectToTarget({ transfer }: Server): ReplyEffect {
  const leaderHint = transfer?.to ?? null;
  return {
    type: 'ClientReply',
    payload: { status: 'NOT_LEADER', response: null, leaderHint },
  };
}

/** Reports the outcome to the operator. */
export function replyToTransfer({ transfer }: Server, status: Status): readonly Outgoing[] {
  if (!transfer) return [];
  return [toClient(transfer, { status, response: null, leaderHint: transfer.to })];
}

export function endTransfer(): Partial<Server> {
  return { transfer: null };
}
