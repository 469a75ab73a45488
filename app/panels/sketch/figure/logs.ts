/** The figure of sketched logs, after Figure 7 of the Raft paper. */
import { getItem } from '../../../../sim-core/base/checked.ts';
import { countShared, HOLE, type Logs } from '../../../../sim-core/sketches/notation/logs.ts';
import { findServerCell } from '../../../../sim-core/sketches/logs/solve.ts';
import { fillBox, strokeBox, type Brush } from '../../../model/canvas/brush.ts';
import { boxAround, type Box } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { GRID } from '../../../timeline/insets/inset.ts';
import { getCellCentre, paintLogTable } from '../../../timeline/insets/paint-log-grids.ts';
import type { LogTable } from '../../../timeline/insets/paint-log-grids.ts';
import { measure, write } from '../../../timeline/insets/text.ts';
import { LONGEST_NOTE, markLogs, type LogMarks } from './logs-marks.ts';
import type { Picture, PictureView } from './picture.ts';

/** In CSS pixels. `foot` holds the word "safe". */
const SIZE = { margin: 10, row: 30, column: 30, gap: 6, name: 22, note: 12, foot: 20 } as const;
/** The opacity of the paper that covers a row which the chosen question is not about. */
const FADE = 0.75;

export function layOutLogs(logs: Logs, view: PictureView): Picture {
  const marks = markLogs(logs, view);
  const table = buildTable(logs, marks);
  const hasVerdicts = view.showsAnswers && logs.asked.some((one) => /votes|safe/.test(one));
  const notes = hasVerdicts ? [LONGEST_NOTE] : marks.notes.map(({ text }) => text);
  const noteWidth = Math.max(...notes.map((text) => measure(text, 'value')));
  const width = Math.ceil(getNoteX(table) + noteWidth + SIZE.margin);
  const rows = logs.servers.map((_, server) => {
    const { y } = getCellCentre(table, server, 0);
    const box = boxAround({ x: width / 2, y }, width - SIZE.margin, SIZE.row);
    return { box, cell: findServerCell(logs, server), text: describeRow(logs, marks, server) };
  });
  const safe =
    marks.safe.length > 0 && `Safe up to index ${logs.firstIndex + marks.safe.length - 1}.`;
  return {
    width,
    height: GRID.head + rows.length * SIZE.row + SIZE.foot + SIZE.margin,
    title: ['Raft logs.', ...rows.map(({ text }) => text), safe].filter(Boolean).join(' '),
    regions: rows.flatMap(({ cell, ...row }) => (cell === null ? [] : { ...row, cell })),
    draw(brush, palette) {
      paintSafeBand(brush, table, marks.safe.length, palette);
      paintLogTable(brush, table, palette);
      paintMarks(brush, table, marks, palette);
      for (const server of marks.faded) fade(brush, getItem(rows, server).box, palette);
    },
  };
}

function buildTable({ servers, firstIndex, leader }: Logs, { safe }: LogMarks): LogTable {
  const rows = servers.map(({ name, log, commands, isDown }, server) => {
    const safeLength = countShared(log, safe);
    const entries = log.map((term, offset) => {
      if (term === HOLE) return null;
      const label = getItem(commands, offset);
      return { term, label, isCommitted: offset < safeLength, replaced: null };
    });
    return { name, isLeader: server === leader, isDown, compacted: 0, entries };
  });
  const columns = Math.max(1, ...servers.map(({ log }) => log.length));
  const headings = Array.from({ length: columns }, (_, offset) => String(firstIndex + offset));
  const entries = rows.flatMap((row) => row.entries).filter((entry) => entry !== null);
  const texts = [...headings, ...entries.map(({ term, label }) => `${term} ${label}`.trim())];
  const widths = texts.map((text) => Math.ceil(measure(text, 'value')) + 2 * SIZE.gap + 2);
  return {
    origin: { x: SIZE.margin, y: 0 },
    logs: { headings, servers: rows },
    first: 0,
    columns,
    nameWidth: Math.max(...servers.map(({ name }) => measure(name, 'value'))) + SIZE.name,
    columnWidth: Math.max(SIZE.column, ...widths),
    rowHeight: SIZE.row,
    isPlain: true,
  };
}

function describeRow({ servers }: Logs, { notes }: LogMarks, server: number): string {
  const { name, log } = getItem(servers, server);
  const terms = log.map((term) => (term === HOLE ? 'hole' : term)).join(' ') || 'empty';
  const { text } = getItem(notes, server);
  return `${name}: ${terms}${text && ` (${text})`}.`;
}

function getNoteX({ origin, nameWidth, columns, columnWidth }: LogTable): number {
  return origin.x + nameWidth + columns * columnWidth + SIZE.note;
}

/** The band leaves out the places at which a log has no safe entry. */
function paintSafeBand(brush: Brush, table: LogTable, length: number, palette: Palette): void {
  if (length === 0) return;
  const left = table.origin.x + table.nameWidth;
  const right = left + length * table.columnWidth;
  const bottom = GRID.head + table.logs.servers.length * SIZE.row + SIZE.foot + 2;
  fillBox(brush, { left, right, top: SIZE.gap, bottom: GRID.head }, palette.okSoft);
  for (const [row, { entries }] of table.logs.servers.entries()) {
    const end = left + entries.filter((entry) => entry?.isCommitted).length * table.columnWidth;
    const top = GRID.head + row * SIZE.row;
    fillBox(brush, { left, right: end, top, bottom: top + SIZE.row }, palette.okSoft);
  }
  fillBox(brush, { left, right, top: bottom - SIZE.foot - 2, bottom }, palette.okSoft);
  const centre = { x: (left + right) / 2, y: bottom - SIZE.foot / 2 - 1 };
  write(brush, 'safe', { ...centre, align: 'center', font: 'value', color: palette.ok });
}

function paintMarks(brush: Brush, table: LogTable, marks: LogMarks, palette: Palette): void {
  for (const { server, offset, ink } of marks.rings) {
    const box = boxAround(
      getCellCentre(table, server, offset),
      table.columnWidth - 2,
      SIZE.row - 2,
    );
    strokeBox(brush, box, { color: palette[ink], width: 3 }, 4);
  }
  for (const [server, { text, ink }] of marks.notes.entries()) {
    if (text === '') continue;
    const at = { x: getNoteX(table), y: getCellCentre(table, server, 0).y + 0.5 };
    const font = ink === 'soft' ? 'words' : 'value';
    write(brush, text, { ...at, align: 'left', font, color: palette[ink] });
  }
}

function fade(brush: Brush, box: Box, { paper }: Palette): void {
  brush.save();
  brush.globalAlpha = FADE;
  fillBox(brush, box, paper);
  brush.restore();
}
