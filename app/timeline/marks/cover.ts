/**
 * Cover over the unplayed part of a run, from the playhead onwards. When a run stops for a
 * question, a dotted line leads from each message in flight to a question mark on its receiver's
 * lane.
 *
 *     A  ───●────╲──┃▒▒▒▒▒▒▒▒▒▒
 *                 ╲ ┃· · · (?)▒
 *     B  ───────────┃▒▒▒▒▒▒▒▒▒▒
 */
import { fillBox, fillDisc, strokePath, drawLabel, type Brush } from '../../model/canvas/brush.ts';
import { clipX, line, type Box, type Point, type Polyline } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { findFirst, textWidth } from '../../model/canvas/label-placer.ts';
import type { Plot } from '../plot/plot.ts';
import type { Arrows } from './arrows.ts';

export interface CoverMark {
  readonly box: Box;
  /** Paths of in-flight messages beyond the cover's edge. */
  readonly paths: readonly Polyline[];
  readonly questions: readonly Point[];
  readonly caption: string;
}

interface Scene extends Arrows {
  readonly plot: Plot;
  readonly ends: number;
}

export function layOutCover(scene: Scene, at: number): CoverMark {
  const { plot, ends } = scene;
  const { area } = plot;
  const left = Math.max(area.left, Math.min(plot.x(at), area.right));
  const bottom = plot.axis ?? area.bottom;
  const box = { left, right: area.right, top: 0, bottom };
  if (at < ends) return { box, paths: [], questions: [], caption: '' };
  const paths = scene.arrows
    .filter(({ end, isBackground, fades }) => {
      return end === 'underway' && !isBackground && fades === null;
    })
    .map(({ sent, points }) => pathToQuestion(plot, sent, points.at(-1)))
    .filter((path) => path !== null);
  const tips = paths.flatMap((path) => path.at(-1) ?? []);
  const questions = tips.filter(({ y }, index) => tips.findIndex((tip) => tip.y === y) === index);
  const coverWidth = area.right - left;
  const middle = { x: questionX(plot, left), y: (area.top + area.bottom) / 2 };
  return {
    box,
    paths: paths.map((path) => clipX(path, left, area.right)),
    questions: questions.length > 0 ? questions : [middle],
    caption:
      findFirst(CAPTIONS, (words) =>
        textWidth(words, 'words') + 24 < coverWidth ? words : null,
      ) ?? '',
  };
}

const CAPTIONS = ['Pick an answer to see what happens.', 'Not played yet.'];

/** Distance from the cover's edge to the question mark, if there is enough space. */
const QUESTION_OFFSET = 96;

function questionX({ area }: Plot, x: number): number {
  return Math.min(x + QUESTION_OFFSET, (x + area.right) / 2);
}

/** Returns the path from a message's tip to the question mark, or null for a hidden receiver. */
function pathToQuestion(plot: Plot, sent: number, tip: Point | undefined): Polyline | null {
  const to = plot.peerRowOf(sent);
  if (!tip || !to) return null;
  return line(tip.x, tip.y, questionX(plot, plot.stop ?? plot.area.right), to.y);
}

const RADIUS = 15;

export function paintCover(brush: Brush, mark: CoverMark, palette: Palette): void {
  const { box, paths, questions, caption } = mark;
  const { left, right, top, bottom } = box;
  fillBox(brush, box, palette.paper);
  brush.globalAlpha = 0.55;
  fillBox(brush, box, palette.lane);
  brush.globalAlpha = 1;
  strokePath(brush, line(left, top, left, bottom), { color: palette.ink, width: 2 });
  for (const path of paths)
    strokePath(brush, path, { color: palette.message, width: 2, dash: [2, 5] });
  for (const { x, y } of questions) {
    brush.fillStyle = palette.ink;
    fillDisc(brush, x, y, RADIUS);
    brush.fillStyle = palette.paper;
    fillDisc(brush, x, y, RADIUS - 1.8);
    const mark = { text: '?', x, y: y + 0.5, align: 'center' } as const;
    drawLabel(brush, mark, { face: 'words', color: palette.ink });
  }
  const label = { text: caption, x: right - 12, y: bottom - 16, align: 'right' } as const;
  if (caption !== '') drawLabel(brush, label, { face: 'words', color: palette.soft });
}
