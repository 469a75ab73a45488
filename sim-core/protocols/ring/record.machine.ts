/**
 * Single-server record of decisions and results, held in memory on the Master's node or on a
 * separate node. Clients treat it as a Raft server that is always the leader, and it stores what
 * Raft would replicate (`record.ts`). Members of the original ring send their results as RESULT,
 * without retries.
 */
import type { Json } from '../../base/json.ts';
import { call, defineMachine, fact, reply, update, when } from '../../kernel/machine.ts';
import type { PartCall, ReplyEffect } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { ClientRequest, StateMachine } from '../raft/index.ts';
import { jobName, type Delivered, type JobResult } from './messages.ts';
import {
  recordRunner,
  type RecordCommand,
  type ReportResponse,
  type RingRecord,
} from './record.ts';

export type RecordState = {
  readonly state: Json;
  /** The last command and its response, by client. */
  readonly sessions: { readonly [client: string]: Session };
  /** Number of jobs and results recorded so far. */
  readonly entries: number;
};

type Session = { readonly sequenceNum: number; readonly response: Json };

type Request = Delivered<ClientRequest> & { readonly request: string };

const { createMachine } = defineMachine<RecordState, Request | Delivered<JobResult>>()();

export interface RecordSettings {
  /** True if requests with the same key are deduplicated. */
  readonly keys: boolean;
  /** True if the record notifies the Master on the same node of new jobs. */
  readonly announces: boolean;
}

export function createRecordMachine(machine: StateMachine, { keys, announces }: RecordSettings) {
  const apply = ({ state }: RecordState, { command }: Request) => machine.apply(state, command);

  function isDuplicate(
    { sessions: known }: RecordState,
    { clientId, sequenceNum }: Request,
  ): boolean {
    return keys && sequenceNum <= (known[clientId]?.sequenceNum ?? 0);
  }

  function applyAndCache(record: RecordState, request: Request): Partial<RecordState> {
    const { clientId, sequenceNum } = request;
    const [state, response] = apply(record, request);
    const known = { ...record.sessions, [clientId]: { sequenceNum, response } };
    return { state, sessions: known, entries: record.entries + recorded(record, request).length };
  }

  function recorded(record: RecordState, request: Request): readonly Fact[] {
    const command = request.command as RecordCommand;
    if (command.op === 'submit') return [submissionFact(record, request)];
    if (command.op !== 'done') return [];
    const { outcome } = apply(record, request)[1] as ReportResponse;
    return outcome === 'recorded' ? [committed(record, command.job, command.member)] : [];
  }

  return createMachine({
    id: 'record',
    context: { state: machine.initial, sessions: {}, entries: 0 },
    on: {
      RESULT: { actions: [fact(resultFact), update(recordResult)] },
      ClientRequest: [
        { guard: when(isDuplicate), actions: reply(replyFromSession) },
        {
          actions: [
            fact(recorded),
            update(applyAndCache),
            reply(replyFromSession),
            ...(announces ? [call(notifyMaster)] : []),
          ],
        },
      ],
    },
  });
}

/** Counts a result. If a client submitted the job, also stores which member ran it. */
function recordResult({ entries, state }: RecordState, { job, from }: Delivered<JobResult>) {
  return { entries: entries + 1, state: recordRunner(state as RingRecord, job, from) };
}

function resultFact(record: RecordState, { job, from }: Delivered<JobResult>): Fact {
  return committed(record, job, from);
}

function committed({ entries }: RecordState, job: number, member: string): Fact {
  const version = entries + 1;
  return { fact: 'committed', store: 'results', key: jobName(job), version, value: member };
}

/** Reports which request submitted the job with the next number. */
function submissionFact({ state, entries }: RecordState, { request }: Request): Fact {
  const key = jobName((state as RingRecord).jobs + 1);
  return { fact: 'committed', store: 'jobs', key, version: entries + 1, value: request };
}

function notifyMaster({ state }: RecordState, { command }: Request): readonly PartCall[] {
  const { jobs } = state as RingRecord;
  const isNew = (command as RecordCommand).op === 'submit';
  return isNew ? [{ part: 'master', type: 'submitted', payload: { jobs } }] : [];
}

function replyFromSession({ sessions }: RecordState, { clientId }: Request): ReplyEffect {
  const response = sessions[clientId]?.response ?? null;
  return { type: 'ClientReply', payload: { status: 'OK', response, leaderHint: null } };
}
