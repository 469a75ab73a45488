/**
 * Table of the tree on one node (rank), key by key. Marks the changes that the rank's current
 * version made.
 */
import type { CSSProperties } from 'react';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { Changed } from '../shared/Changed.tsx';
import { EventLink } from '../shared/EventLink.tsx';
import type { KvsTreeRow } from './tree.ts';
import styles from '../shared/stores.module.css';

export interface TreeTableProps {
  readonly run: OpenRecording;
  /** Name of the rank. */
  readonly name: string;
  readonly rows: readonly KvsTreeRow[];
}

export function TreeTable({ run, name, rows }: TreeTableProps) {
  return (
    <section className={styles['part']} aria-label="Tree">
      <table className={`${styles['table']} ${styles['tree']}`} aria-label={`Tree of ${name}`}>
        <thead>
          <tr>
            <th scope="col">Tree of {name}</th>
            <th scope="col">Value</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.key}>
              <th scope="row" style={{ '--level': row.level } as CSSProperties}>
                <code title={row.key}>{row.name}</code>
              </th>
              <td>
                <ValueCell run={run} row={row} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length === 0 && <p className={styles['empty']}>This rank has no root.</p>}
    </section>
  );
}

function ValueCell({ run, row }: { readonly run: OpenRecording; readonly row: KvsTreeRow }) {
  const { ref, value, isHere, became, written } = row;
  const isNew = became === 'changed';
  if (became === 'removed') {
    return (
      <EventLink run={run} event={written} title="Go to the removal">
        <Changed is>removed</Changed>
      </EventLink>
    );
  }
  if (value === null) {
    return (
      <>
        <Changed is={isNew}>
          <code className={styles['ref']}>{ref}</code>
        </Changed>
        {!isHere && <i className={styles['none']}> not cached</i>}
      </>
    );
  }
  return (
    <EventLink run={run} event={written} title="Go to the write">
      <Changed is={isNew}>{formatPieces(value)}</Changed>
    </EventLink>
  );
}

/** A long log shows only its end, so that it leaves room for the other keys. */
const MAX_PIECES = 6;

function formatPieces(pieces: readonly string[]): string {
  const earlier = pieces.length > MAX_PIECES ? [`${pieces.length - MAX_PIECES} earlier`] : [];
  return [...earlier, ...pieces.slice(-MAX_PIECES).map((piece) => piece.trim())].join(' · ');
}
