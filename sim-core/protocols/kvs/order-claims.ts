/**
 * Claims about reordered responses. The reader reports its view of the value in `believes` facts.
 * Each value occurs only once.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { holds, violated, type Claim, type ClaimInfo } from '../../checkers/claim.ts';
import type { Judgement, RunEnd } from '../../checkers/claim.ts';
import { serializeState } from '../../checkers/monitor-state.ts';
import { judgeMissingEvent } from '../../checkers/progress/eventually.ts';
import { readFact } from '../../checkers/stated.ts';
import { trackLostWrites, describeLostWrite, WRITE_EVENTS } from './lost-writes.ts';
import { IS_ANSWERED, LEARNS_THE_LAST, OLDER_AFTER_NEWER } from './order-claim-words.ts';

export interface PolledKey {
  readonly key: string;
  readonly looker: NodeId;
  /** The key's successive values. */
  readonly values: readonly string[];
}

interface Observation {
  readonly value: Json;
  readonly event: number;
}

export function olderAfterNewer(polledKey: PolledKey): Claim {
  const { key, looker, values } = polledKey;
  const getPosition = ({ value }: Observation) => values.indexOf(String(value));
  return onObservations(OLDER_AFTER_NEWER, polledKey, (seen) => {
    const index = seen.findIndex(
      (observation, n) =>
        n > 0 && getPosition(observation) < getPosition(seen[n - 1] ?? observation),
    );
    const [newer, older] = [seen[index - 1], seen[index]];
    if (!newer || !older) return holds(`${looker} never went back to an older value.`, seen.length);
    const [now, before] = [String(older.value), String(newer.value)];
    const sentence = `${looker} believes that ${key} is ${now} after seeing the newer ${before}.`;
    return violated(sentence, [newer.event, older.event], seen.length);
  });
}

/** @param words description to use if a lesson checks this under another name */
export function learnsTheLast(polledKey: PolledKey, words: ClaimInfo = LEARNS_THE_LAST): Claim {
  const { key, looker, values } = polledKey;
  return onObservations(words, polledKey, (seen, run, isLost) => {
    const last = seen.at(-1);
    const value = values.at(-1) ?? '';
    if (isLost) return holds(describeLostWrite(key), 0);
    if (last?.value === value) return holds(`${looker} knows that ${key} is ${value}.`, 1);
    return judgeMissingEvent(`${looker} never learned that ${key} is ${value}.`, run, {
      premises: 1,
    });
  });
}

export function readsAValue(polledKey: PolledKey, words: ClaimInfo = IS_ANSWERED): Claim {
  return onObservations(words, polledKey, (seen, run) => {
    const [first] = seen;
    if (first) return holds(`${polledKey.looker} read a value.`, seen.length, [first.event]);
    return judgeMissingEvent(`${polledKey.looker} never read a value.`, run);
  });
}

function onObservations(
  words: ClaimInfo,
  { key, looker }: PolledKey,
  verdict: (seen: readonly Observation[], run: RunEnd, isLost: boolean) => Judgement,
): Claim {
  return {
    ...words,
    memory: { eventKinds: [...WRITE_EVENTS, 'believes'] },
    monitor() {
      const seen: Observation[] = [];
      const lost = trackLostWrites([key]);
      return {
        see(event) {
          lost.see(event);
          const belief = event.node === looker ? readFact(event, 'believes') : null;
          if (belief?.about === key) seen.push({ value: belief.value, event: event.index });
        },
        state: () => {
          // Repeated values add no information.
          const values = seen.map(({ value }) => value);
          return serializeState([
            values.filter((value, index) => value !== values[index - 1]),
            lost,
          ]);
        },
        verdict: (run) => verdict(seen, run, lost.key() !== null),
      };
    },
  };
}

/** @deprecated Former name, kept for third-party code. @public */
export { readsAValue as isAnswered };
