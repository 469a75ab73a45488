/** Safety claims that check each event and report the first violation. */
import { assert } from '../base/assert.ts';
import { count } from '../base/numbers-in-words.ts';
import { holds, type Claim, type ClaimWords, type Judgement } from './claim.ts';
import { beginLook, memoryOf, type Looking } from './look.ts';

/** The result of checking one event. Null if the claim does not apply to the event. */
export type Breach = 'fine' | Judgement | null;

/**
 * @param fine the verdict if the claim holds: a phrase that gets a count appended ("A rank adopted
 * a newer root, 3 times."), or a function from the count to the sentence
 * @param looking creates the observer for one run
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
          if (premises === 0) return holds('The situation did not arise in this run.', 0);
          if (typeof fine !== 'string') return holds(fine(premises), premises);
          const often = premises === 1 ? '' : `, ${count(premises, 'time')}`;
          return holds(`${fine}${often}.`, premises);
        },
      };
    },
  };
}
