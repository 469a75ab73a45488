/**
 * The record of a repaired ring: a state machine that Raft can replicate. It stores the Masters'
 * decisions and which jobs have a result. A Master acts on a decision only after it is recorded, so
 * another Master can take over. The record rejects a Master that has been replaced.
 *
 *           begin              cut               release
 *     3 -----------> 1 -----------------> 2 -----------------> 3
 *     released       begun    sync_to     cut                  released: the new list is in force
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { StateMachine } from '../../../raft/protocol/index.ts';
import type { Clock } from './clock.ts';

export type RingRecord = {
  /** The round number, which each `begin` increments. */
  readonly epoch: number;
  /** The last decision: 1 for begin, 2 for cut, 3 for release. */
  readonly phase: 1 | 2 | 3;
  /** The cut of this round, valid from phase 2. */
  readonly sync_to: number;
  /** The new list, which is current from phase 3. */
  readonly members: readonly NodeId[];
  /** The current list, and the round that released it. */
  readonly of: readonly NodeId[];
  readonly since: number;
  /** The member list that the operator wants. */
  readonly wanted: readonly NodeId[];
  /** Participants of this round, including leaving members. All others are dropped. */
  readonly taking: readonly NodeId[];
  /** The acting Master, its term, and the number of leadership checks. */
  readonly master: NodeId;
  readonly term: number;
  readonly beat: number;
  /** The highest job number. */
  readonly jobs: number;
  /** By submitted job: the member that ran it, or '' until the job has a result. */
  readonly answers: { readonly [job: string]: NodeId };
  /** The exact set of jobs with a result: all jobs up to `done`, except those in `missing`. */
  readonly done: number;
  readonly missing: readonly number[];
};

export type RecordCommand =
  /** The Master checks that it is still the Master. */
  | { readonly op: 'check'; readonly master: NodeId }
  /**
   * A standby asks to take over. `beat` is the Master's last leadership check that the standby
   * knows of.
   */
  | { readonly op: 'take over'; readonly master: NodeId; readonly beat: number }
  | {
      readonly op: 'begin';
      readonly master: NodeId;
      readonly members: readonly NodeId[];
      readonly wanted: readonly NodeId[];
      readonly taking: readonly NodeId[];
    }
  | {
      readonly op: 'cut';
      readonly master: NodeId;
      readonly epoch: number;
      readonly sync_to: number;
    }
  | { readonly op: 'release'; readonly master: NodeId; readonly epoch: number }
  /** A member has run a job under the list that round `since` released. */
  | { readonly op: 'done'; readonly member: NodeId; readonly since: number; readonly job: number }
  /** A client submits a job or polls for its result. */
  | { readonly op: 'submit' }
  | { readonly op: 'result'; readonly job: number };

/** Response to a Master's command: whether it was accepted, and the resulting record. */
export type DecisionResponse = { readonly accepted: boolean; readonly record: RingRecord };

/** `known` means that the job already has a result, so this one is not recorded. */
export type ReportResponse = { readonly outcome: 'recorded' | 'known' | 'refused' };

/** Response to a client that polls for a result. */
export type JobStatus = { readonly status: 'waiting' | 'done'; readonly by?: NodeId };

export interface RecordOptions {
  readonly clock: Clock;
  /** The initial member list and Master. */
  readonly members: readonly NodeId[];
  readonly master: NodeId;
  /** True if duplicate results and results of dropped members are rejected. Defaults to true. */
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
    missing: [],
  };
  return {
    initial,
    apply(state, input) {
      const record = state as RingRecord;
      const command = input as RecordCommand;
      if (command.op === 'submit') {
        const job = record.jobs + 1;
        return [{ ...record, jobs: job, answers: { ...record.answers, [job]: '' } }, { job }];
      }
      if (command.op === 'result') return [state, getJobStatus(record, command.job)];
      if (command.op === 'done') return report(record, command, refuses);
      const decided = decide(record, command);
      return [decided ?? record, { accepted: decided !== null, record: decided ?? record }];
    },
  };
}

/** Rule 5: returns the jobs up to the cut that have no result. The new list reassigns them. */
export function findUnfinishedJobs({ done, missing, sync_to }: RingRecord): readonly number[] {
  return [...missing.filter((job) => job <= sync_to), ...listJobs(done + 1, sync_to)];
}

// Decisions.

type MasterCommand = Extract<RecordCommand, { readonly master: NodeId }>;

/** Returns the record after a Master's command, or null if the record rejects the command. */
function decide(record: RingRecord, command: MasterCommand): RingRecord | null {
  if (command.op === 'take over')
    return command.beat < record.beat ? null : takeOver(record, command.master);
  if (command.master !== record.master) return null;
  switch (command.op) {
    case 'check':
      return { ...record, beat: record.beat + 1 };
    case 'begin':
      return begin(record, command);
    case 'cut':
      return isNext(record, command.epoch, 2) ? cut(record, command) : null;
    case 'release':
      return isNext(record, command.epoch, 3) ? release(record) : null;
    default:
      return null;
  }
}

function takeOver(record: RingRecord, master: NodeId): RingRecord {
  return { ...record, master, term: record.term + 1 };
}

type CommandOf<Op extends RecordCommand['op']> = Extract<RecordCommand, { readonly op: Op }>;

function begin(record: RingRecord, { members, wanted, taking }: CommandOf<'begin'>): RingRecord {
  return { ...record, epoch: record.epoch + 1, phase: 1, members, wanted, taking };
}

function isNext({ epoch, phase }: RingRecord, of: number, next: number): boolean {
  return epoch === of && phase === next - 1;
}

/** The cut covers every recorded result, including those of members that did not reply. */
function cut(record: RingRecord, { sync_to }: CommandOf<'cut'>): RingRecord {
  return { ...record, phase: 2, sync_to: Math.max(sync_to, record.done) };
}

/** Makes the new list current. From now on, results under the old list are rejected. */
function release(record: RingRecord): RingRecord {
  return { ...record, phase: 3, of: record.members, since: record.epoch };
}

// Results.

function report(
  record: RingRecord,
  { member, since, job }: CommandOf<'done'>,
  refuses: boolean,
): readonly [RingRecord, ReportResponse] {
  const takesPart = (record.phase === 3 ? record.of : record.taking).includes(member);
  const isDropped = since !== record.since || !takesPart;
  if (refuses && isDropped) return [record, { outcome: 'refused' }];
  if (refuses && hasResult(record, job)) return [record, { outcome: 'known' }];
  const next = recordRunner(record, job, member);
  return [isDropped ? next : addResult(next, job), { outcome: 'recorded' }];
}

function getJobStatus({ answers }: RingRecord, job: number): JobStatus {
  const by = answers[job] ?? '';
  return by === '' ? { status: 'waiting' } : { status: 'done', by };
}

/** Records which member ran a submitted job, unless the job already has a result. */
export function recordRunner(record: RingRecord, job: number, member: NodeId): RingRecord {
  const { answers } = record;
  return answers[job] === '' ? { ...record, answers: { ...answers, [job]: member } } : record;
}

function addResult(record: RingRecord, job: number): RingRecord {
  const { done, missing } = record;
  if (job <= done) return { ...record, missing: missing.filter((other) => other !== job) };
  return { ...record, done: job, missing: [...missing, ...listJobs(done + 1, job - 1)] };
}

export function hasResult({ done, missing }: RingRecord, job: number): boolean {
  return job <= done && !missing.includes(job);
}

export function listJobs(first: number, last: number): readonly number[] {
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, n) => first + n);
}
