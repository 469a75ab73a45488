/**
 * Notes of a recording: log entries, span events and a nemesis's actions. Each is a mark on its
 * lane, with its text where there is room. Notes that are too close are folded into one mark with
 * their number. Folding uses binary searches, so its cost does not depend on the log's length.
 */
import { before } from '../../../model/axis/intervals.ts';
import {
  drawLabel,
  fillBox,
  fillDisc,
  strokePath,
  type Brush,
} from '../../../model/canvas/brush.ts';
import { OPACITY, type Emphasis } from '../../../model/canvas/emphasis.ts';
import {
  boxAround,
  line,
  type Box,
  type Label,
  type Point,
} from '../../../model/canvas/geometry.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { getNotes } from '../../plot/notes.ts';
import { getEmphasis, type Drawing } from '../../plot/drawing.ts';
import { boxPath, discPath, type LegendEntry } from '../../plot/legend-entry.ts';
import { nearest } from '../../plot/nearest.ts';
import type { Row } from '../../plot/row-layout.ts';
import { placeNoteTexts } from './note-texts.ts';

export interface NoteMark extends Point, Box {
  /** The notes at this mark, in order. */
  readonly events: Uint32Array;
  readonly weight: Emphasis;
  /** The text of a single note, line by line. */
  readonly lines: readonly Label[];
}

interface NoteLayer {
  readonly logNotes: readonly NoteMark[];
}

export const logNotes = {
  layOut(drawing: Drawing): readonly NoteMark[] {
    const notes = getNotes(drawing.traceIndex);
    if (notes.every(({ length }) => length === 0)) return [];
    const edges = findCellEdges(drawing);
    const rows = drawing.plot.rows.filter(({ first, isOffscreen }) => first && !isOffscreen);
    const marks = rows.map((row) => {
      const visible = row.members.map((lane) => {
        const all = notes[lane] ?? new Uint32Array();
        return all.subarray(before(all, edges[0]!), before(all, edges.at(-1)!));
      });
      return foldNotes(drawing, row, mergeRanges(visible), edges);
    });
    for (const mark of marks.flat()) drawing.placer.block(mark);
    return rows.flatMap((row, i) => {
      const texts = placeNoteTexts(drawing, row, marks[i]!);
      return marks[i]!.map((mark, number) => ({ ...mark, lines: texts[number] ?? [] }));
    });
  },

  paint(brush: Brush, { logNotes }: NoteLayer, palette: Palette): void {
    for (const mark of logNotes) {
      brush.globalAlpha = OPACITY[mark.weight];
      if (mark.events.length > 1) paintFold(brush, mark, palette);
      else paintNote(brush, mark, palette);
    }
    brush.globalAlpha = 1;
  },

  /** Returns the first note at the point, or the next one if one of them is already selected. */
  eventAt({ logNotes }: NoteLayer, { x, y }: Point, selection: number | null): number | null {
    const getDistance = (mark: NoteMark): number =>
      Math.hypot(Math.max(0, mark.left + RADIUS - x, x - mark.right + RADIUS), mark.y - y);
    const events = nearest(logNotes, getDistance, HIT_RADIUS)?.events;
    if (!events) return null;
    return events[(events.indexOf(selection ?? -1) + 1) % events.length] ?? null;
  },

  legend: [
    {
      kind: 'logged',
      label: 'log entry',
      swatch: [{ path: discPath(13, 3), color: 'ink', fill: 'ink' }],
      isPresent: ({ logNotes }) => logNotes.some(({ events }) => events.length === 1),
      findEvents: (index) => getNotes(index).flatMap((events) => [...events]),
    },
    {
      kind: 'foldedNotes',
      label: 'number of entries',
      swatch: [{ path: boxPath(3, 1, [20, 12], 5), color: 'soft', fill: 'soft' }],
      isPresent: ({ logNotes }) => logNotes.some(({ events }) => events.length > 1),
    },
  ] satisfies readonly LegendEntry<NoteLayer>[],
};

