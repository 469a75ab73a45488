/** The live timeline's plot. Its rows are given, and its right edge is the present. */
import type { TimeView } from '../../../model/axis/view.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import { createRowLookup, createScale, type Plot } from '../../../timeline/plot/plot.ts';
import { fitHalf, type Row } from '../../../timeline/plot/row-layout.ts';
import { getRowAssignment } from '../../../timeline/plot/rows.ts';
import type { Size } from '../../../ui/page/use-size.ts';
import type { LiveFigure } from './figure.ts';

/** The places that ease from one figure to the next. */
export interface Pose extends TimeView {
  /** The width between the end of the range and the present. It stands for time that is cut. */
  readonly cut: number;
  /** The centre of each lane's row. */
  readonly rows: ReadonlyMap<number, number>;
}

export const FONT = { text: 15, name: 17 } as const;
export const NAME_LEFT = 14;
const MAX_GUTTER = 144;
/** Room for the line above the lanes. */
const TOP = 27;
/** Room for the ticks below the lanes. */
const BOTTOM = 28;

export function createLivePlot(figure: LiveFigure, pose: Pose, { width, height }: Size): Plot {
  const { traceIndex, arrangement, timeScale } = figure;
  const { trace } = traceIndex;
  const assignment = getRowAssignment(traceIndex, arrangement);
  const widest = Math.max(
    ...[
      ...trace.nodes.map(({ name }) => name),
      ...assignment.specs.flatMap(({ strand }) => strand ?? []),
    ].map((name) => textWidth(name, 'value', FONT.name)),
  );
  const left = Math.min(MAX_GUTTER, Math.ceil(widest) + 2 * NAME_LEFT);
  const area = { left, right: Math.max(2 * left, width - 1), top: TOP, bottom: height - BOTTOM };
  const stop = area.right - pose.cut;
  const start = timeScale.toAxis(pose.from);
  const length = timeScale.toAxis(pose.until) - start;
  const until = timeScale.at(start + (length * (area.right - left)) / (stop - left));
  const view = { from: pose.from, until };
  const pitch = (area.bottom - area.top) / assignment.specs.length;
  const half = Math.round(fitHalf(pitch));
  const rows = assignment.specs.map((spec, row): Row => {
    // The threads of a single process share the height.
    const y =
      trace.nodes.length === 1
        ? Math.round(area.top + (row + 0.5) * pitch)
        : (pose.rows.get(spec.lane) ?? 0);
    return { ...spec, row, y, half, ceiling: y - half, floor: y, isOffscreen: false };
  });
  return {
    ...FIXED,
    ...createScale(traceIndex, timeScale, view, area),
    ...createRowLookup(traceIndex, assignment, rows),
    width,
    height,
    area,
    view,
    timeScale,
    rows,
    half,
    stop,
    // No box is too narrow to draw, because it would appear late.
    pixel: 0,
    axis: area.bottom,
    axisEnd: timeScale.axis === 'warped' ? pose.until : until,
  };
}

const FIXED = {
  barScale: 1,
  stacksUp: false,
  overflow: 0,
  partitionCaption: null,
  hidden: [],
  unused: [],
  dot: 3,
  strip: TOP,
  parting: null,
  isPaired: false,
  isLive: true,
  hasAxis: false,
} as const;
