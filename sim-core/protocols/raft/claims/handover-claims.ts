/**
 * Claims and measures about a change of leader: the time without a leader, and how long clients
 * wait.
 */
import { formatTime } from '../../../base/time.ts';
import { violated, type Claim } from '../../../checkers/claim.ts';
import { firstBreach } from '../../../checkers/first-breach.ts';
import { longestWait, type Measure } from '../../../checkers/measure.ts';
import { timeDependent } from '../../../checkers/memory.ts';
import { readFact } from '../../../checkers/stated.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { LONGEST_WAIT, NO_LEADER_FOR_LONG } from './claim-words.ts';

/** The time without a leader that violates the claim: 100 ms, in microseconds. */
const MAX_GAP = 100_000;

export function noLeaderForLong(): Claim {
  return timeDependent(
    firstBreach(NO_LEADER_FOR_LONG, 'The next leader was elected within 100 ms', () => {
      const leading = new Set<string>();
      /** The event in which the last leader crashed or stepped down. */
      let before: TraceEvent | null = null;
      return (event) => {
        const { kind, node, at } = event;
        const ceases = kind === 'crash' || readFact(event, 'resigns') !== null;
        if (ceases && leading.delete(node)) before = event;
        if (!readFact(event, 'leads')) return null;
        const [isFirst, isAlone] = [before === null && leading.size === 0, leading.size === 0];
        leading.add(node);
        if (isFirst) return null;
        if (!isAlone || before === null || at - before.at < MAX_GAP) return 'fine';
        const until = `${before.node} was leader until ${formatTime(before.at)}`;
        const sentence =
          `${until}, and the next leader, ${node}, was ` + `elected at ${formatTime(at)}.`;
        return violated(sentence, [before.index, event.index]);
      };
    }),
  );
}

/**
 * Measures a client's longest wait, ignoring the time before the first election.
 * @param client the client whose commands are measured
 */
export function longestClientWait(client: string): Measure {
  return {
    ...LONGEST_WAIT,
    gauge() {
      let hasLed = false;
      const waits = longestWait(LONGEST_WAIT, ({ node }) => node === client).gauge();
      return {
        see(event) {
          hasLed ||= readFact(event, 'leads') !== null;
          if (hasLed) waits.see(event);
        },
        value: () => waits.value(),
      };
    },
  };
}

/** @deprecated Former name, kept for third-party code. @public */
export { longestClientWait as longestWaitOf };
