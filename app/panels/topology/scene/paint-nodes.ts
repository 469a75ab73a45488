/** Painter of the nodes, their timers and their notes. No role or condition relies on colour. */
import {
  drawLabel,
  fillBox,
  strokeBox,
  type Brush,
  type Pen,
} from '../../../model/canvas/brush.ts';
import { boxAround } from '../../../model/canvas/geometry.ts';
import { termColors, type Palette } from '../../../model/canvas/palette.ts';
import type { NodeMark, TimerMark } from './scene.ts';
import { getBodyBox, type Body } from './seats.ts';
import { fitName } from './fit-name.ts';
import type { Ink } from './looks.ts';
import { NOTE_LINE, VOTE_PITCH, type NoteMark } from './notes.ts';

/** The radius of a client's corners, as a share of its own. */
const SQUARE = 0.36;

export function paintNode(brush: Brush, node: NodeMark, body: Body, palette: Palette): void {
  if (body.radius === 0) return;
  const { fill, edge, text } = chooseColors(node, palette);
  const box = getBodyBox(body);
  const corner = body.radius * (node.isClient ? SQUARE : 1);
  fillBox(brush, box, fill, corner);
  strokeBox(brush, box, { color: edge, ...chooseOutline(node) }, corner);
  const name = { ...fitName(node.name, body), x: body.x, y: body.y + 1, align: 'center' } as const;
  drawLabel(brush, name, { face: 'value', color: text });
  if (node.waiting === 0) return;
  const inbox = {
    x: box.right - 4,
    y: box.top + 6,
    text: `${node.waiting}`,
    align: 'center',
  } as const;
  fillBox(brush, boxAround(inbox, 10 + 9 * inbox.text.length, 18), palette.message, 5);
  drawLabel(brush, inbox, { face: 'value', color: palette.paper });
}

function chooseColors({ caption, color, isFilled }: NodeMark, palette: Palette) {
  const { ink, paper, bad, lane } = palette;
  if (caption.condition === 'down') return { fill: lane, edge: bad, text: bad };
  const term = color === null ? null : termColors(color, palette);
  if (isFilled) return { fill: term?.edge ?? ink, edge: term?.edge ?? ink, text: paper };
  return { fill: term?.tint ?? palette.raised, edge: term?.edge ?? palette.edge, text: ink };
}

function chooseOutline({ caption: { condition } }: NodeMark): Omit<Pen, 'color'> {
  if (condition === 'down' || condition === 'spare') return { width: 1.8, dash: [5, 4] };
  if (condition === 'paused') return { width: 4, dash: [3, 4] };
  return { width: condition === 'up' ? 1.5 : 3 };
}

/** Draws an arc along the node's outline, as one dash that shrinks until the timer fires. */
export function paintTimer(brush: Brush, timer: TimerMark, body: Body, palette: Palette): void {
  const margin = Math.min(5.5, body.radius / 4) + 4 * timer.ring;
  const corner = body.radius * (timer.isSquare ? SQUARE : 1) + margin;
  const straight = 4 * body.stretch + 8 * (body.radius + margin - corner);
  const length = 2 * Math.PI * corner + straight;
  const dash = [length * Math.min(1, timer.fraction), length];
  const pen = { color: palette.edge, width: timer.ring === 0 ? 3 : 1.2, dash };
  strokeBox(brush, getBodyBox(body, margin), pen, corner);
}

export function paintNote(brush: Brush, note: NoteMark, palette: Palette): void {
  const { box, lines, ink, votes } = note;
  const color = getColor(ink, palette);
  const face = ink === 'soft' ? 'words' : 'value';
  for (const label of lines) drawLabel(brush, label, { face, color, halo: palette.paper });
  for (let vote = 0; votes && vote < votes.voters; vote++) {
    const x = (box.left + box.right + (2 * vote + 1 - votes.voters) * VOTE_PITCH) / 2;
    const dot = boxAround({ x, y: box.bottom - NOTE_LINE / 2 }, 11, 11);
    fillBox(brush, dot, vote < votes.granted.length ? color : palette.paper, 5.5);
    strokeBox(brush, dot, { color, width: 1.5 }, 5.5);
  }
}

function getColor(ink: Ink, palette: Palette): string {
  return typeof ink === 'number' ? termColors(ink, palette).edge : palette[ink];
}
