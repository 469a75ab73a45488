/** Entries panel. Shows a store's entries and, for a hive, its ring. */
import { useMemo } from 'react';
import { entriesAt } from './entries.ts';
import { EntriesTable } from './EntriesTable.tsx';
import { ringAt } from './ring.ts';
import { RingPicture } from './RingPicture.tsx';
import type { StorePanelProps } from './store-panel.ts';
import { turnAt } from './turn.ts';
import styles from './stores.module.css';

export function EntriesPanel({ run, event, kept }: StorePanelProps<'entries'>) {
  const { part, ring: ringPart = '' } = kept;
  const turn = useMemo(() => turnAt(run, event, part), [run, event, part]);
  const entries = useMemo(() => entriesAt(run.trace, turn), [run, turn]);
  const ring = useMemo(
    () => ringAt({ trace: run.trace, ring: ringPart }, turn, entries),
    [run, ringPart, turn, entries],
  );
  return (
    <div className={styles['panel']}>
      <div className={ring ? styles['beside'] : undefined}>
        <EntriesTable run={run} entries={entries} />
        {ring && <RingPicture ring={ring} />}
      </div>
    </div>
  );
}
