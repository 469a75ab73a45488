/** The live screen's cluster. It fills its cell. */
import { useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { live } from '../../../session/live/live.ts';
import { useSize, type Size } from '../../../ui/page/use-size.ts';
import { getArrangementKey } from '../../topology/scene/arrangement.ts';
import { useArrangement } from '../../topology/positions.tsx';
import { useSlide } from '../../topology/use-slide.ts';
import { Stage } from '../../topology/Stage.tsx';
import { useStable } from '../../topology/use-stable.ts';
import { listGivenCommands, useLiveData } from '../use-live.ts';
import { listClientButtons } from './buttons.ts';
import { Controls } from './Controls.tsx';
import { layOutCluster } from './layout.ts';
import { planCluster, readPresent } from './plan.ts';
import { createLiveStage } from './stage.ts';
import styles from './cluster.module.css';

export function LiveCluster() {
  const cell = useRef<HTMLElement>(null);
  const room = useSize(cell);
  const run = useStore(live, (state) => state.run);
  const hasRoom = room !== null && room.width > 0 && room.height > 0;
  return (
    <section ref={cell} className={styles['cluster']} aria-label="Topology">
      {run && hasRoom && <Cluster key={run.title} run={run} room={room} />}
    </section>
  );
}

function Cluster({ run, room }: { readonly run: OpenRecording; readonly room: Size }) {
  const clients = useLiveData(({ view, setup, spec }) =>
    view && setup ? listClientButtons(view.status, setup, listGivenCommands(spec)) : [],
  );
  const { moved } = useArrangement(run);
  const present = useMemo(() => readPresent(run), [run]);
  const commanded = clients.map(({ lane }) => lane);
  const plan = useStable(planCluster(present, room.height, commanded));
  const goal = useMemo(() => layOutCluster(plan, room, moved), [plan, room, moved]);
  const layout = useSlide(goal, moved) ?? goal;
  const world = useMemo(() => createLiveStage(present, layout), [present, layout]);
  const movedKey = Object.keys(moved).length > 0 ? getArrangementKey(run) : null;
  return (
    <Stage run={run} world={world}>
      <Controls layout={layout} clients={clients} movedKey={movedKey} />
    </Stage>
  );
}
