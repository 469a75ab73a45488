/**
 * Topology panel. Shows the nodes, links, in-flight messages, partitions, timers, and the logs or
 * the job ring at one moment.
 */
import { useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { hasLogs } from '../../model/trace-index/logs/log-parts.ts';
import { leaveFocus } from '../../ui/page/leave-focus.ts';
import { currentEvent, player } from '../../session/player.ts';
import { findStoredData } from '../../session/tabs.ts';
import { JobRingPanel } from '../systems/ring/JobRingPanel.tsx';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { Segments } from '../../ui/controls/Segments.tsx';
import { useMaxHeight } from './use-max-height.ts';
import { useSize } from '../../ui/page/use-size.ts';
import { chooseShape, type LayoutShape } from './scene/layout.ts';
import { Legend } from './Legend.tsx';
import { LogTable } from './LogTable.tsx';
import { getArrangementKey, getArrangement, arrangements, setShape } from './scene/arrangement.ts';
import { ResetPositions, useLayout } from './positions.tsx';
import { createStage } from './scene/scene.ts';
import { Stage } from './Stage.tsx';
import { getCommunication } from './scene/communication.ts';
import styles from './topology.module.css';

export default function Topology({ run }: { readonly run: OpenRecording }) {
  const room = useRef<HTMLDivElement>(null);
  const frame = useRef<HTMLElement>(null);
  const foot = useRef<HTMLDivElement>(null);
  // The footer never shrinks, which prevents a layout loop: a larger diagram has more marks, and
  // their longer legend would shrink the diagram again.
  const minHeight = useMaxHeight(foot, run, useSize(frame)?.height ?? 0);
  const event = useStore(player, (state) => currentEvent(state, run.trace));
  const layout = useLayout(run, useSize(room), event);
  const world = useMemo(() => layout && createStage(run, layout, event), [run, layout, event]);
  const withLogs = useMemo(() => hasLogs(run.trace), [run]);
  const stored = findStoredData(run.trace);
  const ring = stored?.shape === 'ring' ? stored : null;
  const hasDial = layout?.dial !== undefined;
  return (
    <section ref={frame} className={styles.frame} aria-label="Topology">
      <div
        className={styles.topology}
        data-logs={withLogs || undefined}
        data-ring={ring ? true : undefined}
      >
        <div className={styles.picture}>
          <div ref={room} className={styles.room}>
            {world && <Stage run={run} world={world} />}
          </div>
          <div style={{ minHeight }}>
            <div ref={foot} className={styles.foot}>
              <ShapeChoice run={run} hasDial={hasDial} />
              {world && <Legend world={world} />}
            </div>
          </div>
        </div>
        {ring ? (
          <div className={styles.beside}>
            <JobRingPanel
              run={run}
              event={event}
              table={ring}
              hasClock={layout !== null && !hasDial}
            />
            {withLogs && <LogTable run={run} event={event} />}
          </div>
        ) : (
          withLogs && <LogTable run={run} event={event} />
        )}
      </div>
    </section>
  );
}

const SHAPE_LABELS: Readonly<Record<LayoutShape, string>> = { ring: 'Ring', columns: 'Columns' };

function ShapeChoice({ run, hasDial }: { readonly run: OpenRecording; readonly hasDial: boolean }) {
  const { trace, spans } = run;
  const key = getArrangementKey(run);
  const { shape } = useStore(arrangements, (all) => getArrangement(all, key));
  const shown = shape ?? chooseShape(trace.nodes, getCommunication(trace, spans));
  return (
    <div className={styles.shapes}>
      <Segments
        name="Node layout"
        words={SHAPE_LABELS}
        value={hasDial ? 'ring' : shown}
        onChange={(chosen) => setShape(key, chosen)}
        onMouseDown={leaveFocus}
      />
      <ResetPositions run={run} />
    </div>
  );
}
