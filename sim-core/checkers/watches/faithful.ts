/** Watch guarantees as claims. Each claim checks all watchers of a run against one guarantee. */
import { holds, violated, type Claim, type ClaimWords } from '../claim.ts';
import { count } from '../../base/numbers-in-words.ts';
import type { Memory } from '../memory.ts';
import type { WatchGuarantee } from './breach.ts';
import { judgeWatches, occasionsOf } from './judge.ts';
import { gatherWatches, keptOf } from './record.ts';

export function watchGuarantee(words: ClaimWords, guarantee: WatchGuarantee): Claim {
  const { noun, kept } = WORDS[guarantee];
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
          if (premises === 0) return holds('No watcher received an event that this applies to.', 0);
          return holds(`${count(premises, noun)}${kept}.`, premises);
        },
      };
    },
  };
}

const MEMORY: Memory = { looksAt: ['committed', 'watches', 'observed', 'bookmarked'] };

/** A commit that is reported later cannot undo a violation of these guarantees. */
const BY_ITSELF: readonly WatchGuarantee[] = ['ordered', 'unique', 'filter'];

/** The counted noun and the rest of the verdict: "3 changes received, none of them twice". */
interface Kept {
  readonly noun: string;
  readonly kept: string;
}

const WORDS: Readonly<Record<WatchGuarantee, Kept>> = {
  ordered: { noun: 'change', kept: ' received, never an older one after a newer one' },
  unique: { noun: 'change', kept: ' received, none of them twice' },
  reliable: { noun: 'event', kept: ' received, with no gaps' },
  atomic: { noun: 'change', kept: ' received, each with its whole transaction' },
  resumable: { noun: 'start', kept: ' of a watch, always at the requested version' },
  bookmarkable: { noun: 'bookmark', kept: ' received, with no earlier change outstanding' },
  filter: { noun: 'change', kept: ' received, all matching the watch' },
  'previous value': { noun: 'change', kept: ' received with the correct previous value' },
  'is create': { noun: 'change', kept: ' received with the correct create flag' },
};
