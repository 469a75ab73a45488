/**
 * Exactly-once execution: a request is executed at most once, is not lost, and gets no reply before
 * it is executed. `exactlyOnce` claims all three. The first and the last are also separate claims.
 */
import { timeWords } from '../base/time.ts';
import type { TraceEvent } from '../trace/event.ts';
import {
  holds,
  unknown,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
  type RunEnd,
} from './claim.ts';
import { requestsMemory, type Forbidden } from './exactly-once-memory.ts';
import { Requests, type Execution, type RequestCopy, type RequestRecord } from './requests.ts';
import { inOrder } from './stated.ts';

/**
 * The scope in which a second execution is a violation. Every server of a replicated state machine
 * executes each request, and a restarted server replays its whole log, so these use *in one
 * server’s life*. Among servers that share no state, only one may execute a request, so these use
 * *anywhere*.
 */
export type Where = 'in one server’s life' | 'anywhere';

export function executedAtMostOnce(words: ClaimWords, where: Where): Claim {
  return claimOn(words, { twice: where }, { onEvent: twice(where), onSuccess: eachOnce(where) });
}

/** A rejection also counts as a reply, so a server must have attempted the request. */
export function noneAnsweredUnexecuted(words: ClaimWords): Claim {
  const fine = 'replied to before it was executed';
  return claimOn(
    words,
    { earlyReply: true },
    { onEvent: unexecuted, onSuccess: (requests) => askedWords(requests, fine) },
  );
}

export function exactlyOnce(words: ClaimWords, where: Where): Claim {
  const isTwice = twice(where);
  return claimOn(
    words,
    { twice: where, lost: true, earlyReply: true },
    {
      onEvent: (record, event) => isTwice(record, event) ?? unexecuted(record, event),
      atEnd: lost,
      onSuccess: (requests) =>
        askedWords(requests, 'executed twice, lost, or replied to before it was executed'),
    },
  );
}

/**
 * A claim's checks: `onEvent` runs as requests are handled, and `atEnd` runs when the run is over.
 */
interface Rules {
  readonly onEvent?: (record: RequestRecord, event: TraceEvent) => Judgement | null;
  readonly atEnd?: (requests: Requests, run: RunEnd) => Judgement | null;
  /** The verdict if nothing is wrong. Its premise count is also used for a violation. */
  readonly onSuccess: (requests: Requests) => Judgement;
}

function claimOn(
  words: ClaimWords,
  forbidden: Forbidden,
  { onEvent, atEnd, onSuccess }: Rules,
): Claim {
  return {
    ...words,
    memory: requestsMemory(forbidden),
    monitor() {
      const requests = new Requests();
      let broken: Judgement | null = null;
      return {
        see(event) {
          const record = requests.see(event);
          if (record && onEvent) broken ??= onEvent(record, event);
        },
        verdict(run) {
          const otherwise = onSuccess(requests);
          const found = broken ?? atEnd?.(requests, run) ?? null;
          return found ? { ...found, premises: otherwise.premises } : otherwise;
        },
      };
    },
  };
}

/** @param what the thing that happened to none of the requests, such as "lost" */
function askedWords(requests: Requests, what: string): Judgement {
  const asked = requests.all.filter((record) => record.asked >= 0).length;
  const none = asked === 1 ? 'The request was not' : `None of the ${asked} requests was`;
  return holds(asked === 0 ? 'There were no requests.' : `${none} ${what}.`, asked);
}

// At most once.

function twice(where: Where) {
  return ({ request, executed }: RequestRecord, { index }: TraceEvent): Judgement | null => {
    const last = executed.at(-1);
    if (last?.event !== index) return null;
    const first = executed.find(
      (one) => one !== last && (where === 'anywhere' || isSame(one, last)),
    );
    if (!first) return null;
    const sent = last.trigger && last.trigger.event > first.event ? [last.trigger.event] : [];
    const sentence = `${twiceWords(first, last, request)}${retryWords(first, last)}.`;
    return violated(sentence, [first.event, ...sent, index]);
  };
}

function isSame(one: Execution, other: Execution): boolean {
  return one.node === other.node && one.life === other.life;
}

function twiceWords(first: Execution, last: Execution, request: string): string {
  if (first.node === last.node) return `${last.node} executed ${request} twice`;
  return `${first.node} executed ${request}, and then ${last.node} executed it again`;
}

