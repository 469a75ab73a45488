/** Member rules: job processing first, then each phase in the order of the document's diagram. */
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { getHourRange, findNextJob, findOwner, type Clock } from './clock.ts';
import {
  RING_STOPPED,
  jobName,
  epochField,
  type MasterSync,
  type MemberSync,
  type NewJob,
  type Phase,
} from './messages.ts';

export type Member = {
  readonly self: NodeId;
  readonly clock: Clock;
  /** The Masters that the member subscribes to. */
  readonly masters: readonly NodeId[];
  /** True once the member has subscribed. Until then it receives no SYNC. */
  readonly listens: boolean;
  /** The Master to reply to, which is the sender of the last SYNC. */
  readonly master: NodeId;
  /** The round number of that SYNC, if it had one. */
  readonly epoch?: number;
  /** Phase of the current resize, or 0 if there is none. */
  readonly phase: Phase;
  /** The member list in use. */
  readonly members: readonly NodeId[];
  /** The new list, until it is installed. */
  readonly next: readonly NodeId[] | null;
  /** The current job, or 0 if there is none. */
  readonly job: number;
  /** The member's next job, or 0 if there is none. */
  readonly upNext: number;
  /** The last finished job (`current_job`), or 0 if there is none. */
  readonly done: number;
  /** The cut. The old list assigns the jobs up to it, and the new list assigns later jobs. */
  readonly syncTo: number;
  /** Jobs that the member ran under the previous list. */
  readonly ran: PreviousJobs;
};

/** Initial state. */
export type MemberStart = Pick<Member, 'clock' | 'members' | 'masters' | 'listens'>;

export function initialMember(self: NodeId, start: MemberStart): Member {
  const idle = { master: '', phase: 0, next: null, job: 0, done: 0, syncTo: 0 } as const;
  const member = { self, ...start, ...idle, upNext: 0, ran: { members: [], upTo: 0 } };
  return { ...member, upNext: findNextOwnJob(member, 0) };
}

type PreviousJobs = { readonly members: readonly NodeId[]; readonly upTo: number };

export function subscribe({ masters }: Member): readonly Outgoing[] {
  return masters.map((master) => ({ to: address(master, 'master'), type: 'SUBSCRIBE' }));
}

export function listens(member: Member): boolean {
  return member.listens;
}

export function markSubscribed(): Partial<Member> {
  return { listens: true };
}

export function isMaster({ masters }: Member, { peer }: { readonly peer: NodeId }): boolean {
  return masters.includes(peer);
}

// Job processing.

export function isMember({ self, members }: Member): boolean {
  return members.includes(self);
}

export function hasWork({ upNext }: Member): boolean {
  return upNext !== 0;
}

/** Selects the next job, which starts once all pending messages are read. */
export function selectNextJob(member: Member): Partial<Member> {
  const { upNext } = member;
  return { job: upNext, upNext: findNextOwnJob(member, upNext) };
}

export function finish({ job }: Member): Partial<Member> {
  return { job: 0, done: job };
}

export function executed({ job }: Member): Fact {
  return { fact: 'executed', request: jobName(job) };
}

/**
 * Sends the result to the sender of the last SYNC. The result is sent once and is not acknowledged.
 */
export function result({ job, master, masters }: Member): Outgoing {
  const to = address(master === '' ? (masters[0] ?? '') : master, 'record');
  return { to, type: 'RESULT', payload: { job }, request: jobName(job) };
}

/**
 * Returns the member's first job after `after`, skipping jobs that it ran under its previous list.
 */
export function findNextOwnJob({ self, clock, members, ran }: Member, after: number): number {
  if (!members.includes(self)) return 0;
  const hours = getHourRange(self, members, clock);
  for (let job = after; ;) {
    job = findNextJob(hours, job, clock);
    if (job === 0 || ran.upTo < job || findOwner(job, ran.members, clock) !== self) return job;
  }
}

/** Records that jobs up to this number exist. */
export function recordJobCount(
  member: Member,
  jobs: number,
): Partial<Pick<Member, 'clock' | 'upNext'>> {
  if (jobs <= member.clock.jobs) return {};
  const clock = { ...member.clock, jobs };
  const { upNext, job, done, syncTo } = member;
  if (upNext !== 0) return { clock };
  return { clock, upNext: findNextOwnJob({ ...member, clock }, Math.max(job, done, syncTo)) };
}

