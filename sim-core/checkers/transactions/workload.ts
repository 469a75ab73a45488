/** Transactions as a workload: the isolation checker's input, findings and warnings. */
import { isObject, type Fields } from '../../base/text/fields.ts';
import { formatList, formatNumber } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';
import { isList } from '../models/model.ts';
import { advise } from '../claims/remedies.ts';
import { formatJson } from '../workloads/results.ts';
import type { Finding, Warning, Workload, WorkloadOperation } from '../workloads/workload.ts';
import type { WorkloadResult } from '../workloads/workload.ts';
import { describeCycle, describeEdge, describeSteps } from './explain-anomaly.ts';
import { describeWrongRead, getPublicType, labelEdge } from './explain-anomaly.ts';
import { mentionAnomaly, nameAnomaly, nameKey, nameTransaction } from './explain-anomaly.ts';
import { findUnwrittenRows } from './initial-rows.ts';
import { checkIsolation, type IsolationResult } from './isolation.ts';
import { isAtLeast, LEVELS, listFrom, type Level } from './levels.ts';
import { getRow } from '../models/database.ts';
import { isAltered, isTransaction, listSteps, toTransactions } from './steps.ts';
import type { Anomaly, Transaction } from './transaction.ts';
import { warnOfUntested } from './untested.ts';

const PROPERTIES: Record<Level, string> = {
  'read-uncommitted': 'The writes of committed transactions are in one order on all keys.',
  'read-committed':
    'Transactions read only committed values, and do not depend on each other in a cycle.',
  'snapshot-isolation':
    'Each transaction reads one snapshot, and concurrent ones write different keys.',
  serializable: 'One serial order of the committed transactions explains every read.',
  'strict-serializable': 'One serial order explains every read, and respects real time.',
};

/** @param hasSessions true if the order of each process must be kept too */
export function createTransactionWorkload(
  level: Level,
  budget?: number,
  hasSessions = false,
): Workload {
  return {
    name: 'transactions',
    noun: `transactions (${level})`,
    property: PROPERTIES[level],
    source: 'Adya, Weak Consistency (1999); Kingsbury and Alvaro, Elle (2020)',
    fits: ({ input, value, outcome }) => isTransaction(outcome === 'ok' ? (value ?? input) : input),
    isRecognised: (operations) =>
      operations.some((one) => listSteps(one.value ?? one.input).length > 0),
    takesInitial: true,
    check(operations, { initial }) {
      const transactions = toTransactions(operations);
      const isGuessed = initial === undefined && startsAsZero(transactions);
      const rows = toRows(transactions, isGuessed ? 0 : initial);
      const processes = hasSessions ? operations.map(({ process }) => process) : undefined;
      const checkFrom = (start: Fields): IsolationResult =>
        checkIsolation(transactions, level, { initial: start, budget, processes });
      const result = checkFrom(rows);
      const isOpen = initial === undefined && result.outcome === 'violated';
      const servers = operations.map(({ server }) => server);
      const warnings = [
        ...(result.outcome === 'holds' ? warnOfUntested(transactions, servers) : []),
        ...(isGuessed ? [GUESSED_ZERO] : []),
        ...(ignoresInitial(transactions, rows) ? [NOT_A_LIST] : []),
        ...(isOpen ? warnOfRows(findUnwrittenRows(transactions), checkFrom) : []),
        ...warnOfGaps(operations, level, result.outcome),
      ];
      return { ...report({ operations, transactions, level, hasSessions }, result), warnings };
    },
  };
}

const GUESSED_ZERO: Warning = {
  kind: 'guessed-initial',
  sentence:
    'The initial value 0 is a guess: a read returns 0 from a key to which no transaction wrote ' +
    `0. ${advise('confirmZero')}`,
  undermines: 'holds',
};

/** Warns if the violation is gone when the keys start with these values. */
function warnOfRows(rows: Fields, checkFrom: (rows: Fields) => IsolationResult): Warning[] {
  if (Object.keys(rows).length === 0 || checkFrom(rows).outcome === 'violated') return [];
  const sentence =
    `The verdict changes if the keys start as ${formatJson(rows)}, which nobody wrote. ` +
    advise('stateInitial');
  return [{ kind: 'unwritten-rows', sentence, undermines: 'violated' }];
}

/** True if no read returns nil, and a read returns a 0 that no write explains. */
function startsAsZero(transactions: readonly Transaction[]): boolean {
  const read = new Set<string>();
  const written = new Set<string>();
  for (const { steps } of transactions) {
    for (const { is, key, value } of steps) {
      if (is === 'append' || value === null) return false;
      if (value === 0) (is === 'read' ? read : written).add(key);
    }
  }
  return [...read].some((key) => !written.has(key));
}

function toRows(transactions: readonly Transaction[], initial: Json | undefined): Fields {
  if (initial === undefined || isObject(initial)) return initial ?? {};
  return Object.fromEntries(
    transactions.flatMap(({ steps }) => steps.map(({ key }) => [key, initial])),
  );
}

const NOT_A_LIST: Warning = {
  kind: 'ignored-initial',
  sentence:
    'The initial value of a list is ignored, because it is not a list. ' + advise('correctInitial'),
  undermines: 'both',
};

function ignoresInitial(transactions: readonly Transaction[], rows: Fields): boolean {
  return transactions.some(({ steps }) =>
    steps.some(({ is, key }) => is === 'append' && !isList(getRow(rows, key) ?? [])),
  );
}

export const UNTIMED: Warning = {
  kind: 'untimed',
  sentence:
    'Real time was not checked, because the history has no invocations. Log them, or ' +
    `${advise('ignoreTime')}.`,
  undermines: 'holds',
};

