/** Probability curve above the diagram, on the same axis. `Jumps` lists its jumps as text. */
import type { ProbabilityCurve } from '../../../../sim-core/reports/sample.ts';
import type { Polyline } from '../../../model/canvas/geometry.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import type { Plot } from '../../../timeline/plot/plot.ts';
import { CURVE, layOutCurve, listZoomLabels, probabilityToY, type Level } from './curve.ts';
import type { ExploreTarget } from '../target.ts';
import { formatPercent } from '../percent.ts';
import { formatCurveTitle, formatJumpLabel } from './jump-text.ts';
import styles from './orders.module.css';

export interface CurveProps extends ExploreTarget {
  /** Null until the first result arrives. */
  readonly chances: ProbabilityCurve | null;
  readonly plot: Plot;
}

export function Curve({ run, verdict, chances, plot }: CurveProps) {
  const title = formatCurveTitle(verdict, chances);
  const { left, right } = plot.area;
  const { line = [], levels = [] } = chances ? layOutCurve(chances, plot) : {};
  const isSafe = chances?.points.every(({ chance }) => chance === 0);
  const floor = [right, left].map((x) => ({ x, y: CURVE.bottom }));
  return (
    <svg
      data-safe={isSafe || undefined}
      data-exercised={chances?.isExercised}
      className={styles['curve']}
      height={CURVE.height}
      role="img"
      aria-label={title}
    >
      <text className={styles['title']} x={left} y={CURVE.top - 10}>
        {title}
      </text>
      {line.length > 0 && (
        <polygon className={styles['area']} points={formatPoints([...line, ...floor])} />
      )}
      {[0, 0.5, 1].map((chance) => (
        <g
          key={chance}
          className={styles['rule']}
          transform={`translate(0 ${probabilityToY(chance)})`}
        >
          <line x1={left} x2={right} />
          <text x={left - 8}>{chance === 1 ? '100%' : 100 * chance}</text>
        </g>
      ))}
      {chances?.jumps.map(({ event, from, to }) => {
        const x = plot.xOf(event);
        const row = plot.rowOf(event);
        if (!row || x < left || x > right) return null;
        const y1 = probabilityToY(Math.min(from, to));
        const y2 = CURVE.height + row.y - row.half;
        return <line key={event} className={styles['plumb']} x1={x} x2={x} y1={y1} y2={y2} />;
      })}
      <polyline className={styles['line']} points={formatPoints(line)} />
      {chances &&
        levels.map((level) => (
          <LevelLabel key={level.jump?.event ?? -1} run={run} chances={chances} level={level} />
        ))}
    </svg>
  );
}

interface LevelLabelProps {
  readonly run: OpenRun;
  readonly chances: ProbabilityCurve;
  readonly level: Level;
}

/** Label of a level. Placed below the curve if two lines of text fit under it, otherwise above. */
function LevelLabel({ run, chances, level }: LevelLabelProps) {
  const { x, y, chance, jump, width } = level;
  const labels = jump ? [formatJumpLabel(run, jump)] : listZoomLabels(chances, level);
  const label = labels.find((text) => textWidth(text, 'words') + 14 <= width);
  const fits = label !== undefined;
  // Without its label, a zoomed view's first number would be taken for the start of the run.
  if (!jump && labels.length > 0 && !fits) return null;
  const top = CURVE.bottom - y >= 35 ? y + 18 : y - (fits ? 22 : 7);
  return (
    <g transform={`translate(${x + 6} ${top})`}>
      <text className={styles['level']}>{formatPercent(chance)}</text>
      {fits && (
        <text className={styles['label']} y={15}>
          {label}
        </text>
      )}
    </g>
  );
}

function formatPoints(path: Polyline): string {
  return path.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ');
}
