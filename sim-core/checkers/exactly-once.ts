/**
 * Exactly-once execution: a request is executed at most once, is not lost, and gets no reply before
 * it is executed. `exactlyOnce` claims all three. The first and the last are also separate claims.
 */
import { formatRoundedTime } from '../base/time.ts';
import type { TraceEvent } from '../trace/event.ts';
import {
  holds,
  keepFirst,
  unknown,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type Monitor,
  type RunEnd,
} from './claims/claim.ts';
import { createRequestMemory, type ForbiddenOutcomes } from './exactly-once-memory.ts';
import {
  LEDGER_NEEDS,
  RequestLedger,
  type Execution,
  type RequestCopy,
  type RequestRecord,
} from './histories/requests.ts';
import { toWitness } from './claims/stated.ts';

/**
 * The scope in which a second execution is a violation. Use *in one server’s life* for a replicated
 * state machine, where every server executes each request and a restarted server replays its whole
 * log. Use *anywhere* for servers that share no state, where only one may execute a request.
 */
export type ExecutionScope = 'in one server’s life' | 'anywhere';

export function executedAtMostOnce(words: ClaimInfo, where: ExecutionScope): Claim {
  return requestClaim(
    words,
    { twice: where },
    {
      onEvent: checkAtMostOnce(where),
      onSuccess: summarizeExecutions(where),
      outcomeEvents: ['executed', 'crash'],
    },
  );
}

/**
 * Violated if a client gets a reply before any server has attempted its request. A rejection also
 * counts as a reply.
 */
export function noReplyBeforeExecution(words: ClaimInfo): Claim {
  const onSuccess = 'replied to before it was executed';
  return requestClaim(
    words,
    { earlyReply: true },
    { onEvent: checkEarlyReply, onSuccess: (requests) => summarizeRequests(requests, onSuccess) },
  );
}

export function exactlyOnce(words: ClaimInfo, where: ExecutionScope): Claim {
  const checkTwice = checkAtMostOnce(where);
  return requestClaim(
    words,
    { twice: where, lost: true, earlyReply: true },
    {
      onEvent: (record, event) => checkTwice(record, event) ?? checkEarlyReply(record, event),
      atEnd: checkLost,
      onSuccess: (requests) =>
        summarizeRequests(requests, 'executed twice, lost, or replied to before it was executed'),
    },
  );
}

/**
 * A claim's checks: `onEvent` runs as requests are handled, and `atEnd` runs when the run is over.
 */
interface RequestChecks extends Pick<Monitor, 'outcomeEvents'> {
  readonly onEvent?: (record: RequestRecord, event: TraceEvent) => Judgement | null;
  readonly atEnd?: (requests: RequestLedger, run: RunEnd) => Judgement | null;
  /** The verdict if nothing is wrong. Its premise count is also used for a violation. */
  readonly onSuccess: (requests: RequestLedger) => Judgement;
}

function requestClaim(
  words: ClaimInfo,
  forbidden: ForbiddenOutcomes,
  { onEvent, atEnd, onSuccess, outcomeEvents }: RequestChecks,
): Claim {
  return {
    ...words,
    memory: createRequestMemory(forbidden),
    monitor(onBreach) {
      const requests = new RequestLedger();
      let violation: Judgement | null = null;
      return {
        ...LEDGER_NEEDS,
        outcomeEvents,
        see(event) {
          const record = requests.see(event);
          if (!record || !onEvent || (violation && !onBreach)) return;
          // Each replica of a log may repeat the same request.
          const identity = onBreach && `${event.kind} ${record.request}`;
          violation = keepFirst(violation, onEvent(record, event), onBreach, identity);
        },
        verdict(run) {
          const otherwise = onSuccess(requests);
          const found = violation ?? atEnd?.(requests, run) ?? null;
          return found ? { ...found, premises: otherwise.premises } : otherwise;
        },
      };
    },
  };
}

/** @param failure the thing that happened to none of the requests, such as "lost" */
function summarizeRequests(requests: RequestLedger, failure: string): Judgement {
  const asked = requests.all.filter((record) => record.asked >= 0).length;
  const none = asked === 1 ? 'The request was not' : `None of the ${asked} requests was`;
  return holds(asked === 0 ? 'There were no requests.' : `${none} ${failure}.`, asked);
}

// At most once.

function checkAtMostOnce(where: ExecutionScope) {
  return ({ request, executed }: RequestRecord, { index }: TraceEvent): Judgement | null => {
    const last = executed.at(-1);
    if (last?.event !== index) return null;
    const first = executed.find(
      (one) => one !== last && (where === 'anywhere' || isSameLife(one, last)),
    );
    if (!first) return null;
    const sent = last.trigger && last.trigger.event > first.event ? [last.trigger.event] : [];
    const sentence = `${describeRepeat(first, last, request)}${describeRetry(first, last)}.`;
    return violated(sentence, [first.event, ...sent, index]);
  };
}

function isSameLife(one: Execution, other: Execution): boolean {
  return one.node === other.node && one.life === other.life;
}

