/** Claims about calls that got no reply: their effects, and their clients' conclusions. */
import {
  holds,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
  type Monitor,
} from '../../checkers/claim.ts';
import { gatherHistory, type HistoryOperation } from '../../checkers/history.ts';
import { byKey, keptUntil, keysOf } from '../../checkers/kept.ts';
import { eachEventually } from '../../checkers/progress/eventually.ts';
import { Requests } from '../../checkers/requests.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import { count } from '../../base/numbers-in-words.ts';
import { Authors, clientOf, type LastWrite } from './authors.ts';
import {
  CLIENT_KNOWS_IN_THE_END,
  EVERYBODY_HEARS,
  NO_REPLY_IS_NO_FAILURE,
  RETRY_UNDOES_ANOTHER,
  TOLD_EXISTS_BY_OWN_PUT,
} from './reply-claim-words.ts';

/** Also used for the same mistake with a lock or a seat. */
export function refusedByOwnPut(words: ClaimWords = TOLD_EXISTS_BY_OWN_PUT): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', 'end', 'committed', 'executed'] },
    monitor() {
      const authors = new Authors();
      const history = gatherHistory();
      /** The entry's last write at the time each request was executed. */
      const found = new Map<string, LastWrite | undefined>();
      let refusals = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          authors.see(event);
          const put = history.see(event);
          const executed = stated(event, 'executed');
          if (executed) {
            const asked = history.operations.find(({ request }) => request === executed.request);
            found.set(executed.request, asked && authors.of(asked.key));
          }
          if (put?.error !== 'alias_already_exists') return;
          refusals++;
          const { node, key, request } = put;
          const own = found.get(request);
          if (own?.by !== node) return;
          const sentence = `${node}'s put of ${key} was rejected because of its own earlier put.`;
          broken ??= violated(sentence, [own.event, event.index]);
        },
        state: () => {
          const keys = new Map(history.operations.map(({ request, key }) => [request, key]));
          return keptUntil(broken, [authors, history, keys, byKey(found, (write) => write?.by)]);
        },
        verdict() {
          if (broken) return { ...broken, premises: refusals };
          const sentence = `${count(refusals, 'put')} rejected, none by the client’s own put.`;
          return holds(refusals === 0 ? 'No put was rejected.' : sentence, refusals);
        },
      };
    },
  };
}

/**
 * A *believes* fact means that the client thinks the entry is its own. *noticed* means it is not.
 */
export function clientKnowsInTheEnd(): Claim {
  return {
    ...CLIENT_KNOWS_IN_THE_END,
    memory: { eventKinds: ['committed', 'believes', 'noticed'] },
    monitor() {
      const authors = new Authors();
      let conclusions = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          authors.see(event);
          const believes = stated(event, 'believes');
          const about = (believes ?? stated(event, 'noticed'))?.about;
          if (about === undefined) return;
          conclusions++;
          const author = authors.of(about);
          const isOwn = author?.by === event.node;
          if (isOwn === (believes !== null)) return;
          const [thinks, is] = believes ? ['its own', 'another’s'] : ['another’s', 'its own'];
          const sentence = `${event.node} thinks that ${about} is ${thinks}, but it is ${is}.`;
          broken ??= violated(sentence, inOrder([...(author ? [author.event] : []), event.index]));
        },
        state: () => keptUntil(broken, authors),
        verdict() {
          if (broken) return { ...broken, premises: conclusions };
          const sentence = `${count(conclusions, 'client')} drew a correct conclusion.`;
          return holds(conclusions === 0 ? 'No client concluded anything.' : sentence, conclusions);
        },
      };
    },
  };
}

