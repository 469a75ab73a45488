/** Safety claims that check each event and report the first violation. */
import { assert } from '../../base/assert.ts';
import { count } from '../../base/text/format.ts';
import { holds, keepFirst, type Claim, type ClaimInfo, type Judgement } from './claim.ts';
import { startObserver, getObserverMemory, type ObserverFactory } from './observer.ts';

/** The result of checking one event. Null if the claim does not apply to the event. */
export type EventCheck = 'fine' | Breach | null;

interface Breach extends Judgement {
  /** See `BreachListener`. */
  readonly identity?: string;
}

/**
 * @param onSuccess the verdict if the claim holds: a phrase that gets a count appended ("A rank
 * adopted a newer root, 3 times."), or a function from the count to the sentence
 * @param createObserver creates the observer for one run
 */
export function firstBreach(
  info: ClaimInfo,
  onSuccess: string | ((times: number) => string),
  createObserver: ObserverFactory<EventCheck>,
): Claim {
  return {
    ...info,
    ...getObserverMemory(createObserver),
    monitor(onBreach) {
      let premises = 0;
      let violation: Judgement | null = null;
      const observer = startObserver(createObserver, () => violation);
      return {
        ...observer,
        see(event) {
          // An outside family is not type-checked, and any other value would count as `fine`.
          const result = observer.see(event) ?? null;
          if (result === null) return;
          premises++;
          if (result === 'fine') return;
          assert(
            typeof result === 'object',
            `${info.name} should return 'fine', violated(…) or null`,
          );
          const { identity, ...found } = result;
          violation = keepFirst(violation, found, onBreach, identity);
        },
        verdict() {
          if (violation) return { ...violation, premises };
          if (premises === 0) return holds('The situation did not arise in this run.', 0);
          if (typeof onSuccess !== 'string') return holds(onSuccess(premises), premises);
          const suffix = premises === 1 ? '' : `, ${count(premises, 'time')}`;
          return holds(`${onSuccess}${suffix}.`, premises);
        },
      };
    },
  };
}
