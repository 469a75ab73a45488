/**
 * Replicated logs as a table: a node whose state has a `log` of entries with terms has a row. The
 * names are those of Raft's Figure 2, which other protocols with logs share; no more is assumed.
 */
import { canonical } from '../../../sim-core/base/json.ts';
import type { TraceData } from '../../../sim-core/trace/columns.ts';
import { nameOf, type PartSnapshot } from '../../../sim-core/trace/states.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { after } from '../../axis/intervals.ts';
import { once } from '../../page/once.ts';
import { chartWords, handlingOf } from '../changes.ts';
import {
  askedWords,
  changeName,
  dataWords,
  entryName,
  fieldsOf,
  type DataFields,
} from '../../words/words.ts';
import { entriesIn, fieldsIn, firstIndexIn, keeperIn } from './keepers.ts';
import { readingWords } from './reading.ts';
import { snapshotIn, type LogSnapshot } from './snapshots.ts';
import { termOf } from '../terms.ts';

export interface LogTable {
  /** Indexes of the columns, from the first that is shown. */
  readonly columns: readonly number[];
  /** Where no server has the first entries any more: the last of them, whose column is for all. */
  readonly packed: number;
  readonly rows: readonly LogRow[];
  /** As this leader sees the others: its marks are in their rows. Null: there is no leader. */
  readonly leader: string | null;
  /** The column to look at: the last that changed, or else the last that is committed. */
  readonly focus: number;
  /** Entries before the first column. */
  readonly leftOut: number;
}

export interface LogRow {
  readonly lane: number;
  readonly name: string;
  /** `leader`, or `on its disk` of a process that is down. */
  readonly state: string;
  readonly isDown: boolean;
  readonly facts: readonly LogFact[];
  /** Of a leader: what reads wait for; null where none waits. */
  readonly reading: string | null;
  /** What it has in the place of its first entries. */
  readonly snapshot: RowSnapshot | null;
  /** By column; null where the log has nothing. */
  readonly cells: readonly (LogCell | null)[];
  /** What the leader takes for this row's; null where it says nothing. */
  readonly matchIndex: number | null;
  readonly nextIndex: number | null;
}

export interface RowSnapshot extends LogSnapshot {
  /** So many it takes, from the first that is shown. */
  readonly columns: number;
}

/** "term 3", "voted for S1", "commit 4" */
interface LogFact {
  readonly words: string;
  readonly changed: boolean;
}

export interface LogCell {
  readonly term: number;
  readonly words: string;
  /** What it brings alone: `3` of `write 3`. */
  readonly name: string;
  readonly committed: boolean;
  readonly changed: boolean;
}

/** A part that keeps a log, as it is in memory or on its disk. */
interface Keeper {
  readonly lane: number;
  readonly name: string;
  readonly part: PartSnapshot;
  readonly fields: DataFields;
  readonly log: readonly DataFields[];
  /** As it was before the event. */
  readonly before: DataFields | null;
}

/** More columns than this are cut at the front: the end of a log is where things happen. */
const MOST_COLUMNS = 64;

/** The last event, up to this one, after which any log was another; or any server was down. */
export function logStepAt(trace: Trace, event: number): number {
  const steps = once(changes, trace, () => logSteps(trace.data));
  return steps[after(steps, event) - 1] ?? -1;
}

const changes = new WeakMap<Trace, Uint32Array>();

const OF_LOGS: ReadonlySet<string> = new Set([
  'log',
  'commitIndex',
  'firstIndex',
  'snapshot',
  'lastIncludedIndex',
]);

function logSteps({ states }: TraceData): Uint32Array {
  const isOfLogs = states.fields.map(nameOf).map(({ what, field }) => {
    return what === 'value' || what === 'durable' || OF_LOGS.has(field);
  });
  return states.step.filter((_step, row) => isOfLogs[states.slot[row] ?? 0]);
}

/** Just after an event and all that came of it there. */
export function logTableAt(trace: Trace, event: number): LogTable {
  const { first, last } = event < 0 ? { first: -1, last: -1 } : handlingOf(trace, event);
  const keepers = trace.nodes.flatMap(({ name }, lane): Keeper[] => {
    const part = keeperIn(trace.stateAt(lane, last));
    if (!part) return [];
    const fields = fieldsIn(part);
    const old = first > 0 ? keeperIn(trace.stateAt(lane, first - 1)) : null;
    return [{ lane, name, part, fields, log: entriesIn(fields), before: old && fieldsIn(old) }];
  });
  const leader = leaderOf(keepers);
  const { columns, packed } = columnsOf(keepers, leader);
  const rows = keepers.map((keeper) => rowOf(keeper, leader, columns));
  return {
    columns,
    packed,
    rows,
    leader: leader?.name ?? null,
    focus: focusOf(rows, columns),
    leftOut: packed > 0 ? 0 : (columns[0] ?? 1) - 1,
  };
}

