/** Busy intervals: a thread processes one input, from dequeuing it until its step. */
import { boxIn, labelIn, longestIn } from './bands.ts';
import { fillBox, strokePath, write, type Brush } from '../../canvas/brush.ts';
import { doingsOf, type Work } from '../../survey/doings.ts';
import type { Drawing } from '../sheet/drawing.ts';
import { line, type Box, type Label } from '../../canvas/geometry.ts';
import type { LegendEntry } from '../sheet/legend-entry.ts';
import type { Palette } from '../../canvas/palette.ts';

export interface WorkMark extends Box {
  /** The `take` event. */
  readonly event: number;
  readonly label: Label | null;
}

interface Works {
  readonly works: readonly WorkMark[];
}

export const works = {
  layOut(drawing: Drawing): readonly WorkMark[] {
    const { busy, busyIntervals } = doingsOf(drawing.traceIndex);
    return longestIn(drawing, busyIntervals).flatMap((number) => {
      const work = busy[number];
      return work ? (workOf(drawing, work) ?? []) : [];
    });
  },

  /** Paints a solid bar along the middle of the lane. */
  paint(brush: Brush, { works }: Works, palette: Palette): void {
    const pen = { color: palette.soft, width: 1 };
    for (const work of works) {
      const { left, right, top, bottom } = work;
      fillBox(brush, work, palette.soft, Math.min(2, (right - left) / 2));
      for (const x of [left + 0.5, right - 0.5]) {
        strokePath(brush, line(x, top - 2, x, bottom + 2), pen);
      }
    }
  },

  paintWords(brush: Brush, { works }: Works, palette: Palette): void {
    const style = { face: 'code', color: palette.soft, halo: palette.paper } as const;
    for (const { label } of works) write(brush, label, style);
  },

  legend: [
    {
      kind: 'work',
      label: 'busy',
      swatch: [{ path: 'M2 3v8M24 3v8M2 7h22', color: 'soft', width: 3 }],
      isPresent: ({ works }) => works.length > 0,
      findEvents: (survey) => doingsOf(survey).busy.map(({ event }) => event),
    },
  ] satisfies readonly LegendEntry<Works>[],
};

/** Inset of the bar, as a fraction of half the lane's height. */
const INSET = 0.62;

function workOf(drawing: Drawing, work: Work): WorkMark | null {
  const row = drawing.plot.rowOf(work.event);
  if (!row) return null;
  const band = boxIn(drawing, row, work);
  const inset = row.half * INSET;
  const box = { ...band, top: band.top + inset, bottom: band.bottom - inset };
  const names = { inside: [], above: work.type, least: 1 };
  return { ...box, event: work.event, label: labelIn(drawing, row, band, names) };
}
