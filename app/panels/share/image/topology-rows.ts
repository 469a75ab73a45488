/** Stored state of a live run's image, as plain rows: the keys, the watchers or the fields. */
import { getWindow } from '../../../model/axis/window.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { formatData, getFormatter } from '../../../model/text/format-data.ts';
import { countLogs } from '../../../model/trace-index/logs/log-parts.ts';
import { findStoredData } from '../../../session/tabs.ts';
import { measure, write } from '../../../timeline/insets/text.ts';
import { computeTree } from '../../systems/kvs/tree.ts';
import { computeWatchers } from '../../systems/kvs/watchers.ts';
import { computeStoreStep, type StoreStep } from '../../systems/shared/store-step.ts';
import { computeEntries } from '../../systems/store/entries.ts';
import { computeStoredRows, listShownRows, type StoredRow } from '../../systems/stored-rows.ts';
import type { ImageExtras } from './image-extras.ts';
import { fitText, shorten, wrapText } from './image-text.ts';

/** The first row has the headings. */
type Table = readonly (readonly string[])[];

const EDGE = 16;
const ROW = 20;
const MAX_ROWS = 20;
/** The most characters of a cell that is not the last in its row. */
const MAX_CELL = 22;
/** The last cell wraps. */
const MAX_LINES = 4;

/** Returns one part for each table. */
export function layOutRows(run: OpenRecording, event: number, room: number): ImageExtras[] {
  const tables = getWindow(run.trace) ? listTables(run, event) : [];
  return tables.filter(({ length }) => length > 1).map((table) => layOutTable(table, room));
}

function listTables(run: OpenRecording, event: number): Table[] {
  const { trace } = run;
  const table = findStoredData(trace);
  const format = getFormatter(trace);
  const toTable = (rows: readonly StoredRow[]): Table => [
    ['Node', 'Name', 'Value'],
    ...rows.map(({ node, name, value }) => [node, name, format(value)]),
  ];
  if (!table) return countLogs(trace) > 0 ? [] : [toTable(listShownRows(run))];
  if (!('part' in table)) return [];
  const step = computeStoreStep(run, event, table.part);
  if (table.shape === 'tree') return listTreeTables(run, step);
  if (table.shape === 'rows')
    return [toTable(computeStoredRows(step, table.field, trace.data.guide?.words))];
  if (table.shape !== 'entries') return [];
  const rows = computeEntries(trace, step).map(({ alias, node, content, version }) => {
    const value = content === null ? 'removed' : formatData(content);
    return [alias, `${version}`, node === '' ? 'lost' : value];
  });
  return [[['Entry', 'Version', 'Value'], ...rows]];
}

function listTreeTables({ trace }: OpenRecording, { stores: [root], last }: StoreStep): Table[] {
  const keys = (root ? computeTree(trace, root, last) : []).flatMap(({ key, value }) =>
    value ? [[key, value.map((piece) => piece.trim()).join(' · ')]] : [],
  );
  const watchers = computeWatchers(trace, last).map(({ name, key, marks }) => {
    const values = marks.map(({ value, outcome }) => {
      const text = formatData(value).trim();
      return outcome.startsWith('told') ? text : `${text} (not notified)`;
    });
    return [name, key, values.join(' · ')];
  });
  return [
    [[`Key on ${root?.now.name}`, 'Value'], ...keys],
    [['Watcher', 'Key', 'Values'], ...watchers],
  ];
}

function layOutTable(table: Table, room: number): ImageExtras {
  const more = table.length - 1 - MAX_ROWS;
  const rows = more > 0 ? [...table.slice(0, MAX_ROWS + 1), [`${more} more`]] : table;
  const last = table[0]!.length - 1;
  const lefts = [EDGE];
  for (let column = 0; column < last; column++) {
    const widths = rows.map((row) => measure(shorten(row[column] ?? '', MAX_CELL), 'words'));
    lefts.push(lefts[column]! + Math.max(...widths) + 24);
  }
  const rest = room - EDGE - lefts[last]!;
  const lines = rows.flatMap((row) =>
    wrapCell(row[last] ?? '', rest).map((text, line) => [
      ...row.slice(0, last).map((cell) => (line === 0 ? shorten(cell, MAX_CELL) : '')),
      text,
    ]),
  );
  return {
    height: (lines.length + 1) * ROW,
    paint(brush, { ink, soft }) {
      lines.forEach((cells, line) => {
        const [y, color] = [(line + 1) * ROW, line === 0 ? soft : ink];
        cells.forEach((text, column) => {
          write(brush, text, { x: lefts[column]!, y, align: 'left', font: 'words', color });
        });
      });
    },
  };
}

function wrapCell(text: string, width: number): string[] {
  const lines = wrapText(text, 'note', width);
  const rest = lines.splice(MAX_LINES - 1).join(' ');
  return (rest === '' ? lines : [...lines, rest]).map((line) => fitText(line, 'words', width));
}
