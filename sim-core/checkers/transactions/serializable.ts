/**
 * Serializability checker. Transactions are serializable if running the committed ones one at a
 * time, in some order, gives every read its value. Neither real time nor a client's own order
 * constrains that order. A transaction with an unknown outcome may commit or abort.
 *
 *     A  read x = 1, write y = 0       A -rw(x)-> B -rw(y)-> A
 *     B  read y = 1, write x = 0       Write skew: each must precede the other.
 *
 * The problem is NP-complete (Papadimitriou, 1979). It is sequential consistency with one client
 * per transaction, so the checker runs that search, with its step budget. Values may repeat.
 */
import { getFields } from '../../base/text/fields.ts';
import { count } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';
import { holds, unknown, violated, type Judgement } from '../claims/claim.ts';
import { buildWitness, MAX_HIGHLIGHTED } from '../linearizability/explain.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { DEFAULT_BUDGET } from '../search/problem.ts';
import { checkSequential } from '../sequential/sequential.ts';
import { findAnomaly, type TransactionAnomaly } from './dependencies.ts';
import { database, describeAccess } from '../models/database.ts';

export type SerializabilityResult =
  | { readonly answer: 'serializable'; readonly order: readonly HistoryOperation[] }
  | { readonly answer: 'not serializable'; readonly anomaly: TransactionAnomaly }
  | { readonly answer: 'unknown' };

interface SerializabilityOptions {
  /** The initial value of each key. Other keys start as null. */
  readonly initial?: Json;
  readonly budget?: number;
}

/** @param history the commits of one database, in order of invocation */
export function checkSerializable(
  history: readonly HistoryOperation[],
  { initial = {}, budget = DEFAULT_BUDGET }: SerializabilityOptions = {},
): SerializabilityResult {
  const transactions = history.filter(({ outcome }) => outcome !== 'fail');
  const separate = transactions.map((one, index) => ({ ...one, key: '', node: String(index) }));
  const found = checkSequential({ ...database, initial }, separate, { budget });
  if (found.answer === 'unknown') return { answer: 'unknown' };
  if (found.answer === 'not sequentially consistent') {
    return { answer: 'not serializable', anomaly: findAnomaly(transactions, getFields(initial)) };
  }
  const order = found.order.flatMap(({ node }) => transactions[Number(node)] ?? []);
  return { answer: 'serializable', order };
}

export function judgeSerializable(
  history: readonly HistoryOperation[],
  options: SerializabilityOptions = {},
): Judgement {
  const found = checkSerializable(history, options);
  if (found.answer === 'unknown') {
    return unknown('The checker could not decide serializability: it used up its budget.');
  }
  if (found.answer === 'not serializable') return reportAnomaly(found.anomaly, history);
  const committed = found.order.filter(({ outcome }) => outcome === 'ok');
  if (committed.length === 0) return holds('No transaction committed.', 0);
  const sentence = `A serial order explains every read (${count(committed.length, 'commit')}).`;
  return holds(sentence, committed.length, buildWitness(committed.slice(-MAX_HIGHLIGHTED)));
}

function reportAnomaly(
  anomaly: TransactionAnomaly,
  history: readonly HistoryOperation[],
): Judgement {
  const name = (transaction: HistoryOperation): string => {
    const own = history.filter(({ node }) => node === transaction.node);
    return `${transaction.node}${own.length > 1 ? ` #${own.indexOf(transaction) + 1}` : ''}`;
  };
  if ('cycle' in anomaly) {
    const { cycle } = anomaly;
    const edges = cycle.map(
      ({ from, to, kind, key }) => `${name(from)} → ${name(to)} (${kind} on ${key})`,
    );
    const witness = buildWitness(cycle.map(({ from }) => from));
    return violated(
      `No serial order exists. The dependencies form a cycle: ${edges.join(', ')}.`,
      witness,
    );
  }
  const { reader, read, isOwnWriteMissed } = anomaly;
  const reason = isOwnWriteMissed
    ? 'it had written another value there'
    : 'no other transaction committed that value';
  return violated(
    `${name(reader)} ${describeAccess(read)}, but ${reason}.`,
    buildWitness([reader]),
  );
}
