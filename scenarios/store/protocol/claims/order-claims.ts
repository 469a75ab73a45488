/** Claims about the execution order of a client's calls, and its effect on the client's reads. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { historyClaim } from '../../../../sim-core/checkers/histories/history-claim.ts';
import {
  holds,
  reportFirst,
  violated,
  type BreachListener,
  type Claim,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  POINT_FACTS,
  type HistoryOperation,
} from '../../../../sim-core/checkers/histories/history.ts';
import { timeUntil, type Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import { eachEventually } from '../../../../sim-core/checkers/progress/eventually.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { getSession } from './authors.ts';
import {
  EVERYBODY_LOOKS,
  OVERTAKEN,
  PROGRAM_ORDER,
  UNTIL_ALL_WRITTEN,
} from './words/order-claim-words.ts';

/**
 * Violated if a client's calls are executed in a different order from the one in which they began.
 */
export function programOrder(): Claim {
  return historyClaim(
    PROGRAM_ORDER,
    inProgramOrder,
    { eventKinds: ['begin', 'end', ...POINT_FACTS] },
    'those of its node',
  );
}

function inProgramOrder(
  operations: readonly HistoryOperation[],
  onBreach?: BreachListener,
): Judgement {
  const sessions = bySession(operations).map((all) => all.filter(({ point }) => point >= 0));
  const swapped = sessions.flatMap((done) =>
    done.flatMap((after, index) => {
      const before = done[index - 1];
      return before && after.point < before.point ? [{ before, after }] : [];
    }),
  );
  const first = reportFirst(swapped, onBreach, ({ before, after }) =>
    outOfOrder(before, after, operations.length),
  );
  const calls = sessions.flat().length;
  return first ?? holds(`${count(calls, 'call')} executed, each in its client’s order.`, calls);
}

function outOfOrder(
  before: HistoryOperation,
  after: HistoryOperation,
  premises: number,
): Judgement {
  const first = describeCall(before);
  const second = describeCall(after);
  const sentence = `${before.node}'s ${second} was executed before its earlier ${first}.`;
  return violated(sentence, [before.begun, after.begun, after.point, before.point], premises);
}

/** Describes a call, such as "update to 504". */
function describeCall(call: HistoryOperation): string {
  return 'content' in call.args ? `${call.name} to ${getContent(call)}` : call.name;
}

/**
 * Violated if a client writes one value, then another, and reads the first. Uses only the client's
 * requests and replies.
 */
export function overtaken(): Claim {
  return historyClaim(
    OVERTAKEN,
    readsOwnLast,
    { eventKinds: ['begin', 'end'] },
    'those of its node',
  );
}

function readsOwnLast(
  operations: readonly HistoryOperation[],
  onBreach?: BreachListener,
): Judgement {
  const reads = operations
    .filter(({ name, outcome }) => name === 'get' && outcome === 'ok')
    .map((read) => ({ read, own: operations.filter((operation) => isOwnWrite(operation, read)) }))
    .filter(({ own }) => own.length > 0);
  const older = reads.flatMap(({ read, own }) => {
    const last = own.at(-1);
    const found = own.findLast(({ args }) => args['content'] === read.value);
    return last && found && found !== last ? [{ read, found, last }] : [];
  });
  const first = reportFirst(older, onBreach, ({ read, found, last }) =>
    readsOlder(read, found, last),
  );
  if (first) return first;
  const fine = 'a client read back, and never got one of its older writes';
  const sentence = `${count(reads.length, 'time')} ${fine}.`;
  return holds(reads.length === 0 ? 'No client read back.' : sentence, reads.length);
}

function readsOlder(
  read: HistoryOperation,
  found: HistoryOperation,
  last: HistoryOperation,
): Judgement {
  const wrote = `${read.node} wrote ${getContent(found)} and then ${getContent(last)}`;
  const sentence = `${wrote}, got ok for both, and read ${getContent(found)}.`;
  return violated(sentence, [found.begun, last.begun, read.ended]);
}

function getContent({ args }: HistoryOperation): string {
  return String(args['content']);
}

/** True if the operation is the reader's own write, acknowledged before the read began. */
function isOwnWrite(operation: HistoryOperation, read: HistoryOperation): boolean {
  const isDone = operation.outcome === 'ok' && operation.ended < read.begun;
  return (
    isDone &&
    getSession(operation) === getSession(read) &&
    operation.key === read.key &&
    'content' in operation.args
  );
}

function bySession(operations: readonly HistoryOperation[]): readonly HistoryOperation[][] {
  const sessions = [...new Set(operations.map(getSession))];
  return sessions.map((session) => operations.filter((one) => getSession(one) === session));
}

/** @param writes number of acknowledged writes that each client needs before its read */
export function everybodyReads(writes: { readonly [client: string]: number }): Claim {
  return eachEventually(EVERYBODY_LOOKS, Object.keys(writes), () => {
    const written = new Map<string, number>();
    return {
      shows({ node, name, outcome, request }) {
        if (outcome !== 'ok') return false;
        const session = getSession({ node, request });
        const before = written.get(session) ?? 0;
        if (name === 'update') written.set(session, before + 1);
        return name === 'get' && before === writes[node];
      },
      state: () => written,
      fine: () => 'Every client read the entry after its writes.',
      otherwise: (who) => `${who} did not get ok for every planned write and then for a read.`,
    };
  });
}

/** @param writes the number of different prices that the clients write */
export function untilAllWritten(writes: number): Measure {
  const isWrite = ({ kind, type }: TraceEvent) => kind === 'begin' && type === 'update';
  return timeUntil(UNTIL_ALL_WRITTEN, isWrite, () => {
    const prices = new Map<string, string>();
    const acknowledged = new Set<string>();
    return (event) => {
      const operation = `${event.node}#${event.n}`;
      const { args = null } = getFields(event.data);
      if (isWrite(event)) prices.set(operation, String(getFields(args)['content']));
      const price = event.kind === 'end' && event.why === 'ok' ? prices.get(operation) : undefined;
      return price !== undefined && acknowledged.add(price).size === writes;
    };
  });
}
