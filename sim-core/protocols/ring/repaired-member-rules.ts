/**
 * What a member of a repaired ring does. It comes from job to job as each member does
 * (`member-rules.ts`); here are the rules that make faults harmless, by the numbers that
 * `repaired.ts` gives them.
 */
import { address } from '../../base/names.ts';
import type { KeyedTimer, Outgoing, PartCall } from '../../kernel/effects.ts';
import type { PartInput } from '../../kernel/part.ts';
import { ownerOf } from './clock.ts';
import { initialMember, learnOf, ownAfter, type Member, type MemberStart } from './member-rules.ts';
import type { Answered, NumberedAnswer, NumberedSync } from './messages.ts';
import type { RecordCommand, Reported } from './record.ts';

export type RepairedMember = Member & {
  /** The round that it heeded last, and up to which phase. */
  readonly epoch: number;
  readonly heeded: 0 | 1 | 2 | 3;
  /** The round that released the list by which it works; `NO_LIST` if it has none. */
  readonly since: number;
  /** Jobs of dropped members that are its own now, before all others. */
  readonly again: readonly number[];
  /** Results that are not known to be on record. */
  readonly unconfirmed: number;
  /** Answers to health checks: how many it gave, the last that the Master heard, the last that is
   * too old to count. */
  readonly said: number;
  readonly confirmed: number;
  readonly expired: number;
};

const NO_LIST = -1;

/** More than a member answers in one life. */
const MANY = 1_000_000;

type Sync = NumberedSync;

export function initialRepaired(
  { self, lives = 0 }: PartInput,
  start: MemberStart,
): RepairedMember {
  const isBack = lives > 0;
  const isNew = isBack || !start.members.includes(self.node);
  const member = initialMember(self.node, isNew ? { ...start, members: [] } : start);
  // Answers of a later life have higher numbers.
  const said = lives * MANY;
  const answers = { said, confirmed: said, expired: said - 1 };
  const since = isNew ? NO_LIST : 0;
  return {
    ...member,
    epoch: 0,
    heeded: isBack ? 0 : 3,
    since,
    again: [],
    unconfirmed: 0,
    ...answers,
  };
}

// From job to job.

export function hasWork({ again, upNext }: RepairedMember): boolean {
  return again.length > 0 || upNext !== 0;
}

/** What others have left comes first. */
export function takeUp(member: RepairedMember): Partial<RepairedMember> {
  const [first, ...again] = member.again;
  if (first !== undefined) return { job: first, again };
  const { upNext } = member;
  return { job: upNext, upNext: ownAfter(member, upNext) };
}

/** A job that it has taken up and not begun. At work, what lies before the cut is of others. */
export function putBack({ job, again, phase, syncTo }: RepairedMember): Partial<RepairedMember> {
  if (job === 0) return {};
  return phase === 0 && job <= syncTo
    ? { job: 0, again: [job, ...again] }
    : { job: 0, upNext: job };
}

/** Its result goes on record by the list that it was run by. */
export function report({ self, since, job }: RepairedMember): PartCall {
  const command: RecordCommand = { op: 'done', member: self, since, job };
  return { part: 'client', type: 'command', payload: { command } };
}

export function finish({ job, unconfirmed }: RepairedMember): Partial<RepairedMember> {
  return { job: 0, done: job, unconfirmed: unconfirmed + 1 };
}

type Report = Answered<Extract<RecordCommand, { readonly op: 'done' }>, Reported>;

/** It waits for the record only, and has another job. */
export function mayGoOn(member: RepairedMember): boolean {
  return isLast(member) && hasWork(member);
}

export function mayCatchUpOn(member: RepairedMember): boolean {
  return isLast(member) && isBehind(member);
}

/** Of the results that are not on record. One may be older than the job in hand. */
export function isLast({ job, unconfirmed }: RepairedMember): boolean {
  return job === 0 && unconfirmed === 1;
}

export function confirm({ unconfirmed }: RepairedMember): Partial<RepairedMember> {
  return { unconfirmed: unconfirmed - 1 };
}

/** Rule 6. An old result says nothing of a newer list. */
export function isDropped({ since }: RepairedMember, { command, response }: Report): boolean {
  return response.outcome === 'refused' && command.since === since;
}

/** Rule 6: it stops, and comes back as a newcomer. */
export function forget(member: RepairedMember): Partial<RepairedMember> {
  const nothing = { members: [], next: null, job: 0, upNext: 0, done: 0, again: [] };
  return { ...confirm(member), ...nothing, since: NO_LIST, ran: { members: [], upTo: 0 } };
}

// Rule 1: it compares (epoch, phase), and heeds what comes next.

export function begins({ epoch }: RepairedMember, message: Sync): boolean {
  return message.phase === 1 && epoch < message.epoch;
}

export function synchronises(member: RepairedMember, message: Sync): boolean {
  return isNext(member, message, 2);
}

export function releases(member: RepairedMember, message: Sync): boolean {
  return isNext(member, message, 3);
}

function isNext({ epoch, heeded }: RepairedMember, message: Sync, phase: 2 | 3): boolean {
  return message.phase === phase && message.epoch === epoch && heeded === phase - 1;
}

/** It has heeded that already. */
export function isRepeated({ epoch, heeded }: RepairedMember, message: Sync): boolean {
  return message.phase !== 0 && message.epoch === epoch && message.phase === heeded;
}

