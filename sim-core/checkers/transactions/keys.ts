/** The steps of a history, grouped by key. */
import { toIdentity } from '../models/model.ts';
import type { Json } from '../../base/json.ts';
import { type Access, type Transaction } from './transaction.ts';

export interface Write extends Access {
  /** The same transaction's previous and next write of the key. */
  readonly previous: Write | null;
  next: Write | null;
}

export interface Read extends Access {
  /** The same transaction's latest write of the key before this read. */
  readonly ownWrite: Write | null;
  /** The same transaction's previous read of the key, if it has not written the key since. */
  readonly previous: Read | null;
}

export interface KeyHistory {
  readonly key: string;
  readonly reads: Read[];
  /** By the identity of the value. Aborted writes are here only if no other write has the value. */
  readonly writes: Map<Json, Write[]>;
  /** The last write of each transaction that did not abort. */
  readonly lastWrites: Map<Transaction, Write>;
  hasAppends: boolean;
  hasWrites: boolean;
}

export function groupByKey(transactions: readonly Transaction[]): KeyHistory[] {
  const keys = new Map<string, KeyHistory>();
  const latest = new Map<string, { write: Write | null; read: Read | null }>();
  for (const by of transactions) {
    latest.clear();
    for (const step of by.steps) {
      const history = keys.get(step.key) ?? addKey(keys, step.key);
      const { write: ownWrite = null, read: previous = null } = latest.get(step.key) ?? {};
      if (step.is === 'read') {
        const read = { by, step, ownWrite, previous };
        history.reads.push(read);
        latest.set(step.key, { write: ownWrite, read });
      } else {
        const write: Write = { by, step, previous: ownWrite, next: null };
        if (ownWrite) ownWrite.next = write;
        addWrite(history, write);
        latest.set(step.key, { write, read: null });
      }
    }
  }
  return [...keys.values()];
}

function addKey(keys: Map<string, KeyHistory>, key: string): KeyHistory {
  const writes = new Map();
  const lastWrites = new Map();
  const history = { key, reads: [], writes, lastWrites, hasAppends: false, hasWrites: false };
  keys.set(key, history);
  return history;
}

function addWrite(history: KeyHistory, write: Write): void {
  const { by, step } = write;
  if (step.is === 'append') history.hasAppends = true;
  else history.hasWrites = true;
  if (by.outcome !== 'fail') history.lastWrites.set(by, write);
  const identity = toIdentity(step.value);
  const same = history.writes.get(identity);
  // A client that retries an aborted transaction writes the same values again.
  if (!same || same[0]?.by.outcome === 'fail') history.writes.set(identity, [write]);
  else if (by.outcome !== 'fail') same.push(write);
}

/**
 * Returns the transactions that must have committed: the acknowledged ones, and those with an
 * unknown outcome whose write was read. The others may be taken to have aborted.
 */
export function findCommitted(
  transactions: readonly Transaction[],
  observed: Iterable<Write>,
): Set<Transaction> {
  const committed = new Set(transactions.filter(({ outcome }) => outcome === 'ok'));
  for (const { by } of observed) committed.add(by);
  return committed;
}
