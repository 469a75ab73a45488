/**
 * Claims about retries: whether a client accepts the right reply, and how often a request is
 * executed.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { count } from '../../../sim-core/base/text/format.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../../../sim-core/checkers/claims/claim.ts';
import {
  executedAtMostOnce,
  noReplyBeforeExecution,
  type ExecutionScope,
} from '../../../sim-core/checkers/exactly-once.ts';
import { createHistoryRecorder } from '../../../sim-core/checkers/histories/history.ts';
import {
  serializeState,
  projectMap,
  stateUntilDecided,
  toKeySet,
} from '../../../sim-core/checkers/claims/monitor-state.ts';
import type { ClaimMemory } from '../../../sim-core/checkers/claims/memory.ts';
import { judgeMissingEvent } from '../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../sim-core/checkers/claims/stated.ts';
import { isLeftOpen, type TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  DONE_TOO_LATE,
  EXECUTED_IF_ACKNOWLEDGED,
  EXECUTED_TWICE,
  LATE_REPLY_TAKEN,
  NEVER_EXECUTED,
  RESPONSE_AFTER_RECONNECT,
  SENT_AFTER_GIVING_UP,
} from './claim-words.ts';
import { isEndedByCrash } from './claims.ts';

/**
 * Violated if a client accepts the reply to a different request. Every reply carries its request's
 * number, whether or not the client checks it.
 */
export function lateReplyTaken(): Claim {
  return {
    ...LATE_REPLY_TAKEN,
    memory: { eventKinds: ['begin', 'end'] },
    monitor(onBreach) {
      const history = createHistoryRecorder();
      let replies = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const ended = history.see(event);
          if (ended?.outcome !== 'ok') return;
          replies++;
          const asked = getNumber(ended.args);
          const got = getNumber(ended.value);
          if (asked === got) return;
          const sentence = `${ended.node} sent request ${asked} but accepted the reply to ${got}.`;
          violation = keepFirst(
            violation,
            violated(sentence, [ended.begun, event.index]),
            onBreach,
          );
        },
        state: () => stateUntilDecided(violation, history),
        verdict() {
          if (violation) return { ...violation, premises: replies };
          const sentence = `${count(replies, 'reply')}, each matching its request.`;
          return holds(replies === 0 ? 'No client accepted a reply.' : sentence, replies);
        },
      };
    },
  };
}

function getNumber(value: Json): Json {
  return (value as { readonly number?: Json } | null)?.number ?? null;
}

/**
 * Holds if a client gets a reply after it reconnects. Holds vacuously if no client is waiting for a
 * reply on a new connection.
 */
export function responseAfterReconnect(): Claim {
  return {
    ...RESPONSE_AFTER_RECONNECT,
    memory: { eventKinds: ['begin', 'end', 'linkUp'] },
    monitor() {
      const open = new Map<NodeId, number>();
      const up = new Map<NodeId, number>();
      /**
       * For each client that waits on a new connection, the event indexes of its reconnect and its
       * call.
       */
      const asked = new Map<NodeId, readonly number[]>();
      let success: Judgement | null = null;
      return {
        see(event) {
          const { kind, node, index, why } = event;
          if (kind === 'begin') open.set(node, index);
          if (kind === 'linkUp') up.set(node, index);
          const begun = open.get(node);
          const reconnected = up.get(node);
          if (kind === 'end') open.delete(node);
          if (isEndedByCrash(event)) asked.delete(node);
          if (begun === undefined || reconnected === undefined || isEndedByCrash(event)) return;
          asked.set(node, toWitness([begun, reconnected]));
          if (kind !== 'end' || why !== 'ok') return;
          const sentence = `${node} lost its connection, and got a reply after it reconnected.`;
          success ??= holds(sentence, 1, [reconnected, index]);
        },
        state: () => stateUntilDecided(success, [open, up, asked].map(toKeySet)),
        verdict(run) {
          if (success) return success;
          const [waiting] = asked;
          if (!waiting)
            return holds('No client waited for a reply on a new connection and stayed up.', 0);
          const [client, witness] = waiting;
          return judgeMissingEvent(`No call of ${client} succeeded after it reconnected.`, run, {
            witness,
          });
        },
      };
    },
  };
}

