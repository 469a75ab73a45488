/** A thin labelled strip below a leader's lane, for a lease or a read round. */
import { write, type Brush } from '../../../canvas/brush.ts';
import { contains, type Box, type Label, type Point } from '../../../canvas/geometry.ts';
import type { Palette } from '../../../canvas/palette.ts';
import type { Drawing } from '../../sheet/drawing.ts';
import { boxIn } from '../bands.ts';

export interface Strip extends Box {
  readonly event: number;
  readonly name: string;
  readonly label: Label | null;
}

interface Stretch {
  readonly event: number;
  /** Microseconds. */
  readonly from: number;
  readonly until: number;
}

/** In CSS pixels. */
const GAP = 3;
const TALL = 6;
const NARROWEST = 4;

/**
 * Lays out a strip. Returns null if its lane is folded or hidden.
 * @param names labels from longest to shortest, of which the first that fits is used
 */
export function stripUnder(
  drawing: Drawing,
  stretch: Stretch,
  names: readonly string[],
): Strip | null {
  const { event } = stretch;
  const row = drawing.plot.rowOf(event);
  if (!row || row.folded) return null;
  const { left, right, bottom } = boxIn(drawing, row, stretch);
  const top = bottom + GAP;
  const box = { left, right: Math.max(right, left + NARROWEST), top, bottom: top + TALL };
  const label = names.reduce<Label | null>((found, name) => {
    return found ?? labelOf(drawing, box, name);
  }, null);
  return { ...box, event, name: names[0] ?? '', label };
}

export function writeStrips(brush: Brush, strips: readonly Strip[], palette: Palette): void {
  const style = { face: 'words', color: palette.accent, halo: palette.paper } as const;
  for (const { label } of strips) write(brush, label, style);
}

export function stripAt(strips: readonly Strip[], point: Point): number | null {
  return strips.find((strip) => contains(strip, point))?.event ?? null;
}

/** Places the label after the strip or, if that does not fit, before it. */
function labelOf({ placer, furniture }: Drawing, box: Box, name: string): Label | null {
  if (furniture !== 'whole') return null;
  const y = (box.top + box.bottom) / 2;
  return (
    placer.place(name, 'words', { x: box.right + 4, y, align: 'left' }) ??
    placer.place(name, 'words', { x: box.left - 4, y, align: 'right' })
  );
}
