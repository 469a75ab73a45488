/** Spotlight over the diagram. It frames a step's spots and fades everything else. */
import { useId } from 'react';
import type { Box, Polyline } from '../../model/canvas/geometry.ts';
import type { Spots } from './spots.ts';
import styles from './spotlight.module.css';

export interface SpotlightProps {
  readonly spots: Spots;
  /** Width of the lanes' names, which are never faded. */
  readonly gutter: number;
}

export function Spotlight({ spots, gutter }: SpotlightProps) {
  const { boxes = [], paths = [], labels = [], direction, fadesRest } = spots;
  const mask = useId();
  return (
    <svg className={styles['spotlight']} aria-hidden="true">
      <mask id={mask}>
        <rect x={gutter} width="100%" height="100%" fill="white" />
        <g className={styles['holes']}>
          <Shapes boxes={[...boxes, ...labels]} paths={paths} />
        </g>
      </mask>
      {fadesRest && (
        <rect className={styles['veil']} width="100%" height="100%" mask={`url(#${mask})`} />
      )}
      <g className={styles['spots']} data-spots>
        <Shapes boxes={boxes} paths={paths} />
        {direction && <path d={toArrowPath(direction)} />}
      </g>
    </svg>
  );
}

interface ShapesProps {
  readonly boxes: readonly Box[];
  readonly paths: readonly Polyline[];
}

function Shapes({ boxes, paths }: ShapesProps) {
  return (
    <>
      {boxes.map(({ left, right, top, bottom }, index) => (
        <rect key={index} x={left} y={top} width={right - left} height={bottom - top} rx={7} />
      ))}
      {paths.map((path, index) => (
        <polyline key={index} points={formatPoints(path)} />
      ))}
    </>
  );
}

function formatPoints(path: Polyline): string {
  return path.map(({ x, y }) => `${x},${y}`).join(' ');
}

/** Adds a head that points to the right. */
function toArrowPath(shaft: Polyline): string {
  return `M${formatPoints(shaft)} m-11,-7 l11,7 l-11,7`;
}
