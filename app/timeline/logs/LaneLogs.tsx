/** Each server's replicated log at the playhead, drawn at the right end of its lane. */
import { memo, useMemo, type CSSProperties } from 'react';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { logStepAt, type LogCell } from '../../model/trace-index/logs/log-table.ts';
import type { LogLoss } from '../../model/trace-index/logs/losses.ts';
import { snapshotName, describeSnapshot } from '../../model/trace-index/logs/snapshots.ts';
import {
  layOutLaneLogs,
  placeLaneLogs,
  type LaneLog,
  type LaneSnapshot,
  type LogColumn,
} from './lane-logs.ts';
import type { Row } from '../plot/row-layout.ts';
import styles from './lane-logs.module.css';
import controls from '../../ui/style/controls.module.css';
import terms from '../../ui/style/terms.module.css';

export interface LaneLogsProps {
  /** The diagram's rows. */
  readonly rows: readonly Row[];
  readonly trace: Trace;
  /** Microseconds. */
  readonly playhead: number;
  /** The event that the playhead was stepped to. */
  readonly stepped?: number | null;
  /** In CSS pixels. */
  readonly width: number;
}

export default function LaneLogs({ rows, trace, playhead, stepped, width }: LaneLogsProps) {
  const step = logStepAt(trace, stepped ?? trace.lastBefore(playhead));
  const table = useMemo(() => layOutLaneLogs(trace, step, width), [trace, step, width]);
  const { columns, before, logs } = table;
  const { placed, top, entryHeight } = placeLaneLogs(logs, rows);
  return (
    <section
      className={styles['logs']}
      style={{ width, '--tall': `${entryHeight}px` } as CSSProperties}
      aria-label="Logs at the playhead"
    >
      {placed.length > 0 && (
        <p className={styles['head']} style={{ top }} aria-hidden>
          <span className={styles['before']}>{before > 0 ? '…' : 'log'}</span>
          {columns.map(({ index, label, width: columnWidth }) => (
            <span key={index} style={{ width: columnWidth }}>
              {label}
            </span>
          ))}
        </p>
      )}
      <ol>
        {placed.map(({ log, y }) => (
          <li key={log.lane} className={styles['log']} style={{ top: y }}>
            <Log log={log} columns={columns} />
          </li>
        ))}
      </ol>
    </section>
  );
}

interface LogProps {
  readonly log: LaneLog;
  readonly columns: readonly LogColumn[];
}

const Log = memo(function Log({ log, columns }: LogProps) {
  const { name, down, cells, snapshot, ending, lost } = log;
  const covered = ending ? columns.length : (snapshot?.columns ?? 0);
  return (
    <>
      <span className={controls['hidden']}>
        {name}
        {down && ', down'}:
      </span>
      {ending && <span className={styles['ending']}>{ending}</span>}
      {snapshot && <Snapshot {...snapshot} down={down} />}
      {columns.slice(covered).map((column, position) => (
        <Entry
          key={column.index}
          {...column}
          cell={cells[covered + position] ?? null}
          down={down}
        />
      ))}
      {lost.map((loss) => (
        <LostEntry key={loss.index} loss={loss} />
      ))}
    </>
  );
});

interface SnapshotProps extends LaneSnapshot {
  readonly down: boolean;
}

/** A snapshot, which replaces several entries. Text that does not fit wraps to a hidden line. */
function Snapshot({ last, term, width, down }: SnapshotProps) {
  const text = describeSnapshot(last);
  const ends = term === null ? '' : `, last term ${term}`;
  return (
    <span
      className={`${styles['entry']} ${styles['snapshot']} ${terms['term']}`}
      style={{ width }}
      title={`Contains ${text}${ends}`}
      data-term={term === null ? undefined : term % 6}
      data-committed
      data-down={down || undefined}
    >
      <span className={controls['hidden']}>
        {text}
        {ends};
      </span>
      <b aria-hidden>{`#${snapshotName(last)}`}</b>
      {term !== null && <small aria-hidden>{`t${term}`}</small>}
      <small aria-hidden>snapshot</small>
    </span>
  );
}

interface EntryProps extends LogColumn {
  readonly cell: LogCell | null;
  readonly down: boolean;
}

function Entry({ index, cell, down, width }: EntryProps) {
  if (!cell) return <span className={styles['none']} style={{ width }} />;
  const { term, name, label, words, committed } = cell;
  const state = committed ? 'committed' : 'not known to be committed';
  return (
    <span
      className={`${styles['entry']} ${terms['term']}`}
      style={{ width }}
      title={`Entry ${index}: ${words}, term ${term}, ${state}`}
      data-term={term % 6}
      data-committed={committed || undefined}
      data-down={down || undefined}
    >
      <span className={controls['hidden']}>
        {`${index}: ${name}, term ${term}${committed ? ', committed' : ''}; `}
      </span>
      <small aria-hidden>{`t${term}`}</small>
      <b aria-hidden>{label}</b>
    </span>
  );
}

/** An entry that the server had at this index, and that was overwritten or removed. */
function LostEntry({ loss }: { readonly loss: LogLoss }) {
  const { index, term, name, label, committed } = loss;
  const was = committed ? ', which was committed' : '';
  const text = `lost ${name} (term ${term}) at index ${index}${was}`;
  return (
    <span
      className={styles['lost']}
      title={`The server ${text}`}
      data-committed={committed || undefined}
    >
      <s aria-hidden>{label}</s>
      <span className={controls['hidden']}>{text}; </span>
    </span>
  );
}
