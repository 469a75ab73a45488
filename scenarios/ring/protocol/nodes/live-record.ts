/**
 * The record of a live ring. Clients submit jobs to it and change the wanted list in it, so a
 * request survives the crash of a Master. Its size is bounded, however long the ring runs.
 */
import { count } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { StateMachine } from '../../../raft/protocol/index.ts';
import { hasResult, listJobs, ringRecord } from './record.ts';
import type { RecordCommand, RecordOptions, RingRecord } from './record.ts';

type ListChange = { readonly op: 'add' | 'remove'; readonly member: NodeId };

export type ClientCommand =
  | ListChange
  | { readonly op: 'submit'; readonly count: number }
  /** A client polls for the results of its jobs. */
  | { readonly op: 'results'; readonly jobs: readonly number[] };

export type ClientResponse = {
  /** The reason why the command changed nothing. */
  readonly refusal?: string;
  /** The numbers of the submitted jobs. */
  readonly jobs?: readonly number[];
  readonly wanted?: readonly NodeId[];
  /** `by` is '' if the record no longer knows who ran the job. */
  readonly results?: readonly { readonly job: number; readonly by: NodeId }[];
};

/** The record accepts this many jobs without a result. */
export const MAX_UNFINISHED = 24;
/** It knows who ran each of this many latest jobs. */
const MAX_ANSWERS = 2 * MAX_UNFINISHED;

export function liveRecord(options: RecordOptions): StateMachine {
  const machine = ringRecord(options);
  return {
    initial: machine.initial,
    apply(state, input) {
      const record = state as RingRecord;
      const command = input as ClientCommand | Exclude<RecordCommand, { readonly op: 'submit' }>;
      switch (command.op) {
        case 'submit':
          return submit(record, command.count);
        case 'results':
          return [record, { results: listResults(record, command.jobs) }];
        case 'add':
        case 'remove':
          return changeList(record, command);
        case 'begin':
          // A client may have changed the wanted list since the Master read it.
          return machine.apply(record, { ...command, wanted: record.wanted });
        default:
          return machine.apply(record, input);
      }
    },
  };
}

/** Returns the reason why a change of the wanted list makes no sense, or null. */
export function findRefusal(wanted: readonly NodeId[], { op, member }: ListChange): string | null {
  if (op === 'add') return wanted.includes(member) ? `${member} is already a member.` : null;
  if (!wanted.includes(member)) return `${member} is not a member.`;
  return wanted.length === 1 ? `${member} is the last member. Add another first.` : null;
}

/** Returns the list unchanged if the record would refuse the change. */
export function applyChange(wanted: readonly NodeId[], change: ListChange): readonly NodeId[] {
  if (findRefusal(wanted, change) !== null) return wanted;
  const { op, member } = change;
  return op === 'add' ? [...wanted, member].sort() : wanted.filter((name) => name !== member);
}

type Applied = readonly [RingRecord, ClientResponse];

function changeList(record: RingRecord, change: ListChange): Applied {
  const refusal = findRefusal(record.wanted, change);
  if (refusal !== null) return [record, { refusal }];
  const wanted = applyChange(record.wanted, change);
  return [{ ...record, wanted }, { wanted }];
}

function submit(record: RingRecord, added: number): Applied {
  const unfinished = record.jobs - record.done + record.missing.length;
  if (unfinished + added > MAX_UNFINISHED) {
    const limit = `The ring accepts at most ${MAX_UNFINISHED}.`;
    return [record, { refusal: `${count(unfinished, 'job')} have no result yet. ${limit}` }];
  }
  const last = record.jobs + added;
  const known = listJobs(Math.max(1, last - MAX_ANSWERS + 1), last);
  const answers = Object.fromEntries(known.map((job) => [job, record.answers[job] ?? '']));
  return [{ ...record, jobs: last, answers }, { jobs: listJobs(record.jobs + 1, last) }];
}

function listResults(record: RingRecord, jobs: readonly number[]) {
  const done = jobs.filter((job) => hasResult(record, job));
  return done.map((job) => ({ job, by: record.answers[job] ?? '' }));
}