export function handleNewJob(member: Member, { job }: NewJob): Partial<Member> {
  return recordJobCount(member, job);
}

// Phase 1: the member stops and reports its progress.

export function isStop(_member: Member, { phase }: MasterSync): boolean {
  return phase === 1;
}

export function stop(member: Member, { name, epoch = 0 }: MasterSync): Partial<Member> {
  return { ...requeueJob(member), master: name, ...epochField(epoch), phase: 1 };
}

/** Requeues a job that was selected but not started. */
function requeueJob({ job }: Member): Partial<Member> {
  return job === 0 ? {} : { job: 0, upNext: job };
}

export function currentJob(member: Member): Outgoing {
  return createReply(member, { current_job: member.done });
}

// Phase 2: the member finishes its jobs up to the cut under the old list, then installs the new
// one.

export function isCut(_member: Member, { phase }: MasterSync): boolean {
  return phase === 2;
}

export function handleCut(member: Member, { name, epoch = 0, data }: MasterSync): Partial<Member> {
  const { sync_to: syncTo = 0, members: next = [] } = data;
  return { ...requeueJob(member), master: name, ...epochField(epoch), phase: 2, syncTo, next };
}

/** True for the `work` timer, which models work on a job. */
export function isOwnWork(_member: Payload, { type }: { readonly type: string }): boolean {
  return type === 'work';
}

/**
 * True for a SYNC 2 that leaves the member with unfinished jobs up to the cut. Evaluated before the
 * message is handled.
 */
export function mustCatchUp(member: Member, message: MasterSync): boolean {
  return isCut(member, message) && isBehind({ ...member, ...handleCut(member, message) });
}

export function isBehind({ upNext, syncTo }: Pick<Member, 'upNext' | 'syncTo'>): boolean {
  return upNext !== 0 && upNext <= syncTo;
}

/**
 * Installs the new list. Jobs beyond the cut that the member ran under the old list are not run
 * again.
 */
export function install(member: Member): Partial<Member> {
  const { members, next, done, syncTo } = member;
  if (next === null) return {};
  const installed = { members: next, next: null, ran: { members, upTo: done } };
  return { ...installed, upNext: findNextOwnJob({ ...member, ...installed }, syncTo) };
}

export function ack(member: Member): Outgoing {
  return createReply(member, { ack: 'ok' });
}

// Phase 3: the member resumes if it is in the list.

export function handleRelease(member: Member, { name, epoch = 0 }: MasterSync): Partial<Member> {
  return { ...requeueJob(member), master: name, ...epochField(epoch), phase: 3 };
}

export function resume(): Partial<Member> {
  return { phase: 0 };
}

// Facts.

/**
 * Reports that the member works under its list, which it holds in shared mode. Two lists in use
 * amount to two rings.
 */
export function works(member: Member): Fact {
  return { fact: 'holds', ...getListResource(member) };
}

/** Reports that the member stops working, after its last job or when it is told to stop. */
export function stops(member: Member): Fact {
  return { fact: 'releases', ...getListResource(member) };
}

export function believesStopped(): Fact {
  return { fact: 'believes', about: 'the ring', value: RING_STOPPED };
}

export function isSynchronised({ syncTo }: Member): Fact {
  return { fact: 'believes', about: 'sync_to', value: syncTo };
}

/**
 * Reports that the member accepts its list as the ring's, whether or not the member is in that
 * list.
 */
export function believesRunning({ members }: Member): readonly Fact[] {
  return [
    { fact: 'believes', about: 'members', value: members },
    { fact: 'believes', about: 'the ring', value: 'is at work' },
  ];
}

function getListResource({ members }: Member) {
  return { resource: members.join(' '), mode: 'shared' } as const;
}

function createReply(
  { self, master, epoch = 0, phase }: Member,
  data: MemberSync['data'],
): Outgoing {
  const payload = { name: self, phase, data, ...epochField(epoch) };
  return { to: address(master, 'master'), type: 'SYNC', payload };
}
