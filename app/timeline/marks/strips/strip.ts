/** A thin labelled strip below a leader's lane, for a lease or a read round. */
import { drawLabel, type Brush } from '../../../model/canvas/brush.ts';
import { contains, type Box, type Label, type Point } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { findFirst } from '../../../model/canvas/label-placer.ts';
import { isCrossed, listClearSpots } from '../placement/clear-spots.ts';
import { intervalBox } from '../placement/lane-boxes.ts';

export interface Strip extends Box {
  readonly event: number;
  readonly name: string;
  readonly label: Label | null;
}

interface EventInterval {
  readonly event: number;
  /** Microseconds. */
  readonly from: number;
  readonly until: number;
}

/** In CSS pixels. */
const GAP = 3;
const HEIGHT = 6;
const MIN_WIDTH = 4;

/**
 * Lays out a strip. Returns null if its lane is folded or hidden.
 * @param names labels from longest to shortest, of which the first that fits is used
 */
export function layOutStrip(
  drawing: Drawing,
  interval: EventInterval,
  names: readonly string[],
): Strip | null {
  const { event } = interval;
  const row = drawing.plot.rowOf(event);
  if (!row || row.folded) return null;
  const { left, right, bottom } = intervalBox(drawing, row, interval);
  const top = bottom + GAP;
  const box = { left, right: Math.max(right, left + MIN_WIDTH), top, bottom: top + HEIGHT };
  const label = names.reduce<Label | null>((found, name) => {
    return found ?? placeLabel(drawing, box, name);
  }, null);
  return { ...box, event, name: names[0] ?? '', label };
}

export function paintStripLabels(brush: Brush, strips: readonly Strip[], palette: Palette): void {
  const style = { face: 'words', color: palette.accent, halo: palette.paper } as const;
  for (const { label } of strips) drawLabel(brush, label, style);
}

export function findStripEvent(strips: readonly Strip[], point: Point): number | null {
  return strips.find((strip) => contains(strip, point))?.event ?? null;
}

/** Places the label after, before or below the strip, clear of the arrows if possible. */
function placeLabel(drawing: Drawing, box: Box, name: string): Label | null {
  if (drawing.furniture !== 'whole') return null;
  const y = (box.top + box.bottom) / 2;
  const spots: Label[] = [
    { text: name, x: box.right + 4, y: y + 2, align: 'left' },
    { text: name, x: box.left - 4, y: y + 2, align: 'right' },
  ];
  const below = { text: name, x: box.left, y: box.bottom + 9, align: 'left' } as const;
  const clear = [
    ...spots.filter((spot) => !isCrossed(drawing, spot, 'words')),
    ...listClearSpots(drawing, below, 'words', box.right),
  ];
  return findFirst([...clear, ...spots], (spot) => drawing.placer.place(name, 'words', spot));
}
