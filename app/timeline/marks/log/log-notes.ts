/**
 * Notes of a recording: log entries, span events and a nemesis's actions. Each is a mark on its
 * lane, with its text where there is room. Notes that are too close are folded into one mark with
 * their number. Folding uses binary searches, so its cost does not depend on the log's length.
 */
import { before } from '../../../axis/intervals.ts';
import { drawLabel, fillBox, fillDisc, strokePath, type Brush } from '../../../canvas/brush.ts';
import { OPACITY, type Emphasis } from '../../../canvas/emphasis.ts';
import { line, type Box, type Label, type Point } from '../../../canvas/geometry.ts';
import { textWidth } from '../../../canvas/label-placer.ts';
import type { Palette } from '../../../canvas/palette.ts';
import { getNotes } from '../../../trace-index/notes.ts';
import { getEmphasis, type Drawing } from '../../plot/drawing.ts';
import { boxPath, discPath, type LegendEntry } from '../../plot/legend-entry.ts';
import { nearest } from '../../plot/nearest.ts';
import type { Row } from '../../plot/plot.ts';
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
    const notes = getNotes(drawing.traceIndex.trace);
    if (notes.every(({ length }) => length === 0)) return [];
    const edges = findCellEdges(drawing);
    const rows = drawing.plot.rows.filter(({ first, isOffscreen }) => first && !isOffscreen);
    const marks = rows.map((row) => {
      const lanes = row.members.map((lane) => notes[lane] ?? new Uint32Array());
      return edges.slice(1).flatMap((end, cell) => {
        const ranges = lanes.map((all) =>
          all.subarray(before(all, edges[cell]!), before(all, end)),
        );
        return layOutCell(drawing, row, mergeRanges(ranges));
      });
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
      findEvents: ({ trace }) => getNotes(trace).flatMap((events) => [...events]),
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
/** The notes within a cell of this width are folded together. It holds a number of four digits. */
const CELL = 36;
/** Notes that are closer than this are folded. */
const MIN_DISTANCE = 7;
const FOLD_HEIGHT = 13;

/** Returns the first event of each cell. The cells are fixed in time, so a pan refolds nothing. */
function findCellEdges({ plot: { area, view, timeScale } }: Drawing): number[] {
  const [from, until] = [timeScale.toAxis(view.from), timeScale.toAxis(view.until)];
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

function layOutCell(drawing: Drawing, { y }: Row, events: Uint32Array): NoteMark[] {
  const { xOf } = drawing.plot;
  const createMark = (own: Uint32Array): NoteMark => {
    const [first, last] = [own[0]!, own.at(-1)!];
    const x = (xOf(first) + xOf(last)) / 2;
    const count = textWidth(String(own.length), 'code') / 2 + RADIUS;
    const [across, up] =
      own.length > 1 ? [Math.max(x - xOf(first), count), FOLD_HEIGHT / 2] : [RADIUS, RADIUS];
    // A fold is dimmed only if both of its ends are.
    const weights = [getEmphasis(drawing, first), getEmphasis(drawing, last)];
    const weight = weights.find((one) => one !== 'dim') ?? 'dim';
    const box = { left: x - across, right: x + across, top: y - up, bottom: y + up };
    return { x, y, ...box, events: own, weight, lines: [] };
  };
  const isApart = (event: number, i: number): boolean =>
    i === 0 || xOf(event) - xOf(events[i - 1]!) >= MIN_DISTANCE;
  if (!events.every(isApart)) return [createMark(events)];
  return Array.from(events, (_, i) => createMark(events.subarray(i, i + 1)));
}

function paintNote(brush: Brush, { x, y, lines }: NoteMark, palette: Palette): void {
  const [first] = lines;
  if (first) {
    const stem = line(x, y, x, y + (first.y < y ? -8 : 8));
    strokePath(brush, stem, { color: palette.soft, width: 1 });
  }
  brush.fillStyle = palette.ink;
  fillDisc(brush, x, y, RADIUS);
  const style = { face: 'code', color: palette.ink, halo: palette.paper } as const;
  for (const label of lines) drawLabel(brush, label, style);
}

function paintFold(brush: Brush, mark: NoteMark, palette: Palette): void {
  const { x, y, left, right, events } = mark;
  fillBox(brush, { ...mark, left: left - 1, right: right + 1 }, palette.paper, 6);
  fillBox(brush, mark, palette.soft, 5);
  const label = { text: String(events.length), x, y: y + 0.5, align: 'center' } as const;
  drawLabel(brush, label, { face: 'code', color: palette.paper });
}
