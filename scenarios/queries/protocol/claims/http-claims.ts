/** Claims about the responses that FlowAPI sends to its clients. */
import { formatEach } from '../../../../sim-core/base/text/format.ts';
import { holds, violated, type Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../sim-core/checkers/claims/first-breach.ts';
import { toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { statelessObserver } from '../../../../sim-core/checkers/claims/observer.ts';
import { eventually } from '../../../../sim-core/checkers/progress/eventually.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  CLIENT_HAS_THE_RESULT,
  UNKNOWN_TO_THE_OTHER_BACKEND,
  TWO_JOBS,
} from './http-claim-words.ts';
import { NOT_FOUND } from '../nodes/http.ts';

/** Holds once a client gets its result, which ends the client's `get` operation with `ok`. */
export function clientHasTheResult(): Claim {
  const observer = statelessObserver(
    ['end'],
    ({ kind, type, why, node, index }) => {
      if (kind !== 'end' || type !== 'get' || why !== 'ok') return null;
      return holds(`${node} got the result.`, 1, [index]);
    },
    { ignoresOtherEvents: true },
  );
  return eventually(CLIENT_HAS_THE_RESULT, observer, 'No client got a result.');
}

export function unknownToTheOtherBackend(): Claim {
  return firstBreach(UNKNOWN_TO_THE_OTHER_BACKEND, 'An accepted query was found later', () => {
    const accepted = new Map<string, number>();
    return {
      eventKinds: ['end'],
      state: () => toKeySet(accepted),
      see({ kind, type, why, node, index, data }) {
        if (kind !== 'end') return null;
        if (type === 'run' && why === 'ok') accepted.set(node, index);
        const before = accepted.get(node);
        if (type !== 'get' || before === undefined) return null;
        const { error = '' } = data as { readonly error?: string };
        if (error !== NOT_FOUND) return why === 'ok' ? 'fine' : null;
        return violated(`${node} got a reply that its query does not exist.`, [before, index]);
      },
    };
  });
}

function describeOneThreadEach(times: number): string {
  return `${formatEach(times, 'query', 'on one thread')}.`;
}

/** Detects a second job that takes a thread for a query that already has an owner. */
export function twoJobs(): Claim {
  return firstBreach(TWO_JOBS, describeOneThreadEach, () => {
    const threads = new Map<string, TraceEvent>();
    return {
      eventKinds: ['holds', 'releases', 'crash'],
      ignoresOtherEvents: true,
      state: () => toKeySet(threads),
      see(event) {
        if (event.kind === 'crash') {
          for (const [job, { node }] of threads) if (node === event.node) threads.delete(job);
        }
        const released = readFact(event, 'releases');
        if (released) threads.delete(released.by ?? '');
        const acquired = readFact(event, 'holds');
        if (!acquired?.resource.startsWith('a thread of ')) return null;
        const { by = '' } = acquired;
        const before = threads.get(by);
        threads.set(by, event);
        if (before === undefined) return 'fine';
        return violated(`${by} occupies two threads at once.`, [before.index, event.index]);
      },
    };
  });
}
