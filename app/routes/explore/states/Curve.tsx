/**
 * Plot of new states against runs. The scale is logarithmic, since the first runs find the most.
 */
import { scaleLinear, scaleSymlog } from 'd3-scale';
import { useRef } from 'react';
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import { useSize } from '../../../ui/page/use-size.ts';
import type { CoverageBatch } from './coverage-text.ts';
import styles from './states.module.css';

export interface CurveProps {
  readonly thousands: readonly CoverageBatch[];
  /** Number of runs requested. */
  readonly runs: number;
}

const HEIGHT = 250;
const MARGIN = { left: 68, right: 8, top: 32, bottom: 24 };

export function Curve({ thousands, runs }: CurveProps) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const powers = String(Math.max(1, ...thousands.map(({ fresh }) => fresh))).length;
  const ticks = [0, ...Array.from({ length: powers }, (_, power) => 10 ** (power + 1))];
  const x = scaleLinear([0, runs], [MARGIN.left, width - MARGIN.right]);
  const y = scaleSymlog([0, 10 ** powers], [HEIGHT - MARGIN.bottom, MARGIN.top]);
  const points = thousands.map(({ until, fresh }) => ({ x: x(until), y: y(fresh) }));
  const label = 'Plot of new states per 1,000 runs. The table has the same data.';
  return (
    <div ref={box} className={styles['curve']} role="img" aria-label={label}>
      <svg width="100%" height={HEIGHT} aria-hidden="true">
        <text y={14} data-title>
          New states per 1,000 runs
        </text>
        {ticks.map((tick) => (
          <g key={tick} transform={`translate(0 ${y(tick)})`}>
            <path className={styles['grid']} d={`M${MARGIN.left} 0H${width}`} />
            <text x={MARGIN.left - 8} y={4} textAnchor="end">
              {formatNumber(tick)}
            </text>
          </g>
        ))}
        <text x={x(0)} y={HEIGHT - 4}>
          0
        </text>
        <text x={x(runs / 2)} y={HEIGHT - 4} textAnchor="middle">
          {formatNumber(runs / 2)}
        </text>
        <text x={width} y={HEIGHT - 4} textAnchor="end">{`${formatNumber(runs)} runs`}</text>
        <polyline points={points.map((point) => `${point.x},${point.y}`).join(' ')} />
        {points.map((point) => (
          <circle key={point.x} cx={point.x} cy={point.y} r={3.5} />
        ))}
      </svg>
    </div>
  );
}
