/** The text of a box on a lane. It slides along the box to a place that no arrow crosses. */
import { drawLabel, fillBox, type Brush } from '../../../model/canvas/brush.ts';
import { overlaps, type Box, type Label } from '../../../model/canvas/geometry.ts';
import {
  findFirst,
  fitFontSize,
  labelBox,
  LINE_HEIGHT,
  textWidth,
  type FontFace,
} from '../../../model/canvas/label-placer.ts';
import { termColors, type Palette } from '../../../model/canvas/palette.ts';
import type { StateInterval } from '../../../model/trace-index/state-intervals.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { isDense, listClearSpots, listSpots } from './clear-spots.ts';
import { findCovered, getLaneBoxes, PADDING, RIM, type LaneBox } from './lane-boxes.ts';

export interface BoxText {
  /** From the longest to the shortest. */
  readonly texts: readonly string[];
  readonly face: FontFace;
  /** True if a text that an arrow crosses is better than none. */
  readonly mayCross?: boolean;
}

/** The least height of a box that holds a text. */
const MIN_HEIGHT = 13;

export function placeInBox(drawing: Drawing, box: Box, wanted: BoxText): Label | null {
  const { plot, placer, furniture, fontSize } = drawing;
  const { texts, face, mayCross } = wanted;
  const x = Math.max(box.left, plot.area.left) + PADDING;
  const right = Math.min(box.right, plot.area.right) - 1;
  const height = box.bottom - box.top;
  if (furniture !== 'whole' || height < MIN_HEIGHT || right - x < PADDING) return null;
  const isOnOneGround = (spot: Label): boolean => {
    const own = labelBox(spot.text, face, spot);
    const ground = findLeaderBehind(drawing, own)?.box ?? own;
    return ground.left <= own.left && own.right <= ground.right;
  };
  return findFirst(texts, (text) => {
    if (x + textWidth(text, face) > right) return null;
    const size = fitFontSize(text, face, right - x - 4 * PADDING, Math.min(fontSize, height - 8));
    const label = { text, x, y: box.top + height / 2, align: 'left', size } as const;
    const spots = mayCross
      ? listSpots(label, face, right)
      : listClearSpots(drawing, label, face, right);
    return findFirst(spots, (spot) => {
      return placer.fits(text, face, spot) && isOnOneGround(spot)
        ? placer.restore(spot, face)
        : null;
    });
  });
}

/** Places a text above or below a box, and within its width. */
export function placeAlongBox(drawing: Drawing, box: Box, { texts, face }: BoxText): Label | null {
  const { plot, placer, furniture } = drawing;
  if (furniture !== 'whole' || isDense(drawing)) return null;
  const x = Math.max(box.left, plot.area.left) + 2;
  const right = Math.min(box.right, plot.area.right);
  const offset = LINE_HEIGHT / 2 + 1;
  const fitting = texts.filter((text) => x + textWidth(text, face) < right);
  return findFirst(fitting, (text) =>
    findFirst(
      [0, RIM].flatMap((rim) => [box.top - offset - rim, box.bottom + offset + rim]),
      (y) =>
        findFirst(listClearSpots(drawing, { text, x, y, align: 'left' }, face, right), (spot) => {
          const isOffLanes = findCovered(drawing, labelBox(text, face, spot)) === 'nothing';
          return isOffLanes ? placer.place(text, face, spot) : null;
        }),
    ),
  );
}

export function findLeaderBehind(drawing: Drawing, place: Box): LaneBox<StateInterval> | undefined {
  return getLaneBoxes(drawing).states.find(({ interval, box }) => {
    return interval.stance === 'leads' && overlaps(box, place);
  });
}

/** Paints a text on a leader's filled box. It has its own ground, as a pause fades the box. */
export function paintOnLeader(
  brush: Brush,
  label: Label,
  term: number | null,
  palette: Palette,
): void {
  const ground = term === null ? palette.ink : termColors(term, palette).edge;
  fillBox(brush, labelBox(label.text, 'value', label), ground, 3);
  drawLabel(brush, label, { face: 'value', color: palette.paper });
}
