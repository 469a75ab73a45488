/**
 * Log table. Has one row for each node whose state has a `log` of entries with terms. It assumes
 * only the field names of Figure 2 of the Raft paper, which other log-based protocols share.
 */
import { canonical } from '../../../../sim-core/base/json.ts';
import type { TraceData } from '../../../../sim-core/trace/columns.ts';
import { parseSlotName, type PartSnapshot } from '../../../../sim-core/trace/states.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { after } from '../../axis/intervals.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { formatState, findInputRange } from '../changes.ts';
import { formatData } from '../../text/format-data.ts';
import type { ServerState } from '../../shapes/raft.ts';
import { getFirstIndex, findLogPart, readServer, LOG_FIELDS } from './log-parts.ts';
import { describePendingReads } from './pending-reads.ts';
import { getSnapshot, type LogSnapshot } from './snapshots.ts';
import { findTerm } from '../terms.ts';
import { describeEntry } from './entry-label.ts';

export interface LogTable {
  /** Log index of each visible column. */
  readonly columns: readonly number[];
  /** Last index that every server has compacted, or 0. One column represents all those entries. */
  readonly packed: number;
  readonly rows: readonly LogRow[];
  /** The leader whose `matchIndex` and `nextIndex` appear in the other rows, or null. */
  readonly leader: string | null;
  /** The column to scroll to: the last that changed, or else the last that is committed. */
  readonly focus: number;
  /** Number of entries omitted before the first column. */
  readonly omitted: number;
}

export interface LogRow {
  readonly lane: number;
  readonly name: string;
  /** The state, such as `leader`, or `down, on its disk`. */
  readonly state: string;
  readonly isDown: boolean;
  readonly facts: readonly LogFact[];
  /** Description of a leader's pending reads, or null if there are none. */
  readonly reading: string | null;
  /** The snapshot that replaces the first entries. */
  readonly snapshot: RowSnapshot | null;
  /** One cell per column. Null where the log has no entry. */
  readonly cells: readonly (LogCell | null)[];
  /** The leader's `matchIndex` for this server, or null if the leader has none. */
  readonly matchIndex: number | null;
  readonly nextIndex: number | null;
}

export interface RowSnapshot extends LogSnapshot {
  /** Number of columns that the snapshot covers, from the first visible one. */
  readonly columns: number;
}

/** A short status text, such as "term 3", "voted S1" or "commit 4". */
interface LogFact {
  readonly words: string;
  readonly changed: boolean;
}

export interface LogCell {
  readonly term: number;
  readonly words: string;
  /** Short form: `3` for `write 3`. */
  readonly name: string;
  /** The short form as it is drawn: `"3"`. */
  readonly label: string;
  readonly committed: boolean;
  readonly changed: boolean;
}

/** A part that has a log, in memory or on disk. */
interface Replica {
  readonly lane: number;
  readonly name: string;
  readonly part: PartSnapshot;
  readonly fields: ServerState;
  /** The fields before the event. */
  readonly before: ServerState | null;
}

/** Earlier columns beyond this limit are omitted, because changes happen at the end of a log. */
const MAX_COLUMNS = 64;

/** Returns the last event up to `event` that changed a log or a server's state, such as a crash. */
export function logStepAt(trace: Trace, event: number): number {
  const steps = memoize(changes, trace, () => logSteps(trace.data));
  return steps[after(steps, event) - 1] ?? -1;
}

const changes = new WeakMap<Trace, Uint32Array>();

function logSteps({ states }: TraceData): Uint32Array {
  const isLogSlot = states.fields.map(parseSlotName).map(({ what, field }) => {
    return what === 'value' || what === 'durable' || LOG_FIELDS.has(field);
  });
  return states.step.filter((_step, row) => isLogSlot[states.slot[row] ?? 0]);
}

/** Returns the table after the node has fully handled the event. */
export function logTableAt(trace: Trace, event: number): LogTable {
  const { first, last } = findInputRange(trace, event);
  const replicas = trace.nodes.flatMap(({ name }, lane): Replica[] => {
    const part = findLogPart(trace.stateAt(lane, last));
    if (!part) return [];
    const old = first > 0 ? findLogPart(trace.stateAt(lane, first - 1)) : null;
    return [{ lane, name, part, fields: readServer(part), before: old && readServer(old) }];
  });
  const leader = findLeader(replicas);
  const { columns, packed } = computeColumns(replicas, leader);
  const rows = replicas.map((replica) => buildRow(replica, leader, columns));
  return {
    columns,
    packed,
    rows,
    leader: leader?.name ?? null,
    focus: findFocus(rows, columns),
    omitted: packed > 0 ? 0 : (columns[0] ?? 1) - 1,
  };
}

