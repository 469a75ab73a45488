/** All servers' logs at one story step, with the details that Figure 8 of the Raft paper shows. */
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { findInputRange } from '../changes.ts';
import { logTableAt, type LogCell } from './log-table.ts';
import { getAppliedEntries, getLogLosses, type LogLoss } from './losses.ts';
import { snapshotName } from './snapshots.ts';

export interface StepLogs {
  /** Column headings, up to the last entry of any server: `#3`, or `#1–5` for compacted entries. */
  readonly headings: readonly string[];
  /** The column of the entry that the step appends or applies, or else the last column. */
  readonly focus: number;
  readonly servers: readonly ServerLog[];
}

export interface ServerLog {
  readonly name: string;
  /** Also true for a leader that crashes at this step. */
  readonly isLeader: boolean;
  readonly isDown: boolean;
  /** Number of leading columns that the server's snapshot replaces. */
  readonly compacted: number;
  /** One per column. Null where the log has no entry. */
  readonly entries: readonly (StepEntry | null)[];
}

interface StepEntry extends Pick<LogCell, 'term' | 'label'> {
  /** True if any server has applied the entry. A crashed server forgets its own commit index. */
  readonly isCommitted: boolean;
  /** The entry that this one overwrites at this step. */
  readonly replaced: LogLoss | null;
}

export function readStepLogs(trace: Trace, event: number): StepLogs {
  const { first, last } = findInputRange(trace, event);
  const { columns, packed, rows, leader } = logTableAt(trace, event);
  const leaderName = trace.kind(event) === 'crash' ? logTableAt(trace, first - 1).leader : leader;
  const applied = getAppliedEntries(trace);
  const isCommitted = (index: number, term: number): boolean =>
    (applied.get(`${index} ${term}`) ?? Infinity) <= last;
  const losses = getLogLosses(trace).filter(({ step }) => first <= step && step <= last);
  const ends = rows.map(({ cells, snapshot }) => {
    return Math.max(cells.findLastIndex(Boolean) + 1, snapshot?.columns ?? 0);
  });
  const indices = columns.slice(0, Math.max(1, ...ends));
  const servers = rows.map(({ lane, name, isDown, cells, snapshot }): ServerLog => {
    const entries = indices.map((index, column): StepEntry | null => {
      const cell = cells[column];
      if (!cell) return null;
      const loss = losses.find((one) => one.lane === lane && one.index === index);
      return {
        term: cell.term,
        label: cell.label,
        isCommitted: isCommitted(index, cell.term),
        replaced: loss
          ? { ...loss, committed: loss.committed || isCommitted(index, loss.term) }
          : null,
      };
    });
    const compacted = snapshot?.columns ?? 0;
    return { name, isLeader: name === leaderName, isDown, compacted, entries };
  });
  const fact = trace.event(event);
  const subject = readFact(fact, 'applied') ?? readFact(fact, 'appended');
  const focus = indices.indexOf(subject?.index ?? -1);
  return {
    headings: indices.map((index) => `#${index === packed ? snapshotName(index) : index}`),
    focus: focus < 0 ? indices.length - 1 : focus,
    servers,
  };
}

/** Returns "S1, leader: #1 term 2 "b", committed. S2: empty." */
export function describeStepLogs({ headings, servers }: StepLogs): string {
  const sentences = servers.map(({ name, isLeader, isDown, compacted, entries }) => {
    const parts = entries.flatMap((entry, column) => {
      if (column === compacted - 1) return `snapshot up to ${headings[column]}`;
      if (!entry) return [];
      const committed = entry.isCommitted ? ', committed' : '';
      const replaced = entry.replaced ? `, overwrites term ${entry.replaced.term}` : '';
      return `${headings[column]} term ${entry.term} ${entry.label}${committed}${replaced}`;
    });
    const role = `${isLeader ? ', leader' : ''}${isDown ? ', crashed' : ''}`;
    return `${name}${role}: ${parts.join('; ') || 'empty'}.`;
  });
  return sentences.join(' ');
}
