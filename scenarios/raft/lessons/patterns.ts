/** Patterns for the messages that a story step names, such as the acknowledgements of a commit. */
import type { Pattern } from '../../../sim-core/kernel/events/pattern.ts';

type EntryId = { readonly index: number; readonly term: number };

/** Returns a pattern for each of the first `count` matches. */
export function matchFirst(count: number, pattern: Pattern): Pattern[] {
  return Array.from({ length: count }, (_, i) => ({ ...pattern, nth: i + 1 }));
}

/** Matches the first AppendEntries to each of these servers after a leader appends an entry. */
function matchAppends(entry: EntryId, servers: readonly string[]): Pattern[] {
  const after: Pattern = { kind: 'fact', type: 'appended', data: entry };
  const data = { term: entry.term };
  return servers.map((peer) => ({ kind: 'send', type: 'AppendEntries', peer, data, after }));
}

/** Matches each of these servers' first acknowledgement of the log up to an entry. */
function matchAcks({ index, term }: EntryId, servers: readonly string[]): Pattern[] {
  const data = { matchIndex: index, term };
  return servers.map((node) => ({ kind: 'send', type: 'AppendEntriesReply', node, data }));
}

/** Matches the messages that copy an entry to these servers, and their acknowledgements. */
export function matchReplication(entry: EntryId, servers: readonly string[]): Pattern[] {
  return [...matchAppends(entry, servers), ...matchAcks(entry, servers)];
}
