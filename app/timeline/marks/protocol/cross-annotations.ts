/** Layout of the drawings that cross lanes: cuts, quorums, and highlights of messages. */
import { between, boxAround, line, longestSegment } from '../../../model/canvas/geometry.ts';
import type { Point } from '../../../model/canvas/geometry.ts';
import { findFirst } from '../../../model/canvas/label-placer.ts';
import { findCrossing, getDrawings, type DrawnItem } from '../../../model/trace-index/drawings.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { Row } from '../../plot/row-layout.ts';
import { getArrowLayout, type ArrowMark } from '../placement/arrow-layout.ts';
import { isCrossed } from '../placement/clear-spots.ts';
import { getLaneBoxes } from '../placement/lane-boxes.ts';
import { getStem, placeNear, type Annotation, type AnnotationKind } from './annotation.ts';

const MEMBER_SIZE = 12;

/** The line crosses each lane vertically, so that the side of every event is clear. */
export function layOutCut(drawing: Drawing, item: DrawnItem, name: string): Annotation {
  const { plot } = drawing;
  const crossings = plot.rows.flatMap((row) => {
    const event = item.points.get(row.lane);
    return event === undefined ? [] : [{ ...row, x: plot.xOf(event), side: -1 }];
  });
  const path = crossings.flatMap(({ x, y, half }) => line(x, y - half - 5, x, y + half + 5));
  const label = findFirst(crossings, (at) => placeNear(drawing, name, 'words', at));
  return { kind: 'cut', event: item.event, paths: [path], boxes: [], label };
}

/** A line joins the node to a square on each member's lane. A live run only names the members. */
export function layOutQuorum(
  drawing: Drawing,
  { event, lane }: DrawnItem,
  { name, nodes }: { readonly name: string; readonly nodes: readonly string[] },
): Annotation {
  const { plot, placer } = drawing;
  const x = plot.xOf(event);
  const own = plot.rowOf(event);
  if (plot.isLive && own) {
    const side = own.row < plot.rows.length / 2 ? -1 : 1;
    const edge = { x, y: own.y + side * own.half };
    const text = `quorum: ${nodes.join(', ')}`;
    const label = findFirst(['center', 'right', 'left'] as const, (align) => {
      const spot = { text, x, y: edge.y + side * 12, align };
      return isCrossed(drawing, spot, 'words') ? null : placer.place(text, 'words', spot);
    });
    return { kind: 'quorum', event, paths: label ? [getStem(edge, label)] : [], boxes: [], label };
  }
  const members = plot.rows.filter((row) => row.first && nodes.includes(row.name));
  const locate = (row: Row): Point => {
    const answer = members.includes(row) ? findOutdatedAnswer(drawing, event, row.lane) : undefined;
    return { x: answer === undefined ? x : plot.xOf(answer), y: row.y };
  };
  const boxes = members.map((row) => boxAround(locate(row), MEMBER_SIZE, MEMBER_SIZE));
  for (const box of boxes) placer.block(box);
  const joined = plot.rows.filter((row) => members.includes(row) || row.lane === lane);
  const label = findFirst(members, (row) =>
    placeNear(drawing, name, 'words', { ...row, ...locate(row), side: -1 }),
  );
  return { kind: 'quorum', event, paths: [joined.map(locate)], boxes, label };
}

/**
 * Returns the send of a member's last message to the quorum's node, if the member's value has
 * changed since. A square on the newer value would say that the quorum saw it.
 */
function findOutdatedAnswer(drawing: Drawing, quorum: number, lane: number): number | undefined {
  const { trace, spans } = drawing.traceIndex;
  const answer = spans.messages.findLast(({ sent, until, fate }) => {
    const isOnLink = trace.lane(sent) === lane && trace.peerLane(sent) === trace.lane(quorum);
    return isOnLink && fate === 'delivered' && until < quorum;
  });
  const isOutdated = getLaneBoxes(drawing).values.some(({ interval }) => {
    return (
      answer && interval.lane === lane && answer.sent < interval.step && interval.step < quorum
    );
  });
  return isOutdated ? answer?.sent : undefined;
}

/** Highlights the lies, and the messages that cross one of these cuts. */
export function highlightArrows(drawing: Drawing, cuts: readonly DrawnItem[]): Annotation[] {
  const { trace, spans } = drawing.traceIndex;
  const { lies } = getDrawings(trace);
  return getArrowLayout(drawing).arrows.flatMap((arrow) => {
    const message = spans.messages[arrow.message];
    const crossings = new Set(cuts.map((cut) => message && findCrossing(trace, cut, message)));
    const lie = lies.get(arrow.sent)?.drawn;
    return [
      lie?.shape === 'lie' && highlight(drawing, arrow, 'lie', labelLie(lie.truth)),
      crossings.has('forwards') && highlight(drawing, arrow, 'forwards', ''),
      crossings.has('backwards') && highlight(drawing, arrow, 'backwards', 'sent after the cut'),
    ].filter((one) => one !== false);
  });
}

/** A body with one field is shown as that field's value. */
function labelLie(truth: string): string {
  return `lie (truth: ${truth.replace(/^\{\w+: "?([^,"]*)"?\}$/, '$1')})`;
}

/** The text avoids the arrow's middle, which is for the message's own label. */
function highlight(
  drawing: Drawing,
  { sent, points }: ArrowMark,
  kind: AnnotationKind,
  text: string,
): Annotation {
  const segment = text === '' ? null : longestSegment(points);
  const label =
    segment &&
    findFirst([0.75, 0.25], (fraction) => {
      const at = between(...segment, fraction);
      return (
        drawing.placer.place(text, 'words', { x: at.x + 8, y: at.y, align: 'left' }) ??
        drawing.placer.place(text, 'words', { x: at.x - 8, y: at.y, align: 'right' })
      );
    });
  return { kind, event: sent, paths: [points], boxes: [], label };
}
