/**
 * Claims about requests and responses through the KVS. A request counts as served when its response
 * is committed, because the clerk may crash afterwards and only the store has a record.
 */
import type { NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import { holds, violated, type Claim, type ClaimWords } from '../../checkers/claim.ts';
import type { Judgement, RunEnd } from '../../checkers/claim.ts';
import { gatherHistory, POINT_FACTS } from '../../checkers/history.ts';
import { asData } from '../../checkers/kept.ts';
import { aboutTheEnd } from '../../checkers/memory.ts';
import { eachEventually, notYet } from '../../checkers/progress/eventually.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import { EACH_REQUEST_WRITTEN, REQUEST_FORGOTTEN, SERVED_TWICE } from './request-claim-words.ts';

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
    otherwise: (who) => `${who} never got an ack for writing its request.`,
  }));
}

export function requestForgotten(requests: readonly WrittenRequest[]): Claim {
  return aboutTheEnd(
    onRequests(REQUEST_FORGOTTEN, requests, (all, run) => {
      const written = all.filter(({ writtenAt }) => writtenAt >= 0);
      const left = written.filter(({ servedAt }) => servedAt.length === 0);
      if (left.length === 0) return holds('Every request was served.', written.length);
      const who = left.map(({ client }) => client).join(' and ');
      const witness = inOrder(left.map(({ writtenAt }) => writtenAt));
      return notYet(`${who} never got a response.`, run, { witness, premises: 1 });
    }),
  );
}

export function servedTwice(requests: readonly WrittenRequest[]): Claim {
  return onRequests(SERVED_TWICE, requests, (all) => {
    const served = all.filter(({ servedAt }) => servedAt.length > 0).length;
    const again = all.find(({ servedAt }) => servedAt.length > 1);
    if (!again) return holds(`${count(served, 'request')} served, none twice.`, served);
    const { client, servedAt } = again;
    const times = count(servedAt.length, 'time');
    return violated(`${client}’s request was served ${times}.`, servedAt);
  });
}

/** State of a request according to the KVS, which its client may not know. */
interface Account {
  readonly client: NodeId;
  /** Index of the event that committed the request, or -1 if there is none. */
  readonly writtenAt: number;
  /** Indexes of the events that committed a response. */
  readonly servedAt: readonly number[];
}

function onRequests(
  words: ClaimWords,
  requests: readonly WrittenRequest[],
  verdict: (all: readonly Account[], run: RunEnd) => Judgement,
): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', ...POINT_FACTS] },
    monitor() {
      const { operations, see } = gatherHistory();
      const responses = new Map<string, readonly number[]>();
      const accountOf = ({ client, response }: WrittenRequest): Account => ({
        client,
        writtenAt: operations.find(({ node }) => node === client)?.point ?? -1,
        servedAt: responses.get(response) ?? [],
      });
      return {
        see(event) {
          see(event);
          const key = stated(event, 'committed')?.key;
          if (key !== undefined) responses.set(key, [...(responses.get(key) ?? []), event.index]);
        },
        state: () => {
          const firsts = requests.map(({ client }) =>
            operations.find(({ node }) => node === client),
          );
          const written = firsts.map((first) => first && (first.point >= 0 || first.request));
          return asData([
            written,
            requests.map((one) => Math.min(accountOf(one).servedAt.length, 2)),
          ]);
        },
        verdict: (run) => verdict(requests.map(accountOf), run),
      };
    },
  };
}
