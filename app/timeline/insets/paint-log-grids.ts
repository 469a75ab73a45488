/** Painter of the log grids and their key. */
import { fillBox, strokeBox, strokePath, type Brush } from '../../model/canvas/brush.ts';
import { boxAround, line, type Box, type Point } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import type { Step } from '../../model/figure/steps.ts';
import type { ServerLog, StepLogs } from '../../model/trace-index/logs/step-logs.ts';
import { steps } from '../marks/steps.ts';
import { ENTRY_RADIUS, paintEntry } from './paint-entry.ts';
import { GRID } from './inset.ts';
import { measure, write, writeLines } from './text.ts';

/** A row for each server and a column for each index, below a line of headings. */
export interface LogTable {
  /** Top left corner. */
  readonly origin: Point;
  readonly logs: Pick<StepLogs, 'headings' | 'servers'>;
  /** The first column that is drawn, and the number of columns drawn. */
  readonly first: number;
  readonly columns: number;
  readonly nameWidth: number;
  readonly columnWidth: number;
  readonly rowHeight: number;
  /** See `EntryLook`. */
  readonly isPlain: boolean;
}

export interface LogGrid extends LogTable {
  /** Null for the logs of another run. */
  readonly step: Step | null;
  /** Lines. */
  readonly caption: readonly string[];
}

export function paintGrid(brush: Brush, grid: LogGrid, palette: Palette): void {
  const { origin, logs, step } = grid;
  const disc = { x: origin.x + 11, y: origin.y + GRID.head - 12 };
  if (step) steps.paint(brush, { steps: [{ ...disc, anchor: disc, step }] }, palette);
  else write(brush, 'or', { ...disc, align: 'center', font: 'value', color: palette.ink });
  paintLogTable(brush, grid, palette);
  const below = { x: origin.x, y: getCellCentre(grid, logs.servers.length, 0).y + 3 };
  writeLines(brush, grid.caption, { ...below, align: 'left', font: 'words', color: palette.ink });
}

export function paintLogTable(brush: Brush, table: LogTable, palette: Palette): void {
  const { origin, logs, first, columns } = table;
  const y = origin.y + GRID.head - 8;
  const style = { y, align: 'center', font: 'words', color: palette.soft } as const;
  logs.headings.slice(first, first + columns).forEach((heading, column) => {
    const isCut = column === columns - 1 && first + columns < logs.headings.length;
    write(brush, isCut ? `${heading}…` : heading, { ...style, x: getColumnCentre(table, column) });
  });
  logs.servers.forEach((server, row) => {
    paintRow(brush, table, { server, y: getCellCentre(table, row, 0).y }, palette);
  });
}

export function getCellCentre(table: LogTable, row: number, column: number): Point {
  const y = table.origin.y + GRID.head + (row + 0.5) * table.rowHeight;
  return { x: getColumnCentre(table, column), y };
}

interface KeyItem {
  readonly text: string;
  paint?(brush: Brush, box: Box, palette: Palette): void;
}

const SAMPLE = { term: 1, label: '', isCommitted: false } as const;

const KEY: readonly KeyItem[] = [
  { text: '#1 log index' },
  {
    text: 'entry of term 1',
    paint: (brush, box, palette) => paintEntry(brush, box, SAMPLE, palette),
  },
  {
    text: 'committed',
    paint: (brush, box, palette) =>
      paintEntry(brush, box, { ...SAMPLE, isCommitted: true }, palette),
  },
  { text: 'leader', paint: paintLeader },
  {
    text: 'crashed',
    paint: (brush, { right, top, bottom }, palette) => {
      paintCrash(brush, { x: right - 4, y: (top + bottom) / 2 }, palette);
    },
  },
];

const SWATCH = { width: 20, height: 12 } as const;

/** Paints the key from its left end, and wraps it at `right`. */
export function paintKey(brush: Brush, start: Point, right: number, palette: Palette): void {
  let { x, y } = start;
  for (const item of KEY) {
    const indent = item.paint ? SWATCH.width + 6 : 0;
    const width = indent + measure(item.text, 'words');
    if (x + width > right) {
      x = start.x;
      y = y + GRID.key;
    }
    item.paint?.(
      brush,
      boxAround({ x: x + SWATCH.width / 2, y }, SWATCH.width, SWATCH.height),
      palette,
    );
    write(brush, item.text, {
      x: x + indent,
      y,
      align: 'left',
      font: 'words',
      color: palette.soft,
    });
    x += width + 18;
  }
}

interface GridRow {
  readonly server: ServerLog;
  readonly y: number;
}

function paintRow(brush: Brush, grid: LogTable, { server, y }: GridRow, palette: Palette): void {
  const { origin, first, columns, nameWidth, columnWidth, rowHeight, isPlain } = grid;
  if (server.isLeader) {
    const right = origin.x + nameWidth + columns * columnWidth + 1;
    const top = y - rowHeight / 2;
    const bottom = y + rowHeight / 2;
    paintLeader(brush, { left: origin.x, right, top, bottom }, palette);
  }
  const color = server.isDown ? palette.soft : palette.ink;
  write(brush, server.name, { x: origin.x + 4, y: y + 0.5, align: 'left', font: 'value', color });
  if (server.isDown) paintCrash(brush, { x: origin.x + nameWidth - 6, y }, palette);
  const getCell = (column: number): Box => {
    return boxAround({ x: getColumnCentre(grid, column), y }, columnWidth - 4, rowHeight - 4);
  };
  const entries = server.entries.slice(first, first + columns);
  entries.forEach((entry, column) => {
    if (entry) return paintEntry(brush, getCell(column), { ...entry, isPlain }, palette);
    if (first + column >= server.compacted) return;
    fillBox(brush, getCell(column), palette.lane, ENTRY_RADIUS);
    const x = getColumnCentre(grid, column);
    write(brush, 'snap', { x, y, align: 'center', font: 'words', color: palette.soft });
  });
  const overwritten = entries.findIndex((entry) => entry?.replaced);
  const loss = entries[overwritten]?.replaced;
  if (!loss) return;
  const lossColor = loss.committed ? palette.bad : palette.soft;
  // A solid outline means committed, so a harmless overwrite gets no outline.
  if (loss.committed)
    strokeBox(brush, getCell(overwritten), { color: lossColor, width: 2.5 }, ENTRY_RADIUS);
  const free = entries.findLastIndex(Boolean) + 1;
  const room = (columns - free) * columnWidth;
  const was = `was t${loss.term}`;
  const full = `#${loss.index} ${was}`;
  // Directly beside its entry, the note is clear without the index.
  const note = measure(full, 'words') > room && overwritten === free - 1 ? was : full;
  // A note that cannot be shortened may extend into the gap between grids.
  if (measure(note, 'words') > room + 12) return;
  const after = { x: getCell(free).left, y: y + 0.5, align: 'left' } as const;
  write(brush, note, { ...after, font: 'words', color: lossColor });
}

function getColumnCentre({ origin, nameWidth, columnWidth }: LogTable, column: number): number {
  return origin.x + nameWidth + (column + 0.5) * columnWidth;
}

function paintLeader(brush: Brush, box: Box, { ink, lane }: Palette): void {
  fillBox(brush, box, lane, 4);
  strokeBox(brush, box, { color: ink, width: 1.2 }, 4);
}

function paintCrash(brush: Brush, { x, y }: Point, { bad }: Palette): void {
  const pen = { color: bad, width: 1.8 };
  strokePath(brush, line(x - 3, y - 3, x + 3, y + 3), pen);
  strokePath(brush, line(x - 3, y + 3, x + 3, y - 3), pen);
}
