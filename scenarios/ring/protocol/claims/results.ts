/**
 * Observer of recorded results. A single-server record reports them as facts. Raft knows nothing
 * about jobs, so with Raft the observer replays each applied command once.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Observer } from '../../../../sim-core/checkers/claims/observer.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { ClientRequest, StateMachine } from '../../../raft/protocol/index.ts';
import { jobNumber } from '../nodes/messages.ts';
import type { RecordCommand, ReportResponse } from '../nodes/record.ts';

export interface RecordedResult {
  readonly job: number;
  readonly member: string;
}

/** @param record the state machine that Raft replicates, or null for a single server */
export function observeResults(record: StateMachine | null): Observer<RecordedResult | null> {
  let state: Json = record?.initial ?? null;
  let last = 0;
  const lastSequence = new Map<string, number>();
  return {
    eventKinds: ['committed', 'applied'],
    state: () => [state, last, lastSequence],
    see(event) {
      const committed = readFact(event, 'committed');
      if (committed?.store === 'results')
        return { job: jobNumber(committed.key), member: String(committed.value) };
      const applied = record && readFact(event, 'applied');
      // Every server applies every entry, so use only the first application.
      if (!applied || applied.index <= last) return null;
      last = applied.index;
      const request = applied.command as ClientRequest | null;
      if (!request || request.sequenceNum <= (lastSequence.get(request.clientId) ?? 0)) return null;
      lastSequence.set(request.clientId, request.sequenceNum);
      const [next, response] = record.apply(state, request.command);
      state = next;
      const command = request.command as RecordCommand;
      if (command.op !== 'done' || (response as ReportResponse).outcome !== 'recorded') return null;
      return { job: command.job, member: command.member };
    },
  };
}
