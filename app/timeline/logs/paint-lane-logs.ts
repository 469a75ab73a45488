/** The logs beside the lanes, painted for an exported image. The page draws them as elements. */
import { fillBox, strokePath, type Brush } from '../../model/canvas/brush.ts';
import { line, type Box } from '../../model/canvas/geometry.ts';
import type { Palette } from '../../model/canvas/palette.ts';
import { snapshotName } from '../../model/trace-index/logs/snapshots.ts';
import { measure, write } from '../insets/text.ts';
import type { Row } from '../plot/row-layout.ts';
import { GAP, LEFT_MARGIN, placeLaneLogs, type LaneLogs } from './lane-logs.ts';
import { ENTRY_RADIUS, paintEntry } from '../insets/paint-entry.ts';

/** Paints from x = 0. */
export function paintLaneLogs(
  brush: Brush,
  { columns, logs }: LaneLogs,
  rows: readonly Row[],
  palette: Palette,
): void {
  const { placed, top, entryHeight } = placeLaneLogs(logs, rows);
  if (placed.length === 0) return;
  const getLeft = (column: number): number => {
    return columns.slice(0, column).reduce((x, { width }) => x + width + GAP, LEFT_MARGIN);
  };
  const getBox = (from: number, until: number, y: number): Box => {
    const half = entryHeight / 2;
    return { left: getLeft(from), right: getLeft(until) - GAP, top: y - half, bottom: y + half };
  };
  const soft = { align: 'center', font: 'words', color: palette.soft } as const;
  columns.forEach(({ label, width }, column) => {
    write(brush, label, { ...soft, x: getLeft(column) + width / 2, y: top - 22 });
  });
  for (const { log, y } of placed) {
    if (log.ending) write(brush, log.ending, { ...soft, align: 'left', x: LEFT_MARGIN, y });
    if (log.snapshot) {
      const { columns: covered, last, width } = log.snapshot;
      fillBox(brush, getBox(0, covered, y), palette.lane, ENTRY_RADIUS);
      write(brush, `#${snapshotName(last)}`, { ...soft, x: LEFT_MARGIN + width / 2, y });
    }
    log.cells.forEach((cell, column) => {
      const box = getBox(column, column + 1, y);
      if (cell) paintEntry(brush, box, { ...cell, isCommitted: cell.committed }, palette);
    });
    let x = getLeft(columns.length) + GAP;
    for (const { label } of log.lost) {
      const width = measure(label, 'value');
      write(brush, label, { x, y, align: 'left', font: 'value', color: palette.bad });
      strokePath(brush, line(x, y + 5, x + width, y - 5), { color: palette.bad, width: 1.5 });
      x += width + 2 * GAP;
    }
  }
}
