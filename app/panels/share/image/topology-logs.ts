/** Log table of the topology's image. It has the columns around the latest change. */
import { fillBox, strokeBox, type Brush } from '../../../model/canvas/brush.ts';
import type { Box } from '../../../model/canvas/geometry.ts';
import { termColors, type Palette } from '../../../model/canvas/palette.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { hasLogs } from '../../../model/trace-index/logs/log-parts.ts';
import { logTableAt, type LogRow } from '../../../model/trace-index/logs/log-table.ts';
import { snapshotName } from '../../../model/trace-index/logs/snapshots.ts';
import { measure, wrap, write, writeLines } from '../../../timeline/insets/text.ts';
import { listSides } from '../../../model/run/sides.ts';
import { markOutsiders } from '../../topology/log-rows.ts';
import { getMoment } from '../../topology/scene/scene.ts';
import type { ImageExtras } from './image-extras.ts';
import { EDGE, fitText, layOutText, shorten } from './image-text.ts';
import { withOffset } from './offset.ts';

const HEAD = { width: 176, height: 52 } as const;
const ROW = 56;
const CELL = { height: 34, min: 38, max: 76 } as const;

/** The visible columns: the first one's position in the table, and their indexes and width. */
interface Columns {
  readonly first: number;
  readonly indexes: readonly number[];
  readonly width: number;
}

/** Returns null if the run has no logs. */
export function layOutLogs(run: OpenRecording, event: number, room: number): ImageExtras | null {
  const { trace } = run;
  if (!hasLogs(trace)) return null;
  const { columns, packed, rows: all, leader, focus } = logTableAt(trace, event);
  const order = [...listSides(trace, getMoment(run, event)).flat(), ...trace.nodes.keys()];
  const rows = markOutsiders(all, run, event).sort(
    (a, b) => order.indexOf(a.lane) - order.indexOf(b.lane),
  );
  const texts = rows.flatMap(({ cells }) => cells.map((cell) => cell?.words ?? ''));
  const widest = Math.max(0, ...texts.map((text) => measure(text, 'words') + 12));
  const width = Math.max(CELL.min, Math.min(CELL.max, widest));
  const count = Math.floor((room - HEAD.width - EDGE) / width);
  const first = Math.max(0, Math.min(columns.length - count, columns.indexOf(focus)));
  const shown = { first, indexes: columns.slice(first, first + count), width };
  const marks = leader === null ? '' : `; as ${leader} sees it: ● matchIndex, ↑\u00a0nextIndex`;
  const bottom = HEAD.height + rows.length * ROW;
  const key = layOutText(`solid: committed; dashed: uncommitted${marks}`, 'note', room);
  return {
    height: bottom + key.height + 8,
    paint(brush, palette) {
      const style = { x: EDGE, align: 'left', font: 'words', color: palette.soft } as const;
      write(brush, 'Logs', { ...style, y: 18, font: 'value', color: palette.ink });
      write(brush, 'Index', { ...style, y: 40 });
      shown.indexes.forEach((index, place) => {
        const spot = { x: HEAD.width + (place + 0.5) * width, y: 40, align: 'center' } as const;
        write(brush, index === packed ? snapshotName(index) : `${index}`, { ...style, ...spot });
      });
      rows.forEach((row, i) =>
        paintRow(brush, { row, top: HEAD.height + i * ROW }, shown, palette),
      );
      withOffset(brush, 0, bottom, () => key.paint(brush, palette));
    },
  };
}

function paintRow(
  brush: Brush,
  { row, top }: { readonly row: LogRow; readonly top: number },
  { first, indexes, width }: Columns,
  palette: Palette,
): void {
  const { name, state, isDown, facts, cells, snapshot, matchIndex, nextIndex } = row;
  const style = { x: EDGE, y: top + 8, align: 'left', font: 'words', color: palette.soft } as const;
  const title = shorten(`${name} ${state}`, 21);
  write(brush, title, { ...style, font: 'value', color: isDown ? palette.faint : palette.ink });
  const text = facts.map(({ words }) => words.replaceAll(' ', '\u00a0')).join(', ');
  const lines = wrap(text, 'words', HEAD.width - EDGE - 6).slice(0, 2);
  writeLines(brush, lines, { ...style, y: top + 23 });
  const getBox = (place: number, span = 1): Box => {
    const left = HEAD.width + place * width;
    return { left: left + 1, right: left + span * width - 2, top, bottom: top + CELL.height };
  };
  const covered = Math.min(indexes.length, (snapshot?.columns ?? 0) - first);
  if (snapshot && covered > 0) {
    const cell = { term: snapshot.term, words: 'snapshot', committed: true };
    paintCell(brush, getBox(0, covered), cell, palette);
  }
  indexes.forEach((index, place) => {
    const cell = cells[first + place];
    const box = getBox(place);
    if (cell && place >= covered) paintCell(brush, box, cell, palette);
    const mark = `${matchIndex === index ? '●' : ''}${nextIndex === index ? '↑' : ''}`;
    if (mark !== '') write(brush, mark, { ...style, x: box.left + 3, y: box.bottom + 9 });
  });
}

interface CellLook {
  readonly term: number | null;
  readonly words: string;
  readonly committed: boolean;
}

/** The term is above the command, as in the Raft paper's figures. */
function paintCell(brush: Brush, box: Box, cell: CellLook, palette: Palette): void {
  const { term, words, committed } = cell;
  const plain = { tint: palette.lane, edge: palette.soft };
  const { tint, edge: color } = term === null ? plain : termColors(term, palette);
  fillBox(brush, box, tint, 3);
  strokeBox(brush, box, { color, width: 1.5, dash: committed ? [] : [4, 3] }, 3);
  const style = { x: (box.left + box.right) / 2, align: 'center', color } as const;
  write(brush, `${term ?? ''}`, { ...style, y: box.top + 10, font: 'value' });
  write(brush, fitText(words, 'words', box.right - box.left - 4), {
    ...style,
    y: box.top + 24,
    font: 'words',
  });
}
