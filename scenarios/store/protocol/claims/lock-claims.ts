/** Claims about an entry used as a lock, checked against the facts of the clients and the store. */
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  keepFirst,
  unknown,
  violated,
  type Claim,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  serializeState,
  stateUntilDecided,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { mutualExclusion } from '../../../../sim-core/checkers/waiting/mutual-exclusion.ts';
import { RESOURCE_EVENTS, WaitForGraph } from '../../../../sim-core/checkers/waiting/wait-for.ts';
import { Authors, getClient } from './authors.ts';
import {
  LOCK_NEVER_FREE,
  REFUSED_BY_OWN_PUT,
  REMOVED_ANOTHERS_LOCK,
  TWO_HOLDERS,
} from './words/lock-claim-words.ts';
import { refusedByOwnPut } from './reply-claims.ts';

export function twoHolders(): Claim {
  return mutualExclusion(TWO_HOLDERS);
}

export function refusedByOwnLock(): Claim {
  return refusedByOwnPut(REFUSED_BY_OWN_PUT);
}

export function removedAnothersLock(): Claim {
  return {
    ...REMOVED_ANOTHERS_LOCK,
    memory: { eventKinds: ['committed'] },
    monitor(onBreach) {
      const authors = new Authors();
      let removals = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const removed = authors.see(event);
          const by = getClient(event.request);
          // An expired entry was not removed by any client.
          if (!removed || by === '' || readFact(event, 'committed')?.value !== null) return;
          removals++;
          if (removed.by === by) return;
          const sentence = `${by} removed the lock that ${removed.by} had taken.`;
          violation = keepFirst(
            violation,
            violated(sentence, [removed.event, event.index]),
            onBreach,
          );
        },
        state: () => stateUntilDecided(violation, authors),
        verdict() {
          if (violation) return { ...violation, premises: removals };
          const sentence = `${count(removals, 'lock')} removed, each by its holder.`;
          return holds(removals === 0 ? 'No lock was removed.' : sentence, removals);
        },
      };
    },
  };
}

/**
 * Violated if, at the end, a client waits for a lock that no running client holds. A crashed client
 * counts as holding nothing, although its lock entry is never removed. A lock whose entry has been
 * removed is free, even if a client gave up waiting for it earlier.
 */
export function lockNeverFree(): Claim {
  return {
    ...LOCK_NEVER_FREE,
    memory: { eventKinds: [...RESOURCE_EVENTS, 'committed'], isAboutTheEnd: true },
    monitor() {
      const graph = new WaitForGraph({ onCrash: 'freed' });
      const removed = new Set<string>();
      let requests = 0;
      return {
        see(event) {
          if (graph.see(event)?.type === 'waits') requests++;
          const commit = readFact(event, 'committed');
          if (commit?.value === null) removed.add(commit.key);
          else if (commit) removed.delete(commit.key);
        },
        state: () => serializeState([graph, removed]),
        verdict({ cut }) {
          const waiting = graph.pendingRequests.find(
            ({ resource }) => graph.holdersOf(resource).length === 0 && !removed.has(resource),
          );
          if (!waiting) {
            const sentence = `${count(requests, 'request')}, none stuck on an abandoned lock.`;
            return holds(requests === 0 ? 'No lock was requested.' : sentence, requests);
          }
          const { by, resource, at, event } = waiting;
          const since = `${by} has wanted ${resource} since ${formatRoundedTime(at)}`;
          const sentence = `${since}, and no running client holds it.`;
          return cut ? unknown(sentence, [event]) : violated(sentence, [event], requests);
        },
      };
    },
  };
}
