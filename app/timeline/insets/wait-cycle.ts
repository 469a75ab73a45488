/**
 * The wait-for cycle of a deadlock. It runs clockwise through two rows of boxes:
 *
 *       (A) ──waits for──▶ [lock2]
 *        ▲ is held by         │ is held by
 *     [lock1] ◀──waits for── (B)
 */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { findEdge } from '../../model/canvas/box-edge.ts';
import { fillBox, fillPath, strokeBox, strokePath, type Brush } from '../../model/canvas/brush.ts';
import { between, boxAround, towards, type Point } from '../../model/canvas/geometry.ts';
import type { LabelAnchor } from '../../model/canvas/label-placer.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import type { Size } from '../../ui/page/use-size.ts';
import { findDeadlockCycle, type CycleLink } from '../../model/trace-index/waits/deadlock-cycle.ts';
import type { InsetScene } from './inset-scene.ts';
import { isNarrow, type DeadlockInset } from './inset.ts';
import { LINE, measure, wrap, write, writeLines } from './text.ts';

/** Sizes in CSS pixels: of a box, an arrow in a row, the step between rows, and the caption. */
const BOX_HEIGHT = 36;
const ARROW_LENGTH = { wide: 130, least: 62, narrow: 116 } as const;
const ROW_STEP = 66;
const CAPTION_WIDTH = 300;
const MARGIN = 8;

interface CycleBox extends CycleLink {
  readonly name: string;
  readonly centre: Point;
  readonly size: Size;
}

export function layOutWaitCycle(trace: Trace, inset: DeadlockInset, width: number): InsetScene {
  const { summary, links, others } = findDeadlockCycle(trace, inset.event);
  const narrow = isNarrow(width);
  const boxWidth = Math.max(56, ...links.map(measureLink));
  const pitch = boxWidth + getArrowLength(width, boxWidth);
  const loopWidth = (countInTopRow(links.length) - 1) * pitch + boxWidth;
  // The caption is above the loop in a narrow inset, and otherwise on its left.
  const room = narrow ? width - 2 * MARGIN : Math.min(CAPTION_WIDTH, width / 3);
  const indent = narrow ? 0 : room + 3 * MARGIN;
  const left = Math.max(MARGIN, (width - indent - loopWidth) / 2);
  const origin = { x: left + indent + boxWidth / 2, y: narrow ? 74 : 26 };
  const boxes = links.map((link, position): CycleBox => {
    const { x, y } = placeOnLoop(position, links.length);
    const centre = { x: origin.x + x * pitch, y: origin.y + y * ROW_STEP };
    return { ...link, name: nameLink(link), centre, size: { width: boxWidth, height: BOX_HEIGHT } };
  });
  const arrows = boxes.map((from, position) => ({
    from,
    to: boxes[(position + 1) % boxes.length] ?? from,
  }));
  const heading = wrap(
    narrow && others.length > 0 ? 'Deadlock' : `Deadlock: ${summary}`,
    'value',
    room,
  );
  const note = others.length > 0 ? `Also, ${others.join('; ')}.` : '';
  const notes = fitLines(note ? wrap(note, 'words', room) : [], (narrow ? 3 : 6) - heading.length);
  const x = narrow ? MARGIN : left;
  const y = narrow ? 13 : origin.y + (ROW_STEP - (heading.length + notes.length - 1) * LINE) / 2;
  return {
    title: `Deadlock: ${summary}. ${note}`.trim(),
    width: Math.max(width, indent + loopWidth + 2 * MARGIN),
    regions: arrows.map(({ from, to }) => ({
      box: boxAround(from.centre, boxWidth, BOX_HEIGHT),
      event: from.event,
      text: `${from.name} ${from.relation} ${to.name}`,
    })),
    paint(brush, palette) {
      writeLines(brush, heading, { x, y, align: 'left', font: 'value', color: palette.bad });
      const below = y + heading.length * LINE + 1;
      writeLines(brush, notes, { x, y: below, align: 'left', font: 'words', color: palette.soft });
      for (const arrow of arrows) paintArrow(brush, arrow, links.length, palette);
      for (const box of boxes) paintBox(brush, box, palette);
    },
  };
}

