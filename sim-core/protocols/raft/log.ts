/**
 * A server's log, which may have a beginning (section 7): a snapshot stands for what was before.
 *
 *     index         1  2  3 | 4  5  6
 *     term          1  1  2 | 2  2  3       snapshot.lastIndex 3, firstIndex 4, log of 3 entries
 *
 * After a crash between the two writes of a snapshot, the log may still have entries that the
 * snapshot stands for: `firstIndex` is on the disk with the log, and says so.
 */
import type { Fact } from '../../kernel/facts.ts';
import type { Configuration } from './configuration.ts';
import type { LogEntry } from './messages.ts';
import type { Server } from './server.ts';

type Log = Pick<Server, 'log' | 'firstIndex' | 'snapshot'>;

export function lastIndex({ log, firstIndex }: Pick<Server, 'log' | 'firstIndex'>): number {
  return firstIndex + log.length - 1;
}

/** 0 for the place before the first entry of all; `UNKNOWN` where a server has no entry. */
export function termAt({ log, firstIndex, snapshot }: Log, index: number): number {
  const entry = log[index - firstIndex];
  if (entry !== undefined) return entry.term;
  if (index === 0) return 0;
  return snapshot && index === snapshot.lastIndex ? snapshot.lastTerm : UNKNOWN;
}

/** No term equals it. */
const UNKNOWN = -1;

/** Whether it has committed an entry of its own term: then no more was ever committed. */
export function knowsCommitted(server: Server): boolean {
  return termAt(server, server.commitIndex) === server.currentTerm;
}

/** The entries from this index on. */
export function entriesFrom({ log, firstIndex }: Log, index: number): readonly LogEntry[] {
  return index >= firstIndex + log.length ? NO_ENTRIES : log.slice(index - firstIndex);
}

/** The last index that a snapshot stands for; 0 if there is none. */
export function snapshotIndex({ firstIndex }: Pick<Server, 'firstIndex'>): number {
  return firstIndex - 1;
}

export function appendedAfter(index: number, entries: readonly LogEntry[]): readonly Fact[] {
  return entries.map((entry, i) => ({ fact: 'appended', index: index + 1 + i, ...entry }));
}

export const NO_ENTRIES: readonly LogEntry[] = [];

// The configuration out of the log.

/**
 * The latest one up to an index; what a snapshot says, or the first one, where the log has none.
 */
export function configurationAt(server: Server, index: number): Configuration {
  const { log, firstIndex, snapshot, first, configuration } = server;
  for (let place = index - firstIndex; place >= 0; place--) {
    const found = log[place]?.configuration;
    if (found) return found;
  }
  return snapshot?.configuration ?? first ?? configuration;
}

/** After the log has changed: cutting it off brings the one before back. */
export function recallConfiguration(server: Server): Partial<Server> {
  const configuration = configurationAt(server, lastIndex(server));
  return configuration === server.configuration ? {} : { configuration };
}

/** Where the latest one is; 0 if it is not in the log. */
export function configurationIndex({ log, firstIndex }: Server): number {
  const place = log.findLastIndex(({ configuration }) => configuration !== undefined);
  return place < 0 ? 0 : firstIndex + place;
}
