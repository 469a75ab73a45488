/** Claims about calls that got no reply: their effects, and their clients' conclusions. */
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  createHistoryRecorder,
  type HistoryOperation,
} from '../../../../sim-core/checkers/histories/history.ts';
import {
  projectMap,
  stateUntilDecided,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { eachEventually } from '../../../../sim-core/checkers/progress/eventually.ts';
import { RequestLedger } from '../../../../sim-core/checkers/histories/requests.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { Authors, getClient, type LastWrite } from './authors.ts';
import {
  CLIENT_KNOWS_IN_THE_END,
  EVERYBODY_IS_ANSWERED,
  NO_REPLY_IS_NO_FAILURE,
  RETRY_UNDOES_ANOTHER,
  REJECTED_BY_OWN_PUT,
} from './words/reply-claim-words.ts';

/**
 * Violated if a client's put is rejected because of its own earlier put. The lock and seat claims
 * reuse this check with their own descriptions.
 */
export function refusedByOwnPut(words: ClaimInfo = REJECTED_BY_OWN_PUT): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', 'end', 'committed', 'executed'] },
    monitor(onBreach) {
      const authors = new Authors();
      const history = createHistoryRecorder();
      /** The entry's last write at the time each request was executed. */
      const found = new Map<string, LastWrite | undefined>();
      let rejections = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          authors.see(event);
          const put = history.see(event);
          const executed = readFact(event, 'executed');
          if (executed) {
            const call = history.operations.find(({ request }) => request === executed.request);
            found.set(executed.request, call && authors.of(call.key));
          }
          if (put?.error !== 'alias_already_exists') return;
          rejections++;
          const { node, key, request } = put;
          const lastWrite = found.get(request);
          if (lastWrite?.by !== node) return;
          const sentence = `${node}'s put of ${key} was rejected because of its own earlier put.`;
          violation = keepFirst(
            violation,
            violated(sentence, [lastWrite.event, event.index]),
            onBreach,
          );
        },
        state: () => {
          const keys = new Map(history.operations.map(({ request, key }) => [request, key]));
          return stateUntilDecided(violation, [
            authors,
            history,
            keys,
            projectMap(found, (write) => write?.by),
          ]);
        },
        verdict() {
          if (violation) return { ...violation, premises: rejections };
          const sentence = `${count(rejections, 'put')} rejected, none by the client’s own put.`;
          return holds(rejections === 0 ? 'No put was rejected.' : sentence, rejections);
        },
      };
    },
  };
}

/**
 * Violated if a client is wrong about who wrote the entry. A *believes* fact means that the client
 * thinks it owns the entry, and a *noticed* fact that it thinks another client does.
 */
export function clientKnowsInTheEnd(): Claim {
  return {
    ...CLIENT_KNOWS_IN_THE_END,
    memory: { eventKinds: ['committed', 'believes', 'noticed'] },
    monitor(onBreach) {
      const authors = new Authors();
      let conclusions = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          authors.see(event);
          const believes = readFact(event, 'believes');
          const about = (believes ?? readFact(event, 'noticed'))?.about;
          if (about === undefined) return;
          conclusions++;
          const author = authors.of(about);
          const isOwn = author?.by === event.node;
          if (isOwn === (believes !== null)) return;
          const actual = author ? 'another’s' : 'not';
          const [thinks, is] = believes ? ['its own', actual] : ['another’s', 'its own'];
          const sentence = `${event.node} thinks that ${about} is ${thinks}, but it is ${is}.`;
          violation = keepFirst(
            violation,
            violated(sentence, toWitness([...(author ? [author.event] : []), event.index])),
            onBreach,
          );
        },
        state: () => stateUntilDecided(violation, authors),
        verdict() {
          if (violation) return { ...violation, premises: conclusions };
          const sentence = `${count(conclusions, 'client')} drew a correct conclusion.`;
          return holds(conclusions === 0 ? 'No client concluded anything.' : sentence, conclusions);
        },
      };
    },
  };
}

/**
 * Violated if a retry is executed a second time and overwrites another client's write. A retry
 * repeats a call that got no reply, with the same content.
 */
