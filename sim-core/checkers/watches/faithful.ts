/** The guarantees of watches as claims: each judges all watchers of a run by one guarantee. */
import { holds, violated, type Claim, type ClaimWords } from '../claim.ts';
import { count } from '../../base/numbers-in-words.ts';
import type { Memory } from '../memory.ts';
import type { WatchGuarantee } from './breach.ts';
import { judgeWatches, occasionsOf } from './judge.ts';
import { gatherWatches, keptOf } from './record.ts';

export function watchGuarantee(words: ClaimWords, guarantee: WatchGuarantee): Claim {
  const { occasion, kept } = WORDS[guarantee];
  return {
    ...words,
    memory: BY_ITSELF.includes(guarantee) ? MEMORY : { ...MEMORY, isAboutTheEnd: true },
    monitor() {
      const { record, see } = gatherWatches();
      return {
        see,
        kept: () => keptOf(record),
        verdict() {
          const [first] = judgeWatches(record, [guarantee]);
          const premises = occasionsOf(record, guarantee);
          if (first) return violated(first.sentence, first.witness, Math.max(1, premises));
          if (premises === 0) return holds('No watcher was told any such thing.', 0);
          return holds(`${count(premises, occasion)}${kept}.`, premises);
        },
      };
    },
  };
}

const MEMORY: Memory = { looksAt: ['committed', 'watches', 'observed', 'bookmarked'] };

/** No commit that is stated later can mend a breach of these. */
const BY_ITSELF: readonly WatchGuarantee[] = ['ordered', 'unique', 'filter'];

/** What a watcher was told, counted, and how it was: "3 changes told, none of them twice". */
interface Kept {
  readonly occasion: string;
  readonly kept: string;
}

const WORDS: Readonly<Record<WatchGuarantee, Kept>> = {
  ordered: { occasion: 'change', kept: ' told, never an older one after a newer one' },
  unique: { occasion: 'change', kept: ' told, none of them twice' },
  reliable: { occasion: 'thing', kept: ' told, and nothing left out in between' },
  atomic: { occasion: 'change', kept: ' told, each with all that changed with it' },
  resumable: { occasion: 'start', kept: ' of a watch, where it was asked to begin' },
  bookmarkable: { occasion: 'bookmark', kept: ' told, with nothing still to come' },
  filter: { occasion: 'change', kept: ' told, each of them asked for' },
  'previous value': { occasion: 'change', kept: ' told with what was there before' },
  'is create': { occasion: 'change', kept: ' told with whether it was new' },
};
