/**
 * Batches: messages that were passed to a handler together. Lines lead from each arrival along the
 * lane into the handler's bar. The diagram shows the batch of the selected call or of a violation's
 * witness, and during playback the latest batch.
 *
 *          ┌────┬─────┬──[ on_update  ok ]
 *     ─────●────●─────●───────────────────   the lane on which they arrived
 */
import type { Operation } from '../../../sim-core/trace/spans.ts';
import { fillDisc, strokePath, type Brush } from '../../model/canvas/brush.ts';
import type { Point, Polyline } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { getBatches, type Batch } from '../../model/trace-index/batches.ts';
import type { Drawing } from '../plot/drawing.ts';
import { discPath, type LegendEntry } from '../plot/legend-entry.ts';
import { barBox, getBarLevel } from '../plot/row-layout.ts';
import { getArrowLayout } from './placement/arrow-layout.ts';

export interface BatchMark {
  readonly isSelected: boolean;
  /** The batch is highlighted while the playhead is in this range, which has a minimum width. */
  readonly left: number;
  readonly right: number;
  readonly arrivals: readonly Point[];
  /** Paths from each arrival into the bar. */
  readonly paths: readonly Polyline[];
  readonly messages: readonly Polyline[];
}

export interface Batches {
  readonly batches: readonly BatchMark[];
}

export const batches = {
  layOut(drawing: Drawing): readonly BatchMark[] {
    if (drawing.furniture === 'bare') return [];
    return getBatches(drawing.traceIndex).flatMap((batch) => layOutBatch(drawing, batch) ?? []);
  },

  paint(brush: Brush, { batches }: Batches, palette: Palette): void {
    for (const batch of batches) if (batch.isSelected) paintBatch(brush, batch, palette);
  },

  legend: [
    {
      kind: 'batch',
      label: 'handled together',
      swatch: [
        { path: 'M4 8V3h21M14 8V3', color: 'accent', width: 2 },
        { path: discPath(4, 3) + discPath(14, 3), fill: 'accent', width: 0 },
      ],
      isPresent: ({ batches }) => batches.length > 0,
      // Only the selected batch is painted.
      isLabelled: ({ batches }) => !batches.some(({ isSelected }) => isSelected),
      findEvents: (traceIndex) =>
        getBatches(traceIndex).map(
          ({ operation }) => traceIndex.spans.operations[operation]?.begun ?? -1,
        ),
    },
  ] satisfies readonly LegendEntry<Batches>[],
};

/** Returns the latest batch whose handler is running at this x, or has just finished. */
export function findBatchAt({ batches }: Batches, x: number): BatchMark | null {
  return batches.findLast(({ left, right }) => left <= x && x < right) ?? null;
}

export function paintBatch(brush: Brush, batch: BatchMark, palette: Palette): void {
  const { arrivals, paths, messages } = batch;
  brush.globalAlpha = 0.28;
  for (const path of messages) strokePath(brush, path, { color: palette.accent, width: 10 });
  brush.globalAlpha = 1;
  for (const path of paths) strokePath(brush, path, { color: palette.accent, width: 2 });
  brush.fillStyle = palette.accent;
  for (const { x, y } of arrivals) fillDisc(brush, x, y, DISC_RADIUS);
}

/** Radius of an arrival's disc, in CSS pixels. */
const DISC_RADIUS = 5;
/** Minimum distance that the playhead travels while the batch is highlighted. */
const MIN_WIDTH = 48;

function layOutBatch(drawing: Drawing, { operation, messages }: Batch): BatchMark | null {
  const { traceIndex, plot } = drawing;
  const call = traceIndex.spans.operations[operation];
  const row = call && plot.rowOf(call.begun);
  if (!row || row.folded) return null;
  const left = plot.xOf(call.begun);
  const right = Math.max(plot.xOf(call.ended), left + MIN_WIDTH);
  const received = messages.filter(({ arrived }) => arrived >= 0 && plot.rowOf(arrived));
  const first = Math.min(left, ...received.map(({ arrived }) => plot.xOf(arrived)));
  if (right < plot.area.left || first > plot.area.right) return null;
  const bar = barBox(plot, row, getBarLevel(traceIndex, row, operation));
  const edge = bar.top > row.y ? bar.top : bar.bottom;
  const aisle = edge + (edge === bar.top ? -DISC_RADIUS : DISC_RADIUS);
  const arrivals = received.map(({ arrived }) => {
    return { x: plot.xOf(arrived), y: plot.rowOf(arrived)?.y ?? row.y };
  });
  const events = new Set(received.map(({ arrived }) => arrived));
  const batchArrows = getArrowLayout(drawing).arrows.filter(({ until }) => events.has(until));
  return {
    isSelected: isAbout(drawing, call),
    left,
    right,
    arrivals,
    paths: arrivals.map((from) => [
      from,
      { x: from.x, y: aisle },
      { x: left, y: aisle },
      { x: left, y: edge },
    ]),
    messages: batchArrows.map(({ points }) => points),
  };
}

/** True if the call is selected or, without a selection, if a violation's witness ends in it. */
function isAbout({ selection, verdicts }: Drawing, { begun, ended }: Operation): boolean {
  if (selection !== null) return selection === begun || selection === ended;
  const last = verdicts.find(({ tone }) => tone === 'violated')?.witness.at(-1);
  return last === begun || last === ended;
}
