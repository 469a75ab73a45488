/** Claims about services that call each other. */
import type { NodeId } from '../../../sim-core/base/names.ts';
import { holds, type Claim, type Judgement } from '../../../sim-core/checkers/claims/claim.ts';
import { toKeySet } from '../../../sim-core/checkers/claims/monitor-state.ts';
import type { Observer } from '../../../sim-core/checkers/claims/observer.ts';
import { eventually } from '../../../sim-core/checkers/progress/eventually.ts';
import { toWitness } from '../../../sim-core/checkers/claims/stated.ts';
import { deadlockFree } from '../../../sim-core/checkers/waiting/deadlock.ts';
import { BOTH_ASK, DEADLOCK } from './claim-words.ts';

/**
 * Violated if services wait for each other in a cycle. Requires sockets that report whose reply
 * they are waiting for, as REQ does.
 */
export function deadlock(): Claim {
  return deadlockFree(DEADLOCK);
}

export function bothCall(services: readonly NodeId[]): Claim {
  const createObserver = (): Observer<Judgement | null> => {
    const callers = new Map<NodeId, number>();
    return {
      eventKinds: ['send'],
      state: () => toKeySet(callers),
      see({ kind, type, node, index }) {
        if (kind === 'send' && type === 'g' && !callers.has(node)) callers.set(node, index);
        if (!services.every((service) => callers.has(service))) return null;
        return holds(
          `${services.join(' and ')} called each other.`,
          1,
          toWitness(callers.values()),
        );
      },
    };
  };
  return eventually(BOTH_ASK, createObserver, 'At least one service never sent its call.');
}
