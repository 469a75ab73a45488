/** Claims about a value that changes while its watchers keep the old one permanently. */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { holds, type Claim, type ClaimWords } from '../../checkers/claim.ts';
import { asData } from '../../checkers/kept.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import { gatherLostWrites, lostWords, WRITES } from './lost-writes.ts';
import { VALUE_CHANGES } from './unheard-claim-words.ts';

export interface Changing {
  readonly key: string;
  /** The final value. `writer` is the node that writes it. */
  readonly value: string;
  readonly writer: NodeId;
}

/**
 * A watcher whose watch ends with an error knows that it may have missed a change, so it does not
 * count.
 */
export function unheard(words: ClaimWords, watcher: NodeId, changing: Changing): Claim {
  const { key, value, writer } = changing;
  return {
    ...words,
    memory: { eventKinds: [...WRITES, 'believes', 'noticed'], isAboutTheEnd: true },
    monitor() {
      let last: { readonly value: Json; readonly event: number } | null = null;
      let written = -1;
      const lost = gatherLostWrites([key]);
      return {
        see(event) {
          lost.see(event);
          const belief = stated(event, 'believes') ?? stated(event, 'noticed');
          if (belief === null) return;
          if (event.node === watcher) last = { value: belief.value, event: event.index };
          if (event.node === writer && belief.value === value) written = event.index;
        },
        state: () => asData([last && [last.value], written >= 0, lost]),
        verdict(run) {
          if (last === null || written < 0) return holds(`${watcher} had no change to observe.`, 0);
          if (lost.key() !== null) return holds(lostWords(key), 0);
          const { value: heard, event } = last;
          if (!isOld(heard, value))
            return holds(`${watcher} received ${String(heard)}.`, 1, [event]);
          const sentence = `${watcher} believes ${key} is ${String(heard)}, but it is ${value}.`;
          return notYet(sentence, run, { witness: inOrder([event, written]), premises: 1 });
        },
      };
    },
  };
}

/** An error is neither the old value nor the new one. */
function isOld(heard: Json, value: string): boolean {
  return heard !== value && /^\d+$/.test(String(heard));
}

export function valueChanges({ key, value, writer }: Changing): Claim {
  return {
    ...VALUE_CHANGES,
    memory: { eventKinds: [...WRITES, 'believes'] },
    monitor() {
      let written = -1;
      const lost = gatherLostWrites([key]);
      return {
        see(event) {
          lost.see(event);
          const belief = event.node === writer ? stated(event, 'believes') : null;
          if (written < 0 && belief?.value === value) written = event.index;
        },
        state: () => asData([written >= 0, lost]),
        verdict(run) {
          if (lost.key() !== null) return notYet(lostWords(key), run);
          if (written < 0) return notYet(`${key} never became ${value}.`, run);
          return holds(`${key} is ${value}.`, 1, [written]);
        },
      };
    },
  };
}
