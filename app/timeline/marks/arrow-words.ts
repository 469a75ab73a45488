/** Message labels, placed along or beside their arrows. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { once } from '../../page/once.ts';
import type { Drawing } from '../sheet/drawing.ts';
import { between, crossesBox, longestPiece } from '../../canvas/geometry.ts';
import type { Box, Label, Polyline, Point } from '../../canvas/geometry.ts';
import { firstOf, levelBox, type Spot } from '../../canvas/room.ts';
import { isRefusal, messageWords } from '../../words/wording.ts';

/** A message to label. */
export interface NamedArrow {
  readonly sent: number;
  readonly points: Polyline;
  /** True if the label may go beside the arrow when the arrow is too short for it. */
  readonly beside: boolean;
}

/** Places a message's label. A label beside its arrow avoids all other arrows. */
export function nameArrow(
  drawing: Drawing,
  { sent, points, beside }: NamedArrow,
  all: readonly { readonly points: Polyline }[],
): Label | null {
  const piece = longestPiece(points);
  if (!piece) return null;
  const { words, isError } = wordsOf(drawing.traceIndex.trace, sent);
  const along = firstOf(words, (text) =>
    firstOf(SHARES, (share) => drawing.placer.placeAlong(text, piece, share)),
  );
  if (along || !beside) return along;
  return placeBeside(drawing, piece, words.at(-1) ?? '', (box) => {
    // An error reply is labelled even if that crosses arrows, at the position with fewest
    // crossings.
    if (isError) return all.filter((arrow) => crossesBox(arrow.points, box)).length;
    return all.some((arrow) => crossesBox(arrow.points, box)) ? null : 0;
  });
}

interface MessageWords {
  /** Alternative labels, from longest to shortest. */
  readonly words: readonly string[];
  readonly isError: boolean;
}

const known = new WeakMap<Trace, Map<number, MessageWords>>();

/** Returns a message's labels. They are the same in every frame, so they are cached. */
function wordsOf(trace: Trace, sent: number): MessageWords {
  const ofTrace = once(known, trace, () => new Map<number, MessageWords>());
  return once(ofTrace, sent, () => {
    const event = trace.event(sent);
    const { type, data, short } = event.said ?? { ...event, short: undefined };
    return { words: messageWords(type, data, short), isError: isRefusal(type, data) };
  });
}

/** Positions to try along the arrow: the middle first, then towards the ends. */
const SHARES = [0.5, 0.36, 0.64, 0.25, 0.75] as const;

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
  const aside = 5 + 7 * Math.min(2, Math.abs((b.x - a.x) / (b.y - a.y)));
  const spots = SHARES.flatMap((share): Spot[] => {
    const { x, y } = between(a, b, share);
    return [
      { x: x + aside, y, align: 'left' },
      { x: x - aside, y, align: 'right' },
    ];
  });
  const priced = spots.flatMap((spot) => {
    if (!placer.fits(text, 'code', spot)) return [];
    const cost = costOf(levelBox(text, 'code', spot));
    return cost === null ? [] : [{ spot, cost }];
  });
  priced.sort((one, other) => one.cost - other.cost);
  return firstOf(priced, ({ spot }) => placer.place(text, 'code', spot));
}
