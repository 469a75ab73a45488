/** Highlights the message or the part of a lane on which a click would act. */
import { findArrow, lanesFromTop } from './aim.ts';
import type { Scene } from './scene.ts';
import styles from './timeline.module.css';
import type { ToolTarget } from './props.ts';

export interface TargetHighlightProps {
  readonly scene: Scene;
  readonly target: ToolTarget;
}

export function TargetHighlight({ scene, target }: TargetHighlightProps) {
  const { width, height } = scene.plot;
  return (
    <svg className={styles['aim']} width={width} height={height} aria-hidden="true">
      {target.on === 'event' ? (
        <EventHighlight scene={scene} event={target.event} />
      ) : (
        <RangeHighlight scene={scene} target={target} />
      )}
    </svg>
  );
}

function EventHighlight({ scene, event }: { readonly scene: Scene; readonly event: number }) {
  const { plot } = scene;
  const points = findArrow(scene, event)?.points.map(({ x, y }) => `${x},${y}`);
  if (points) return <polyline className={styles['message']} points={points.join(' ')} />;
  const row = plot.rowOf(event);
  return row && <circle className={styles['stretch']} cx={plot.xOf(event)} cy={row.y} r={13} />;
}

interface RangeHighlightProps {
  readonly scene: Scene;
  readonly target: Exclude<ToolTarget, { readonly on: 'event' }>;
}

/** Highlights a lane, or the gap between two lanes, from the target time onwards. */
function RangeHighlight({ scene, target }: RangeHighlightProps) {
  const { plot } = scene;
  const { area } = plot;
  const rows = lanesFromTop(scene);
  const yOf = (lane: number) => rows.find((row) => row.lane === lane)?.y ?? 0;
  const left = Math.max(area.left, Math.min(area.right, plot.x(target.at)));
  const [top, bottom] =
    target.on === 'lane'
      ? [yOf(target.lane) - 9, yOf(target.lane) + 9]
      : [yOf(target.lanes[0]) + 12, yOf(target.lanes[1]) - 12];
  return (
    <>
      <rect
        className={styles['stretch']}
        x={left}
        y={top}
        width={area.right - left}
        height={Math.max(2, bottom - top)}
      />
      <line className={styles['moment']} x1={left} x2={left} y1={top - 4} y2={bottom + 4} />
    </>
  );
}
