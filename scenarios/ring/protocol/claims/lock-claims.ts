/** Lock claims and measures for a member with two threads. */
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import type { Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { deadlockFree } from '../../../../sim-core/checkers/waiting/deadlock.ts';
import { DEADLOCK, RESIZE_WAITS } from './lock-claim-words.ts';
import { LIST } from '../nodes/list.ts';

export function deadlock(): Claim {
  return deadlockFree(DEADLOCK);
}

/** Time from requesting the write lock to acquiring it, or null if it is never acquired. */
export function resizeWaits(): Measure {
  return {
    ...RESIZE_WAITS,
    gauge() {
      let since: number | null = null;
      let waited = 0;
      return {
        see(event) {
          const wanted = readFact(event, 'wants');
          if (wanted?.resource === LIST && wanted.mode === 'exclusive') since = event.at;
          const held = readFact(event, 'holds');
          if (since === null || held?.resource !== LIST || held.mode !== 'exclusive') return;
          waited = event.at - since;
          since = null;
        },
        value: () => (since === null ? waited : null),
      };
    },
  };
}
