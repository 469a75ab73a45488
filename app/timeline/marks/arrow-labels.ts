/** Message labels, placed along or beside their arrows. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../page/memoize.ts';
import type { Drawing } from '../plot/drawing.ts';
import { between, crossesBox, longestSegment } from '../../canvas/geometry.ts';
import type { Box, Label, Polyline, Point } from '../../canvas/geometry.ts';
import { findFirst, labelBox, type LabelAnchor } from '../../canvas/label-placer.ts';
import { isErrorReply, getMessageLabels } from '../../text/labels.ts';

/** A message to label. */
export interface ArrowToLabel {
  readonly sent: number;
  readonly points: Polyline;
  /** True if the label may go beside the arrow when the arrow is too short for it. */
  readonly beside: boolean;
}

/** Places a message's label. A label beside its arrow avoids all other arrows. */
export function placeArrowLabel(
  drawing: Drawing,
  { sent, points, beside }: ArrowToLabel,
  arrows: readonly { readonly points: Polyline }[],
): Label | null {
  const segment = longestSegment(points);
  if (!segment) return null;
  const { words, isError } = getCachedLabels(drawing.traceIndex.trace, sent);
  const along = findFirst(words, (text) =>
    findFirst(POSITIONS, (fraction) => drawing.placer.placeAlong(text, segment, fraction)),
  );
  if (along || !beside) return along;
  return placeBeside(drawing, segment, words.at(-1) ?? '', (box) => {
    // An error reply is labelled even if that crosses arrows, at the position with fewest
    // crossings.
    if (isError) return arrows.filter((arrow) => crossesBox(arrow.points, box)).length;
    return arrows.some((arrow) => crossesBox(arrow.points, box)) ? null : 0;
  });
}

interface MessageLabels {
  /** Alternative labels, from longest to shortest. */
  readonly words: readonly string[];
  readonly isError: boolean;
}

const cache = new WeakMap<Trace, Map<number, MessageLabels>>();

/** Returns a message's labels. They are the same in every frame, so they are cached. */
function getCachedLabels(trace: Trace, sent: number): MessageLabels {
  const byEvent = memoize(cache, trace, () => new Map<number, MessageLabels>());
  return memoize(byEvent, sent, () => {
    const event = trace.event(sent);
    const { type, data, short } = event.said ?? { ...event, short: undefined };
    return { words: getMessageLabels(type, data, short), isError: isErrorReply(type, data) };
  });
}

/** Positions to try along the arrow: the middle first, then towards the ends. */
const POSITIONS = [0.5, 0.36, 0.64, 0.25, 0.75] as const;

/**
 * Places a label on either side of the line, at the lowest cost. A null cost rules a position out.
 */
function placeBeside(
  { placer }: Drawing,
  [a, b]: readonly [Point, Point],
  text: string,
  costOf: (box: Box) => number | null,
): Label | null {
  // A slanted line would cut the corners of a horizontal label, so move the label further away.
  const offset = 5 + 7 * Math.min(2, Math.abs((b.x - a.x) / (b.y - a.y)));
  const spots = POSITIONS.flatMap((fraction): LabelAnchor[] => {
    const { x, y } = between(a, b, fraction);
    return [
      { x: x + offset, y, align: 'left' },
      { x: x - offset, y, align: 'right' },
    ];
  });
  const priced = spots.flatMap((spot) => {
    if (!placer.fits(text, 'code', spot)) return [];
    const cost = costOf(labelBox(text, 'code', spot));
    return cost === null ? [] : [{ spot, cost }];
  });
  priced.sort((one, other) => one.cost - other.cost);
  return findFirst(priced, ({ spot }) => placer.place(text, 'code', spot));
}