/** A retry is the same call with the same content, after a call that got no reply. */
export function retryUndoesAnother(): Claim {
  return {
    ...RETRY_UNDOES_ANOTHER,
    memory: { eventKinds: ['begin', 'end', 'committed'] },
    monitor() {
      const authors = new Authors();
      const history = gatherHistory();
      const writes = new Map<string, LastWrite>();
      let retries = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          history.see(event);
          const replaced = authors.see(event);
          if (replaced === undefined) return;
          const { request, index } = event;
          const by = clientOf(request);
          writes.set(request, { by, request, event: index });
          const first = firstOf(history.operations, request);
          if (!first) return;
          retries++;
          const before = writes.get(first.request);
          if (!before || !replaced || replaced.by === by) return;
          const twice = `${by}'s ${first.name} of ${first.key} was executed twice`;
          const sentence = `${twice}. The second time it undid ${replaced.by}'s write.`;
          broken ??= violated(sentence, [before.event, replaced.event, index]);
        },
        state: () =>
          keptUntil(broken, [authors, history.fullState('those of its node'), keysOf(writes)]),
        verdict() {
          if (broken) return { ...broken, premises: retries };
          const sentence = `${count(retries, 'call')} retried, and no other write undone.`;
          return holds(retries === 0 ? 'No write was retried.' : sentence, retries);
        },
      };
    },
  };
}

/** Returns the call that this request retries, if any. */
function firstOf(
  operations: readonly HistoryOperation[],
  request: string,
): HistoryOperation | undefined {
  const again = operations.find((operation) => operation.request === request);
  return operations.find(
    ({ node, name, key, args, outcome, begun }) =>
      again !== undefined &&
      begun < again.begun &&
      outcome === 'info' &&
      [node, name, key].join() === [again.node, again.name, again.key].join() &&
      args['content'] === again.args['content'],
  );
}

export function noReplyIsNoFailure(): Claim {
  return {
    ...NO_REPLY_IS_NO_FAILURE,
    memory: { eventKinds: ['begin', 'end', 'deliver'], monitor: silencesByRequest },
    monitor() {
      const requests = new Requests();
      let silences = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const record = requests.see(event);
          if (event.kind !== 'end' || !record?.operation) return;
          const isBack = record.copies.some(
            ({ direction, fate }) => direction === 'back' && fate === 'delivered',
          );
          if (isBack) return;
          silences++;
          const { node, name, key, outcome } = record.operation;
          if (outcome === 'info') return;
          const call = `${node}'s ${name} of ${key}`;
          const sentence = `${call} counts as ${outcome} but never got a reply.`;
          broken ??= violated(sentence, [event.index]);
        },
        verdict() {
          if (broken) return { ...broken, premises: silences };
          const sentence = `${count(silences, 'call')} without a reply, each marked unknown.`;
          return holds(silences === 0 ? 'Every call got a reply.' : sentence, silences);
        },
      };
    },
  };
}

/** The same check without causal links. It matches replies by request id. */
function silencesByRequest(): Monitor {
  const history = gatherHistory();
  /** True for each client and request that has had a reply. */
  const answered = new Map<string, boolean>();
  let broken: Judgement | null = null;
  return {
    see(event) {
      const id = `${event.node} ${event.request}`;
      if (event.kind === 'begin' && !answered.has(id)) answered.set(id, false);
      if (event.kind === 'deliver' && answered.has(id)) answered.set(id, true);
      const ended = history.see(event);
      if (!ended?.request || ended.outcome === 'info') return;
      if (answered.get(`${ended.node} ${ended.request}`)) return;
      broken ??= violated('A call that never got a reply has an outcome.', []);
    },
    state: () => keptUntil(broken, [history, answered]),
    verdict: () => broken ?? holds('No call has an outcome without a reply.', answered.size),
  };
}

/** @param clients the nodes that must get a reply to a write */
export function everybodyIsAnswered(clients: readonly string[]): Claim {
  return eachEventually(EVERYBODY_HEARS, clients, () => {
    let calls = 0;
    return {
      shows({ outcome }) {
        calls++;
        return outcome !== 'info';
      },
      fine: () => `Every client got a reply (${count(calls, 'call')}).`,
      otherwise: (who) => `${who} never got a reply.`,
    };
  });
}
