/**
 * Attempt counts for the selected request, shown beside the client's lane. The label says how often
 * the request was sent, executed and replied to.
 */
import { drawLabel, type Brush } from '../../model/canvas/brush.ts';
import type { Label } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst, LINE_HEIGHT, textWidth } from '../../model/canvas/label-placer.ts';
import {
  countAttempts,
  summariseAttempts,
  describeAttempts,
} from '../../model/trace-index/attempts.ts';
import type { Drawing } from '../plot/drawing.ts';
import type { Plot } from '../plot/plot.ts';
import type { Row } from '../plot/row-layout.ts';

interface AttemptsMark {
  readonly attempts: Label | null;
}

export const attempts = {
  layOut(drawing: Drawing): Label | null {
    const { traceIndex, plot, request, placer, furniture } = drawing;
    if (request.size === 0 || furniture === 'bare') return null;
    if (drawing.verdicts.some(({ culprit }) => culprit === drawing.selection)) return null;
    const events = [...request];
    const counts = countAttempts(traceIndex.trace, events);
    const row =
      counts && plot.rowOf(events.find((one) => traceIndex.trace.lane(one) === counts.lane) ?? 0);
    if (!counts || !row) return null;
    const { left, right } = plot.area;
    const first = plot.xOf(events[0] ?? 0);
    // The tag of the first execution may occupy the first position.
    const place = (text: string, y: number) =>
      findFirst([first, first + TAG_OFFSET], (from) => {
        const x = Math.max(left + 4, Math.min(from, right - textWidth(text, 'words') - 4));
        return placer.place(text, 'words', { x, y, align: 'left' });
      });
    return findFirst([describeAttempts(counts), summariseAttempts(counts)], (text) => {
      const found = findFirst(candidateYs(row, plot), (y) => place(text, y));
      return found ?? placeInFooter(drawing, text, first);
    });
  },

  paintWords(brush: Brush, { attempts }: AttemptsMark, palette: Palette): void {
    drawLabel(brush, attempts, { face: 'words', color: palette.accent, halo: palette.paper });
  },
};

/** Returns label positions that no message crosses: beyond the outer lanes, or below all lanes. */
function candidateYs({ row, y, half }: Row, { rows, area }: Plot): readonly number[] {
  const isOuter = row === 0 || row === rows.length - 1;
  const side = row === 0 ? -1 : 1;
  const beside = isOuter
    ? LINE_OFFSETS.map((line) => y + side * (half + 3 + line * LINE_HEIGHT))
    : [];
  return [...beside, area.bottom - 2];
}

/** Falls back to the space for verdict labels, if there are no verdicts. */
function placeInFooter({ plot, verdicts }: Drawing, text: string, first: number): Label | null {
  const { area, axis } = plot;
  const width = textWidth(text, 'words');
  const isFree = axis !== null && axis - area.bottom > 2.5 * LINE_HEIGHT && verdicts.length === 0;
  if (!isFree || width > area.right - area.left) return null;
  const x = Math.max(area.left, Math.min(first, area.right - width));
  return { text, x, y: area.bottom + LINE_HEIGHT + 2, align: 'left' };
}

const TAG_OFFSET = 16;

/** Distances from the lane's edge to the label's centre, in lines. */
const LINE_OFFSETS = [0.5, 1.5, 2.5, 3.5, 4.5] as const;
