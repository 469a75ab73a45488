/**
 * Entries panel. Shows a store's entries and, for a hive (a cluster of store nodes), its hash ring.
 */
import { useMemo } from 'react';
import { computeEntries } from './entries.ts';
import { EntriesTable } from './EntriesTable.tsx';
import { computeRing } from './ring.ts';
import { RingDiagram } from './RingDiagram.tsx';
import type { StorePanelProps } from '../shared/store-panel.ts';
import { computeStoreStep } from '../shared/store-step.ts';
import styles from '../shared/stores.module.css';

export function EntriesPanel({ run, event, table }: StorePanelProps<'entries'>) {
  const { part, ring: ringPart = '' } = table;
  const step = useMemo(() => computeStoreStep(run, event, part), [run, event, part]);
  const entries = useMemo(() => computeEntries(run.trace, step), [run, step]);
  const ring = useMemo(
    () => computeRing({ trace: run.trace, ring: ringPart }, step, entries),
    [run, ringPart, step, entries],
  );
  return (
    <div className={styles['panel']}>
      <div className={ring ? styles['beside'] : undefined}>
        <EntriesTable run={run} entries={entries} />
        {ring && <RingDiagram ring={ring} />}
      </div>
    </div>
  );
}
