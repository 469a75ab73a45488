/** Busy intervals: a thread processes one input, from dequeuing it until its step. */
import { intervalBox, placeBandLabel, findVisibleIntervals } from './bands.ts';
import { fillBox, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import { getThreadActivity, type BusyInterval } from '../../model/trace-index/thread-activity.ts';
import type { Drawing } from '../plot/drawing.ts';
import { line, type Box, type Label } from '../../model/canvas/geometry.ts';
import type { LegendEntry } from '../plot/legend-entry.ts';
import type { Palette } from '../../model/canvas/palette.ts';

export interface BusyMark extends Box {
  /** The `take` event. */
  readonly event: number;
  readonly label: Label | null;
}

interface BusyLayer {
  readonly works: readonly BusyMark[];
}

export const works = {
  layOut(drawing: Drawing): readonly BusyMark[] {
    const { busy, busyIntervals } = getThreadActivity(drawing.traceIndex);
    return findVisibleIntervals(drawing, busyIntervals).flatMap((number) => {
      const work = busy[number];
      return work ? (layOutBusyMark(drawing, work) ?? []) : [];
    });
  },

  /** Paints a solid bar along the lane's lower edge, clear of the text on the lane. */
  paint(brush: Brush, { works }: BusyLayer, palette: Palette): void {
    const pen = { color: palette.soft, width: 1 };
    for (const work of works) {
      const { left, right, top, bottom } = work;
      fillBox(brush, work, palette.soft, Math.min(2, (right - left) / 2));
      for (const x of [left + 0.5, right - 0.5]) {
        strokePath(brush, line(x, top - 2, x, bottom + 2), pen);
      }
    }
  },

  paintWords(brush: Brush, { works }: BusyLayer, palette: Palette): void {
    const style = { face: 'words', color: palette.soft, halo: palette.paper } as const;
    for (const { label } of works) drawLabel(brush, label, style);
  },

  legend: [
    {
      kind: 'work',
      label: 'busy',
      swatch: [{ path: 'M2 3v8M24 3v8M2 7h22', color: 'soft', width: 3 }],
      isPresent: ({ works }) => works.length > 0,
      findEvents: (traceIndex) => getThreadActivity(traceIndex).busy.map(({ event }) => event),
    },
  ] satisfies readonly LegendEntry<BusyLayer>[],
};

const HALF_HEIGHT = 2;

function layOutBusyMark(drawing: Drawing, work: BusyInterval): BusyMark | null {
  const row = drawing.plot.rowOf(work.event);
  if (!row) return null;
  const band = intervalBox(drawing, row, work);
  const box = { ...band, top: band.bottom - HALF_HEIGHT, bottom: band.bottom + HALF_HEIGHT };
  const names = { inside: [], above: `busy: ${work.type}`, least: 1 };
  return { ...box, event: work.event, label: placeBandLabel(drawing, row, band, names) };
}
