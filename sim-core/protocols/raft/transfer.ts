/**
 * A leader hands over (thesis, section 3.10): it takes no more commands, brings the target up to
 * date, and tells it to stand at once. To the others it is as if the target's clock had jumped.
 */
import { address, type NodeId } from '../../base/names.ts';
import type { Outgoing, ReplyEffect } from '../../kernel/effects.ts';
import { isVoter } from './configuration.ts';
import { lastIndex } from './log.ts';
import type { Command, Status, TransferLeadership } from './messages.ts';
import { appendEntriesTo, toClient } from './replication.ts';
import type { Server } from './server.ts';

export type Transfer = Pick<Command, 'clientId' | 'sequenceNum'> & {
  readonly to: NodeId;
  /** The target has been told to stand. */
  readonly isSent: boolean;
};

function targetOf({ command }: TransferLeadership): NodeId {
  return String((command as { readonly target?: NodeId }).target ?? ''); // As in `messages.ts`.
}

/** Learners cannot lead. */
export function mayTransfer(server: Server, request: TransferLeadership): boolean {
  const target = targetOf(request);
  return target !== server.self && isVoter(server.configuration, target);
}

/** An earlier target is forgotten, and its operator told so. */
export function startTransfer(_server: Server, request: TransferLeadership): Partial<Server> {
  const { clientId, sequenceNum } = request;
  return { transfer: { clientId, sequenceNum, to: targetOf(request), isSent: false } };
}

/** It is asked again for what it does already: that takes no longer. */
export function isUnderWay({ transfer }: Server, request: TransferLeadership): boolean {
  return transfer?.to === targetOf(request);
}

export function noteAsker({ transfer }: Server, request: TransferLeadership): Partial<Server> {
  const { clientId, sequenceNum } = request;
  return transfer ? { transfer: { ...transfer, clientId, sequenceNum } } : {};
}

export function bringUpToDate(server: Server): readonly Outgoing[] {
  return server.transfer ? [appendEntriesTo(server, server.transfer.to)] : [];
}

export function refuseTransfer({ self }: Server, request: TransferLeadership): ReplyEffect {
  const response = targetOf(request) === self ? 'it leads already' : 'it is no voter';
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

/** Clients find the next leader there. */
export function sendToTarget({ transfer }: Server): ReplyEffect {
  const leaderHint = transfer?.to ?? null;
  return {
    type: 'ClientReply',
    payload: { status: 'NOT_LEADER', response: null, leaderHint },
  };
}

/** The operator is told how it ended. */
export function answerTransfer({ transfer }: Server, status: Status): readonly Outgoing[] {
  if (!transfer) return [];
  return [toClient(transfer, { status, response: null, leaderHint: transfer.to })];
}

export function endTransfer(): Partial<Server> {
  return { transfer: null };
}