function describeRepeat(first: Execution, last: Execution, request: string): string {
  if (first.node === last.node) return `${last.node} executed ${request} twice`;
  return `${first.node} executed ${request}, and then ${last.node} executed it again`;
}

/** Says whether the second execution came from the sender's retry or from a network duplicate. */
function describeRetry({ trigger: first }: Execution, { trigger: last }: Execution): string {
  if (last === null || last === first) return '';
  const isCopy = last.event !== last.sent || first?.sent === last.sent;
  return isCopy
    ? ': the second time for a duplicate of the same message'
    : ': the second time for a retry';
}

function summarizeExecutions(where: ExecutionScope) {
  return (requests: RequestLedger): Judgement => {
    const times = requests.all.reduce((sum, { executed }) => sum + executed.length, 0);
    if (times === 0) return holds('No request was executed.', 0);
    if (where !== 'anywhere')
      return holds('No server executed a request twice without a restart in between.', times);
    const many = `${times} requests were executed, each once.`;
    return holds(times === 1 ? 'The request was executed once.' : many, times);
  };
}

// No reply before execution.

/** A failure that the client reports on its own does not count as a reply. */
function checkEarlyReply(record: RequestRecord, { kind, index }: TraceEvent): Judgement | null {
  const { operation, executed, recalled, copies, request } = record;
  if (kind !== 'end' || operation?.ended !== index) return null;
  if (executed.length + recalled.length > 0) return null;
  const replies = copies.filter(
    ({ direction, fate }) => direction === 'back' && fate === 'delivered',
  );
  if (operation.outcome === 'fail' && replies.length === 0) return null;
  const reply = `${record.client} got ${operation.outcome === 'ok' ? 'an ack' : 'a rejection'}`;
  const sentence = `${reply} for ${request}, which had not been executed.`;
  const lastReply = replies.map(({ decided }) => decided).slice(-1);
  return violated(sentence, [operation.begun, ...lastReply, index]);
}

// No lost requests.

/** Reports a request that was never executed. The outcome is unknown if it is still in flight. */
function checkLost(requests: RequestLedger, { cut }: RunEnd): Judgement | null {
  const missing = requests.all.filter(isMissing);
  const found = missing.find((record) => !isInFlight(record)) ?? missing[0];
  if (!found) return null;
  const { client, request, asked } = found;
  const why = explainLoss(found, (node) => requests.lastCrash(node));
  const sentence = `${client}'s request ${request} was never executed: ${why.words}.`;
  const witness = toWitness([asked, ...why.witness]);
  return cut || isInFlight(found) ? unknown(sentence, witness) : violated(sentence, witness);
}

function isMissing({ asked, operation, executed, recalled, copies }: RequestRecord): boolean {
  if (asked < 0 || executed.length + recalled.length > 0) return false;
  if (operation) return operation.outcome === 'info';
  return !copies.some(({ direction, fate }) => direction === 'back' && fate === 'delivered');
}

function isInFlight({ copies }: RequestRecord): boolean {
  return copies.some(({ direction, fate }) => direction !== 'back' && fate === 'underway');
}

interface LossReason {
  readonly words: string;
  readonly witness: readonly number[];
}

function explainLoss({ copies }: RequestRecord, lastCrash: RequestLedger['lastCrash']): LossReason {
  const outbound = copies.filter(({ direction }) => direction !== 'back');
  const last = outbound.toSorted((a, b) => a.decided - b.decided).at(-1);
  if (!last) return { words: 'it was never sent', witness: [] };
  const inFlight = outbound.find(({ fate }) => fate === 'underway');
  if (inFlight) {
    const words = `its message to ${inFlight.to} was still in flight when the run ended`;
    return { words, witness: [inFlight.event] };
  }
  const delivered = outbound.findLast(({ fate }) => fate === 'delivered');
  if (delivered) return explainIgnored(delivered, lastCrash(delivered.to));
  const where = `to ${last.to}`;
  const reason = last.why === 'you' ? 'you dropped it' : last.why;
  const when = `${reason === 'loss' ? '' : ` (${reason})`} at ${formatRoundedTime(last.at)}`;
  const words =
    outbound.length === 1
      ? `its message ${where} was lost${when}, and it was not resent`
      : `${formatAll(outbound.length)} messages were lost, the last one ${where}${when}`;
  return { words, witness: [last.event, last.decided] };
}

function formatAll(number: number): string {
  return number === 2 ? 'both of its' : `all ${number} of its`;
}

function explainIgnored(
  { to, at, decided }: RequestCopy,
  crash: ReturnType<RequestLedger['lastCrash']>,
): LossReason {
  const received = `${to} received it at ${formatRoundedTime(at, crash?.at ?? at)}`;
  if (!crash || crash.event < decided) {
    return { words: `${received} and did not act on it`, witness: [decided] };
  }
  const words = `${received} and crashed at ${formatRoundedTime(crash.at, at)}`;
  return { words, witness: [decided, crash.event] };
}
