/**
 * Mutual exclusion (Dijkstra, "Solution of a Problem in Concurrent Programming Control", 1965):
 * while a party holds a resource exclusively, no other party holds it.
 *
 *     A  ──holds x━━━━━━━━━━releases x──
 *     B  ───────────────holds x━━━━━━━━━   two holders, reported when the second acquires it
 *
 * The checker counts the parties that act as holders, whatever a lock server believes. A crashed
 * party no longer acts.
 */
import { formatRoundedTime } from '../../base/time.ts';
import { formatTimes } from '../../base/text/format.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../claims/claim.ts';
import { stateUntilDecided } from '../claims/monitor-state.ts';
import { isConflicting, RESOURCE_EVENTS, WaitForGraph } from './wait-for.ts';

/**
 * @param info the claim in a scenario's own terms: two holders of a lock, a seat sold twice
 * @param action starts the verdict if the claim holds, as in "The seat was booked once."
 */
export function mutualExclusion(info: ClaimInfo, action = 'A resource was acquired'): Claim {
  return {
    ...info,
    memory: { eventKinds: RESOURCE_EVENTS },
    monitor(onBreach) {
      const graph = new WaitForGraph({ onCrash: 'freed' });
      let acquisitions = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const change = graph.see(event);
          if (change?.type !== 'has') return;
          acquisitions++;
          const { by, hold } = change;
          const others = graph.holdersOf(hold.resource);
          const other = others.find((one) => one.by !== by && isConflicting(one, hold));
          if (!other) return;
          const time = formatRoundedTime(other.at);
          const since = `${other.by} has held ${hold.resource} since ${time}`;
          const sentence = `${since}, and now ${by} holds it too.`;
          violation = keepFirst(
            violation,
            violated(sentence, [other.event, event.index]),
            onBreach,
          );
        },
        state: () => stateUntilDecided(violation, graph),
        verdict() {
          if (violation) return { ...violation, premises: acquisitions };

          const overlap = acquisitions === 1 ? '' : ', with no conflicting holders';
          const summary = `${action} ${formatTimes(acquisitions)}${overlap}.`;
          return holds(acquisitions === 0 ? 'No resource was held.' : summary, acquisitions);
        },
      };
    },
  };
}
