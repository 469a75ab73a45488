/** Claims about services that call each other. */
import type { NodeId } from '../../base/names.ts';
import { holds, type Claim, type Judgement } from '../../checkers/claim.ts';
import { keysOf } from '../../checkers/kept.ts';
import type { Look } from '../../checkers/look.ts';
import { eventually } from '../../checkers/progress/eventually.ts';
import { inOrder } from '../../checkers/stated.ts';
import { deadlockFree } from '../../checkers/waiting/deadlock.ts';
import { BOTH_ASK, DEADLOCK } from './claim-words.ts';

/** Detectable only if a socket reports whose reply its thread is waiting for, as REQ does. */
export function deadlock(): Claim {
  return deadlockFree(DEADLOCK);
}

export function bothAsk(services: readonly NodeId[]): Claim {
  const shown = (): Look<Judgement | null> => {
    const asked = new Map<NodeId, number>();
    return {
      eventKinds: ['send'],
      state: () => keysOf(asked),
      see({ kind, type, node, index }) {
        if (kind === 'send' && type === 'g' && !asked.has(node)) asked.set(node, index);
        if (!services.every((service) => asked.has(service))) return null;
        return holds(`${services.join(' and ')} called each other.`, 1, inOrder(asked.values()));
      },
    };
  };
  return eventually(BOTH_ASK, shown, 'One of them never called the other.');
}
