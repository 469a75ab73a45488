/** Measures of the cost of requests: server work and client waiting time. */
import {
  eventCount,
  longestWait,
  type Measure,
} from '../../../sim-core/checkers/claims/measure.ts';
import { LEDGER_NEEDS, RequestLedger } from '../../../sim-core/checkers/histories/requests.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import type { ExecutionScope } from '../../../sim-core/checkers/exactly-once.ts';
import {
  DONE_TWICE,
  LONGEST_WAIT,
  NEVER_ANSWERED,
  NEVER_DONE,
  TIMES_WORKED,
} from './claim-words.ts';

export function timesWorked(): Measure {
  return eventCount(TIMES_WORKED, (event) => readFact(event, 'executed') !== null, ['executed']);
}

export function longestCall(): Measure {
  return longestWait(LONGEST_WAIT, () => true);
}

/** Counts calls that are still open or were abandoned. */
export function neverAnswered(): Measure {
  return {
    ...NEVER_ANSWERED,
    gauge() {
      let calls = 0;
      return {
        eventKinds: ['begin', 'end'],
        see({ kind, why }) {
          if (kind === 'begin') calls++;
          if (kind === 'end' && why !== 'info') calls--;
        },
        value: () => calls,
      };
    },
  };
}

export function neverDone(): Measure {
  return {
    ...NEVER_DONE,
    gauge() {
      const requests = new RequestLedger();
      return {
        ...LEDGER_NEEDS,
        see: (event) => void requests.see(event),
        value: () => requests.all.filter(({ executed }) => executed.length === 0).length,
      };
    },
  };
}

/** @param where scope of a duplicate. Replicas each execute a request once between restarts. */
export function doneTwice(where: ExecutionScope): Measure {
  return {
    ...DONE_TWICE,
    gauge() {
      const requests = new RequestLedger();
      return {
        ...LEDGER_NEEDS,
        see: (event) => void requests.see(event),
        value: () =>
          requests.all.filter(({ executed }) => {
            const executors = executed.map(({ node, life }) => `${node} ${life}`);
            const different =
              where === 'anywhere' ? Math.min(1, executors.length) : new Set(executors).size;
            return executed.length > different;
          }).length,
      };
    },
  };
}
