/** Hand-written servers and messages for tests of the rules. */
import { createConfiguration } from '../nodes/configuration.ts';
import type { AppendEntries, AppendEntriesReply, Delivered, LogEntry } from '../nodes/messages.ts';
import type { Server } from '../nodes/server.ts';

/** Returns S1 of three servers in its initial state, with these fields overridden. */
export function server(fields: Partial<Server> = {}): Server {
  return {
    self: 'S1',
    configuration: createConfiguration(['S1', 'S2', 'S3']),
    currentTerm: 0,
    votedFor: null,
    log: [],
    firstIndex: 1,
    commitIndex: 0,
    lastApplied: 0,
    leaderId: null,
    state: null,
    sessions: {},
    votesGranted: [],
    nextIndex: {},
    matchIndex: {},
    heard: [],
    ...fields,
  };
}

/** Parses a log given only by its terms: `1 1 2`. */
export function log(terms: string): readonly LogEntry[] {
  return terms.split(' ').flatMap((term) => (term === '' ? [] : entry(Number(term))));
}

export function entry(term: number): LogEntry {
  return { term, command: null };
}

/** Formats the terms of a log. */
export function terms({ log: entries }: Partial<Server>): string {
  return (entries ?? []).map(({ term }) => term).join(' ');
}

/** Returns an AppendEntries from S2 in term 3, with these entries after the given log prefix. */
export function appendEntries(
  before: string,
  entries: string,
  fields: Partial<AppendEntries> = {},
): AppendEntries {
  const prev = log(before);
  return {
    type: 'AppendEntries',
    term: 3,
    leaderId: 'S2',
    prevLogIndex: prev.length,
    prevLogTerm: prev.at(-1)?.term ?? 0,
    entries: log(entries),
    leaderCommit: 0,
    ...fields,
  };
}

/** Returns a successful reply from S2 in term 3. */
export function reply(fields: Partial<Delivered<AppendEntriesReply>>) {
  const defaults = { term: 3, success: true, matchIndex: 0, conflict: null } as const;
  return { type: 'AppendEntriesReply', from: 'S2', request: '', ...defaults, ...fields } as const;
}
