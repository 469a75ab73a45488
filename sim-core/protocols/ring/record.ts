/**
 * The record of a repaired ring, as a state machine that Raft can replicate: the decisions of its
 * Masters, and which jobs have a result. A Master acts on a decision once it is in here, so another
 * can take over; and it is refused if another has.
 *
 *           begin              cut               release
 *     3 -----------> 1 -----------------> 2 -----------------> 3
 *     released       begun    sync_to,    cut                  released: the new list is in force
 *                             again
 */
import type { NodeId } from '../../base/names.ts';
import type { StateMachine } from '../raft/index.ts';
import { hoursOf, nextIn, ownerOf, type Clock } from './clock.ts';

export type RingRecord = {
  /** The number of this round: each `begin` has a higher one. */
  readonly epoch: number;
  /** What was decided last: 1 begun, 2 cut, 3 released. */
  readonly phase: 1 | 2 | 3;
  /** The cut of this round, from phase 2 on. */
  readonly sync_to: number;
  /** The new list; the one in force from phase 3 on. */
  readonly members: readonly NodeId[];
  /** The list in force, and the round that released it. */
  readonly of: readonly NodeId[];
  readonly since: number;
  /** What the operator wants the ring to be. */
  readonly wanted: readonly NodeId[];
  /** Who takes part in this round, leavers among them: all others are dropped. */
  readonly taking: readonly NodeId[];
  /** Who acts as Master, the how many-th to do so, and how often it has asked whether it does. */
  readonly master: NodeId;
  readonly term: number;
  readonly beat: number;
  /** The last job that there is. */
  readonly jobs: number;
  /** Of those that clients have handed in: who ran them, '' as long as there is no result. */
  readonly answers: { readonly [job: string]: NodeId };
  /** Up to this job all have a result, but for those in `again`. */
  readonly done: number;
  readonly again: readonly number[];
  /** Beyond it: each member's last result. It runs its jobs in order. */
  readonly results: { readonly [member: NodeId]: number };
};

export type RecordCommand =
  /** The Master asks whether it still is. */
  | { readonly op: 'check'; readonly master: NodeId }
  /** A deputy has heard no more than this many checks. */
  | { readonly op: 'take over'; readonly master: NodeId; readonly beat: number }
  | {
      readonly op: 'begin';
      readonly master: NodeId;
      readonly members: readonly NodeId[];
      readonly wanted: readonly NodeId[];
      readonly taking: readonly NodeId[];
    }
  /** `present`: members of the list in force that still have it, and so their part of the jobs. */
  | {
      readonly op: 'cut';
      readonly epoch: number;
      readonly sync_to: number;
      readonly present: readonly NodeId[];
    }
  | { readonly op: 'release'; readonly epoch: number }
  /** A member has run a job, by the list that this round released. */
  | { readonly op: 'done'; readonly member: NodeId; readonly since: number; readonly job: number }
  /** A client hands in a job, or wants to know whether it has a result. */
  | { readonly op: 'submit' }
  | { readonly op: 'result'; readonly job: number };

/** To a Master's command: whether it was accepted, and the record from then on. */
export type Decided = { readonly accepted: boolean; readonly record: RingRecord };

/** `known`: the job has a result, so this one is not recorded. */
export type Reported = { readonly outcome: 'recorded' | 'known' | 'refused' };

/** To a client that asks for a result. */
export type Stored = { readonly status: 'waiting' | 'done'; readonly by?: NodeId };

export interface RecordOptions {
  readonly clock: Clock;
  /** In force at the start, and who acts as Master then. */
  readonly members: readonly NodeId[];
  readonly master: NodeId;
  /** Results of dropped members are refused, and none is recorded twice. Usual: true. */
  readonly refuses?: boolean;
}

