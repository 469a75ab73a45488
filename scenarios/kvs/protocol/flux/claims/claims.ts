/**
 * Claims about services and their clients. They read only operations and facts, so they apply to
 * any service.
 */
import type { NodeId } from '../../../../../sim-core/base/names.ts';
import { count } from '../../../../../sim-core/base/text/format.ts';
import {
  holds,
  type Claim,
  type ClaimInfo,
} from '../../../../../sim-core/checkers/claims/claim.ts';
import { toKeySet } from '../../../../../sim-core/checkers/claims/monitor-state.ts';
import {
  eachEventually,
  eventually,
} from '../../../../../sim-core/checkers/progress/eventually.ts';
import { readFact } from '../../../../../sim-core/checkers/claims/stated.ts';
import { deadlockFree } from '../../../../../sim-core/checkers/waiting/deadlock.ts';
import { BOTH_CALL, DEADLOCK } from './claim-words.ts';

/**
 * Violated if services wait for each other in a cycle. A service that blocks its reactor serves no
 * requests, so none of them can continue.
 */
export function deadlock(): Claim {
  const claim = deadlockFree(DEADLOCK);
  return {
    ...claim,
    monitor(onBreach) {
      const monitor = claim.monitor(onBreach);
      let served = 0;
      return {
        ...monitor,
        see(event) {
          monitor.see(event);
          if (readFact(event, 'executed')) served++;
        },
        verdict(run) {
          const verdict = monitor.verdict(run);
          if (verdict.outcome !== 'holds' || verdict.premises > 0) return verdict;
          return holds(`${count(served, 'request')} served, and no reactor blocked.`, served);
        },
      };
    },
  };
}

/** @param times number of calls that must succeed, by client */
export function allAnswered(info: ClaimInfo, times: Readonly<Record<NodeId, number>>): Claim {
  return eachEventually(info, Object.keys(times), () => {
    const completed = new Map<NodeId, number>();
    return {
      shows({ node, outcome }) {
        if (outcome === 'ok') completed.set(node, (completed.get(node) ?? 0) + 1);
        return completed.get(node) === times[node];
      },
      state: () => completed,
      fine: () => `${count(sum(completed.values()), 'planned call')} completed.`,
      otherwise: (who) => `${who} did not complete every planned call successfully.`,
    };
  });
}

function sum(numbers: Iterable<number>): number {
  return [...numbers].reduce((total, value) => total + value, 0);
}

export function bothCall(clients: readonly NodeId[]): Claim {
  return eventually(
    BOTH_CALL,
    () => {
      const begun = new Map<NodeId, number>();
      return {
        eventKinds: ['begin'],
        state: () => toKeySet(begun),
        see({ kind, node, index }) {
          if (kind === 'begin' && !begun.has(node)) begun.set(node, index);
          if (!clients.every((client) => begun.has(client))) return null;
          return holds('Both clients called.', clients.length, [...begun.values()]);
        },
      };
    },
    'At least one client never called.',
  );
}
