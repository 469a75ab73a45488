/**
 * Replicated hash tree panel. Shows each rank's version, one rank's tree, and the watchers'
 * notifications.
 */
import { useMemo, useState } from 'react';
import { openingsOf } from './openings.ts';
import { RanksTable } from './RanksTable.tsx';
import { ranksAt } from './ranks.ts';
import { treeOf } from './tree.ts';
import { TreeTable } from './TreeTable.tsx';
import type { StorePanelProps } from './store-panel.ts';
import { turnAt } from './turn.ts';
import { watchersAt } from './watchers.ts';
import { WatchersTable } from './WatchersTable.tsx';
import styles from './stores.module.css';

export function TreePanel({ run, event, kept: { part } }: StorePanelProps<'tree'>) {
  const { trace } = run;
  const [chosen, setChosen] = useState('');
  const turn = useMemo(() => turnAt(run, event, part), [run, event, part]);
  const ranks = useMemo(() => ranksAt(trace, turn), [trace, turn]);
  const watchers = useMemo(() => watchersAt(trace, turn.last), [trace, turn]);
  const shown = turn.keepers.find(({ now }) => now.name === chosen) ?? turn.keepers[0];
  const tree = useMemo(() => (shown ? treeOf(trace, shown, turn.last) : []), [trace, shown, turn]);
  // True for the whole run, so that the layout does not shift when the first watcher appears.
  const isWatched = openingsOf(trace).length > 0;
  return (
    <div className={styles['panel']}>
      <div className={styles['parts']} data-watched={isWatched || undefined}>
        <RanksTable run={run} ranks={ranks} shown={shown?.now.name ?? ''} onShow={setChosen} />
        <TreeTable run={run} name={shown?.now.name ?? ''} rows={tree} />
        {isWatched && <WatchersTable run={run} watchers={watchers} />}
      </div>
    </div>
  );
}
