/**
 * Coverage: whether a diagram has an event in view, and labelled.
 *
 *   message    Its arrow is in the foreground, and an arrow of its broadcast has a label.
 *   operation  Its bar has text.
 *   any other  A step's number or a text is at its place, or it handles a labelled message.
 */
import { distance } from '../../../app/model/canvas/geometry.ts';
import { isInTransit } from '../../../sim-core/trace/event.ts';
import { findHandledDelivery, isCall, isInWindow } from './causes.ts';
import { findText, isReadable, type PaintedText, type Painting } from './painting.ts';
import type { RequiredEvent } from './required-events.ts';

export type Coverage = 'out of view' | 'unlabelled' | 'labelled';

/** Greatest distance between an event and the edge of a text that is at its place. */
const REACH = { x: 24, y: 24 } as const;
/** Greatest distance between an event and the start of its band, or the anchor of its step. */
const SAME_PLACE = 6;

export function findCoverage(painting: Painting, { event, kind, at }: RequiredEvent): Coverage {
  const { trace } = painting;
  const isInTrace = event < trace.length && trace.kind(event) === kind && trace.at(event) === at;
  if (!isInTrace || !isInView(painting, event)) return 'out of view';
  return isLabelled(painting, event) ? 'labelled' : 'unlabelled';
}

function isInView(painting: Painting, event: number): boolean {
  const { scene, trace, visible } = painting;
  const row = scene.plot.rowOf(event);
  const isRowVisible = row
    ? visible.top <= row.y && row.y <= visible.bottom
    : trace.lane(event) < 0;
  return isRowVisible && isInWindow(painting, event);
}

function isLabelled(painting: Painting, event: number): boolean {
  const { trace } = painting;
  const kind = trace.kind(event);
  if (kind === 'begin' || kind === 'end') return hasLabelledBar(painting, event);
  const isMessage = kind === 'send' || kind === 'deliver' || isInTransit(kind);
  if (isMessage && !isCall(trace, event)) return hasLabelledArrow(painting, event);
  const delivery = findHandledDelivery(trace, event);
  return (
    hasStepNumber(painting, event) ||
    hasLaneText(painting, event) ||
    hasLabelledArrow(painting, event) ||
    (delivery >= 0 && hasLabelledArrow(painting, delivery))
  );
}

function hasLabelledArrow(painting: Painting, event: number): boolean {
  const { trace } = painting;
  const kind = trace.kind(event);
  const own = kind === 'delay' || kind === 'duplicate' ? trace.cause(event) : event;
  const front = painting.arrows.filter(({ isForeground }) => isForeground);
  const arrow = front.find(({ sent, until }) => sent === own || until === own);
  const getBroadcast = (sent: number): string =>
    `${trace.lane(sent)} ${trace.cause(sent)} ${trace.type(sent)}`;
  return front.some(({ sent, label }) => {
    return arrow && getBroadcast(sent) === getBroadcast(arrow.sent) && isReadable(painting, label);
  });
}

function hasLabelledBar(painting: Painting, event: number): boolean {
  const bar = painting.scene.bars.find(({ begun, ended }) => begun === event || ended === event);
  return isReadable(painting, findText(painting.texts, bar?.label ?? null));
}

/** A number may be moved aside, and a line then joins it to its anchor. */
function hasStepNumber(painting: Painting, event: number): boolean {
  const { plot, steps } = painting.scene;
  return steps.some(({ anchor, x, y }) => {
    const place = { x: plot.xOf(event), y: plot.rowOf(event)?.y ?? anchor.y };
    if (distance(anchor, place) > SAME_PLACE) return false;
    return painting.texts.some(
      (text) => distance(text, { x, y }) < 1 && isReadable(painting, text),
    );
  });
}

/** The text is beside the event, or in a band that starts at the event. */
function hasLaneText(painting: Painting, event: number): boolean {
  const { scene, texts, arrows } = painting;
  const x = scene.plot.xOf(event);
  const row = scene.plot.rowOf(event);
  const inBands = [...scene.bands, ...scene.held, ...scene.outages]
    .filter(({ top, bottom }) => row && top <= row.y && row.y <= bottom)
    .filter(({ left }) => Math.abs(left - x) <= SAME_PLACE)
    .map(({ label }) => findText(texts, label));
  const ofArrows = new Set(arrows.flatMap(({ label, reason }) => [label, reason]));
  const isOfOtherMark = (text: PaintedText): boolean =>
    ofArrows.has(text) || scene.steps.some((step) => distance(step, text) < 1);
  const isOnLane = ({ y, top, bottom }: PaintedText): boolean => {
    if (!row) return y < scene.plot.area.bottom;
    const isNearest = scene.plot.rows.every((one) => Math.abs(one.y - y) >= Math.abs(row.y - y));
    return isNearest && top - REACH.y <= row.y && row.y <= bottom + REACH.y;
  };
  const beside = texts
    .filter(({ left, right }) => left - REACH.x <= x && x <= right + REACH.x)
    .filter((text) => isOnLane(text) && !isOfOtherMark(text));
  return [...inBands, ...beside].some((text) => isReadable(painting, text));
}
