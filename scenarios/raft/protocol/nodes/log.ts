/**
 * A server's log, whose prefix may be replaced by a snapshot (section 7).
 *
 *     index         1  2  3 | 4  5  6
 *     term          1  1  2 | 2  2  3       snapshot.lastIndex 3, firstIndex 4, log of 3 entries
 *
 * After a crash between the two writes of a snapshot, the log may still have entries that the
 * snapshot covers. `firstIndex` is persisted with the log and reveals this.
 */
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Configuration } from './configuration.ts';
import type { LogEntry } from './messages.ts';
import type { Server } from './server.ts';

type Log = Pick<Server, 'log' | 'firstIndex' | 'snapshot'>;

export function lastIndex({ log, firstIndex }: Pick<Server, 'log' | 'firstIndex'>): number {
  return firstIndex + log.length - 1;
}

/** Returns the term at an index: 0 for index 0, and `UNKNOWN` if the server has no entry there. */
export function termAt({ log, firstIndex, snapshot }: Log, index: number): number {
  const entry = index < firstIndex ? undefined : log[index - firstIndex];
  if (entry !== undefined) return entry.term;
  if (index === 0) return 0;
  return snapshot && index === snapshot.lastIndex ? snapshot.lastTerm : UNKNOWN;
}

/** Differs from every real term. */
const UNKNOWN = -1;

/**
 * True if the leader has committed an entry of its own term, so that its commit index is up to
 * date.
 */
export function hasCommittedInTerm(server: Server): boolean {
  return termAt(server, server.commitIndex) === server.currentTerm;
}

/** Returns the entries from this index on. */
export function entriesFrom({ log, firstIndex }: Log, index: number): readonly LogEntry[] {
  return index >= firstIndex + log.length ? NO_ENTRIES : log.slice(index - firstIndex);
}

/** Returns the last index that the snapshot covers, or 0 if there is none. */
export function snapshotIndex({ firstIndex }: Pick<Server, 'firstIndex'>): number {
  return firstIndex - 1;
}

export function appendedAfter(index: number, entries: readonly LogEntry[]): readonly Fact[] {
  return entries.map((entry, i) => ({ fact: 'appended', index: index + 1 + i, ...entry }));
}

export const NO_ENTRIES: readonly LogEntry[] = [];

// Configurations in the log.

/**
 * Returns the latest configuration up to an index, falling back to the snapshot's and then the
 * initial one.
 */
export function configurationAt(server: Server, index: number): Configuration {
  const { log, firstIndex, snapshot, first, configuration } = server;
  for (let offset = index - firstIndex; offset >= 0; offset--) {
    const found = log[offset]?.configuration;
    if (found) return found;
  }
  return snapshot?.configuration ?? first ?? configuration;
}

/** Recomputes the configuration after the log has changed. Truncation restores the previous one. */
export function refreshConfiguration(server: Server): Partial<Server> {
  const configuration = configurationAt(server, lastIndex(server));
  return configuration === server.configuration ? {} : { configuration };
}

/** Returns the index of the latest configuration, or 0 if it is not in the log. */
export function configurationIndex({ log, firstIndex }: Server): number {
  const offset = log.findLastIndex(({ configuration }) => configuration !== undefined);
  return offset < 0 ? 0 : firstIndex + offset;
}