const RADIUS = 3.5;
const HIT_RADIUS = 9;
/** The notes within a crowded cell of this width are folded without looking at each one. */
const CELL = 16;
const FOLD_HEIGHT = 16;

/** Returns the first event of each cell. The cells are fixed in time, so a pan refolds nothing. */
function findCellEdges({ plot: { area, view, timeScale } }: Drawing): number[] {
  const from = timeScale.toAxis(view.from);
  const until = timeScale.toAxis(view.until);
  const cells = (area.right - area.left) / CELL;
  const width = (until - from) / cells;
  const first = Math.floor(from / width);
  return Array.from({ length: Math.ceil(cells) + 2 }, (_, cell) =>
    timeScale.firstEvent((first + cell) * width),
  );
}

function mergeRanges(ranges: readonly Uint32Array[]): Uint32Array {
  if (ranges.length === 1) return ranges[0]!;
  return Uint32Array.from(ranges.flatMap((range) => [...range])).sort();
}

/** Folds each crowded cell, and then each mark that touches the one before it. */
function foldNotes(
  drawing: Drawing,
  { y }: Row,
  events: Uint32Array,
  edges: readonly number[],
): NoteMark[] {
  const { xOf } = drawing.plot;
  const marks: NoteMark[] = [];
  const add = (start: number, end: number): void => {
    let mark = createMark(drawing, y, events.subarray(start, end));
    for (let last = marks.at(-1); last && isTouching(last, mark); last = marks.at(-1)) {
      marks.pop();
      mark = createMark(
        drawing,
        y,
        events.subarray(end - mark.events.length - last.events.length, end),
      );
    }
    marks.push(mark);
  };
  for (let cell = 1; cell < edges.length; cell++) {
    const start = before(events, edges[cell - 1]!);
    const end = before(events, edges[cell]!);
    const isCrowded =
      end - start > 1 &&
      xOf(events[end - 1]!) - xOf(events[start]!) < 2 * RADIUS * (end - start - 1);
    if (isCrowded) add(start, end);
    else for (let note = start; note < end; note++) add(note, note + 1);
  }
  return marks;
}

function isTouching(left: Box, right: Box): boolean {
  return left.right > right.left;
}

function createMark(drawing: Drawing, y: number, events: Uint32Array): NoteMark {
  const ends = [events[0]!, events.at(-1)!];
  const [from = 0, until = 0] = ends.map(drawing.plot.xOf);
  const x = (from + until) / 2;
  const isFold = events.length > 1;
  const count = isFold ? textWidth(String(events.length), 'words') / 2 : 0;
  const size = [
    2 * (Math.max(x - from, count) + RADIUS),
    isFold ? FOLD_HEIGHT : 2 * RADIUS,
  ] as const;
  // A fold is dimmed only if both of its ends are.
  const weight = ends.map((one) => getEmphasis(drawing, one)).find((one) => one !== 'dim') ?? 'dim';
  return { x, y, ...boxAround({ x, y }, ...size), events, weight, lines: [] };
}

function paintNote(brush: Brush, { x, y, lines }: NoteMark, palette: Palette): void {
  const [first] = lines;
  if (first) {
    const stem = line(x, y, x, y + (first.y < y ? -8 : 8));
    strokePath(brush, stem, { color: palette.soft, width: 1 });
  }
  brush.fillStyle = palette.ink;
  fillDisc(brush, x, y, RADIUS);
  const style = { face: 'words', color: palette.ink, halo: palette.paper } as const;
  for (const label of lines) drawLabel(brush, label, style);
}

function paintFold(brush: Brush, mark: NoteMark, palette: Palette): void {
  const { x, y, events } = mark;
  fillBox(brush, mark, palette.soft, 5);
  const label = { text: String(events.length), x, y: y + 0.5, align: 'center' } as const;
  drawLabel(brush, label, { face: 'words', color: palette.paper });
}
