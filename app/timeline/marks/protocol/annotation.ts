/** Annotations: the lines, boxes and text of one drawing, and the placement of that text. */
import { shorten } from '../../../../sim-core/conventions/packed.ts';
import { crossesBox, line } from '../../../model/canvas/geometry.ts';
import type { Box, Label, Point, Polyline } from '../../../model/canvas/geometry.ts';
import {
  findFirst,
  FONT_SIZE,
  labelBox,
  type FontFace,
} from '../../../model/canvas/label-placer.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { Plot } from '../../plot/plot.ts';
import type { Row } from '../../plot/row-layout.ts';
import { getArrowLayout } from '../placement/arrow-layout.ts';

export interface Annotation {
  readonly kind: AnnotationKind;
  readonly event: number;
  readonly paths: readonly Polyline[];
  readonly boxes: readonly Box[];
  readonly label: Label | null;
}

export type AnnotationKind =
  | 'value'
  | 'flag'
  | 'span'
  | 'request'
  | 'cut'
  | 'forwards'
  | 'backwards'
  | 'clock'
  | 'quorum'
  | 'traitor'
  | 'lie';

/** Distances from the edge of a mark to a label's centre. */
const OFFSETS = [11, 27, 43, 59] as const;
const MAX_LENGTH = 44;

/** Returns 1 if a row's spans are below it, and -1 if above. Operations take the other side. */
export function getSpanSide({ rows }: Plot, { row }: Row): 1 | -1 {
  return row > 0 && row === rows.length - 1 ? -1 : 1;
}

/** Limits an x to just outside the plot, because a very long dashed line is slow to draw. */
export function clampX({ area }: Plot, x: number): number {
  return Math.max(area.left - 10, Math.min(area.right + 10, x));
}

/**
 * Places text above or below a point: as near as possible, and then clear of the arrows.
 * @param at the point, the side to try first, and the half height of the mark that is there
 */
export function placeNear(
  drawing: Drawing,
  fullText: string,
  face: FontFace,
  at: Point & { readonly side: number; readonly half: number },
): Label | null {
  const { placer, plot } = drawing;
  const { front, hasLabels } = getArrowLayout(drawing);
  const text = shorten(fullText, MAX_LENGTH);
  return findFirst(OFFSETS, (offset) => {
    const spots = [at.side, -at.side]
      .map((side) => at.y + side * (Math.max(at.half, 6) + offset))
      .filter((y) => plot.rows.every((row) => Math.abs(row.y - y) > row.half + FONT_SIZE / 2))
      .flatMap((y) => [
        { x: at.x, y, align: 'center' } as const,
        { x: at.x - 3, y, align: 'right' } as const,
        { x: at.x + 3, y, align: 'left' } as const,
      ])
      .filter((spot) => placer.fits(text, face, spot));
    const clear = spots.find((spot) => {
      const box = labelBox(text, face, spot);
      return !hasLabels || !front.some(({ points }) => crossesBox(points, box));
    });
    const spot = clear ?? spots[0];
    return spot ? placer.place(text, face, spot) : null;
  });
}

/** Returns the line from a point to the near edge of its label. */
export function getStem({ x, y }: Point, label: Label): Polyline {
  return line(x, y, x, label.y + Math.sign(y - label.y) * 7);
}
