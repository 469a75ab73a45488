/**
 * Single-server record of decisions and results: in the Master's memory in the original ring, and
 * on a separate node's disk in the repaired ring. Clients treat it as a Raft server that is always
 * the leader, and it stores what Raft would replicate (`record.ts`). Members of the original ring
 * send their results as RESULT, without retries.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import {
  call,
  defineMachine,
  fact,
  persist,
  reply,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartCall, ReplyEffect } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type { ClientRequest, StateMachine } from '../../../raft/protocol/index.ts';
import type { ClientCommand, ClientResponse } from './live-record.ts';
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
  /** False exempts the submissions of jobs from that. */
  readonly jobKeys?: boolean;
  /** True if the record notifies the Master on the same node of new jobs. */
  readonly announces: boolean;
  /** Rule 10: true if the record writes each command to disk before it replies. */
  readonly isDurable?: boolean;
}

export function createRecordMachine(machine: StateMachine, settings: RecordSettings) {
  const { keys, jobKeys = true, announces, isDurable = false } = settings;

  function isDuplicate(
    { sessions: known }: RecordState,
    { clientId, sequenceNum, command }: Request,
  ): boolean {
    if (!jobKeys && (command as RecordCommand).op === 'submit') return false;
    return keys && sequenceNum <= (known[clientId]?.sequenceNum ?? 0);
  }

  function applyAndCache(record: RecordState, request: Request): Partial<RecordState> {
    const { clientId, sequenceNum } = request;
    const [state, response] = machine.apply(record.state, request.command);
    const known = { ...record.sessions, [clientId]: { sequenceNum, response } };
    const entries = record.entries + (addsEntry(request, response) ? 1 : 0);
    return { state, sessions: known, entries };
  }

  return createMachine({
    id: 'record',
    context: ({ input }: { input: PartInput }) => ({
      state: machine.initial,
      sessions: {},
      entries: 0,
      ...input.restored,
    }),
    on: {
      RESULT: { actions: [update(recordResult), fact(resultFact)] },
      ClientRequest: [
        { guard: when(isDuplicate), actions: reply(replyFromSession) },
        {
          actions: [
            update(applyAndCache),
            ...(isDurable ? [persist()] : []),
            fact(recorded),
            reply(replyFromSession),
            ...(announces ? [call(notifyMaster)] : []),
          ],
        },
      ],
    },
  });
}

function addsEntry({ command }: Request, response: Json): boolean {
  const { op } = command as RecordCommand | ClientCommand;
  if (op === 'done') return (response as ReportResponse).outcome === 'recorded';
  return ['submit', 'add', 'remove'].includes(op) && !(response as ClientResponse).refusal;
}

/** Reports the job, result or wanted list that the request has just added, if any. */
function recorded(record: RecordState, request: Request): readonly Fact[] {
  if (!addsEntry(request, record.sessions[request.clientId]?.response ?? null)) return [];
  const command = request.command as RecordCommand;
  if (command.op === 'done') return [committed(record, command.job, command.member)];
  return [command.op === 'submit' ? submissionFact(record, request) : wantedFact(record)];
}

function wantedFact({ state, entries }: RecordState): Fact {
  const { wanted } = state as RingRecord;
  return { fact: 'committed', store: 'ring', key: 'wanted list', version: entries, value: wanted };
}

/** Counts a result. If a client submitted the job, also stores which member ran it. */
function recordResult({ entries, state }: RecordState, { job, from }: Delivered<JobResult>) {
  return { entries: entries + 1, state: recordRunner(state as RingRecord, job, from) };
}

function resultFact(record: RecordState, { job, from }: Delivered<JobResult>): Fact {
  return committed(record, job, from);
}

function committed({ entries }: RecordState, job: number, member: string): Fact {
  return {
    fact: 'committed',
    store: 'results',
    key: jobName(job),
    version: entries,
    value: member,
  };
}

/** Reports which request submitted the latest job. */
function submissionFact({ state, entries }: RecordState, { request }: Request): Fact {
  const key = jobName((state as RingRecord).jobs);
  return { fact: 'committed', store: 'jobs', key, version: entries, value: request };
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
