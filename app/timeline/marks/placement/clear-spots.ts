/** Clear spots: the positions at which no arrow crosses a text. */
import { crossesBox, type Box, type Label, type Polyline } from '../../../model/canvas/geometry.ts';
import { labelBox, type FontFace } from '../../../model/canvas/label-placer.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { getArrowLayout } from './arrow-layout.ts';

/** Among more arrows few spots are clear, and the search is too slow for panning. */
const MAX_AVOIDED = 60;
/** Distance between the positions that a label tries. */
const STEP = 8;

/** True if there are too many arrows for a text to avoid them. */
export function isDense(drawing: Drawing): boolean {
  return getArrowLayout(drawing).front.length > MAX_AVOIDED;
}

/** Returns the paths of the foreground arrows that pass through a box. */
export function listCrossingPaths(drawing: Drawing, box: Box): Polyline[] {
  if (isDense(drawing)) return [];
  const { front } = getArrowLayout(drawing);
  return front.filter(({ points }) => crossesBox(points, box)).map(({ points }) => points);
}

export function isCrossed(drawing: Drawing, label: Label, face: FontFace): boolean {
  return listCrossingPaths(drawing, labelBox(label.text, face, label)).length > 0;
}

/** Yields the positions from a label's own to `right`, except those that a path crosses. */
export function* listSpots(
  label: Label,
  face: FontFace,
  right: number,
  avoided: readonly Polyline[] = [],
): Iterable<Label> {
  const box = labelBox(label.text, face, label);
  for (let shift = 0; box.right + shift <= right; shift += STEP) {
    const moved = { ...box, left: box.left + shift, right: box.right + shift };
    if (!avoided.some((path) => crossesBox(path, moved))) yield { ...label, x: label.x + shift };
  }
}

export function listClearSpots(
  drawing: Drawing,
  label: Label,
  face: FontFace,
  right: number,
): Iterable<Label> {
  const box = labelBox(label.text, face, label);
  if (box.right > right) return [];
  // A text that avoided moving arrows would keep jumping along its box.
  if (drawing.plot.isLive) return listSpots(label, face, right);
  return listSpots(label, face, right, listCrossingPaths(drawing, { ...box, right }));
}
