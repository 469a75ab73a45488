/** Compressed periods of the Elastic axis, each drawn as a spring in the axis with its duration. */
import { hasLogicalTime } from '../../../../sim-core/trace/annotations.ts';
import { drawLabel, strokePath, type Brush } from '../../../model/canvas/brush.ts';
import { line } from '../../../model/canvas/geometry.ts';
import { LabelPlacer } from '../../../model/canvas/label-placer.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { AxisScene, BreakMark } from '../../plot/footer.ts';
import type { LegendEntry } from '../../plot/legend-entry.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';

/** A narrower period is not marked. */
const MIN_WIDTH = 12;
/** The same for a period that the view cuts off, such as the margin of a figure. */
const MIN_CUT_WIDTH = 80;
/** A period that fills this fraction of the plot was zoomed into, and is not marked. */
const MAX_FRACTION = 0.9;
/** A period shorter than this fraction of the view is not marked. */
const MIN_DURATION = 0.04;
/** More marks would leave no room for ticks. */
const MAX_MARKS = 5;
const FOLD_WIDTH = 7;

const cache = new WeakMap<Drawing, readonly BreakMark[]>();

export const compressions = {
  /** Cached per drawing, because the ticks must avoid the labels. */
  layOut(drawing: Drawing): readonly BreakMark[] {
    return memoize(cache, drawing, () => layOutCompressions(drawing));
  },

  /** Called by the axis painter, outside the clipped plot area. */
  drawOnAxis(brush: Brush, { compressions, plot: { axis } }: AxisScene, palette: Palette): void {
    if (axis === null) return;
    for (const { left, right, label } of compressions) {
      const folds = 2 * Math.max(1, Math.round((right - left) / FOLD_WIDTH));
      const spring = Array.from({ length: folds + 1 }, (_, i) => ({
        x: left + ((right - left) * i) / folds,
        y: axis + (i === 0 || i === folds ? 0 : i % 2 === 0 ? 3 : -3),
      }));
      strokePath(brush, line(left, axis, right, axis), { color: palette.paper, width: 3 });
      strokePath(brush, spring, { color: palette.faint, width: 1 });
      drawLabel(brush, label, { face: 'words', color: palette.ink });
    }
  },

  legend: [
    {
      kind: 'compressed',
      label: 'compressed time',
      swatch: [{ path: 'M1 7h3l2-4 3 8 3-8 3 8 3-8 2 4h5', color: 'faint' }],
      isPresent: ({ compressions }) => compressions.length > 0,
    },
  ] satisfies readonly LegendEntry<AxisScene>[],
};

/** The longest periods are labelled first. A period with no room for its label is not marked. */
function layOutCompressions({ plot, traceIndex }: Drawing): BreakMark[] {
  const { area, view, axis, timeScale } = plot;
  // Logical time has no durations to compress.
  if (axis === null || !timeScale.elastic || hasLogicalTime(traceIndex.trace.data)) return [];
  const placer = new LabelPlacer({ left: 0, right: plot.width, top: 0, bottom: Infinity });
  if (plot.parting) placer.block(plot.parting.label);
  return timeScale.elastic.compressed
    .map(({ from, until }) => ({
      from: Math.max(from, view.from),
      // A run that stops for a question must not reveal what comes next.
      until: Math.min(until, view.until, plot.axisEnd),
    }))
    .filter(({ from, until }) => until - from > MIN_DURATION * (view.until - view.from))
    .sort((a, b) => b.until - b.from - (a.until - a.from))
    .flatMap(({ from, until }) => {
      const left = plot.x(from);
      const right = plot.x(until);
      const width = right - left;
      const isCut = from === view.from || until === view.until;
      if (
        width < (isCut ? MIN_CUT_WIDTH : MIN_WIDTH) ||
        width > MAX_FRACTION * (area.right - area.left)
      )
        return [];
      const spot = { x: (left + right) / 2, y: axis + 13, align: 'center' } as const;
      const label = placer.place(`+${formatRoundedTime(until - from)}`, 'words', spot);
      return label ? [{ left, right, label }] : [];
    })
    .slice(0, MAX_MARKS);
}
