/** Highlights the target of the selected tool under the pointer. */
import { findNearestArrow, lanesFromTop, findTarget, type TargetKind } from './aim.ts';
import type { Point } from '../model/canvas/geometry.ts';
import type { Scene } from './scene.ts';
import styles from './aim.module.css';
import type { ToolTarget } from './props.ts';

export interface TargetHighlightProps {
  readonly scene: Scene;
  readonly pointer: Point | null;
  readonly aim: TargetKind;
  readonly playhead: number;
}

export function TargetHighlight({ scene, pointer, aim, playhead }: TargetHighlightProps) {
  const target = pointer && findTarget(scene, pointer, aim, playhead);
  if (!pointer || !target) return null;
  const { width, height } = scene.plot;
  return (
    <svg className={styles['aim']} width={width} height={height} aria-hidden="true">
      {target.on === 'event' ? (
        <MessageHighlight scene={scene} pointer={pointer} />
      ) : (
        <RangeHighlight scene={scene} target={target} />
      )}
    </svg>
  );
}

function MessageHighlight({ scene, pointer }: { readonly scene: Scene; readonly pointer: Point }) {
  const arrow = findNearestArrow(scene, pointer);
  if (!arrow) return null;
  const points = arrow.points.map(({ x, y }) => `${x},${y}`).join(' ');
  return <polyline className={styles['message']} points={points} />;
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
