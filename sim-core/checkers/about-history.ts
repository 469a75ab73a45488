/** History claims. The monitor records the operations during the run and checks them at the end. */
import type { Claim, ClaimWords, Judgement } from './claim.ts';
import { gatherHistory, type Compared, type HistoryOperation } from './history.ts';
import type { Memory } from './memory.ts';

/**
 * @param judge may use event order only to ask whether one operation ended before another began
 * @param memory by default, the whole history is stored and checked at the end of the run
 * @param among the operations that each operation is compared with
 */
export function aboutHistory(
  words: ClaimWords,
  judge: (operations: readonly HistoryOperation[]) => Judgement,
  memory: Memory = { eventKinds: ['begin', 'end'], isAboutTheEnd: true },
  among: Compared = 'all',
): Claim {
  return {
    ...words,
    memory,
    monitor() {
      const history = gatherHistory();
      return {
        see: (event) => void history.see(event),
        state: () => history.fullState(among),
        verdict: () => judge(history.operations),
      };
    },
  };
}
