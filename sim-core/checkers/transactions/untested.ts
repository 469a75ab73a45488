/**
 * Warnings about a pass that tested nothing. Weak levels allow every read to be stale, so a
 * database that stores nothing satisfies them, and so do nodes that never replicate.
 */
import type { Json } from '../../base/json.ts';
import { isList, toIdentity } from '../models/model.ts';
import type { Warning } from '../workloads/workload.ts';
import type { Transaction } from './transaction.ts';

const NO_OTHER_TRANSACTION: Warning = {
  kind: 'untested-transactions',
  sentence:
    'Nothing was tested: no read saw another transaction’s write. Check that writes are stored, ' +
    'and that later transactions read the same keys.',
  undermines: 'holds',
  settledBy: ['stored-writes'],
};

const NO_OTHER_NODE: Warning = {
  kind: 'untested-nodes',
  sentence:
    'Nothing was tested across nodes: no read saw another node’s write. Check that writes are ' +
    'replicated while their keys are still in use.',
  undermines: 'holds',
  settledBy: ['stored-writes'],
};

/** @param servers the node of each transaction, where it is known */
export function warnOfUntested(
  transactions: readonly Transaction[],
  servers: readonly (string | undefined)[],
): Warning[] {
  const readers = listCommitted(transactions, true);
  // A history without reads already counts as not exercised.
  if (readers.length === 0) return [];
  const findWriters = indexWriters(transactions);
  const readsFromOther = (getOwner: (one: Transaction) => unknown): boolean =>
    readers.some((reader) =>
      reader.steps.some(({ is, key, value }) => {
        if (is !== 'read' || value === null) return false;
        const isOwn = (writer: Transaction): boolean => getOwner(writer) === getOwner(reader);
        return findWriters(key, value).some((writers) => !writers.some(isOwn));
      }),
    );
  if (!readsFromOther(({ id }) => id)) return [NO_OTHER_TRANSACTION];
  const writers = listCommitted(transactions, false);
  const nodes = new Set([...readers, ...writers].map(({ id }) => servers[id]));
  const isReplicated = writers.length > 0 && nodes.size > 1 && !nodes.has(undefined);
  return isReplicated && !readsFromOther(({ id }) => servers[id]) ? [NO_OTHER_NODE] : [];
}

export function isUntested({ kind }: Warning): boolean {
  return kind === NO_OTHER_TRANSACTION.kind || kind === NO_OTHER_NODE.kind;
}

/** Returns the warning that is true of all runs, or of all keys. A short one may test nothing. */
export function mergeUntested(parts: readonly (readonly Warning[])[]): Warning[] {
  const found = parts.flatMap((warnings) => warnings.find(isUntested) ?? []);
  if (found.length === 0 || found.length < parts.length) return [];
  const isOfNodes = found.some(({ kind }) => kind === NO_OTHER_NODE.kind);
  return [isOfNodes ? NO_OTHER_NODE : NO_OTHER_TRANSACTION];
}

function listCommitted(transactions: readonly Transaction[], reads: boolean): Transaction[] {
  return transactions.filter(({ outcome, steps }) => {
    return outcome === 'ok' && steps.some(({ is }) => (is === 'read') === reads);
  });
}

/** Returns a function that lists the writers of a value, and of each element of a list. */
function indexWriters(transactions: readonly Transaction[]) {
  const byKey = new Map<string, Map<unknown, Transaction[]>>();
  for (const transaction of transactions) {
    for (const { is, key, value } of transaction.steps) {
      if (is === 'read') continue;
      const byValue = byKey.get(key) ?? new Map<unknown, Transaction[]>();
      const writers = byValue.get(toIdentity(value)) ?? [];
      writers.push(transaction);
      byKey.set(key, byValue.set(toIdentity(value), writers));
    }
  }
  return (key: string, value: Json): Transaction[][] =>
    [value, ...(isList(value) ? value : [])]
      .map((item) => byKey.get(key)?.get(toIdentity(item)))
      .filter((writers) => writers !== undefined);
}