/** In a narrow inset the arrows shrink, so that two boxes fit side by side. */
function getArrowLength(width: number, boxWidth: number): number {
  const { wide, least, narrow } = ARROW_LENGTH;
  return isNarrow(width)
    ? Math.max(least, Math.min(narrow, width - 2 * (MARGIN + boxWidth)))
    : wide;
}

function fitLines(lines: readonly string[], most: number): readonly string[] {
  if (lines.length <= most) return lines;
  return lines
    .slice(0, Math.max(0, most))
    .map((text, line) => (line === most - 1 ? `${text} …` : text));
}

function nameLink({ vertices }: CycleLink): string {
  return vertices.map(({ name }) => name).join(', ');
}

function measureLink(link: CycleLink): number {
  return (
    Math.max(measure(nameLink(link), 'value'), measure(link.vertices[0]?.system ?? '', 'words')) +
    16
  );
}

function countInTopRow(links: number): number {
  return Math.max(2, Math.ceil(links / 2));
}

/** Returns a link's position in columns and rows. Two links share one row in the middle. */
function placeOnLoop(position: number, links: number): Point {
  if (links <= 2) return { x: position, y: 0.5 };
  const top = countInTopRow(links);
  if (position < top) return { x: position, y: 0 };
  return { x: links - 1 - position + (links % 2) / 2, y: 1 };
}

interface CycleArrow {
  readonly from: CycleBox;
  readonly to: CycleBox;
}

function paintArrow(brush: Brush, { from, to }: CycleArrow, links: number, palette: Palette): void {
  // The two arrows between two links run side by side.
  const shift = links === 2 ? Math.sign(from.centre.x - to.centre.x) * 7 : 0;
  const move = ({ x, y }: Point): Point => ({ x, y: y + shift });
  const start = move(findEdge(from.centre, to.centre, from.size, 2));
  const tip = move(findEdge(to.centre, from.centre, to.size, 3));
  const base = towards(tip, start, 9);
  const dash = from.vertices[0]?.isResource ? [5, 3] : [];
  strokePath(brush, [start, base], { color: palette.bad, width: 1.8, dash });
  const dx = (tip.y - base.y) / 2;
  const dy = (base.x - tip.x) / 2;
  const barbs = [1, -1].map((side) => ({ x: base.x + side * dx, y: base.y + side * dy }));
  fillPath(brush, [tip, ...barbs], palette.bad);
  write(brush, from.relation, { ...placeLabel(start, tip), font: 'words', color: palette.ink });
}

/** Places a label outside the loop, or inside it beside a vertical arrow. */
function placeLabel(start: Point, tip: Point): LabelAnchor {
  const { x, y } = between(start, tip, 0.5);
  if (start.y === tip.y) return { x, y: y + (start.x < tip.x ? -10 : 11), align: 'center' };
  const isVertical = start.x === tip.x;
  const isOnRight = tip.y > start.y !== isVertical;
  const gap = isVertical ? 8 : 14;
  const below = isVertical ? 0 : 4;
  return { x: x + (isOnRight ? gap : -gap), y: y + below, align: isOnRight ? 'left' : 'right' };
}

/** A party has round ends, and a resource has corners. */
function paintBox(
  brush: Brush,
  { vertices, name, centre, size }: CycleBox,
  palette: Palette,
): void {
  const { isResource = false, system = '' } = vertices[0] ?? {};
  const box = boxAround(centre, size.width, size.height);
  const radius = isResource ? 2 : size.height / 2;
  fillBox(brush, box, isResource ? palette.lane : palette.paper, radius);
  strokeBox(brush, box, { color: palette.ink, width: 1.4 }, radius);
  const style = { x: centre.x, align: 'center' } as const;
  write(brush, name, {
    ...style,
    y: centre.y - (system ? 7 : 0),
    font: 'value',
    color: palette.ink,
  });
  if (system)
    write(brush, system, { ...style, y: centre.y + 8, font: 'words', color: palette.soft });
}
