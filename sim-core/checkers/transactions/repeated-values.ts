/**
 * Transactions whose writes repeat a value. A read then has several possible sources, so its
 * dependencies are unknown. The search for a serial order needs none, and decides these histories.
 */
import type { Fields } from '../../base/text/fields.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { checkLinearizability } from '../linearizability/linearizability.ts';
import { database } from '../models/database.ts';
import { checkSerializable } from './serializable.ts';
import type { Access, Anomaly, Dependency, Transaction } from './transaction.ts';

interface SearchOptions {
  readonly initial: Fields;
  readonly budget: number;
}

/** Returns the anomaly, null if there is an order, or undefined if the search cannot tell. */
export function searchSerialOrder(
  transactions: readonly Transaction[],
  isStrict: boolean,
  { initial, budget }: SearchOptions,
): Anomaly | null | undefined {
  if (transactions.some(({ steps }) => steps.some(({ is }) => is === 'append'))) return undefined;
  const commits = transactions.filter(({ outcome }) => outcome !== 'fail').map(toCommit);
  const getTransaction = ({ process }: HistoryOperation): Transaction => transactions[process]!;
  const strict = checkLinearizability({ ...database, initial }, commits, { budget });
  if (strict.answer === 'linearizable') return null;
  if (isStrict) {
    if (strict.answer === 'unknown') return undefined;
    const read = findAccess(getTransaction(strict.culprit), true);
    return { type: 'no-real-time-order', level: 'strict-serializable', read, other: null };
  }
  const found = checkSerializable(commits, { initial, budget });
  if (found.answer === 'serializable') return null;
  if (found.answer === 'unknown' || !('cycle' in found.anomaly)) return undefined;
  const cycle = found.anomaly.cycle.map(({ kind, key, from, to }): Dependency => ({
    kind,
    from: findAccess(getTransaction(from), kind === 'rw', key),
    to: findAccess(getTransaction(to), kind === 'wr', key),
    basis: 'inferred',
  }));
  return { type: 'no-serial-order', level: 'serializable', cycle };
}

function toCommit({ id, outcome, steps, begun, ended }: Transaction): HistoryOperation {
  const args = { steps: steps.map(({ is, key, value }) => ({ [is]: key, value })) };
  const call = { name: 'commit', key: '', args, request: '', value: null, error: '', point: -1 };
  // The checkers tell operations apart by their beginnings.
  const start = begun < 0 ? -1 / (id + 1) : begun;
  return { ...call, node: String(id), process: id, outcome, begun: start, ended };
}

/** Returns a transaction's first read, or its last write. */
function findAccess(by: Transaction, isRead: boolean, key?: string): Access {
  const steps = by.steps.filter(
    (one) => (one.is === 'read') === isRead && one.key === (key ?? one.key),
  );
  return { by, step: steps.at(isRead ? 0 : -1)! };
}
