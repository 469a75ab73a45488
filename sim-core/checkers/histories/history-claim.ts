/** History claims. The monitor records the operations during the run and checks them at the end. */
import type { BreachListener, Claim, ClaimInfo, Judgement } from '../claims/claim.ts';
import {
  createHistoryRecorder,
  HISTORY_EVENTS,
  type ComparisonScope,
  type HistoryOperation,
} from './history.ts';
import type { ClaimMemory } from '../claims/memory.ts';

/**
 * @param check may use event order only to ask whether one operation ended before another began
 * @param memory by default, the whole history is stored and checked at the end of the run
 * @param scope the operations that each operation is compared with
 */
export function historyClaim(
  info: ClaimInfo,
  check: (operations: readonly HistoryOperation[], onBreach?: BreachListener) => Judgement,
  memory: ClaimMemory = { eventKinds: ['begin', 'end'], isAboutTheEnd: true },
  scope: ComparisonScope = 'all',
): Claim {
  return {
    ...info,
    memory,
    monitor(onBreach) {
      const history = createHistoryRecorder();
      return {
        eventKinds: HISTORY_EVENTS,
        see: (event) => void history.see(event),
        state: () => history.fullState(scope),
        verdict: () => check(history.operations, onBreach),
      };
    },
  };
}
