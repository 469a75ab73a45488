/** Rows panel. Shows one row per item of a field, such as a lock's waiters or a queue's jobs. */
import { useMemo } from 'react';
import type { Json } from '../../../sim-core/base/json.ts';
import { formatData } from '../../model/text/format-data.ts';
import { Changed } from './shared/Changed.tsx';
import { computeStoredRows, type StoredRow } from './stored-rows.ts';
import type { StorePanelProps } from './shared/store-panel.ts';
import { computeStoreStep } from './shared/store-step.ts';
import styles from './shared/stores.module.css';

export function RowsPanel({ run, event, table }: StorePanelProps<'rows'>) {
  const { part, field, title, empty = 'Nothing is stored yet.' } = table;
  const rows = useMemo(
    () => computeStoredRows(computeStoreStep(run, event, part), field, run.trace.data.guide?.words),
    [run, event, part, field],
  );
  return <RowsTable title={title} rows={rows} empty={empty} />;
}

interface RowsTableProps {
  readonly title: string;
  readonly rows: readonly StoredRow[];
  readonly empty?: string;
  readonly format?: (value: Json) => string;
}

export function RowsTable({ title, rows, empty, format = formatData }: RowsTableProps) {
  return (
    <div className={styles['panel']}>
      <section className={styles['part']} aria-label={title}>
        <table className={styles['table']} aria-label={`${title}: stored values`}>
          <thead>
            <tr>
              <th scope="col">Node</th>
              <th scope="col">Name</th>
              <th scope="col">Value</th>
            </tr>
          </thead>
          <tbody>
            {rows.map(({ node, name, value, changed }) => (
              <tr key={`${node} ${name}`}>
                <th scope="row">{node}</th>
                <td>
                  <code>{name}</code>
                </td>
                <td>
                  <Changed is={changed}>{format(value)}</Changed>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
        {rows.length === 0 && <p className={styles['empty']}>{empty}</p>}
      </section>
    </div>
  );
}
