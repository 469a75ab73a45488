/** The topology without the logs or the ring, for a screen that has its own place for them. */
import { useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { currentEvent, player } from '../../session/player.ts';
import { useSize } from '../../ui/page/use-size.ts';
import { Legend } from './Legend.tsx';
import { ResetPositions, useLayout } from './positions.tsx';
import { createStage } from './scene.ts';
import { Stage } from './Stage.tsx';
import styles from './topology.module.css';

export function BareTopology({ run }: { readonly run: OpenRecording }) {
  const room = useRef<HTMLDivElement>(null);
  const layout = useLayout(run, useSize(room));
  const event = useStore(player, (state) => currentEvent(state, run.trace));
  const world = useMemo(() => layout && createStage(run, layout, event), [run, layout, event]);
  return (
    <section className={styles.bare} aria-label="Topology">
      <div ref={room} className={styles.room}>
        {layout && world && <Stage run={run} world={world} layout={layout} />}
      </div>
      <div className={styles.foot}>
        {world && <Legend world={world} />}
        <ResetPositions run={run} />
      </div>
    </section>
  );
}
