/** Claims about servers that are busy with one client when another calls. */
import type { NodeId } from '../../../sim-core/base/names.ts';
import { count } from '../../../sim-core/base/text/format.ts';
import { formatRoundedTime, type Micros } from '../../../sim-core/base/time.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type Judgement,
} from '../../../sim-core/checkers/claims/claim.ts';
import { projectMap, stateUntilDecided } from '../../../sim-core/checkers/claims/monitor-state.ts';
import { longestWait, type Measure } from '../../../sim-core/checkers/claims/measure.ts';
import { NEEDS_TIME } from '../../../sim-core/checkers/claims/memory.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { REPLY_FOR_ANOTHER, LONGEST_WAIT, SHORT_REQUESTS_WAIT } from './busy-claim-words.ts';

/**
 * Violated if a call is slow, and spent over a third of the allowed time queued behind another
 * client's request. A call that is slow because a message was lost or delayed does not count.
 * @param client the client that makes short requests
 * @param within the allowed round-trip time
 */
export function shortRequestsWait(client: NodeId, within: Micros): Claim {
  return {
    ...SHORT_REQUESTS_WAIT,
    memory: NEEDS_TIME,
    monitor(onBreach) {
      let begun: TraceEvent | null = null;
      /**
       * For each server part, the last request that it executed for another client since this call
       * began.
       */
      const others = new Map<string, string>();
      let blocker = '';
      /** The time at which the call's latest attempt reached the server, unless it is lost. */
      let arrived: number | null = null;
      let ended = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const executed = readFact(event, 'executed');
          const server = `${event.node}/${event.part}`;
          if (executed && executed.request === begun?.request) {
            blocker = others.get(server) ?? '';
          } else if (executed && !executed.request.startsWith(`${client}#`)) {
            if (arrived !== null && 3 * (event.at - arrived) > within)
              others.set(server, executed.request);
          }
          if (event.kind === 'deliver' && event.peer === client && event.request === begun?.request)
            arrived = event.at;
          const isLost = event.kind === 'lose' ? event.peer !== client : readFact(event, 'dropped');
          if (isLost && event.request === begun?.request) arrived = null;
          if (event.kind === 'crash') others.clear();
          if (event.node !== client) return;
          if (event.kind === 'begin') {
            begun = event;
            arrived = null;
            blocker = '';
            others.clear();
          }
          if (event.kind !== 'end' || !begun) return;
          ended++;
          const took = event.at - begun.at;
          if (took <= within || blocker === '') return;
          const duration = `${client}’s call took ${formatRoundedTime(took)}`;
          const sentence = `${duration} and waited behind ${blocker}.`;
          violation = keepFirst(
            violation,
            violated(sentence, [begun.index, event.index]),
            onBreach,
          );
        },
        verdict() {
          if (violation) return { ...violation, premises: ended };
          if (ended === 0) return holds('There was no short request.', 0);
          return holds(`${count(ended, 'short request')}, none behind a long one.`, ended);
        },
      };
    },
  };
}

export function longestClientWait(client: NodeId): Measure {
  return longestWait(LONGEST_WAIT, ({ node }) => node === client);
}

/** Violated if a client receives the reply to another client's request. Matches by request id. */
export function replyForAnother(): Claim {
  return {
    ...REPLY_FOR_ANOTHER,
    memory: { eventKinds: ['begin', 'deliver'] },
    monitor(onBreach) {
      const begins = new Map<string, TraceEvent>();
      const clients = new Set<NodeId>();
      let replies = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const { kind, node, request, index } = event;
          if (kind === 'begin') {
            begins.set(request, event);
            clients.add(node);
          }
          const begin = begins.get(request);
          if (kind !== 'deliver' || !begin || !clients.has(node)) return;
          replies++;
          if (begin.node === node) return;
          const sentence = `${node} got the reply to ${begin.node}’s request ${request}.`;
          violation = keepFirst(violation, violated(sentence, [begin.index, index]), onBreach);
        },
        state: () =>
          stateUntilDecided(violation, [projectMap(begins, ({ node }) => node), clients]),
        verdict() {
          if (violation) return { ...violation, premises: replies };
          const sentence = `${count(replies, 'reply')}, each to the right client.`;
          return holds(replies === 0 ? 'No reply reached a client.' : sentence, replies);
        },
      };
    },
  };
}