export function sentAfterGivingUp(): Claim {
  const isSentBy = ({ kind, node }: TraceEvent, client: string) =>
    kind === 'send' && node === client;
  return afterGivingUp(
    SENT_AFTER_GIVING_UP,
    'send',
    isSentBy,
    'was sent after its client had given up',
  );
}

/**
 * Violated if a request is executed after its client gave up. The server cannot detect this wasted
 * work.
 */
export function doneTooLate(): Claim {
  const isDone = (event: TraceEvent) => readFact(event, 'executed') !== null;
  return afterGivingUp(
    DONE_TOO_LATE,
    'executed',
    isDone,
    'was executed after its client had given up',
  );
}

/** @param isViolation tests an event, given the client that abandoned its request */
function afterGivingUp(
  words: ClaimInfo,
  eventKinds: ClaimMemory['eventKinds'][number],
  isViolation: (event: TraceEvent, client: string) => boolean,
  violationText: string,
): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', 'end', eventKinds] },
    monitor(onBreach) {
      const history = createHistoryRecorder();
      /** For each abandoned request, the event in which its client gave up. */
      const abandoned = new Map<string, TraceEvent>();
      let violation: Judgement | null = null;
      return {
        see(event) {
          const ended = history.see(event);
          if (ended?.outcome === 'info' && !isEndedByCrash(event)) {
            abandoned.set(ended.request, event);
            return;
          }
          const request = readFact(event, 'executed')?.request ?? event.request;
          const end = abandoned.get(request);
          if (!end || !isViolation(event, end.node)) return;
          violation = keepFirst(
            violation,
            violated(`${request} ${violationText}.`, [end.index, event.index]),
            onBreach,
          );
        },
        state: () =>
          stateUntilDecided(violation, [history, projectMap(abandoned, ({ node }) => node)]),
        verdict() {
          if (violation) return { ...violation, premises: abandoned.size };
          const fate = [...abandoned.values()].some(isLeftOpen) ? 'got no reply' : 'abandoned';
          const sentence = `${count(abandoned.size, 'request')} ${fate}. None ${violationText}.`;
          return holds(
            abandoned.size === 0 ? 'No request was abandoned.' : sentence,
            abandoned.size,
          );
        },
      };
    },
  };
}

export function noneExecutedTwice(where: ExecutionScope = 'anywhere'): Claim {
  return executedAtMostOnce(EXECUTED_TWICE, where);
}

export function executedIfAcknowledged(): Claim {
  return noReplyBeforeExecution(EXECUTED_IF_ACKNOWLEDGED);
}

/** Violated by a request that reached the server but had no effect by the end of the run. */
export function neverExecuted(): Claim {
  return {
    ...NEVER_EXECUTED,
    memory: { eventKinds: ['deliver', 'executed'], isAboutTheEnd: true },
    monitor() {
      const received = new Map<string, number>();
      const done = new Set<string>();
      return {
        see(event) {
          const executed = readFact(event, 'executed');
          if (executed) done.add(executed.request);
          const isRequest = event.kind === 'deliver' && event.type === 'request';
          if (isRequest && !received.has(event.request)) received.set(event.request, event.index);
        },
        state: () =>
          serializeState([
            done,
            new Set([...received.keys()].filter((request) => !done.has(request))),
          ]),
        verdict() {
          const [lost] = [...received].filter(([request]) => !done.has(request));
          if (lost) {
            const [request, event] = lost;
            const sentence = `The server received ${request} but never executed it.`;
            return violated(sentence, [event], received.size);
          }
          const sentence =
            `${count(received.size, 'request')} reached ` + 'the server and had an effect.';
          return holds(
            received.size === 0 ? 'No request reached the server.' : sentence,
            received.size,
          );
        },
      };
    },
  };
}
