/** Watch guarantees as claims. Each claim checks all watchers of a run against one guarantee. */
import { holds, reportFirst, violated, type Claim, type ClaimInfo } from '../claims/claim.ts';
import { count } from '../../base/text/format.ts';
import type { ClaimMemory } from '../claims/memory.ts';
import type { WatchGuarantee } from './violation.ts';
import { checkWatches, countPremises } from './check.ts';
import { createWatchRecorder, serializeRecord } from './record.ts';

export function watchGuarantee(info: ClaimInfo, guarantee: WatchGuarantee): Claim {
  const { noun, suffix } = MESSAGES[guarantee];
  return {
    ...info,
    memory: FINAL_GUARANTEES.includes(guarantee) ? MEMORY : { ...MEMORY, isAboutTheEnd: true },
    monitor(onBreach) {
      const { record, see } = createWatchRecorder();
      return {
        see,
        state: () => serializeRecord(record),
        verdict() {
          const premises = countPremises(record, guarantee);
          const first = reportFirst(
            checkWatches(record, [guarantee]),
            onBreach,
            ({ sentence, witness }) => violated(sentence, witness, Math.max(1, premises)),
            ({ event }) => event,
          );
          if (first) return first;
          if (premises === 0) return holds('No watcher received an event that this applies to.', 0);
          return holds(`${count(premises, noun)}${suffix}.`, premises);
        },
      };
    },
  };
}

const MEMORY: ClaimMemory = { eventKinds: ['committed', 'watches', 'observed', 'bookmarked'] };

/** A commit that is reported later cannot undo a violation of these guarantees. */
const FINAL_GUARANTEES: readonly WatchGuarantee[] = ['ordered', 'unique', 'filter'];

/** The counted noun and the rest of the verdict: "3 watch events, none of them twice". */
interface SuccessMessage {
  readonly noun: string;
  readonly suffix: string;
}

/** Either end of a watch may report an event, so these say neither "sent" nor "received". */
const MESSAGES: Readonly<Record<WatchGuarantee, SuccessMessage>> = {
  ordered: { noun: 'watch event', suffix: ', never an older one after a newer one' },
  unique: { noun: 'watch event', suffix: ', none of them twice' },
  reliable: { noun: 'watch event', suffix: ', with no gaps' },
  atomic: { noun: 'watch event', suffix: ', each with its whole transaction' },
  resumable: { noun: 'start', suffix: ' of a watch, always at the requested version' },
  bookmarkable: { noun: 'bookmark', suffix: ', with no earlier change outstanding' },
  filter: { noun: 'watch event', suffix: ', all matching the watch' },
  'previous value': { noun: 'watch event', suffix: ' with the correct previous value' },
  'is create': { noun: 'watch event', suffix: ' with the correct create flag' },
};
