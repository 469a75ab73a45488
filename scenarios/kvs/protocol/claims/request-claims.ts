/**
 * Claims about requests and responses through the KVS. A request counts as served when its response
 * is committed, because the clerk may crash afterwards and only the store has a record.
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { count, formatList } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  reportFirst,
  violated,
  type BreachListener,
  type Claim,
  type ClaimInfo,
} from '../../../../sim-core/checkers/claims/claim.ts';
import type { Judgement, RunEnd } from '../../../../sim-core/checkers/claims/claim.ts';
import {
  createHistoryRecorder,
  POINT_FACTS,
} from '../../../../sim-core/checkers/histories/history.ts';
import { serializeState } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { checkedAtEnd } from '../../../../sim-core/checkers/claims/memory.ts';
import {
  eachEventually,
  judgeMissingEvent,
} from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import {
  EACH_REQUEST_WRITTEN,
  REQUEST_FORGOTTEN,
  SERVED_TWICE,
} from './words/request-claim-words.ts';

export interface WrittenRequest {
  readonly client: NodeId;
  /** Key of the response. */
  readonly response: string;
}

export function eachRequestWritten(requests: readonly WrittenRequest[]): Claim {
  const clients = requests.map(({ client }) => client);
  return eachEventually(EACH_REQUEST_WRITTEN, clients, () => ({
    shows: ({ name, outcome }) => name === 'commit' && outcome === 'ok',
    fine: () => `${count(clients.length, 'request')} written.`,
    otherwise: (who) => `${who} never got an ack for writing a request.`,
  }));
}

export function requestForgotten(requests: readonly WrittenRequest[]): Claim {
  return checkedAtEnd(
    onRequests(REQUEST_FORGOTTEN, requests, (statuses, run) => {
      const written = statuses.filter(({ writtenAt }) => writtenAt >= 0);
      const unserved = written.filter(({ servedAt }) => servedAt.length === 0);
      if (unserved.length === 0)
        return holds(
          written.length > 0 ? 'Every stored request was served.' : 'The store has no request.',
          written.length,
        );
      const subjects = unserved.map(({ client }) => client);
      const witness = toWitness(unserved.map(({ writtenAt }) => writtenAt));
      const sentence = `No response was stored for ${formatList(subjects)}.`;
      return judgeMissingEvent(sentence, run, { witness, subjects });
    }),
  );
}

export function servedTwice(requests: readonly WrittenRequest[]): Claim {
  return onRequests(SERVED_TWICE, requests, (statuses, _, onBreach) => {
    const served = statuses.filter(({ servedAt }) => servedAt.length > 0).length;
    const duplicated = statuses.filter(({ servedAt }) => servedAt.length > 1);
    const describe = ({ client, servedAt }: RequestStatus) =>
      violated(`${client}’s request was served ${count(servedAt.length, 'time')}.`, servedAt);
    const first = reportFirst(duplicated, onBreach, describe, ({ client }) => client);
    return first ?? holds(`${count(served, 'request')} served, none twice.`, served);
  });
}

/** State of a request according to the KVS, which its client may not know. */
interface RequestStatus {
  readonly client: NodeId;
  /** Index of the event that committed the request, or -1 if there is none. */
  readonly writtenAt: number;
  /** Indexes of the events that committed a response. */
  readonly servedAt: readonly number[];
}

function onRequests(
  info: ClaimInfo,
  requests: readonly WrittenRequest[],
  verdict: (
    statuses: readonly RequestStatus[],
    run: RunEnd,
    onBreach?: BreachListener,
  ) => Judgement,
): Claim {
  return {
    ...info,
    memory: { eventKinds: ['begin', ...POINT_FACTS] },
    monitor(onBreach) {
      const { operations, see } = createHistoryRecorder();
      const responses = new Map<string, readonly number[]>();
      // A client writes its request again if its first attempt gets no ack.
      const findWrite = (client: NodeId) => {
        const commits = operations.filter(({ node, name }) => node === client && name === 'commit');
        return commits.find(({ point }) => point >= 0) ?? commits.at(-1);
      };
      const getStatus = ({ client, response }: WrittenRequest): RequestStatus => ({
        client,
        writtenAt: findWrite(client)?.point ?? -1,
        servedAt: responses.get(response) ?? [],
      });
      return {
        see(event) {
          see(event);
          const key = readFact(event, 'committed')?.key;
          if (key !== undefined) responses.set(key, [...(responses.get(key) ?? []), event.index]);
        },
        state: () => {
          const firsts = requests.map(({ client }) => findWrite(client));
          const written = firsts.map((first) => first && (first.point >= 0 || first.request));
          return serializeState([
            written,
            requests.map((request) => Math.min(getStatus(request).servedAt.length, 2)),
          ]);
        },
        verdict: (run) => verdict(requests.map(getStatus), run, onBreach),
      };
    },
  };
}