/** Another Master may have taken over: it answers the one that asks. */
export function turnTo(_member: RepairedMember, { name }: Sync): Partial<RepairedMember> {
  return { master: name };
}

export function isReleasedAgain(member: RepairedMember, message: Sync): boolean {
  return message.phase === 3 && isRepeated(member, message);
}

/** It may have missed that the round before was released: then it has that list aside. */
export function heedStop(member: RepairedMember, message: Sync): Partial<RepairedMember> {
  const { name, epoch, data } = message;
  const heeding = { master: name, epoch, heeded: 1, phase: 1 } as const;
  const stopped = { ...member, ...putBack(member), again: [] };
  if (data.since === member.since) return { ...stopped, ...heeding, next: null };
  if (data.since === member.epoch && member.heeded === 2)
    return { ...install(stopped), ...heeding };
  return { ...withoutList(stopped), ...heeding };
}

/** It was dropped, and does not know. What it has run it need not run again. */
function withoutList(member: RepairedMember): Partial<RepairedMember> {
  const { members, done } = member;
  const ran = members.length === 0 ? member.ran : { members, upTo: done };
  return { ...member, members: [], next: null, upNext: 0, since: NO_LIST, ran };
}

/** Rule 2: the new list is kept aside until SYNC 3. */
export function heedCut(_member: RepairedMember, { name, data }: Sync): Partial<RepairedMember> {
  const { sync_to: syncTo = 0, members: next = [] } = data;
  return { master: name, heeded: 2, phase: 2, syncTo, next };
}

export function isBehind({ phase, upNext, syncTo }: RepairedMember): boolean {
  return phase === 2 && upNext !== 0 && upNext <= syncTo;
}

export function isCaughtUp({ phase }: RepairedMember): boolean {
  return phase === 2;
}

/** What it has run is safe even if it dies now. */
export function isOnRecord({ unconfirmed }: RepairedMember): boolean {
  return unconfirmed === 0;
}

/** Rule 5: jobs that a dropped member has left are shared out by the new list. */
export function heedRelease(member: RepairedMember, message: Sync): Partial<RepairedMember> {
  const { self, clock } = member;
  const { name, data } = message;
  const installed = { ...member, ...install(member) };
  const again = (data.again ?? []).filter((job) => ownerOf(job, installed.members, clock) === self);
  return { ...installed, master: name, heeded: 3, phase: 0, again };
}

function install(member: RepairedMember): Partial<RepairedMember> {
  const { self, epoch, members, next, syncTo, done, ran } = member;
  if (next === null) return member;
  const isIn = next.includes(self);
  const installed = {
    ...member,
    members: isIn ? next : [],
    next: null,
    since: isIn ? epoch : NO_LIST,
    ran: members.length === 0 ? ran : { members, upTo: done },
  };
  return { ...installed, upNext: ownAfter(installed, syncTo) };
}

// Rule 7: the lease.

export function isCheck(_member: RepairedMember, { phase }: Sync): boolean {
  return phase === 0;
}

export function renewsLease(member: RepairedMember, message: Sync): boolean {
  return isCheck(member, message) && !isTooOld({ ...member, ...heedCheck(member, message) });
}

/** The Master tells the last answer that it has heard. */
export function heedCheck(
  member: RepairedMember,
  { name, epoch, data }: Sync,
): Partial<RepairedMember> {
  const { heard = 0, jobs = 0 } = data;
  const { confirmed } = member;
  const isOfThisRound = epoch === member.epoch;
  return {
    master: name,
    ...learnOf(member, jobs),
    ...(isOfThisRound && confirmed < heard ? { confirmed: heard } : {}),
  };
}

/** Every answer has a number, and with it a new lease, if the Master hears of it in time. */
export function speak({ said }: RepairedMember): Partial<RepairedMember> {
  return { said: said + 1 };
}

export function leaseTimer({ said }: RepairedMember): KeyedTimer {
  return { name: 'lease', key: String(said) };
}

interface LeaseEnds {
  readonly type: 'lease';
  readonly key: string;
}

export function expire({ expired }: RepairedMember, { key }: LeaseEnds): Partial<RepairedMember> {
  return { expired: Math.max(expired, Number(key)) };
}

/** The Master has heard of no later answer than this. */
export function endsLease({ confirmed }: RepairedMember, { key }: LeaseEnds): boolean {
  return confirmed <= Number(key);
}

/** Its lease is over: what the Master last heard from it is too old. */
export function isTooOld({ confirmed, expired }: RepairedMember): boolean {
  return confirmed <= expired;
}

// What it says.

export function answerCheck(member: RepairedMember): Outgoing {
  return answer(member, 0, {});
}

export function currentJob(member: RepairedMember): Outgoing {
  return answer(member, 1, { current_job: isFresh(member) ? 0 : member.done });
}

export function ack(member: RepairedMember): Outgoing {
  return answer(member, member.heeded, { ack: 'ok' });
}

function isFresh({ since, next }: RepairedMember): boolean {
  return since === NO_LIST && next === null;
}

function answer(
  member: RepairedMember,
  phase: NumberedAnswer['phase'],
  data: NumberedAnswer['data'],
): Outgoing {
  const { self: name, master, epoch, said } = member;
  const payload = { name, phase, data, epoch, said, fresh: isFresh(member) };
  return { to: address(master, 'master'), type: 'SYNC', payload };
}
