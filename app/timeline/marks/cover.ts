/**
 * Cover over the unplayed part of a run, from the playhead onwards. When a run stops for a
 * question, in-flight messages lead to a question mark. They are not drawn at their true slope,
 * which would reveal when they arrive.
 *
 *     A  ───●────╲──┃▒▒▒▒▒▒▒▒▒▒
 *                 ╲ ┃· · · (?)▒
 *     B  ───────────┃▒▒▒▒▒▒▒▒▒▒
 */
import { fillBox, fillDisc, strokePath, write, type Brush } from '../../canvas/brush.ts';
import { clipX, line, type Box, type Point, type Polyline } from '../../canvas/geometry.ts';
import type { Palette } from '../../canvas/palette.ts';
import { firstOf, widthOf } from '../../canvas/room.ts';
import type { Sheet } from '../sheet/sheet.ts';
import type { Arrows } from './arrows.ts';

export interface CoverMark {
  readonly box: Box;
  /** Paths of in-flight messages beyond the cover's edge. */
  readonly ways: readonly Polyline[];
  readonly questions: readonly Point[];
  readonly words: string;
}

interface Scene extends Arrows {
  readonly sheet: Sheet;
  readonly ends: number;
}

/** @param asks true if the run stops at a question, false if the rest is being played */
export function coverOn(scene: Scene, at: number, asks: boolean): CoverMark {
  const { sheet, ends } = scene;
  const { plot } = sheet;
  const left = Math.max(plot.left, Math.min(sheet.x(at), plot.right));
  const bottom = sheet.axis ?? plot.bottom;
  const box = { left, right: plot.right, top: 0, bottom };
  if (!asks || at < ends) return { box, ways: [], questions: [], words: '' };
  const ways = scene.arrows
    .filter(({ end, idle, aside, fades }) => {
      return end === 'underway' && !idle && !aside && fades === null;
    })
    .map(({ sent }) => wayAhead(sheet, sent))
    .filter((way) => way !== null);
  const tips = ways.flatMap((way) => way.at(-1) ?? []);
  const questions = tips.filter(({ y }, place) => tips.findIndex((tip) => tip.y === y) === place);
  const room = plot.right - left;
  const middle = { x: aheadOf(sheet, left), y: (plot.top + plot.bottom) / 2 };
  return {
    box,
    ways: ways.map((way) => clipX(way, left, plot.right)),
    questions: questions.length > 0 ? questions : [middle],
    words: firstOf(WORDS, (words) => (widthOf(words, 'words') + 24 < room ? words : null)) ?? '',
  };
}

const WORDS = ['Pick an answer to see what happens.', 'Not played yet.'];

/** Distance from the cover's edge to the question mark, if there is enough space. */
const AHEAD = 96;

function aheadOf({ plot }: Sheet, x: number): number {
  return Math.min(x + AHEAD, (x + plot.right) / 2);
}

/**
 * Returns the path of an in-flight message from its sender to the question mark on the receiver's
 * lane. Returns null if either lane is hidden.
 */
export function wayAhead(sheet: Sheet, sent: number): Polyline | null {
  const [from, to] = [sheet.rowOf(sent), sheet.peerRowOf(sent)];
  if (!from || !to) return null;
  return line(sheet.xOf(sent), from.y, aheadOf(sheet, sheet.stop ?? sheet.plot.right), to.y);
}

const RADIUS = 15;

export function paintCover(brush: Brush, mark: CoverMark, palette: Palette): void {
  const { box, ways, questions, words } = mark;
  const { left, right, top, bottom } = box;
  fillBox(brush, box, palette.paper);
  brush.globalAlpha = 0.55;
  fillBox(brush, box, palette.lane);
  brush.globalAlpha = 1;
  strokePath(brush, line(left, top, left, bottom), { color: palette.ink, width: 2 });
  for (const way of ways)
    strokePath(brush, way, { color: palette.message, width: 2, dash: [2, 5] });
  for (const { x, y } of questions) {
    brush.fillStyle = palette.ink;
    fillDisc(brush, x, y, RADIUS);
    brush.fillStyle = palette.paper;
    fillDisc(brush, x, y, RADIUS - 1.8);
    const mark = { text: '?', x, y: y + 0.5, align: 'center', turn: 0 } as const;
    write(brush, mark, { face: 'words', color: palette.ink });
  }
  const told = { text: words, x: right - 12, y: bottom - 16, align: 'right', turn: 0 } as const;
  if (words !== '') write(brush, told, { face: 'words', color: palette.soft });
}