/** Up to the last that any server has, or is to get next. */
function columnsOf(
  keepers: readonly Keeper[],
  leader: Keeper | null,
): Pick<LogTable, 'columns' | 'packed'> {
  const first = beginningOf(keepers);
  const ends = keepers.map(({ fields, log }) => firstIndexIn(fields) + log.length - 1);
  const next = Object.values(fieldsOf(leader?.fields['nextIndex'] ?? null)).map(Number);
  const until = Math.max(first, ...ends, ...next);
  const from = Math.max(first, until - MOST_COLUMNS + 1);
  const columns = Array.from({ length: until - from + 1 }, (_, place) => from + place);
  const packed = from === first ? first - 1 : 0;
  return { columns: packed > 0 ? [packed, ...columns] : columns, packed };
}

/** The first entry that any server still has; one that has had none yet does not count. */
function beginningOf(keepers: readonly Keeper[]): number {
  const firsts = keepers.flatMap(({ fields, log }) => {
    const first = firstIndexIn(fields);
    return log.length > 0 || first > 1 ? first : [];
  });
  return firsts.length === 0 ? 1 : Math.min(...firsts);
}

/** Of several that take themselves for leaders the one of the newest term. */
function leaderOf(keepers: readonly Keeper[]): Keeper | null {
  const leaders = keepers.filter(({ part, fields }) => {
    return part.value === 'leader' && Object.keys(fieldsOf(fields['nextIndex'] ?? null)).length > 0;
  });
  const term = ({ part }: Keeper) => termOf([part]) ?? 0;
  return leaders.toSorted((a, b) => term(b) - term(a))[0] ?? null;
}

function rowOf(keeper: Keeper, leader: Keeper | null, columns: readonly number[]): LogRow {
  const { lane, name, part, fields, log, before } = keeper;
  const old = before === null ? null : entriesIn(before);
  const committed = numberIn(fields, 'commitIndex') ?? 0;
  const first = firstIndexIn(fields);
  const snapshot = snapshotIn(fields, before);
  const covered = columns.filter((index) => index < first).length;
  const cells = columns.map((index): LogCell | null => {
    const entry = log[index - first];
    if (!entry) return null;
    const was = old?.[index - firstIndexIn(before ?? {})];
    return {
      term: Number(entry['term']),
      words: changeName(entry) ?? askedWords(entry['command']),
      name: changeName(entry) ?? entryName(entry['command']),
      committed: index <= committed,
      changed: old !== null && (!was || canonical(was) !== canonical(entry)),
    };
  });
  const placed = (places: string) =>
    leader === null || leader === keeper
      ? null
      : numberIn(fieldsOf(leader.fields[places] ?? null), name);
  return {
    lane,
    name,
    cells,
    snapshot: snapshot && covered > 0 ? { ...snapshot, columns: covered } : null,
    isDown: part.value === null,
    state: part.value === null ? 'down, on its disk' : chartWords(part.value),
    facts: factsOf(keeper),
    reading: readingWords(fields),
    matchIndex: placed('matchIndex'),
    nextIndex: placed('nextIndex'),
  };
}

function factsOf({ part, fields, before }: Keeper): LogFact[] {
  const { votedFor, commitIndex } = fields;
  const differs = (name: string) =>
    before !== null && canonical(before[name] ?? null) !== canonical(fields[name] ?? null);
  const term = termOf([part]);
  return [
    { words: term === null ? '' : `term ${term}`, changed: differs('currentTerm') },
    { words: votedFor ? `voted ${dataWords(votedFor)}` : '', changed: differs('votedFor') },
    {
      words: typeof commitIndex === 'number' ? `commit ${commitIndex}` : '',
      changed: differs('commitIndex'),
    },
  ].filter(({ words }) => words !== '');
}

function focusOf(rows: readonly LogRow[], columns: readonly number[]): number {
  const last = (is: (cell: LogCell) => boolean) =>
    Math.max(
      0,
      ...rows.map(({ cells }) => cells.findLastIndex((cell) => cell !== null && is(cell))),
    );
  const changed = last((cell) => cell.changed);
  return columns[changed > 0 ? changed : last((cell) => cell.committed)] ?? 1;
}

function numberIn(fields: DataFields, name: string): number | null {
  const value = fields[name];
  return typeof value === 'number' ? value : null;
}