export function retryUndoesAnother(): Claim {
  return {
    ...RETRY_UNDOES_ANOTHER,
    memory: { eventKinds: ['begin', 'end', 'committed'] },
    monitor(onBreach) {
      const authors = new Authors();
      const history = createHistoryRecorder();
      const writes = new Map<string, LastWrite>();
      let retries = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          history.see(event);
          const replaced = authors.see(event);
          if (replaced === undefined) return;
          const { request, index } = event;
          const by = getClient(request);
          writes.set(request, { by, request, event: index });
          const first = findOriginalCall(history.operations, request);
          if (!first) return;
          retries++;
          const before = writes.get(first.request);
          if (!before || !replaced || replaced.by === by) return;
          const twice = `${by}'s ${first.name} of ${first.key} was executed twice`;
          const sentence = `${twice}. The second time it undid ${replaced.by}'s write.`;
          violation = keepFirst(
            violation,
            violated(sentence, [before.event, replaced.event, index]),
            onBreach,
          );
        },
        state: () =>
          stateUntilDecided(violation, [
            authors,
            history.fullState('those of its node'),
            toKeySet(writes),
          ]),
        verdict() {
          if (violation) return { ...violation, premises: retries };
          const sentence = `${count(retries, 'call')} retried, and no other write undone.`;
          return holds(retries === 0 ? 'No write was retried.' : sentence, retries);
        },
      };
    },
  };
}

/** Returns the call that this request retries, if any. */
function findOriginalCall(
  operations: readonly HistoryOperation[],
  request: string,
): HistoryOperation | undefined {
  const retry = operations.find((operation) => operation.request === request);
  return operations.find(
    ({ node, name, key, args, outcome, begun }) =>
      retry !== undefined &&
      begun < retry.begun &&
      outcome === 'info' &&
      [node, name, key].join() === [retry.node, retry.name, retry.key].join() &&
      args['content'] === retry.args['content'],
  );
}

export function noReplyIsNoFailure(): Claim {
  return {
    ...NO_REPLY_IS_NO_FAILURE,
    memory: { eventKinds: ['begin', 'end', 'deliver'], monitor: monitorByRequest },
    monitor(onBreach) {
      const requests = new RequestLedger();
      let timeouts = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const record = requests.see(event);
          if (event.kind !== 'end' || !record?.operation) return;
          const hasReply = record.copies.some(
            ({ direction, fate }) => direction === 'back' && fate === 'delivered',
          );
          if (hasReply) return;
          timeouts++;
          const { node, name, key, outcome } = record.operation;
          if (outcome === 'info') return;
          const call = `${node}'s ${name} of ${key}`;
          const sentence = `${call} counts as ${outcome} but never got a reply.`;
          violation = keepFirst(violation, violated(sentence, [event.index]), onBreach);
        },
        verdict() {
          if (violation) return { ...violation, premises: timeouts };
          const sentence = `${count(timeouts, 'call')} without a reply, each marked unknown.`;
          return holds(timeouts === 0 ? 'Every call got a reply.' : sentence, timeouts);
        },
      };
    },
  };
}

/** The check of `noReplyIsNoFailure` without causal links. Matches replies by request id. */
function monitorByRequest(): Monitor {
  const history = createHistoryRecorder();
  /** For each client and request, true once a reply has been delivered. */
  const answered = new Map<string, boolean>();
  let violation: Judgement | null = null;
  return {
    see(event) {
      const id = `${event.node} ${event.request}`;
      if (event.kind === 'begin' && !answered.has(id)) answered.set(id, false);
      if (event.kind === 'deliver' && answered.has(id)) answered.set(id, true);
      const ended = history.see(event);
      if (!ended?.request || ended.outcome === 'info') return;
      if (answered.get(`${ended.node} ${ended.request}`)) return;
      violation ??= violated('A call that never got a reply has an outcome.', []);
    },
    state: () => stateUntilDecided(violation, [history, answered]),
    verdict: () => violation ?? holds('No call has an outcome without a reply.', answered.size),
  };
}

/** @param clients the nodes that must get a reply to a write */
export function everybodyIsAnswered(clients: readonly string[]): Claim {
  return eachEventually(EVERYBODY_IS_ANSWERED, clients, () => ({
    shows: ({ outcome }) => outcome !== 'info',
    fine: () => 'Every client got at least one reply.',
    otherwise: (who) => `${who} never got a reply.`,
  }));
}
