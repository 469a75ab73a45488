/** State column of a live run's image. It paints the layout that the screen renders as HTML. */
import { getWindow } from '../../../model/axis/window.ts';
import { drawLabel, fillBox, strokeBox, type Brush } from '../../../model/canvas/brush.ts';
import { boxAround, type Box, type Label } from '../../../model/canvas/geometry.ts';
import { termColors, type Palette } from '../../../model/canvas/palette.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { placeStateRows } from '../../../model/run/row-places.ts';
import type { Size } from '../../../ui/page/use-size.ts';
import { layOutState, type PlacedRow, type StateLayout } from '../../live/state/layout.ts';
import { measureHeight, placeItems } from '../../live/state/lessons/fit.ts';
import { layOutLesson } from '../../live/state/lessons/layout.ts';
import type { StateCell } from '../../live/state/sheet.ts';
import { paintPartition } from '../../topology/scene/paint.ts';
import type { ImageExtras } from './image-extras.ts';
import { fitText } from './image-text.ts';

type Sheet = StateLayout & Size;

const EDGE = 12;
const GAP = 4;
const LINE = 18;
const CELL_HEIGHTS = { logs: 46, values: 36, jobs: 36, fields: 36 };

/** Returns null if no node has a state. */
export function layOutLiveState(run: OpenRecording, size: Size): ImageExtras | null {
  const layOut = getWindow(run.trace)?.isLesson ? layOutLesson : layOutState;
  const sheet = {
    ...layOut(run, placeStateRows(run, size.height), { ...size, hasNames: true }),
    ...size,
  };
  const { title, heads = [], rows, dividers, width, height } = sheet;
  const [first] = rows;
  if (!first) return null;
  return {
    height,
    paint(brush, palette) {
      const style = { face: 'words', color: palette.soft } as const;
      drawLabel(brush, { text: title, x: EDGE, y: LINE, align: 'left' }, style);
      heads.forEach((text, place) => {
        const { left, right, top } = getCellBox(sheet, first, place);
        drawLabel(
          brush,
          { text, x: (left + right) / 2, y: top - LINE / 2, align: 'center' },
          style,
        );
      });
      for (const y of dividers)
        paintPartition(brush, { from: { x: 0, y }, to: { x: width, y }, blocks: null }, palette);
      for (const row of rows) paintRow(brush, sheet, row, palette);
    },
  };
}

/** A row's cells are at its centre, unless its heading or its note needs their room. */
function getCellBox(sheet: Sheet, { y, cells, heading, note }: PlacedRow, place: number): Box {
  const { shape, width, nameWidth, columns, pitch } = sheet;
  if (shape === 'items') {
    const boxes = placeItems(cells, sheet.rowWidth);
    const { left, right, top, bottom } = boxes[place]!;
    const x = EDGE + nameWidth + (left + right) / 2;
    return boxAround(
      { x, y: y + (top + bottom - measureHeight(boxes)) / 2 },
      right - left,
      bottom - top - 2,
    );
  }
  const above = heading ? LINE : 0;
  const below = note ? LINE : 0;
  const lines = Math.ceil(cells.length / columns);
  const down = Math.min(CELL_HEIGHTS[shape] + GAP, Math.max(LINE, (pitch - above - below) / lines));
  // A single value may be a whole entry.
  const across =
    (width - 2 * EDGE - nameWidth) / (shape === 'values' && cells.length === 1 ? 2 : columns);
  const top = Math.min(y - (lines * down) / 2, y + pitch / 2 - below - lines * down);
  const centre = {
    x: EDGE + nameWidth + ((place % columns) + 0.5) * across - GAP / 2,
    y: Math.max(top, y - pitch / 2 + above) + (Math.floor(place / columns) + 0.5) * down,
  };
  return boxAround(centre, across - GAP, down - GAP);
}

function paintRow(brush: Brush, sheet: Sheet, row: PlacedRow, palette: Palette): void {
  const { name, isDown, y, heading, cells, note, isAlarming } = row;
  const { ink, soft, bad } = palette;
  const boxes = cells.map((_, place) => getCellBox(sheet, row, place));
  const x = EDGE + sheet.nameWidth;
  const toLabel = (text: string | undefined, middle: number): Label | null =>
    text ? { text: fitText(text, 'value', sheet.width - x), x, y: middle, align: 'left' } : null;
  const title = {
    text: fitText(name, 'value', sheet.nameWidth),
    x: EDGE,
    y,
    align: 'left',
  } as const;
  drawLabel(brush, title, { face: 'value', color: isDown ? bad : ink });
  const top = boxes[0]?.top ?? y;
  const bottom = boxes.at(-1)?.bottom ?? y;
  drawLabel(brush, toLabel(heading, top - LINE / 2), { face: 'value', color: ink });
  drawLabel(brush, toLabel(note, bottom + LINE / 2 + 2), {
    face: 'words',
    color: isAlarming ? bad : soft,
  });
  const corner = sheet.shape === 'jobs' ? LINE : 5;
  cells.forEach((cell, place) => paintCell(brush, cell, { ...boxes[place]!, corner }, palette));
}

function paintCell(
  brush: Brush,
  cell: StateCell,
  box: Box & { readonly corner: number },
  palette: Palette,
): void {
  const { text, detail, brief = text, isDashed } = cell;
  if (text === '') return;
  const { left, right, top, bottom } = box;
  const corner = Math.min(box.corner, (bottom - top) / 2);
  const [fill, edge, color = edge] = chooseColors(cell, palette);
  if (!isDashed) fillBox(brush, box, fill, corner);
  strokeBox(
    brush,
    box,
    isDashed ? { color, width: 2, dash: [5, 3] } : { color: edge, width: 1 },
    corner,
  );
  const lines = detail && bottom - top >= 2 * LINE ? [text, detail] : brief.split('\n');
  lines.forEach((line, index) => {
    const face = index === 0 ? 'value' : 'words';
    const at = {
      x: (left + right) / 2,
      y: (top + bottom + (2 * index + 1 - lines.length) * LINE) / 2,
    };
    drawLabel(
      brush,
      { ...at, text: fitText(line, face, right - left), align: 'center' },
      { face, color },
    );
  });
}

function chooseColors(
  { color }: StateCell,
  palette: Palette,
): [fill: string, edge: string, text?: string] {
  const { raised, paper, soft, ink } = palette;
  if (color === undefined) return [raised, palette.edge, ink];
  if (color === 'bare') return [paper, paper, soft];
  if (color === 'done') return [soft, soft, paper];
  if (color === 'bad') return [raised, palette.bad];
  if (typeof color === 'string') return [palette[`${color}Soft`], palette[color]];
  const { tint, edge } = termColors(color, palette);
  return [tint, edge];
}
