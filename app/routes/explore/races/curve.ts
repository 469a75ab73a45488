/** Layout of the probability curve on the diagram's axis. Pure. All values are CSS pixels. */
import type { Jump, ProbabilityCurve } from '../../../../sim-core/reports/sample.ts';
import { clipX, pointAtX, type Point, type Polyline } from '../../../model/canvas/geometry.ts';
import type { Plot } from '../../../timeline/plot/plot.ts';
import { formatPercent } from '../percent.ts';

/** Positions of 100% and 0%, and the total height. */
export const CURVE = { top: 30, bottom: 130, height: 138 } as const;

export interface CurveLayout {
  readonly line: Polyline;
  readonly levels: readonly Level[];
}

/**
 * The probability at the left edge or after a jump. Jumps that are too close together are merged.
 */
export interface Level extends Point {
  readonly chance: number;
  /** Null at the left edge. */
  readonly jump: Jump | null;
  /** Distance to the next level. */
  readonly width: number;
}

/** Width of the label "100%". */
const MIN_WIDTH = 50;

export function layOutCurve(
  chances: ProbabilityCurve,
  plot: Pick<Plot, 'area' | 'xOf'>,
): CurveLayout {
  const { left, right } = plot.area;
  const whole = chances.points.flatMap(({ event, until, chance }) => {
    const from = event < 0 ? Math.min(left, plot.xOf(0)) : plot.xOf(event);
    const to = until === null ? Math.max(from, right) : plot.xOf(until);
    return [from, to].map((x) => ({ x, y: probabilityToY(chance) }));
  });
  const line = clipX(whole, left, right);
  const start = line[0] ?? pointAtX(whole, left);
  if (!start) return { line, levels: [] };
  const jumps = chances.jumps
    .map((jump) => ({
      x: plot.xOf(jump.event),
      y: probabilityToY(jump.to),
      chance: jump.to,
      jump,
    }))
    .filter(({ x }) => left <= x && x <= right);
  // Converting the height back to a probability could round it differently from the text.
  const exact = chances.points.find((point) => probabilityToY(point.chance) === start.y);
  const chance = exact?.chance ?? (CURVE.bottom - start.y) / (CURVE.bottom - CURVE.top);
  const all = [{ ...start, chance, jump: null }, ...jumps];
  const levels = all.map((level, index) => {
    return { ...level, width: (all[index + 1]?.x ?? right) - level.x };
  });
  return { line, levels: levels.filter(({ width }) => width >= MIN_WIDTH) };
}

/**
 * Returns labels for the level at the left edge, longest first, if the view starts so late that the
 * level differs from the run's first probability.
 */
export function listZoomLabels({ points }: ProbabilityCurve, { chance, jump }: Level): string[] {
  const first = formatPercent(points[0]?.chance ?? chance);
  if (jump || formatPercent(chance) === first) return [];
  return [`zoomed in; the run starts at ${first}`, `the run starts at ${first}`, `was ${first}`];
}

export function probabilityToY(chance: number): number {
  return CURVE.bottom - chance * (CURVE.bottom - CURVE.top);
}
