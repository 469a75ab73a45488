/**
 * Claims about reordered responses. The reader reports its view of the value in `believes` facts.
 * Each value occurs only once.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { holds, violated, type Claim, type ClaimWords } from '../../checkers/claim.ts';
import type { Judgement, RunEnd } from '../../checkers/claim.ts';
import { asData } from '../../checkers/kept.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { stated } from '../../checkers/stated.ts';
import { gatherLostWrites, lostWords, WRITES } from './lost-writes.ts';
import { IS_ANSWERED, LEARNS_THE_LAST, OLDER_AFTER_NEWER } from './order-claim-words.ts';

export interface PolledKey {
  readonly key: string;
  readonly looker: NodeId;
  /** The key's successive values. */
  readonly values: readonly string[];
}

interface Seen {
  readonly value: Json;
  readonly event: number;
}

export function olderAfterNewer(looking: PolledKey): Claim {
  const { key, looker, values } = looking;
  const ageOf = ({ value }: Seen) => values.indexOf(String(value));
  return onSeen(OLDER_AFTER_NEWER, looking, (seen) => {
    const place = seen.findIndex((one, n) => n > 0 && ageOf(one) < ageOf(seen[n - 1] ?? one));
    const [newer, older] = [seen[place - 1], seen[place]];
    if (!newer || !older) return holds(`${looker} never went back to an older value.`, seen.length);
    const [now, before] = [String(older.value), String(newer.value)];
    const sentence = `${looker} believes that ${key} is ${now} after seeing the newer ${before}.`;
    return violated(sentence, [newer.event, older.event], seen.length);
  });
}

/** @param words description to use if a lesson checks this under another name */
export function learnsTheLast(looking: PolledKey, words: ClaimWords = LEARNS_THE_LAST): Claim {
  const { key, looker, values } = looking;
  return onSeen(words, looking, (seen, run, isLost) => {
    const last = seen.at(-1);
    const value = values.at(-1) ?? '';
    if (isLost) return holds(lostWords(key), 0);
    if (last?.value === value) return holds(`${looker} knows that ${key} is ${value}.`, 1);
    return notYet(`${looker} never learned that ${key} is ${value}.`, run, { premises: 1 });
  });
}

export function isAnswered(looking: PolledKey, words: ClaimWords = IS_ANSWERED): Claim {
  return onSeen(words, looking, (seen, run) => {
    const [first] = seen;
    if (first) return holds(`${looking.looker} read a value.`, seen.length, [first.event]);
    return notYet(`${looking.looker} never read a value.`, run);
  });
}

function onSeen(
  words: ClaimWords,
  { key, looker }: PolledKey,
  verdict: (seen: readonly Seen[], run: RunEnd, isLost: boolean) => Judgement,
): Claim {
  return {
    ...words,
    memory: { eventKinds: [...WRITES, 'believes'] },
    monitor() {
      const seen: Seen[] = [];
      const lost = gatherLostWrites([key]);
      return {
        see(event) {
          lost.see(event);
          const belief = event.node === looker ? stated(event, 'believes') : null;
          if (belief?.about === key) seen.push({ value: belief.value, event: event.index });
        },
        state: () => {
          // Repeated values add no information.
          const values = seen.map(({ value }) => value);
          return asData([values.filter((value, place) => value !== values[place - 1]), lost]);
        },
        verdict: (run) => verdict(seen, run, lost.key() !== null),
      };
    },
  };
}
