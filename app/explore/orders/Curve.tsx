/** Probability curve above the diagram, on the same axis. `Jumps` lists its jumps as text. */
import type { Chances } from '../../../sim-core/explore/chance.ts';
import type { Polyline } from '../../canvas/geometry.ts';
import { widthOf } from '../../canvas/room.ts';
import type { OpenRun } from '../../run/open-run.ts';
import type { Sheet } from '../../timeline/sheet/sheet.ts';
import { CURVE, layOutCurve, yOf, type Level } from './curve.ts';
import type { Explored } from '../explored.ts';
import { percent } from '../percent.ts';
import { chanceTitle, jumpLabel } from './jump-words.ts';
import styles from './orders.module.css';

export interface CurveProps extends Explored {
  /** Null until the first result arrives. */
  readonly chances: Chances | null;
  readonly sheet: Sheet;
}

export function Curve({ run, verdict, chances, sheet }: CurveProps) {
  const title = chanceTitle(verdict, chances);
  const { left, right } = sheet.area;
  const { line = [], levels = [] } = chances ? layOutCurve(chances, sheet) : {};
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
      {line.length > 0 && <polygon className={styles['area']} points={of([...line, ...floor])} />}
      {[0, 0.5, 1].map((chance) => (
        <g key={chance} className={styles['rule']} transform={`translate(0 ${yOf(chance)})`}>
          <line x1={left} x2={right} />
          <text x={left - 8}>{chance === 1 ? '100%' : 100 * chance}</text>
        </g>
      ))}
      {chances?.jumps.map(({ event, from, to }) => {
        const [x, row] = [sheet.xOf(event), sheet.rowOf(event)];
        if (!row || x < left || x > right) return null;
        const [y1, y2] = [yOf(Math.min(from, to)), CURVE.height + row.y - row.half];
        return <line key={event} className={styles['plumb']} x1={x} x2={x} y1={y1} y2={y2} />;
      })}
      <polyline className={styles['line']} points={of(line)} />
      {levels.map((level) => (
        <LevelWords key={level.jump?.event ?? -1} run={run} level={level} />
      ))}
    </svg>
  );
}

/** Label of a level. It goes below the curve if two lines of text fit there, otherwise above. */
function LevelWords({ run, level }: { readonly run: OpenRun; readonly level: Level }) {
  const { x, y, chance, jump, width } = level;
  const label = jump ? jumpLabel(run, jump) : '';
  const fits = label !== '' && widthOf(label, 'words') + 14 <= width;
  const top = CURVE.bottom - y >= 40 ? y + 18 : y - (fits ? 22 : 7);
  return (
    <g transform={`translate(${x + 6} ${top})`}>
      <text className={styles['level']}>{percent(chance)}</text>
      {fits && (
        <text className={styles['label']} y={15}>
          {label}
        </text>
      )}
    </g>
  );
}

function of(path: Polyline): string {
  return path.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ');
}
