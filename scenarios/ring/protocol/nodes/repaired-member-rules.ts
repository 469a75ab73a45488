/**
 * Rules of a repaired member. Job processing is as in `member-rules.ts`, and this file adds the
 * rules that tolerate faults. The rule numbers refer to `repaired.ts`.
 */
import { address } from '../../../../sim-core/base/names.ts';
import type { KeyedTimer, Outgoing, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import { findOwner } from './clock.ts';
import {
  initialMember,
  isSynchronised,
  recordJobCount,
  findNextOwnJob,
  type Member,
  type MemberStart,
} from './member-rules.ts';
import { SERIALS_PER_INCARNATION } from './messages.ts';
import type { RecordResponse, NumberedReply, NumberedSync } from './messages.ts';
import type { RecordCommand, ReportResponse } from './record.ts';

export type RepairedMember = Member & {
  /** The last round and phase that the member handled. */
  readonly epoch: number;
  readonly heeded: 0 | 1 | 2 | 3;
  /** The round that released the member's list, or `NO_LIST` if it has none. */
  readonly since: number;
  /** Jobs taken over from dropped members. They run before all others. */
  readonly again: readonly number[];
  /** Number of results that are not known to be recorded. */
  readonly unconfirmed: number;
  /**
   * Serial numbers of replies: the last sent, the last that the Master confirmed, and the last
   * whose lease has expired.
   */
  readonly said: number;
  readonly confirmed: number;
  readonly expired: number;
  /** In a live ring, the latest jobs that the member ran, also before a crash. No rule reads it. */
  readonly history?: readonly number[];
};

const NO_LIST = -1;
const MAX_HISTORY = 48;

type Sync = NumberedSync;

export function initialRepaired(
  { self, lives = 0, restored }: PartInput,
  start: MemberStart,
): RepairedMember {
  const hasRestarted = lives > 0;
  const isNew = hasRestarted || !start.members.includes(self.node);
  const member = initialMember(self.node, isNew ? { ...start, members: [] } : start);
  // Replies after a restart have higher serial numbers.
  const said = lives * SERIALS_PER_INCARNATION;
  // A restarted member has no lease, so delayed SYNCs cannot put it to work under an old list.
  const serials = { said, confirmed: said, expired: hasRestarted ? said : said - 1 };
  const since = isNew ? NO_LIST : 0;
  return {
    ...member,
    epoch: 0,
    heeded: hasRestarted ? 0 : 3,
    since,
    again: [],
    unconfirmed: 0,
    ...serials,
    ...restored,
  };
}

// Job processing.

export function hasWork({ again, upNext }: RepairedMember): boolean {
  return again.length > 0 || upNext !== 0;
}

/** Jobs taken over from dropped members run first. */
export function selectNextJob(member: RepairedMember): Partial<RepairedMember> {
  const [first, ...again] = member.again;
  if (first !== undefined) return { job: first, again };
  const { upNext } = member;
  return { job: upNext, upNext: findNextOwnJob(member, upNext) };
}

/**
 * Requeues a job that was selected but not started. In phase 0, a job up to the cut was taken over
 * from another member.
 */
export function requeueJob({ job, again, phase, syncTo }: RepairedMember): Partial<RepairedMember> {
  if (job === 0) return {};
  return phase === 0 && job <= syncTo
    ? { job: 0, again: [job, ...again] }
    : { job: 0, upNext: job };
}

/** Reports a result to the record, with the round of the list that the job ran under. */
export function report({ self, since, job }: RepairedMember): PartCall {
  const command: RecordCommand = { op: 'done', member: self, since, job };
  return { part: 'client', type: 'command', payload: { command } };
}

export function finish({ job, unconfirmed, history }: RepairedMember): Partial<RepairedMember> {
  const finished = { job: 0, done: job, unconfirmed: unconfirmed + 1 };
  return history ? { ...finished, history: [...history, job].slice(-MAX_HISTORY) } : finished;
}

type Report = RecordResponse<Extract<RecordCommand, { readonly op: 'done' }>, ReportResponse>;

/** True if the member waits only for the record and has another job. */
export function canContinue(member: RepairedMember): boolean {
  return isLastUnconfirmed(member) && hasWork(member);
}

export function canContinueCatchUp(member: RepairedMember): boolean {
  return isLastUnconfirmed(member) && isBehind(member);
}

/**
 * True if exactly one result is unconfirmed and no job is running. Both are checked, because a
 * result may predate the current job.
 */
export function isLastUnconfirmed({ job, unconfirmed }: RepairedMember): boolean {
  return job === 0 && unconfirmed === 1;
}

export function confirm({ unconfirmed }: RepairedMember): Partial<RepairedMember> {
  return { unconfirmed: unconfirmed - 1 };
}

/**
 * True if the record rejected a result under the member's current list (rule 6). A rejection under
 * an older list says nothing about the current list.
 */
export function isDropped({ since }: RepairedMember, { command, response }: Report): boolean {
  return response.outcome === 'refused' && command.since === since;
}

/** Rule 6: the member stops and rejoins as a new member. */
export function resetMembership(member: RepairedMember): Partial<RepairedMember> {
  return { ...withoutList(member), ...confirm(member) };
}

/** A member that is dropped during phase 2 has no jobs left to catch up on. */
export function abandonsCatchUp(member: RepairedMember): readonly Fact[] {
  return member.phase === 2 ? [isSynchronised(member)] : [];
}

// Rule 1: the member compares (epoch, phase) and handles only the next step.

export function isNewStop({ epoch }: RepairedMember, message: Sync): boolean {
  return message.phase === 1 && epoch < message.epoch;
}

export function isNextCut(member: RepairedMember, message: Sync): boolean {
  return isNext(member, message, 2);
}

export function isNextRelease(member: RepairedMember, message: Sync): boolean {
  return isNext(member, message, 3);
}

function isNext({ epoch, heeded }: RepairedMember, message: Sync, phase: 2 | 3): boolean {
  return message.phase === phase && message.epoch === epoch && heeded === phase - 1;
}

/** True if the member has already handled this SYNC. */
export function isRepeated({ epoch, heeded }: RepairedMember, message: Sync): boolean {
  return message.phase !== 0 && message.epoch === epoch && message.phase === heeded;
}

/** Replies go to the sender, because another Master may have taken over. */
export function switchMaster(_member: RepairedMember, { name }: Sync): Partial<RepairedMember> {
  return { master: name };
}

export function isRepeatedRelease(member: RepairedMember, message: Sync): boolean {
  return message.phase === 3 && isRepeated(member, message);
}

/**
 * Handles SYNC 1. If the member missed the previous round's release, it installs that round's
 * pending list now.
 */
export function handleStop(member: RepairedMember, message: Sync): Partial<RepairedMember> {
  const { name, epoch, data } = message;
  const round = { master: name, epoch, heeded: 1, phase: 1 } as const;
  const stopped = { ...member, ...requeueJob(member), again: [] };
  if (data.since === member.since) return { ...stopped, ...round, next: null };
  if (data.since === member.epoch && member.heeded === 2) return { ...install(stopped), ...round };
  return { ...withoutList(stopped), ...round };
}

/** A dropped member forgets its list and its jobs. Only the record knows which have results. */
function withoutList(member: RepairedMember): RepairedMember {
  const nothing = { members: [], next: null, job: 0, upNext: 0, done: 0, again: [] };
  return { ...member, ...nothing, since: NO_LIST };
}

/** Rule 2: the new list stays pending until SYNC 3. */
export function handleCut(_member: RepairedMember, { name, data }: Sync): Partial<RepairedMember> {
  const { sync_to: syncTo = 0, members: next = [] } = data;
  return { master: name, heeded: 2, phase: 2, syncTo, next };
}

export function isBehind({ phase, upNext, syncTo }: RepairedMember): boolean {
  return phase === 2 && upNext !== 0 && upNext <= syncTo;
}

export function isCaughtUp({ phase }: RepairedMember): boolean {
  return phase === 2;
}

/** True if all results are recorded, so that they survive a crash. */
export function areResultsRecorded({ unconfirmed }: RepairedMember): boolean {
  return unconfirmed === 0;
}

/** Rule 5: the new list assigns the jobs up to the cut that have no result. */
export function handleRelease(member: RepairedMember, message: Sync): Partial<RepairedMember> {
  const { self, clock } = member;
  const { name, data } = message;
  const installed = { ...member, ...install(member) };
  const again = (data.again ?? []).filter(
    (job) => findOwner(job, installed.members, clock) === self,
  );
  return { ...installed, master: name, heeded: 3, phase: 0, again };
}

function install(member: RepairedMember): Partial<RepairedMember> {
  const { self, epoch, next, syncTo } = member;
  if (next === null) return member;
  const isIn = next.includes(self);
  const installed = {
    ...member,
    members: isIn ? next : [],
    next: null,
    since: isIn ? epoch : NO_LIST,
  };
  return { ...installed, upNext: findNextOwnJob(installed, syncTo) };
}

// Rule 7: the lease.

export function isCheck(_member: RepairedMember, { phase }: Sync): boolean {
  return phase === 0;
}

export function renewsLease(member: RepairedMember, message: Sync): boolean {
  return (
    isCheck(member, message) && !isLeaseExpired({ ...member, ...handleCheck(member, message) })
  );
}

/** Handles a health check, in which the Master confirms the last reply that it has received. */
export function handleCheck(
  member: RepairedMember,
  { name, epoch, data }: Sync,
): Partial<RepairedMember> {
  const { heard = 0, jobs = 0 } = data;
  const { confirmed } = member;
  const isOfThisRound = epoch === member.epoch;
  return {
    master: name,
    ...recordJobCount(member, jobs),
    ...(isOfThisRound && confirmed < heard ? { confirmed: heard } : {}),
  };
}

/** Every reply has a serial number, and renews the lease if the Master confirms it in time. */
export function incrementSerial({ said }: RepairedMember): Partial<RepairedMember> {
  return { said: said + 1 };
}

export function leaseTimer({ said }: RepairedMember): KeyedTimer {
  return { name: 'lease', key: String(said) };
}

interface LeaseExpiry {
  readonly type: 'lease';
  readonly key: string;
}

export function expire({ expired }: RepairedMember, { key }: LeaseExpiry): Partial<RepairedMember> {
  return { expired: Math.max(expired, Number(key)) };
}

/**
 * True if this timer ends the lease, because the Master has confirmed no reply later than the one
 * that started the timer.
 */
export function endsLease({ confirmed }: RepairedMember, { key }: LeaseExpiry): boolean {
  return confirmed <= Number(key);
}

/** True if the lease has expired, because the last confirmed reply is too old. */
export function isLeaseExpired({ confirmed, expired }: RepairedMember): boolean {
  return confirmed <= expired;
}

// Replies.

export function replyToCheck(member: RepairedMember): Outgoing {
  return createReply(member, 0, {});
}

export function currentJob(member: RepairedMember): Outgoing {
  return createReply(member, 1, { current_job: isFresh(member) ? 0 : member.done });
}

export function ack(member: RepairedMember): Outgoing {
  return createReply(member, member.heeded, { ack: 'ok' });
}

function isFresh({ since, next }: RepairedMember): boolean {
  return since === NO_LIST && next === null;
}

function createReply(
  member: RepairedMember,
  phase: NumberedReply['phase'],
  data: NumberedReply['data'],
): Outgoing {
  const { self: name, master, epoch, said } = member;
  const payload = { name, phase, data, epoch, said, fresh: isFresh(member) };
  return { to: address(master, 'master'), type: 'SYNC', payload };
}
