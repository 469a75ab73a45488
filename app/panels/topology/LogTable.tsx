/** Log table. Shows each server's entries with their terms and commit status. */
import { memo, useEffect, useMemo, useRef, useState } from 'react';
import type { OpenRecording } from '../../model/run/open-run.ts';
import {
  logTableAt,
  type LogCell,
  type LogRow,
  type RowSnapshot,
} from '../../model/trace-index/logs/log-table.ts';
import { snapshotName, describeSnapshot } from '../../model/trace-index/logs/snapshots.ts';
import { markOutsiders } from './log-rows.ts';
import styles from './log.module.css';
import terms from '../../ui/style/terms.module.css';
import controls from '../../ui/style/controls.module.css';

export interface LogTableProps {
  readonly run: OpenRecording;
  /** The event at the playhead. */
  readonly event: number;
}

export function LogTable({ run, event }: LogTableProps) {
  const { trace } = run;
  const [open, setOpen] = useState(true);
  const table = useMemo(() => logTableAt(trace, event), [trace, event]);
  const { columns, rows, packed, leader, focus, omitted } = table;
  const scroller = useScrollTo(focus, columns[0]);
  return (
    <section className={styles.logs} aria-label="Logs">
      <button
        type="button"
        className={styles.fold}
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        Logs
      </button>
      {open && (
        <div
          ref={scroller}
          className={styles.scroller}
          tabIndex={0}
          role="group"
          aria-label="Entries"
        >
          <table className={styles.table} aria-label="Logs of the servers">
            <thead>
              <tr>
                <th scope="col">{omitted > 0 ? `from ${omitted + 1}` : 'Index'}</th>
                {columns.map((index) => (
                  <th key={index} scope="col" data-focus={index === focus || undefined}>
                    {index === packed ? snapshotName(index) : index}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {markOutsiders(rows, run, event).map((row) => (
                <Row key={row.lane} row={row} columns={columns} />
              ))}
            </tbody>
          </table>
        </div>
      )}
      {open && <PendingReads rows={rows} />}
      {open && <Legend leader={leader} />}
    </section>
  );
}

interface RowProps {
  readonly row: LogRow;
  readonly columns: readonly number[];
}

function Row({ row, columns }: RowProps) {
  const { name, state, isDown, facts, cells, snapshot, matchIndex, nextIndex } = row;
  const covered = snapshot?.columns ?? 0;
  return (
    <tr data-down={isDown || undefined}>
      <th scope="row">
        <span className={styles.name}>
          <b>{name}</b> {state}
        </span>
        <span className={styles.facts}>
          {facts.map(({ words, changed }) => (
            <span key={words} data-changed={changed || undefined}>
              {words}
            </span>
          ))}
        </span>
      </th>
      {snapshot && (
        <td colSpan={covered}>
          <Snapshot {...snapshot} />
          {matchIndex !== null && 0 < matchIndex && matchIndex <= snapshot.last && (
            <Mark sign={`● ${matchIndex}`} words={`matchIndex ${matchIndex}`} />
          )}
        </td>
      )}
      {columns.slice(covered).map((index, place) => (
        <td key={index}>
          <Cell cell={cells[covered + place] ?? null} />
          {matchIndex === index && <Mark sign="●" words="matchIndex" />}
          {nextIndex === index && <Mark sign="↑" words="nextIndex" />}
        </td>
      ))}
    </tr>
  );
}

/** A snapshot spans the columns of its entries, which other servers may still have. */
function Snapshot({ last, term, changed }: RowSnapshot) {
  return (
    <span
      className={`${styles.cell} ${styles.snapshot} ${terms['term']}`}
      title={`${describeSnapshot(last)}${term === null ? '' : `; last term ${term}`}`}
      data-term={term === null ? undefined : term % 6}
      data-committed
      data-changed={changed || undefined}
    >
      {term !== null && <b>{term}</b>}{' '}
      <span>
        <span aria-hidden>snapshot {snapshotName(last)}</span>
        <span className={controls['hidden']}>{describeSnapshot(last)}</span>
      </span>
      {changed && <span className={controls['hidden']}>, changed</span>}
    </span>
  );
}

const Cell = memo(function Cell({ cell }: { readonly cell: LogCell | null }) {
  if (!cell) return <span className={styles.none} />;
  const { term, words, committed, changed } = cell;
  return (
    <span
      className={`${styles.cell} ${terms['term']}`}
      data-term={term % 6}
      data-committed={committed || undefined}
      data-changed={changed || undefined}
    >
      <b>{term}</b> <span>{words}</span>
      <span className={controls['hidden']}>
        {committed ? ', committed' : ', not committed'}
        {changed && ', changed'}
      </span>
    </span>
  );
});

function Mark({ sign, words }: { readonly sign: string; readonly words: string }) {
  return (
    <span className={styles.mark} title={words}>
      <span aria-hidden>{sign}</span>
      <span className={controls['hidden']}> {words}</span>
    </span>
  );
}

/** Shows what each server's pending reads are waiting for. */
function PendingReads({ rows }: { readonly rows: readonly LogRow[] }) {
  return rows.map(({ name, reading }) => {
    return (
      reading !== null && (
        <p key={name} className={styles.reading}>
          {`${name}’s ${reading}.`}
        </p>
      )
    );
  });
}

/** Legend for the borders and marks. The leader's marks appear only if there is a leader. */
function Legend({ leader }: { readonly leader: string | null }) {
  return (
    <p className={styles.key}>
      <span className={styles.solid}>committed</span>
      <span className={styles.dashed}>uncommitted</span>
      {leader !== null && <span>as {leader} sees it: ● matchIndex, ↑ nextIndex</span>}
    </p>
  );
}

/** Keeps a column and the next one in view. Scrolls only the table. */
function useScrollTo(column: number, firstColumn = 1) {
  const scroller = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const box = scroller.current;
    const table = box?.querySelector('table');
    const heads = [...(table?.querySelectorAll<HTMLElement>('thead th + th') ?? [])];
    const place = column - firstColumn;
    const first = heads[0];
    const focus = heads[place];
    if (!box || !table || !first || !focus) return;
    const startOf = (head: HTMLElement) => head.offsetLeft - first.offsetLeft;
    const last = heads[place + 1] ?? focus;
    const least = last.offsetLeft + last.offsetWidth - box.clientWidth;
    if (least <= box.scrollLeft && box.scrollLeft <= startOf(focus)) return;
    // Scrolls to a column boundary, and adds a margin after the table to make that possible.
    const start = Math.min(
      startOf(heads.find((head) => startOf(head) >= least) ?? focus),
      startOf(focus),
    );
    table.style.marginInlineEnd = `${Math.max(0, start + box.clientWidth - table.offsetWidth)}px`;
    box.scrollLeft = start;
  }, [column, firstColumn]);
  return scroller;
}
