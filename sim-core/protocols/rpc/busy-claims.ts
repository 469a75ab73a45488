/** Claims about servers that are busy with one client when another calls. */
import type { NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import { timeWords, type Micros } from '../../base/time.ts';
import { holds, violated, type Claim, type Judgement } from '../../checkers/claim.ts';
import { byKey, keptUntil } from '../../checkers/kept.ts';
import { longestWait, type Measure } from '../../checkers/measure.ts';
import { NEEDS_TIME } from '../../checkers/memory.ts';
import { stated } from '../../checkers/stated.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { ANSWER_FOR_ANOTHER, LONGEST_WAIT, SHORT_REQUESTS_WAIT } from './busy-claim-words.ts';

/**
 * A slow call counts only if the server executed another client's request before it. A call that is
 * slow because a message was lost does not count.
 * @param client the client that makes short requests
 * @param within the allowed round-trip time
 */
export function shortRequestsWait(client: NodeId, within: Micros): Claim {
  return {
    ...SHORT_REQUESTS_WAIT,
    memory: NEEDS_TIME,
    monitor() {
      let begun: TraceEvent | null = null;
      /**
       * By executing part: the last request of another client that it executed since this call
       * began.
       */
      const others = new Map<string, string>();
      let isBehind = '';
      let ended = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const executed = stated(event, 'executed');
          const server = `${event.node}/${event.part}`;
          if (executed && executed.request === begun?.request) {
            isBehind = others.get(server) ?? '';
          } else if (executed) others.set(server, executed.request);
          if (event.node !== client) return;
          if (event.kind === 'begin') {
            begun = event;
            isBehind = '';
            others.clear();
          }
          if (event.kind !== 'end' || !begun) return;
          ended++;
          const took = event.at - begun.at;
          if (took <= within || isBehind === '') return;
          const sentence = `${client} waited ${timeWords(took)} behind ${isBehind}.`;
          broken ??= violated(sentence, [begun.index, event.index]);
        },
        verdict() {
          if (broken) return { ...broken, premises: ended };
          if (ended === 0) return holds('There was no short request.', 0);
          return holds(`${count(ended, 'short request')}, none behind a long one.`, ended);
        },
      };
    },
  };
}

export function longestWaitOf(client: NodeId): Measure {
  return longestWait(LONGEST_WAIT, ({ node }) => node === client);
}

/** Uses the request id of each message. A client's own requests are those that it began. */
export function answerForAnother(): Claim {
  return {
    ...ANSWER_FOR_ANOTHER,
    memory: { eventKinds: ['begin', 'deliver'] },
    monitor() {
      const asked = new Map<string, TraceEvent>();
      const clients = new Set<NodeId>();
      let answers = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const { kind, node, request, index } = event;
          if (kind === 'begin') {
            asked.set(request, event);
            clients.add(node);
          }
          const question = asked.get(request);
          if (kind !== 'deliver' || !question || !clients.has(node)) return;
          answers++;
          if (question.node === node) return;
          const sentence = `${node} got the reply to ${question.node}’s request ${request}.`;
          broken ??= violated(sentence, [question.index, index]);
        },
        state: () => keptUntil(broken, [byKey(asked, ({ node }) => node), clients]),
        verdict() {
          if (broken) return { ...broken, premises: answers };
          const sentence = `${count(answers, 'reply')}, each to the right client.`;
          return holds(answers === 0 ? 'There was no reply.' : sentence, answers);
        },
      };
    },
  };
}
