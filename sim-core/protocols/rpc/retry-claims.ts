/**
 * Claims about retries: whether a client accepts the right reply, and how often a request is
 * executed.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import {
  holds,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
} from '../../checkers/claim.ts';
import {
  executedAtMostOnce,
  noneAnsweredUnexecuted,
  type Where,
} from '../../checkers/exactly-once.ts';
import { gatherHistory } from '../../checkers/history.ts';
import { asData, byKey, keptUntil, keysOf } from '../../checkers/kept.ts';
import type { Memory } from '../../checkers/memory.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  DONE_TOO_LATE,
  EXECUTED_IF_ACKNOWLEDGED,
  EXECUTED_TWICE,
  LATE_REPLY_TAKEN,
  NEVER_EXECUTED,
  RESPONSE_AFTER_RECONNECT,
  SENT_AFTER_GIVING_UP,
} from './claim-words.ts';
import { isDead } from './claims.ts';

/** Every reply carries its request's number, whether or not the client checks it. */
export function lateReplyTaken(): Claim {
  return {
    ...LATE_REPLY_TAKEN,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const history = gatherHistory();
      let answers = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const ended = history.see(event);
          if (ended?.outcome !== 'ok') return;
          answers++;
          const [asked, got] = [numberOf(ended.args), numberOf(ended.value)];
          if (asked === got) return;
          const sentence = `${ended.node} sent request ${asked} but accepted the reply to ${got}.`;
          broken ??= violated(sentence, [ended.begun, event.index]);
        },
        state: () => keptUntil(broken, history),
        verdict() {
          if (broken) return { ...broken, premises: answers };
          const sentence = `${count(answers, 'reply')}, each matching its request.`;
          return holds(answers === 0 ? 'There was no reply.' : sentence, answers);
        },
      };
    },
  };
}

function numberOf(value: Json): Json {
  return (value as { readonly number?: Json } | null)?.number ?? null;
}

/** Holds vacuously if no client is waiting for a reply after it has reconnected. */
export function responseAfterReconnect(): Claim {
  return {
    ...RESPONSE_AFTER_RECONNECT,
    memory: { eventKinds: ['begin', 'end', 'linkUp'] },
    monitor() {
      const open = new Map<NodeId, number>();
      const up = new Map<NodeId, number>();
      /** By client: the indexes of its reconnect and of its call. */
      const asked = new Map<NodeId, readonly number[]>();
      let answered: Judgement | null = null;
      return {
        see(event) {
          const { kind, node, index, why } = event;
          if (kind === 'begin') open.set(node, index);
          if (kind === 'linkUp') up.set(node, index);
          const [begun, stands] = [open.get(node), up.get(node)];
          if (kind === 'end') open.delete(node);
          if (isDead(event)) asked.delete(node);
          if (begun === undefined || stands === undefined || isDead(event)) return;
          asked.set(node, inOrder([begun, stands]));
          if (kind !== 'end' || why !== 'ok') return;
          const sentence = `${node} lost its connection, and got a reply after it reconnected.`;
          answered ??= holds(sentence, 1, [stands, index]);
        },
        state: () => keptUntil(answered, [open, up, asked].map(keysOf)),
        verdict(run) {
          if (answered) return answered;
          const [unheard] = asked;
          if (!unheard) return holds('No client waited for a reply on a new connection.', 0);
          const [client, witness] = unheard;
          return notYet(`${client} got no reply on its new connection.`, run, { witness });
        },
      };
    },
  };
}

export function sentAfterGivingUp(): Claim {
  const leaves = ({ kind, node }: TraceEvent, client: string) => kind === 'send' && node === client;
  return afterGivingUp(
    SENT_AFTER_GIVING_UP,
    'send',
    leaves,
    'was sent after its client had given up',
  );
}

/** Wasted work, which the server cannot detect. */
export function doneTooLate(): Claim {
  const isDone = (event: TraceEvent) => stated(event, 'executed') !== null;
  return afterGivingUp(
    DONE_TOO_LATE,
    'executed',
    isDone,
    'was executed after its client had given up',
  );
}

/** @param happens true if the event is a violation, given the client that abandoned its request */
function afterGivingUp(
  words: ClaimWords,
  eventKinds: Memory['eventKinds'][number],
  happens: (event: TraceEvent, client: string) => boolean,
  what: string,
): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', 'end', eventKinds] },
    monitor() {
      const history = gatherHistory();
      /** By request: the event in which its client abandoned it. */
      const givenUp = new Map<string, TraceEvent>();
      let broken: Judgement | null = null;
      return {
        see(event) {
          const ended = history.see(event);
          if (ended?.outcome === 'info' && !isDead(event)) {
            givenUp.set(ended.request, event);
            return;
          }
          const request = stated(event, 'executed')?.request ?? event.request;
          const end = givenUp.get(request);
          if (!end || !happens(event, end.node)) return;
          broken ??= violated(`${request} ${what}.`, [end.index, event.index]);
        },
        state: () => keptUntil(broken, [history, byKey(givenUp, ({ node }) => node)]),
        verdict() {
          if (broken) return { ...broken, premises: givenUp.size };
          const sentence = `${count(givenUp.size, 'request')} abandoned. None ${what}.`;
          return holds(givenUp.size === 0 ? 'No request was abandoned.' : sentence, givenUp.size);
        },
      };
    },
  };
}

export function noneExecutedTwice(where: Where = 'anywhere'): Claim {
  return executedAtMostOnce(EXECUTED_TWICE, where);
}

export function executedIfAcknowledged(): Claim {
  return noneAnsweredUnexecuted(EXECUTED_IF_ACKNOWLEDGED);
}

/** Violated by a request that reached the server but had no effect by the end of the run. */
export function neverExecuted(): Claim {
  return {
    ...NEVER_EXECUTED,
    memory: { eventKinds: ['deliver', 'executed'], isAboutTheEnd: true },
    monitor() {
      const taken = new Map<string, number>();
      const done = new Set<string>();
      return {
        see(event) {
          const executed = stated(event, 'executed');
          if (executed) done.add(executed.request);
          const isAsked = event.kind === 'deliver' && event.type === 'request';
          if (isAsked && !taken.has(event.request)) taken.set(event.request, event.index);
        },
        state: () =>
          asData([done, new Set([...taken.keys()].filter((request) => !done.has(request)))]),
        verdict() {
          const [lost] = [...taken].filter(([request]) => !done.has(request));
          if (lost) {
            const [request, event] = lost;
            const sentence = `The server received ${request} but never executed it.`;
            return violated(sentence, [event], taken.size);
          }
          const sentence = `${count(taken.size, 'request')} reached the server and had an effect.`;
          return holds(taken.size === 0 ? 'No request reached the server.' : sentence, taken.size);
        },
      };
    },
  };
}
