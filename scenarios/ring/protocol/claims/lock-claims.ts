/** Lock claims and measures for a member with two threads. */
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import {
  describeUnfinished,
  NOTHING_TO_MEASURE,
  type Measure,
} from '../../../../sim-core/checkers/claims/measure.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { deadlockFree } from '../../../../sim-core/checkers/waiting/deadlock.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { DEADLOCK, RESIZE_WAITS } from './lock-claim-words.ts';
import { LIST } from '../nodes/list.ts';

export function deadlock(): Claim {
  return deadlockFree(DEADLOCK);
}

/** Total time from requesting the write lock until the member acquires it or crashes. */
export function resizeWaits(): Measure {
  return {
    ...RESIZE_WAITS,
    gauge() {
      let request: TraceEvent | null = null;
      let total: number | null = null;
      return {
        see(event) {
          if (isWriteLock(readFact(event, 'wants'))) request ??= event;
          const isCrash = event.kind === 'crash' && event.node === request?.node;
          if (!isCrash && !isWriteLock(readFact(event, 'holds'))) return;
          total = (total ?? 0) + event.at - (request ?? event).at;
          request = null;
        },
        value(end) {
          if (request === null) return total ?? NOTHING_TO_MEASURE;
          return describeUnfinished((total ?? 0) + end.at - request.at, end);
        },
      };
    },
  };
}

function isWriteLock(lock: { readonly resource: string; readonly mode?: string } | null): boolean {
  return lock?.resource === LIST && lock.mode === 'exclusive';
}
