/**
 * Texts of notes. A text is wrapped into the space between its neighbours. Where a lane has room
 * on both sides, the texts alternate between them, which doubles their width.
 */
import { before } from '../../../model/axis/intervals.ts';
import type { Label } from '../../../model/canvas/geometry.ts';
import {
  countFitting,
  LINE_HEIGHT,
  CHARACTER_WIDTH,
  textWidth,
} from '../../../model/canvas/label-placer.ts';
import { getNotes } from '../../plot/notes.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { Row } from '../../plot/row-layout.ts';
import { shorten } from '../../../model/text/shorten.ts';

interface Anchor {
  readonly x: number;
  readonly events: Uint32Array;
}

/** Distance from the lane's centre to the nearest line of text. */
const OFFSET = { compact: 12, roomy: 16 } as const;
const MAX_LINES = 4;
/** Fraction of the gap between two lanes that each may fill. The rest shows the arrows. */
const SHARE = 0.4;
/** Characters per line. Fewer would say nothing. */
const COLUMNS = { least: 7, wrapped: 24, most: 64 } as const;
/** The time and the level at the start of a log line, which would fill a short label. */
const PREAMBLE = /^(?:\[\d.{7,160}?\]|\d{4}[-/][\d/-]{5}[ T][\d:.,Z]{5,21}|\d{10,19}) +(?:INFO +)?/;
/** Space between two texts. */
const SPACE = 12;

/** Returns the lines of text for each mark of a row. The marks are in order from the left. */
export function placeNoteTexts(drawing: Drawing, row: Row, marks: readonly Anchor[]): Label[][] {
  const { plot, placer, traceIndex, furniture } = drawing;
  if (furniture === 'bare' || row.folded) return [];
  const { trace } = traceIndex;
  const { area } = plot;
  const { above, below } = countLines(drawing, row);
  const stride = below > 0 ? 2 : 1;
  const offset = below > 0 ? OFFSET.roomy : OFFSET.compact;
  const widest = above > 2 ? COLUMNS.wrapped : COLUMNS.most;
  return marks.map(({ x, events }, i) => {
    const [event = 0] = events;
    if (events.length > 1 || x < area.left || x > area.right) return [];
    const left = Math.max(area.left, ((marks[i - stride]?.x ?? -Infinity) + x) / 2) + SPACE / 2;
    const right = Math.min(area.right, ((marks[i + stride]?.x ?? Infinity) + x) / 2) - SPACE / 2;
    if (right - left < COLUMNS.least * CHARACTER_WIDTH) return [];
    // The note's number on its lane chooses the side, so that a pan moves no text.
    const isBelow = before(getNotes(traceIndex)[trace.lane(event)]!, event) % stride === 1;
    const { data, type } = trace.event(event);
    const text = typeof data === 'string' ? data : data === null ? type : JSON.stringify(data);
    const body = text.replace(PREAMBLE, '') || text;
    const fitting = countFitting(body, 'words', right - left);
    const cells = fitting < body.length ? Math.min(widest, fitting * getCellSize(body)) : widest;
    for (let most = isBelow ? below : above; most > 0; most--) {
      const lines = wrap(body, cells, most);
      const width = Math.max(...lines.map((one) => textWidth(one, 'words')));
      const middle = Math.max(left + width / 2, Math.min(x, right - width / 2));
      const top = isBelow ? row.y + offset : row.y - offset - (lines.length - 1) * LINE_HEIGHT;
      const labels = lines.map((one, number): Label => {
        return { text: one, x: middle, y: top + number * LINE_HEIGHT, align: 'center' };
      });
      if (labels.every((label) => placer.fits(label.text, 'words', label)))
        return labels.map((label) => placer.restore(label, 'words'));
    }
    return [];
  });
}

/** Returns the lines that fit on each side. The lane's own bars leave no room below it. */
function countLines({ plot: { rows, area } }: Drawing, { row, y, floor }: Row) {
  const upper = rows[row - 1];
  const lower = rows[row + 1];
  const fit = (space: number): number =>
    Math.min(MAX_LINES, Math.floor((space - OFFSET.roomy + LINE_HEIGHT / 2) / LINE_HEIGHT));
  const above = fit(upper ? (y - upper.floor) * SHARE : y - area.top);
  const below = floor > y ? 0 : fit(lower ? (lower.ceiling - y) * SHARE : area.bottom - y);
  return above > 0 ? { above, below } : { above: 1, below: 0 };
}

/** East Asian characters are twice as wide as others. */
function getCellSize(text: string): number {
  return /[\u2e80-\ud7ff]/.test(text) ? 2 : 1;
}

/** Breaks a text after spaces or punctuation. A text that is too long ends in an ellipsis. */
function wrap(text: string, cells: number, most: number): string[] {
  let rest = shorten(text.trim(), 2 * MAX_LINES * COLUMNS.most).replace(/ +/g, ' ');
  const columns = Math.floor(cells / getCellSize(rest));
  const lines: string[] = [];
  while (rest.length > columns && lines.length + 1 < most) {
    const head = rest.slice(0, columns);
    const boundary = rest[columns] === ' ' ? columns : head.search(/[ (,:;=/][^ (,:;=/]*$/) + 1;
    const length = boundary > columns / 3 ? boundary : columns;
    lines.push(rest.slice(0, length).trimEnd());
    rest = rest.slice(length).trimStart();
  }
  if (rest === '') return lines;
  return [...lines, shorten(rest, columns)];
}
