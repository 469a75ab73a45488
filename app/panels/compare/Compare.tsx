/**
 * Comparison view: two runs stacked on one time axis. The panels, keys and tools apply to the
 * active run. Clicking the other run activates it.
 */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { player } from '../../session/player.ts';
import { current } from '../../session/current.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { CompareBar } from './CompareBar.tsx';
import { PendingHalves, Half } from './Half.tsx';
import { getRunPair, type RunPair } from '../../session/pair.ts';
import styles from './compare.module.css';

export default function Compare({ run }: { readonly run: OpenRun }) {
  const against = useStore(current, (state) => state.against);
  const under = useStore(player, (state) => state.under);
  const pair = useMemo(() => getRunPair({ run, against }, { under }), [run, against, under]);
  return (
    <section className={styles['compare']} aria-label="Comparison">
      {pair ? <CompareBar pair={pair} /> : <div className={styles['bar']} />}
      {pair ? <Halves pair={pair} /> : <PendingHalves run={run} />}
    </section>
  );
}

function Halves({ pair }: { readonly pair: RunPair }) {
  return (
    <div className={styles['halves']}>
      <Half pair={pair} place="upper" />
      <Half pair={pair} place="lower" />
    </div>
  );
}
