/** Patterns for the messages that a story step names, such as the acknowledgements of a commit. */
import type { Pattern } from '../../sim-core/kernel/pattern.ts';

/** Returns a pattern for each of the first `count` matches. */
export function matchFirst(count: number, pattern: Pattern): Pattern[] {
  return Array.from({ length: count }, (_, i) => ({ ...pattern, nth: i + 1 }));
}

/** Matches the first AppendEntries to each of these servers after an entry is appended. */
export function matchAppends(appended: Pattern, servers: readonly string[]): Pattern[] {
  return servers.map((peer) => ({ kind: 'send', type: 'AppendEntries', peer, after: appended }));
}

/** Matches the first `count` acknowledgements of the log up to `index` that arrive. */
export function matchAcks(count: number, index: number, term: number): Pattern[] {
  const data = { matchIndex: index, term };
  return matchFirst(count, { kind: 'deliver', type: 'AppendEntriesReply', data });
}