/** The sender makes a retry, whereas the network makes a duplicate. */
function retryWords({ trigger: first }: Execution, { trigger: last }: Execution): string {
  if (last === null || last === first) return '';
  const isCopy = last.event !== last.sent || first?.sent === last.sent;
  return isCopy
    ? ': the second time for a duplicate of the same message'
    : ': the second time for a retry';
}

function eachOnce(where: Where) {
  return (requests: Requests): Judgement => {
    const times = requests.all.reduce((sum, { executed }) => sum + executed.length, 0);
    if (times === 0) return holds('No request was executed.', 0);
    if (where !== 'anywhere') return holds('No server executed a request twice.', times);
    const many = `${times} requests were executed, each once.`;
    return holds(times === 1 ? 'The request was executed once.' : many, times);
  };
}

// No reply before execution.

/** A failure that the client reports on its own does not count as a reply. */
function unexecuted(record: RequestRecord, { kind, index }: TraceEvent): Judgement | null {
  const { operation, executed, recalled, copies, request } = record;
  if (kind !== 'end' || operation?.ended !== index) return null;
  if (executed.length + recalled.length > 0) return null;
  const answers = copies.filter(
    ({ direction, fate }) => direction === 'back' && fate === 'delivered',
  );
  if (operation.outcome === 'fail' && answers.length === 0) return null;
  const told = `${record.client} got ${operation.outcome === 'ok' ? 'an ack' : 'a rejection'}`;
  const sentence = `${told} for ${request}, which had not been executed.`;
  const heard = answers.map(({ decided }) => decided).slice(-1);
  return violated(sentence, [operation.begun, ...heard, index]);
}

// No lost requests.

/** The outcome is unknown if the request is still in flight at the end of the run. */
function lost(requests: Requests, { cut }: RunEnd): Judgement | null {
  const missing = requests.all.filter(isMissing);
  const found = missing.find((record) => !onItsWay(record)) ?? missing[0];
  if (!found) return null;
  const { client, request, asked } = found;
  const why = whyLost(found, (node) => requests.lastCrash(node));
  const sentence = `${client}'s request ${request} was never executed: ${why.words}.`;
  const witness = inOrder([asked, ...why.witness]);
  return cut || onItsWay(found) ? unknown(sentence, witness) : violated(sentence, witness);
}

function isMissing({ asked, operation, executed, recalled, copies }: RequestRecord): boolean {
  if (asked < 0 || executed.length + recalled.length > 0) return false;
  if (operation) return operation.outcome === 'info';
  return !copies.some(({ direction, fate }) => direction === 'back' && fate === 'delivered');
}

function onItsWay({ copies }: RequestRecord): boolean {
  return copies.some(({ direction, fate }) => direction !== 'back' && fate === 'underway');
}

interface Why {
  readonly words: string;
  readonly witness: readonly number[];
}

function whyLost({ copies }: RequestRecord, lastCrash: Requests['lastCrash']): Why {
  const asking = copies.filter(({ direction }) => direction !== 'back');
  const last = asking.toSorted((a, b) => a.decided - b.decided).at(-1);
  if (!last) return { words: 'it was never sent', witness: [] };
  const underway = asking.find(({ fate }) => fate === 'underway');
  if (underway) {
    const words = `its message to ${underway.to} was still in flight when the run ended`;
    return { words, witness: [underway.event] };
  }
  const came = asking.findLast(({ fate }) => fate === 'delivered');
  if (came) return whyIdle(came, lastCrash(came.to));
  const where = `to ${last.to}`;
  const when = `${last.why === 'loss' ? '' : ` (${last.why})`} at ${timeWords(last.at)}`;
  const words =
    asking.length === 1
      ? `its message ${where} was lost${when}, and it was not resent`
      : `${allOf(asking.length)} messages were lost, the last one ${where}${when}`;
  return { words, witness: [last.event, last.decided] };
}

function allOf(number: number): string {
  return number === 2 ? 'both of its' : `all ${number} of its`;
}

function whyIdle({ to, at, decided }: RequestCopy, crash: ReturnType<Requests['lastCrash']>): Why {
  const received = `${to} received it at ${timeWords(at)}`;
  if (!crash || crash.event < decided) {
    return { words: `${received} and did not act on it`, witness: [decided] };
  }
  const words = `${received} and crashed at ${timeWords(crash.at)}`;
  return { words, witness: [decided, crash.event] };
}
