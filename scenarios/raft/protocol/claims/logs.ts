/**
 * The servers' logs, reconstructed from their facts. All logs are branches of one tree:
 *
 *     (empty) --- 1/1 --- 2/1 --- 3/3        S1, S2
 *                            `--- 3/2        S3
 *
 * Two logs are therefore equal up to an index exactly if they share the branch at that index, and
 * keeping a past version of a log costs nothing.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { serializeState, projectMap } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { isFact, getNumber } from './facts.ts';

/** A log prefix: one entry, linked to all entries before it. */
export interface Branch {
  readonly index: number;
  readonly term: number;
  /** The canonical text of index, term and command. Equal texts mean equal entries. */
  readonly text: string;
  readonly before: Branch | null;
  readonly next: Map<string, Branch>;
}

/** Entries that a server has removed, last first. */
export type RemovedEntries = readonly Branch[];

const NOTHING: RemovedEntries = [];

/** Facts that change a log. */
export const LOG_FACTS = ['appended', 'truncated', 'installed'] as const;

export class Logs {
  private readonly empty: Branch = createBranch(0, 0, '', null);
  private readonly ends = new Map<NodeId, Branch>();
  /** The first entry that any log had at each index and term. */
  private readonly known = new Map<string, Branch>();

  /** Returns a server's log, represented by its last entry. */
  of(server: NodeId): Branch {
    return this.ends.get(server) ?? this.empty;
  }

  /** Returns a server's log up to an index, or null if the log is shorter. */
  upTo(server: NodeId, index: number): Branch | null {
    let at: Branch | null = this.of(server);
    while (at !== null && at.index > index) at = at.before;
    return at?.index === index ? at : null;
  }

  /** Processes a server's fact. Returns the entries that it removed from the log. */
  see(event: TraceEvent): RemovedEntries {
    if (isFact(event, 'truncated')) return this.truncate(event);
    if (isFact(event, 'installed')) return this.install(event);
    return isFact(event, 'appended') ? this.put(event) : NOTHING;
  }

  state(): Json {
    const ends = projectMap(this.ends, (end) => (end.index > 0 ? serializeLog(end) : undefined));
    return serializeState([ends, projectMap(this.known, serializeLog)]);
  }

  /** A crash that loses a write also brings back the entries that the write had replaced. */
  private truncate(event: TraceEvent): RemovedEntries {
    const index = getNumber(event, 'index');
    const term = getNumber(event, 'lastTerm');
    const onDisk = this.known.get(`${index - 1} ${term}`);
    const isUndone = onDisk && this.upTo(event.node, index - 1)?.term !== term;
    return isUndone ? this.replace(event.node, onDisk) : this.cut(event.node, index);
  }

  /** Treats a snapshot as if the entries that it covers had arrived one by one. */
  private install(event: TraceEvent): RemovedEntries {
    const branch = this.known.get(getEntryKey(event));
    return branch ? this.replace(event.node, branch) : NOTHING;
  }

  private replace(server: NodeId, branch: Branch): RemovedEntries {
    const before = listEntries(this.of(server));
    this.ends.set(server, branch);
    return before.filter(({ index, text }) => !hasEntry(branch, index, text));
  }

  private put(event: TraceEvent): RemovedEntries {
    const index = getNumber(event, 'index');
    const removed = this.cut(event.node, index);
    const before = this.of(event.node);
    const known = before.next.get(event.text);
    const branch = known ?? createBranch(index, getNumber(event, 'term'), event.text, before);
    if (!known) before.next.set(event.text, branch);
    const key = getEntryKey(event);
    if (!this.known.has(key)) this.known.set(key, branch);
    this.ends.set(event.node, branch);
    return removed;
  }

  /** Truncates the log from this index on. */
  private cut(server: NodeId, from: number): RemovedEntries {
    let end = this.of(server);
    if (end.index < from) return NOTHING;
    const removed: Branch[] = [];
    for (; end.before !== null && end.index >= from; end = end.before) removed.push(end);
    this.ends.set(server, end);
    return removed;
  }
}

/** True if the log has this entry at this index. */
export function hasEntry(log: Branch, index: number, text: string): boolean {
  let at: Branch | null = log;
  while (at !== null && at.index > index) at = at.before;
  return at?.index === index && at.text === text;
}

/** Returns every entry of a log, last first. */
export function listEntries(log: Branch): readonly Branch[] {
  const entries: Branch[] = [];
  for (let at: Branch | null = log; at !== null && at.index > 0; at = at.before) entries.push(at);
  return entries;
}

/** Returns a log as JSON. */
export function serializeLog(log: Branch): Json {
  return listEntries(log).map(({ text }) => text);
}

function getEntryKey(event: TraceEvent): string {
  return `${getNumber(event, 'index')} ${getNumber(event, 'term')}`;
}

function createBranch(index: number, term: number, text: string, before: Branch | null): Branch {
  return { index, term, text, before, next: new Map() };
}
