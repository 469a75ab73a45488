/** Places for messages that would cover each other or a button, so that each can be clicked. */
import { range } from 'd3-array';
import { boxAround, distance, overlaps, type Point } from '../../../model/canvas/geometry.ts';
import type { MessageMark } from './scene.ts';
import { findBand, limit, listControls, type Layout } from './seats.ts';

const MAX_MESSAGES = 80;
/** The distance between two places. */
const PITCH = 14;
/** The number of places in a row. */
const ABREAST = 5;
const RANKS = range(8 * ABREAST);

/** A moving message makes way only for those that travel with it, so that it does not jump. */
export function spreadOut(
  messages: readonly MessageMark[],
  layout: Layout,
): readonly MessageMark[] {
  if (messages.length > MAX_MESSAGES) return messages;
  const controls = listControls(layout);
  const placed: MessageMark[] = [];
  for (const mark of messages) {
    const isHeld = mark.held !== '';
    const isStill = isHeld && mark.left === null;
    const rivals = placed.filter(({ curve, held }) =>
      isStill ? held !== '' : curve === mark.curve,
    );
    const buttons = isHeld ? controls : [];
    const isFree = (at: Point): boolean =>
      rivals.every((other) => distance(other.at, at) >= (isStill ? PITCH - 2 : 4)) &&
      !buttons.some((box) => overlaps(box, boxAround(at, 2 * PITCH, 2 * PITCH)));
    const rank = RANKS.find((one) => isFree(getPlace(mark, one, layout))) ?? 0;
    placed.push({ ...mark, at: getPlace(mark, rank, layout) });
  }
  return placed;
}

/** The places fill a row across the link from its middle, and then the rows behind. */
function getPlace({ at, heading }: MessageMark, rank: number, layout: Layout): Point {
  if (rank === 0) return at;
  const column = rank % ABREAST;
  const aside = PITCH * Math.ceil(column / 2) * (column % 2 === 1 ? 1 : -1);
  const back = PITCH * Math.floor(rank / ABREAST);
  const cos = Math.cos(heading);
  const sin = Math.sin(heading);
  const { right, top, bottom } = findBand(layout, at);
  return {
    x: limit(at.x - aside * sin - back * cos, 6, right - 6),
    y: limit(at.y + aside * cos - back * sin, top + 6, bottom - 6),
  };
}
