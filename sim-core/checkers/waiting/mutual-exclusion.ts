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
import { timeWords } from '../../base/time.ts';
import { timesWords } from '../../base/numbers-in-words.ts';
import { holds, violated, type Claim, type ClaimWords, type Judgement } from '../claim.ts';
import { keptUntil } from '../kept.ts';
import { conflict, SHARING, WaitFor } from './wait-for.ts';

/**
 * @param words the claim in a scenario's own terms: two holders of a lock, a seat sold twice
 * @param action starts the verdict if the claim holds, as in "The seat was booked once."
 */
export function mutualExclusion(words: ClaimWords, action = 'A resource was acquired'): Claim {
  return {
    ...words,
    memory: { eventKinds: SHARING },
    monitor() {
      const graph = new WaitFor({ onCrash: 'freed' });
      let had = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const change = graph.see(event);
          if (change?.type !== 'has') return;
          had++;
          const { by, hold } = change;
          const others = graph.holdersOf(hold.resource);
          const other = others.find((one) => one.by !== by && conflict(one, hold));
          if (!other || broken) return;
          const since = `${other.by} has held ${hold.resource} since ${timeWords(other.at)}`;
          const sentence = `${since}, and now ${by} holds it too.`;
          broken = violated(sentence, [other.event, event.index]);
        },
        state: () => keptUntil(broken, graph),
        verdict() {
          if (broken) return { ...broken, premises: had };

          const overlap = had === 1 ? '' : ', with no conflicting holders';
          const kept = `${action} ${timesWords(had)}${overlap}.`;
          return holds(had === 0 ? 'No resource was held.' : kept, had);
        },
      };
    },
  };
}
