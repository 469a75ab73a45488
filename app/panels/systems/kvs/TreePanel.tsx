/**
 * Replicated hash tree panel. Shows the version on each node (rank), one rank's tree, and the
 * watchers' notifications.
 */
import { useMemo, useState } from 'react';
import { findWatchLifetimes } from './watch-lifetimes.ts';
import { RanksTable } from './RanksTable.tsx';
import { computeRanks } from './ranks.ts';
import { computeTree } from './tree.ts';
import { TreeTable } from './TreeTable.tsx';
import type { StorePanelProps } from '../shared/store-panel.ts';
import { computeStoreStep } from '../shared/store-step.ts';
import { computeWatchers } from './watchers.ts';
import { WatchersTable } from './WatchersTable.tsx';
import styles from '../shared/stores.module.css';

export function TreePanel({ run, event, table: { part } }: StorePanelProps<'tree'>) {
  const { trace } = run;
  const [chosen, setChosen] = useState('');
  const step = useMemo(() => computeStoreStep(run, event, part), [run, event, part]);
  const ranks = useMemo(() => computeRanks(trace, step), [trace, step]);
  const watchers = useMemo(() => computeWatchers(trace, step.last), [trace, step]);
  const shown = step.stores.find(({ now }) => now.name === chosen) ?? step.stores[0];
  const tree = useMemo(
    () => (shown ? computeTree(trace, shown, step.last) : []),
    [trace, shown, step],
  );
  // True if the run has a watcher at any time, so that the layout does not shift when the first
  // watcher appears.
  const isWatched = findWatchLifetimes(trace).length > 0;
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
