/**
 * Claims about reordered responses. The reader reports its view of the value in `believes` facts.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type ClaimInfo,
} from '../../../../sim-core/checkers/claims/claim.ts';
import type { Judgement, RunEnd } from '../../../../sim-core/checkers/claims/claim.ts';
import { serializeState } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { trackLostWrites, describeLostWrite, WRITE_EVENTS } from './lost-writes.ts';
import { IS_ANSWERED, LEARNS_THE_LAST, OLDER_AFTER_NEWER } from './words/order-claim-words.ts';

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

interface VersionedObservation extends Observation {
  readonly version: number | undefined;
}

/**
 * A value can recur, so two beliefs are compared by the versions that their lookups read. Beliefs
 * that come from no lookup are compared by their order in `values`.
 */
export function olderAfterNewer({ key, looker, values }: PolledKey): Claim {
  const getPosition = ({ value }: Observation) => values.indexOf(String(value));
  const isOlder = (a: VersionedObservation, b: VersionedObservation) =>
    a.version === undefined || b.version === undefined
      ? getPosition(a) < getPosition(b)
      : a.version < b.version && a.value !== b.value;
  return {
    ...OLDER_AFTER_NEWER,
    memory: { eventKinds: ['read', 'end', 'believes', 'crash'] },
    monitor(onBreach) {
      const versions = new Map<string, number>();
      let last: VersionedObservation | null = null;
      /** The request of the last blocking call. An asynchronous lookup's belief names its own. */
      let ended = '';
      let beliefs = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const read = readFact(event, 'read');
          if (read?.key === key) versions.set(event.request, read.version);
          if (event.node !== looker) return;
          if (event.kind === 'end') ended = event.request;
          // A restarted client has seen nothing.
          if (event.kind === 'crash') last = null;
          const belief = readFact(event, 'believes');
          if (belief?.about !== key || !values.includes(String(belief.value))) return;
          const next = {
            value: belief.value,
            event: event.index,
            version: versions.get(event.request || ended),
          };
          beliefs++;
          if (last && isOlder(next, last)) {
            const believed = `${looker} believes that ${key} is ${String(next.value)}`;
            const sentence = `${believed} after seeing the newer ${String(last.value)}.`;
            violation = keepFirst(
              violation,
              violated(sentence, [last.event, next.event], beliefs),
              onBreach,
            );
          }
          last = next;
        },
        state: () =>
          serializeState([violation !== null, versions, ended, last?.value, last?.version]),
        verdict: () => violation ?? holds(`${looker} never went back to an older value.`, beliefs),
      };
    },
  };
}

/** @param words description to use if a lesson checks this under another name */
export function learnsTheLast(polledKey: PolledKey, words: ClaimInfo = LEARNS_THE_LAST): Claim {
  const { key, looker, values } = polledKey;
  return onObservations(words, polledKey, (seen, run, isLost) => {
    const last = seen.at(-1);
    const value = values.at(-1) ?? '';
    if (isLost) return holds(describeLostWrite(key), 0);
    if (last?.value === value) return holds(`${looker} knows that ${key} is ${value}.`, 1);
    return judgeMissingEvent(`${looker} does not end up believing that ${key} is ${value}.`, run, {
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