export function ringRecord({
  clock,
  members,
  master,
  refuses = true,
}: RecordOptions): StateMachine {
  const initial: RingRecord = {
    epoch: 0,
    phase: 3,
    sync_to: 0,
    members,
    of: members,
    since: 0,
    wanted: members,
    taking: members,
    master,
    term: 1,
    beat: 1,
    jobs: clock.jobs,
    answers: {},
    done: 0,
    again: [],
    results: {},
  };

  function decide(record: RingRecord, command: RecordCommand): RingRecord | null {
    switch (command.op) {
      case 'check':
        return command.master === record.master ? { ...record, beat: record.beat + 1 } : null;
      case 'take over':
        return command.beat < record.beat ? null : takeOver(record, command.master);
      case 'begin':
        return command.master === record.master ? begin(record, command) : null;
      case 'cut':
        return isNext(record, command.epoch, 2) ? cut(record, command, clock) : null;
      case 'release':
        return isNext(record, command.epoch, 3) ? release(record) : null;
      default:
        return null;
    }
  }

  return {
    initial,
    apply(state, given) {
      const record = state as RingRecord;
      const command = given as RecordCommand;
      if (command.op === 'submit') {
        const job = record.jobs + 1;
        return [{ ...record, jobs: job, answers: { ...record.answers, [job]: '' } }, { job }];
      }
      if (command.op === 'result') return [state, stored(record, command.job)];
      if (command.op === 'done') return report(record, command, refuses, clock);
      const decided = decide(record, command);
      return [decided ?? record, { accepted: decided !== null, record: decided ?? record }];
    },
  };
}

// Decisions.

function takeOver(record: RingRecord, master: NodeId): RingRecord {
  return { ...record, master, term: record.term + 1 };
}

type Of<Op extends RecordCommand['op']> = Extract<RecordCommand, { readonly op: Op }>;

/** What a round that was given up had to be run again is counted anew at the next cut. */
function begin(record: RingRecord, { members, wanted, taking }: Of<'begin'>): RingRecord {
  const again = record.again.filter((job) => job <= record.done);
  return { ...record, epoch: record.epoch + 1, phase: 1, members, wanted, taking, again };
}

function isNext({ epoch, phase }: RingRecord, of: number, next: number): boolean {
  return epoch === of && phase === next - 1;
}

/** Rule 5: results on record count, and what dropped members have left goes out again. */
function cut(record: RingRecord, { sync_to, present }: Of<'cut'>, clock: Clock): RingRecord {
  const { done, results, of } = record;
  const last = Math.max(sync_to, done, ...Object.values(results));
  const left = of
    .filter((member) => !present.includes(member))
    .flatMap((member) => leftBy(record, member, { ...clock, jobs: last }));
  const again = [...new Set([...record.again, ...left])].sort((a, b) => a - b);
  return { ...record, phase: 2, sync_to: last, again };
}

/** A member's own jobs up to the cut that have no result. */
function leftBy({ of, done, results }: RingRecord, member: NodeId, clock: Clock): number[] {
  const hours = hoursOf(member, of, clock);
  const jobs: number[] = [];
  let job = nextIn(hours, Math.max(done, results[member] ?? 0), clock);
  for (; job !== 0; job = nextIn(hours, job, clock)) jobs.push(job);
  return jobs;
}

/** All that take part have finished their part, and their results are here. */
function release(record: RingRecord): RingRecord {
  const { epoch, members, sync_to } = record;
  return { ...record, phase: 3, of: members, since: epoch, done: sync_to, results: {} };
}

// Results.

function report(
  record: RingRecord,
  { member, since, job }: Of<'done'>,
  refuses: boolean,
  clock: Clock,
): readonly [RingRecord, Reported] {
  const takesPart = (record.phase === 3 ? record.of : record.taking).includes(member);
  const isDropped = since !== record.since || !takesPart;
  if (refuses && isDropped) return [record, { outcome: 'refused' }];
  if (refuses && hasResult(record, job, clock)) return [record, { outcome: 'known' }];
  const next = answered(record, job, member);
  return [isDropped ? next : add(next, member, job), { outcome: 'recorded' }];
}

function stored({ answers }: RingRecord, job: number): Stored {
  const by = answers[job] ?? '';
  return by === '' ? { status: 'waiting' } : { status: 'done', by };
}

/** Its first result is that of a job. */
export function answered(record: RingRecord, job: number, member: NodeId): RingRecord {
  const { answers } = record;
  return answers[job] === '' ? { ...record, answers: { ...answers, [job]: member } } : record;
}

function add(record: RingRecord, member: NodeId, job: number): RingRecord {
  const { again, results } = record;
  if (again.includes(job)) return { ...record, again: again.filter((one) => one !== job) };
  return { ...record, results: { ...results, [member]: Math.max(job, results[member] ?? 0) } };
}

function hasResult({ done, again, results, of }: RingRecord, job: number, clock: Clock): boolean {
  if (again.includes(job)) return false;
  return job <= Math.max(done, results[ownerOf(job, of, clock) ?? ''] ?? 0);
}