/** The columns extend to the last entry that any server has or is due to receive next. */
function computeColumns(
  replicas: readonly Replica[],
  leader: Replica | null,
): Pick<LogTable, 'columns' | 'packed'> {
  const first = findFirstIndex(replicas);
  const ends = replicas.map(({ fields }) => getFirstIndex(fields) + fields.log.length - 1);
  const next = Object.values(leader?.fields.nextIndex ?? {});
  const until = Math.max(first, ...ends, ...next);
  const from = Math.max(first, until - MAX_COLUMNS + 1);
  const columns = Array.from({ length: until - from + 1 }, (_, offset) => from + offset);
  const packed = from === first ? first - 1 : 0;
  return { columns: packed > 0 ? [packed, ...columns] : columns, packed };
}

/** Returns the first index that any server still has. Ignores servers that never had an entry. */
function findFirstIndex(replicas: readonly Replica[]): number {
  const firsts = replicas.flatMap(({ fields }) => {
    const first = getFirstIndex(fields);
    return fields.log.length > 0 || first > 1 ? first : [];
  });
  return firsts.length === 0 ? 1 : Math.min(...firsts);
}

/** If several servers believe that they are leader, returns the one with the highest term. */
function findLeader(replicas: readonly Replica[]): Replica | null {
  const leaders = replicas.filter(({ part, fields }) => {
    return part.value === 'leader' && Object.keys(fields.nextIndex).length > 0;
  });
  const term = ({ part }: Replica) => findTerm([part]) ?? 0;
  return leaders.toSorted((a, b) => term(b) - term(a))[0] ?? null;
}

function buildRow(replica: Replica, leader: Replica | null, columns: readonly number[]): LogRow {
  const { lane, name, part, fields, before } = replica;
  const committed = fields.commitIndex ?? 0;
  const first = getFirstIndex(fields);
  const snapshot = getSnapshot(fields, before);
  const covered = columns.filter((index) => index < first).length;
  const cells = columns.map((index): LogCell | null => {
    const entry = fields.log[index - first];
    if (!entry) return null;
    const was = before?.log[index - getFirstIndex(before)];
    return {
      ...describeEntry(entry),
      committed: index <= committed,
      changed: before !== null && canonical(was) !== canonical(entry),
    };
  });
  const progress = leader === replica ? null : leader?.fields;
  return {
    lane,
    name,
    cells,
    snapshot: snapshot && covered > 0 ? { ...snapshot, columns: covered } : null,
    isDown: part.value === null,
    state: part.value === null ? 'down, on its disk' : formatState(part.value),
    facts: buildFacts(replica),
    reading: describePendingReads(fields),
    matchIndex: progress?.matchIndex[name] ?? null,
    nextIndex: progress?.nextIndex[name] ?? null,
  };
}

function buildFacts({ part, fields, before }: Replica): LogFact[] {
  const { votedFor, commitIndex } = fields;
  const differs = (name: keyof ServerState) =>
    before !== null && canonical(before[name]) !== canonical(fields[name]);
  const term = findTerm([part]);
  return [
    { words: term === null ? '' : `term ${term}`, changed: differs('currentTerm') },
    { words: votedFor ? `voted ${formatData(votedFor)}` : '', changed: differs('votedFor') },
    {
      words: commitIndex === null ? '' : `commit ${commitIndex}`,
      changed: differs('commitIndex'),
    },
  ].filter(({ words }) => words !== '');
}

function findFocus(rows: readonly LogRow[], columns: readonly number[]): number {
  const last = (is: (cell: LogCell) => boolean) =>
    Math.max(
      0,
      ...rows.map(({ cells }) => cells.findLastIndex((cell) => cell !== null && is(cell))),
    );
  const changed = last((cell) => cell.changed);
  return columns[changed > 0 ? changed : last((cell) => cell.committed)] ?? 1;
}
