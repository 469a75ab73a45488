/**
 * Attempt counts for the selected request, shown beside the client's lane. The label says how often
 * the request was sent, executed and replied to.
 */
import { write, type Brush } from '../../canvas/brush.ts';
import type { Label } from '../../canvas/geometry.ts';
import type { Palette } from '../../canvas/palette.ts';
import { firstOf, LINE, widthOf } from '../../canvas/room.ts';
import { attemptsIn, attemptsInShort, attemptWords } from '../../survey/attempts.ts';
import type { Drawing } from '../sheet/drawing.ts';
import type { Row, Sheet } from '../sheet/sheet.ts';

interface AttemptsMark {
  readonly attempts: Label | null;
}

export const attempts = {
  layOut(drawing: Drawing): Label | null {
    const { traceIndex, plot, request, placer, furniture } = drawing;
    if (request.size === 0 || furniture === 'bare') return null;
    const events = [...request];
    const told = attemptsIn(traceIndex.trace, events);
    const row =
      told && plot.rowOf(events.find((one) => traceIndex.trace.lane(one) === told.lane) ?? 0);
    if (!told || !row) return null;
    const { left, right } = plot.area;
    const first = plot.xOf(events[0] ?? 0);
    // The tag of the first execution may occupy the first position.
    const place = (text: string, y: number) =>
      firstOf([first, first + ASIDE], (from) => {
        const x = Math.max(left + 4, Math.min(from, right - widthOf(text, 'words') - 4));
        return placer.place(text, 'words', { x, y, align: 'left' });
      });
    return firstOf([attemptWords(told), attemptsInShort(told)], (text) => {
      const found = firstOf(linesFor(row, plot), (y) => place(text, y));
      return found ?? atFoot(drawing, text, first);
    });
  },

  paintWords(brush: Brush, { attempts }: AttemptsMark, palette: Palette): void {
    write(brush, attempts, { face: 'words', color: palette.accent, halo: palette.paper });
  },
};

/** Returns label positions that no message crosses: beyond the outer lanes, or below all lanes. */
function linesFor({ row, y, half }: Row, { rows, area }: Sheet): readonly number[] {
  const isOuter = row === 0 || row === rows.length - 1;
  const side = row === 0 ? -1 : 1;
  const beside = isOuter ? LINES.map((line) => y + side * (half + 3 + line * LINE)) : [];
  return [...beside, area.bottom - 2];
}

/** Falls back to the space for verdict labels, if there are no verdicts. */
function atFoot({ plot, verdicts }: Drawing, text: string, first: number): Label | null {
  const { area, axis } = plot;
  const width = widthOf(text, 'words');
  const isFree = axis !== null && axis - area.bottom > 2.5 * LINE && verdicts.length === 0;
  if (!isFree || width > area.right - area.left) return null;
  const x = Math.max(area.left, Math.min(first, area.right - width));
  return { text, x, y: area.bottom + LINE + 2, align: 'left', turn: 0 };
}

const ASIDE = 16;

/** Distances from the lane's edge to the label's centre, in lines. */
const LINES = [0.5, 1.5, 2.5, 3.5, 4.5] as const;
