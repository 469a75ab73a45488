/** A log entry on a canvas: its term's colour, with a solid outline if it is committed. */
import { fillBox, strokeBox, type Brush } from '../../model/canvas/brush.ts';
import type { Box } from '../../model/canvas/geometry.ts';
import { termColors, type Palette } from '../../model/canvas/palette.ts';
import { measure, write } from './text.ts';

export interface EntryLook {
  readonly term: number;
  /** Written after the term if there is room. */
  readonly label: string;
  readonly isCommitted: boolean;
  /** True for a bare term without dashes, as in the Raft paper. It suits logs without a run. */
  readonly isPlain?: boolean;
}

export const ENTRY_RADIUS = 2;

export function paintEntry(brush: Brush, box: Box, entry: EntryLook, palette: Palette): void {
  const { tint, edge: color } = termColors(entry.term, palette);
  fillBox(brush, box, tint, ENTRY_RADIUS);
  const dash = entry.isPlain ? [] : [2, 2];
  const pen = entry.isCommitted ? { color, width: 2 } : { color, width: 1, dash };
  strokeBox(brush, box, pen, ENTRY_RADIUS);
  const term = `${entry.isPlain ? '' : 't'}${entry.term}`;
  const x = (box.left + box.right) / 2;
  const y = (box.top + box.bottom) / 2 + 0.5;
  const style = { y, font: 'value', color } as const;
  const width = measure(term + entry.label, 'value') + 3;
  if (entry.label === '' || width > box.right - box.left - 3) {
    return write(brush, term, { ...style, x, align: 'center' });
  }
  write(brush, term, { ...style, x: x - width / 2, align: 'left' });
  write(brush, entry.label, { ...style, x: x + width / 2, align: 'right' });
}