function warnOfGaps(
  operations: readonly WorkloadOperation[],
  level: Level,
  outcome: WorkloadResult['outcome'],
): Warning[] {
  const altered = operations.findIndex(isAltered);
  const isUntimed = level === 'strict-serializable' && operations.some((one) => one.isBeginGuessed);
  const warnings = isUntimed && outcome !== 'violated' ? [UNTIMED] : [];
  if (altered >= 0)
    warnings.unshift({
      kind: 'altered-steps',
      sentence:
        `The completion of T${altered + 1} does not repeat the steps of its invocation, with the ` +
        'values that it read. The check follows the completion.',
      undermines: 'both',
      settledBy: ['completed-values'],
    });
  return warnings;
}

interface CheckedHistory {
  readonly operations: readonly WorkloadOperation[];
  readonly transactions: readonly Transaction[];
  readonly level: Level;
  readonly hasSessions: boolean;
}

function nameLevel(level: Level, { hasSessions }: CheckedHistory): string {
  return hasSessions && level !== 'strict-serializable' ? `strong-session-${level}` : level;
}

function report(
  history: CheckedHistory,
  result: IsolationResult,
): Omit<WorkloadResult, 'warnings'> {
  const { operations, transactions, level } = history;
  const { outcome, satisfies } = result;
  const anomalies = result.anomalies.toSorted(compareAnomalies);
  const forbidden = anomalies.filter((one) => isAtLeast(level, one.level));
  const committed = transactions.filter((one) => one.outcome === 'ok');
  const readers = committed.filter(({ steps }) => steps.some(({ is }) => is === 'read'));
  const allowed = anomalies.filter((one) => !forbidden.includes(one));
  const model = nameLevel(level, history);
  const size = `${formatNumber(committed.length)} committed`;
  const sentence = [
    outcome === 'holds' && `The history satisfies ${level} (${size}).`,
    outcome === 'violated' && `The history has ${listNames(forbidden)}, so it violates ${model}.`,
    outcome === 'unknown' && explainUnknown(result, model),
    outcome !== 'holds' && satisfies !== null && `It satisfies ${satisfies}.`,
    outcome === 'holds' &&
      allowed.length > 0 &&
      `It has ${listNames(allowed)}, which that level allows.`,
  ].filter((part) => part !== false);
  return {
    outcome,
    sentence: sentence.join(' '),
    findings: forbidden.map((anomaly) => toFinding(anomaly, history)),
    premises: readers.length,
    witness: readers.slice(-1).map(({ id }) => operations[id]!),
    figures: {
      committed: committed.length,
      satisfies,
      allowed: [...new Set(allowed.map(getPublicType))],
    },
  };
}

/** The shortest cycle comes first, and of equal ones the most severe. */
function compareAnomalies(a: Anomaly, b: Anomaly): number {
  const measure = (one: Anomaly) => ('cycle' in one ? one.cycle.length : Number.MAX_SAFE_INTEGER);
  return measure(a) - measure(b) || LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level);
}

function listNames(anomalies: readonly Anomaly[]): string {
  return formatList([...new Set(anomalies.map(mentionAnomaly))]);
}

function explainUnknown({ ambiguous }: IsolationResult, level: string): string {
  const start = `The checker could not decide ${level}.`;
  if (!ambiguous) return `${start} The search for an order of the writes used up its budget.`;
  const read = `${nameTransaction(ambiguous.by)}’s read of ${nameKey(ambiguous.step.key)}`;
  return (
    `${start} Several writes could explain ${read}. ` +
    'Write each value to a key only once, and do not mix appends and writes on a key.'
  );
}

function toFinding(anomaly: Anomaly, history: CheckedHistory): Finding {
  const { operations, level } = history;
  const getOperation = ({ id }: Transaction): WorkloadOperation => operations[id]!;
  const members =
    'cycle' in anomaly
      ? anomaly.cycle.map(({ from }) => from.by)
      : [...new Set([anomaly.read.by, anomaly.other?.by ?? anomaly.read.by])];
  const witness = members.map(getOperation);
  const rulesOut = listFrom(anomaly.level).map((one) => nameLevel(one, history));
  const isTotal = rulesOut.length === LEVELS.length && !history.hasSessions;
  const levels = isTotal ? 'every level' : formatList(rulesOut);
  const choices = anomaly.isOneOfMany
    ? ' Values repeat, and every other choice of sources fails too.'
    : '';
  const description = 'cycle' in anomaly ? describeCycle(anomaly) : describeWrongRead(anomaly);
  const isInternal = anomaly.type === 'missed-own-write' || anomaly.type === 'future-read';
  const isMissed = isInternal && !isAtLeast(level, 'snapshot-isolation');
  const remark = isMissed ? ` Maelstrom and Elle miss this anomaly at ${level}.` : '';
  const reason = description + choices + remark;
  const finding = {
    type: getPublicType(anomaly),
    title: nameAnomaly(anomaly),
    sentence: `${description}${choices} This rules out ${levels}.${remark}`,
    reason,
    rulesOut,
    witness,
    labels: members.map((one) => ({ name: nameTransaction(one), text: describeSteps(one) })),
  };
  if (!('cycle' in anomaly)) return { ...finding, culprit: getOperation(anomaly.read.by) };
  const cycle = anomaly.cycle.map((edge) => ({
    from: getOperation(edge.from.by).begun,
    name: nameTransaction(edge.from.by),
    to: getOperation(edge.to.by).begun,
    label: labelEdge(edge),
    sentence: describeEdge(edge),
  }));
  const culprit = witness.reduce((a, b) => (a.ended > b.ended ? a : b));
  return { ...finding, culprit, cycle };
}
