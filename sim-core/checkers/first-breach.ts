/** Claims that look at every event, and are broken by the first that should not be. */
import { assert } from '../base/assert.ts';
import { count } from '../base/numbers-in-words.ts';
import { holds, type Claim, type ClaimWords, type Judgement } from './claim.ts';
import { beginLook, memoryOf, type Looking } from './look.ts';

/** What is found of one event: null where there is nothing to judge. */
export type Breach = 'fine' | Judgement | null;

/**
 * @param fine what happened each time: "A rank adopted a newer root, 3 times."; or a sentence of
 * its own for so many times
 * @param looking makes a judge for a run
 * @public
 */
export function firstBreach(
  words: ClaimWords,
  fine: string | ((times: number) => string),
  looking: Looking<Breach>,
): Claim {
  return {
    ...words,
    ...memoryOf(looking),
    monitor() {
      let premises = 0;
      let broken: Judgement | null = null;
      const look = beginLook(looking, () => broken);
      return {
        ...look,
        see(event) {
          // An outside family is not type-checked, and any other value would count as `fine`.
          const found = look.see(event) ?? null;
          if (found === null) return;
          premises++;
          if (found === 'fine') return;
          assert(
            typeof found === 'object',
            `${words.name} should return 'fine', violated(…) or null`,
          );
          broken ??= found;
        },
        verdict() {
          if (broken) return { ...broken, premises };
          if (premises === 0) return holds('It did not come up in this run.', 0);
          if (typeof fine !== 'string') return holds(fine(premises), premises);
          const often = premises === 1 ? '' : `, ${count(premises, 'time')}`;
          return holds(`${fine}${often}.`, premises);
        },
      };
    },
  };
}
