/** Server logs, reconstructed from facts for the Raft questions. */
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';

export interface Entry {
  readonly index: number;
  readonly term: number;
  /** The value that the command writes, such as `a`. Empty for any other command. */
  readonly value: string;
}

/** The entries of each server's log, by index. */
export type Logs = ReadonlyMap<string, ReadonlyMap<number, Entry>>;

export function replayLogs(run: RunHistory): Logs {
  const logs = new Map<string, Map<number, Entry>>();
  for (const event of run.events) applyFact(logs, event);
  return logs;
}

/** Returns the servers that have this entry, with the same index and term. */
export function serversWith({ index, term }: Entry, logs: Logs): readonly string[] {
  return [...logs].filter(([, log]) => log.get(index)?.term === term).map(([server]) => server);
}

/** Returns the servers with an entry that writes this value. */
export function serversWriting(value: string, logs: Logs): readonly string[] {
  const writes = (entry: Entry) => entry.value === value;
  return [...logs].filter(([, log]) => [...log.values()].some(writes)).map(([server]) => server);
}

export interface Spread {
  readonly entry: Entry;
  readonly event: TraceEvent;
  /** True if a leader of a later term had been elected by then. */
  readonly isOld: boolean;
}

/** Returns each moment at which a write reached exactly this number of servers. */
export function findSpreads(run: RunHistory, servers: number): readonly Spread[] {
  const logs = new Map<string, Map<number, Entry>>();
  const found: Spread[] = [];
  let newest = 0;
  for (const event of run.events) {
    if (event.kind !== 'fact') continue;
    if (event.type === 'leads') newest = Math.max(newest, getLogFields(event).term);
    const entry = applyFact(logs, event);
    if (!entry || entry.value === '' || serversWith(entry, logs).length !== servers) continue;
    found.push({ entry, event, isOld: entry.term < newest });
  }
  return found;
}

/** Returns each event in which a server deleted this entry. */
export function findDeletions(entry: Entry, run: RunHistory): readonly TraceEvent[] {
  const logs = new Map<string, Map<number, Entry>>();
  const found: TraceEvent[] = [];
  let count = 0;
  for (const event of run.events) {
    if (event.kind !== 'fact') continue;
    applyFact(logs, event);
    const now = serversWith(entry, logs).length;
    if (now < count) found.push(event);
    count = now;
  }
  return found;
}

/** @returns the entry, where one was appended */
function applyFact(logs: Map<string, Map<number, Entry>>, event: TraceEvent): Entry | null {
  if (event.kind !== 'fact') return null;
  const log = logs.get(event.node) ?? new Map<number, Entry>();
  logs.set(event.node, log);
  const { index, term, command } = getLogFields(event);
  if (event.type === 'truncated') {
    for (const position of [...log.keys()]) if (position >= index) log.delete(position);
  }
  if (event.type !== 'appended') return null;
  const entry = { index, term, value: command?.command?.value ?? '' };
  log.set(index, entry);
  return entry;
}

interface LogFields {
  readonly index: number;
  readonly term: number;
  readonly command?: { readonly command?: { readonly value?: string } } | null;
}

/** Reads the fields of a Raft server's fact. See `kernel/parts/facts.ts`. */
function getLogFields(event: TraceEvent): LogFields {
  return event.data as unknown as LogFields;
}
