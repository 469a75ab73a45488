/** Nodes of the topology's image, with their names and states. The panel draws them in HTML. */
import { drawLabel, fillBox, strokeBox } from '../../../model/canvas/brush.ts';
import type { Brush, Pen } from '../../../model/canvas/brush.ts';
import { boxAround, type Point } from '../../../model/canvas/geometry.ts';
import { termColors, type Palette } from '../../../model/canvas/palette.ts';
import type { Layout } from '../../topology/layout.ts';
import { getBadgeSize, getNodeBadge, listNodeCaptions } from '../../topology/node-text.ts';
import type { NodeCaption } from '../../topology/node-text.ts';
import type { Stage } from '../../topology/scene.ts';
import { shorten } from './image-text.ts';
import { FONT_SIZE, LINE_HEIGHT, textWidth } from '../../../model/canvas/label-placer.ts';

export function paintNodes(brush: Brush, stage: Stage, palette: Palette): void {
  const { trace, talk, layout, moment } = stage;
  const captions = listNodeCaptions(trace, moment);
  trace.nodes.forEach(({ name }, lane) => {
    const [at, caption] = [layout.at[lane], captions[lane]];
    if (!at || !caption) return;
    const { size } = layout;
    const text = getNodeBadge(name, caption, size.radius, talk.isLive);
    const fits = size.name !== 'small' && textWidth(text, 'words') < 2 * size.radius;
    const badge = fits ? text : '';
    const node = { name, at, caption, size, badge, isClient: talk.callers.has(lane) };
    paintBody(brush, node, palette);
    paintCaption(brush, node, palette);
    const waiting = talk.waiting(lane, moment.event);
    if (waiting > 0) paintInbox(brush, node, String(waiting), palette);
  });
}

interface NodeLook {
  readonly name: string;
  readonly at: Point;
  readonly caption: NodeCaption;
  readonly size: Layout['size'];
  /** The text inside the node. */
  readonly badge: string;
  readonly isClient: boolean;
}

function paintBody(brush: Brush, node: NodeLook, palette: Palette): void {
  const { at, caption, size } = node;
  const { term, condition } = caption;
  const plain = { tint: palette.paper, edge: palette.faint };
  const colors = term === null ? plain : termColors(term, palette);
  const { tint, edge } = condition === 'down' ? { ...plain, tint: palette.lane } : colors;
  const isSquare = node.isClient && term === null;
  const side = 2 * size.radius * (isSquare ? 0.82 : 1);
  const [box, corner] = [boxAround(at, side, side), side * (isSquare ? 0.22 : 0.5)];
  fillBox(brush, box, tint, corner);
  strokeBox(brush, box, chooseOutline(caption, edge, palette), corner);
  const text = node.badge;
  if (text === '') return;
  const fontSize = Math.max(FONT_SIZE, getBadgeSize(text, size.radius));
  const label = { ...at, align: 'center', text, size: fontSize } as const;
  drawLabel(brush, label, { face: 'words', color: term === null ? palette.ink : edge });
}

/** Roles and conditions do not rely on colour. */
function chooseOutline({ condition, role }: NodeCaption, color: string, { bad }: Palette): Pen {
  if (condition === 'down') return { color: bad, width: 1.5, dash: [4, 3] };
  if (condition === 'paused') return { color, width: 3, dash: [2, 3] };
  if (role === 'candidate') return { color, width: 3, dash: [7, 4] };
  return { color, width: role === 'leader' ? 4.5 : 1.5 };
}

/** The lines below a node, and the characters that fit in each. */
const CAPTIONS = {
  large: { lines: 3, length: 20 },
  middle: { lines: 2, length: 13 },
  compact: { lines: 1, length: 8 },
  small: { lines: 1, length: 4 },
} as const;

function paintCaption(brush: Brush, node: NodeLook, palette: Palette): void {
  const { name, at, caption, size } = node;
  const { lines, length } = CAPTIONS[size.name];
  const isSmall = size.name === 'small';
  const top = isSmall ? at.y : at.y + size.radius + 20;
  const stateColor = caption.condition === 'down' ? palette.bad : palette.soft;
  const rows = [
    { text: name, face: 'value', color: palette.ink },
    { text: caption.state, face: 'words', color: stateColor },
    { text: caption.holds, face: 'words', color: palette.soft },
  ] as const;
  const first = node.badge === name ? 1 : 0;
  rows.slice(first, lines).forEach(({ text, face, color }, row) => {
    if (text === '') return;
    const spot = { x: at.x, y: top + LINE_HEIGHT * row, align: 'center' } as const;
    drawLabel(
      brush,
      { ...spot, text: shorten(text, length) },
      { face, color, halo: palette.paper },
    );
  });
}

function paintInbox(brush: Brush, { at, size }: NodeLook, text: string, palette: Palette): void {
  const centre = { x: at.x + size.radius, y: at.y - size.radius };
  fillBox(brush, boxAround(centre, 11 + 7 * text.length, 18), palette.message, 5);
  drawLabel(brush, { ...centre, align: 'center', text }, { face: 'words', color: palette.paper });
}
