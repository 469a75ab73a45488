/** Lost and held messages in the live timeline: their reasons, and the crosses of folded tries. */
import { formatTimes } from '../../../../sim-core/base/text/format.ts';
import { boxAround, type Label, type Point } from '../../../model/canvas/geometry.ts';
import { findFirst } from '../../../model/canvas/label-placer.ts';
import type { Message } from '../../../model/figure/fold/exchanges.ts';
import { placeReason } from '../../../timeline/marks/arrow-labels.ts';
import { getArrowLayout, type ArrowMark } from '../../../timeline/marks/placement/arrow-layout.ts';
import type { Drawing } from '../../../timeline/plot/drawing.ts';
import { getFocus } from '../../../timeline/plot/focus.ts';

const CROSS_SIZE = 10;
/** Offsets from a cross to its text. */
const BESIDE = 12;
const ABOVE = 16;

/** Returns a cross for each folded try of a message that a crashed node has lost. */
export function layOutCrosses(drawing: Drawing): Point[] {
  const crosses = getArrowLayout(drawing).front.flatMap((arrow) => listCrosses(drawing, arrow));
  for (const cross of crosses) drawing.placer.block(boxAround(cross, CROSS_SIZE, CROSS_SIZE));
  return crosses;
}

export function addReasons(drawing: Drawing): ArrowMark[] {
  const given = new Set<string>();
  return getArrowLayout(drawing).arrows.map((arrow) =>
    arrow.isBackground ? arrow : { ...arrow, reason: findReason(drawing, arrow, given) },
  );
}

function findReason(drawing: Drawing, arrow: ArrowMark, given: Set<string>): Label | null {
  const message = getFocus(drawing).folding.messages[arrow.message];
  if (!message || (arrow.end !== 'lost' && !arrow.isEdited)) return null;
  const { why, delays, sent } = message.span;
  if (!arrow.isEdited && why === 'down') return placeCount(drawing, arrow);
  if (!arrow.isEdited && why === 'partition') return placeReceivers(drawing, arrow, message);
  const reason = placeReason(drawing, arrow, given);
  const isHeld = arrow.end !== 'lost' && drawing.traceIndex.trace.why(delays[0] ?? sent) === 'you';
  return reason && isHeld ? { ...reason, text: 'held by you' } : reason;
}

/** A client's call counts its own tries. */
function listCrosses(drawing: Drawing, { message, points, sent }: ArrowMark): Point[] {
  const { plot, traceIndex } = drawing;
  const { folding, isFolded } = getFocus(drawing);
  const { span, series = [] } = folding.messages[message] ?? {};
  if (span?.why !== 'down' || (plot.rowOf(sent)?.bars ?? 0) > 0) return [];
  const { trace } = traceIndex;
  return series
    .filter((one) => isFolded(one) && one.span.why === 'down' && one.span.sent > sent)
    .filter((one) => trace.peerLane(one.span.sent) === trace.peerLane(sent))
    .map((one) => ({ x: plot.xOf(one.span.until), y: points.at(-1)!.y }))
    .filter(({ x }) => plot.area.left <= x && x <= (plot.stop ?? Infinity));
}

/** The count stands at the last cross, away from the arrows of the first try. */
function placeCount(drawing: Drawing, arrow: ArrowMark): Label | null {
  const { plot, placer, fontSize: size } = drawing;
  const crosses = listCrosses(drawing, arrow);
  const last = crosses.at(-1);
  if (!last) return null;
  const isCut = plot.stop !== plot.area.right;
  const text = `lost ${isCut ? 'at least ' : ''}${formatTimes(crosses.length + 1)}`;
  const x = Math.min(last.x, plot.area.right - BESIDE);
  const y = last.y + ABOVE * Math.sign(arrow.points[0]!.y - last.y);
  return placer.place(text, 'words', { x, y, align: 'right', size });
}

/** A broadcast ends at a partition, so its arrows do not show who misses it. */
function placeReceivers(
  drawing: Drawing,
  { points }: ArrowMark,
  { span, broadcast }: Message,
): Label | null {
  const { placer, traceIndex, fontSize: size } = drawing;
  const lost = broadcast.map((one) => one.span).filter(({ why }) => why === 'partition');
  if (lost.find(({ sent }) => getFocus(drawing).key.has(sent)) !== span) return null;
  const names = lost.map(({ sent }) => traceIndex.trace.event(sent).peer).join(', ');
  const tip = points.at(-1)!;
  const x = tip.x + BESIDE;
  const y = tip.y + (size / 3) * Math.sign(points[0]!.y - tip.y);
  return findFirst(broadcast.length > 1 ? [`lost: ${names}`, 'lost'] : ['lost'], (text) =>
    placer.place(text, 'words', { x, y, align: 'left', size }),
  );
}
