/** The lengths of the queues. The start of a queue moves out of view, so its end has the count. */
import { least } from 'd3-array';
import type { LiveQueue } from '../../../../sim-core/run/live/view.ts';
import type { Label } from '../../../model/canvas/geometry.ts';
import { findFirst, labelBox, type LabelAnchor } from '../../../model/canvas/label-placer.ts';
import { measureLane } from '../../../timeline/marks/placement/lane-boxes.ts';
import type { Drawing } from '../../../timeline/plot/drawing.ts';

/** Distances from the lane's edge to the text: beyond the queue's tile, or on the other side. */
const OFFSETS = [18, -9];
const MARGIN = 6;

export function labelQueues(drawing: Drawing, queues: readonly LiveQueue[]): Label[] {
  const { plot, placer } = drawing;
  const stop = (plot.stop ?? plot.area.right) - MARGIN;
  return queues.toReversed().flatMap(({ lane, until, length, most }) => {
    const [row] = plot.rowsOf(lane);
    const number = until === null ? length : most;
    if (!row || number < 2 || (until ?? 0) > plot.view.until) return [];
    const text = `${number > length ? 'up to ' : ''}${number} queued`;
    const x = until === null ? stop : Math.min(plot.x(until), stop);
    const half = measureLane(drawing, row, plot.area.left, x);
    const spots = OFFSETS.map((offset) => {
      return { x, y: row.y + Math.sign(offset) * half + offset, align: 'right' } as const;
    });
    const isOwn = (spot: LabelAnchor): boolean =>
      labelBox(text, 'words', spot).left >= plot.area.left &&
      least(plot.rows, ({ y }) => Math.abs(y - spot.y)) === row;
    return findFirst(spots.filter(isOwn), (spot) => placer.place(text, 'words', spot)) ?? [];
  });
}
