/** The rows of a history in CSV, below its header. A row that may be misread is an error. */
import { hasFullWidth, toHalfWidth, toVisible } from '../../../base/text/characters.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, withLine, type Result } from '../../../base/result.ts';
import type { Gap } from '../checkable.ts';
import { describeCut } from '../entries.ts';
import { REFUSALS } from '../refusals.ts';
import type { TextFile } from '../source.ts';
import { findWidthProblem, narrowCell } from './full-width.ts';
import { findHeader, hasEntryRow, isHeader, nameColumns } from './header.ts';
import { parseRecords } from './records.ts';

export interface Table {
  readonly separator: string;
  /** The header's line, and Jepsen's name of each column. A column without a heading has ''. */
  readonly line: number;
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
  readonly notices: readonly string[];
  readonly gaps: readonly Gap[];
}

export interface Row {
  readonly line: number;
  /** Trimmed. */
  readonly cells: readonly string[];
}

export function readTable({ text: written, isCut = false }: TextFile): Result<Table> {
  const text = toVisible(written);
  const found = findHeader(text);
  if (!found) return err(REFUSALS['no-header']);
  const { index, separator } = found;
  const lines = text.split(/\r\n?|\n/);
  const early = lines.slice(0, index).findIndex((line) => isEntryAbove(line, separator));
  if (early >= 0)
    return err(withLine(early + 1, 'this entry is above the header. Move the header to the top.'));
  const all = splitRows(lines.slice(index, isCut ? -1 : undefined), index + 1, separator);
  if (!all.ok) return all;
  const [header, ...others] = all.value;
  if (!header || header.cells.length === 1) {
    const problem = 'the whole row is in one cell. Split it into columns, and save again.';
    return err(withLine(index + 1, problem));
  }
  const named = nameColumns(header.cells);
  const isWide = hasFullWidth(text) || text.includes('、');
  const narrow = isWide ? others.map((row) => narrowRow(row, named)) : others;
  const filled = narrow.filter(({ cells }) => !isFiller(cells, named));
  const notes = new Set(filled.filter(isNote));
  const rows = filled.filter((row) => !notes.has(row));
  const columns = separator === '\t' && hasLoggedErrors(rows, named) ? [...named, 'error'] : named;
  const misfit =
    (isWide && findWidthProblem(rows, columns)) || findMisfit(rows, columns, separator);
  if (misfit) return misfit;
  const [note] = notes;
  const before = rows.at(-2);
  const last = rows.at(-1);
  const isShort = last?.line === lines.length && last.cells.length < (before?.cells.length ?? 0);
  return ok({
    separator,
    line: header.line,
    columns,
    rows,
    notices: note ? [`Rows with only a text were skipped, such as line ${note.line}.`] : [],
    gaps: [
      ...(isCut ? [describeCut(last?.line ?? 0)] : []),
      ...(isShort ? [describeShortRow(last)] : []),
    ],
  });
}

function narrowRow({ line, cells }: Row, columns: readonly string[]): Row {
  return { line, cells: cells.map((cell, at) => narrowCell(cell, columns[at])) };
}

function describeShortRow({ line }: Row): Gap {
  const sentence = `Line ${line} lacks cells and a line break, so it may be cut off. Complete it.`;
  return { sentence, undermines: 'both', line };
}

/** A row such as "Status,OK" may be part of a title. */
function isEntryAbove(line: string, separator: string): boolean {
  return hasEntryRow(line) && line.split(separator).filter((cell) => /\w/.test(cell)).length > 2;
}

function splitRows(lines: readonly string[], first: number, separator: string): Result<Row[]> {
  const records = parseRecords(lines.join('\n'), separator, true);
  if (!Array.isArray(records)) {
    const line = first + records.records;
    return err(
      withLine(line, 'a quote is misplaced or not closed. Within quotes, write it twice.'),
    );
  }
  let next = first;
  return ok(
    records.map((cells) => {
      const line = next++;
      for (const cell of cells) if (cell.includes('\n')) next += cell.split('\n').length - 1;
      return { line, cells: cells.map((cell) => cell.trim()) };
    }),
  );
}

/** Empty rows, Markdown's rules and fences, and the header of a second page or file. */
function isFiller(cells: readonly string[], columns: readonly string[]): boolean {
  if (cells.every((cell) => /^(?::?-{2,}:?|[-+]{4,}|```)?$/.test(cell))) return true;
  const isType = /^:?type$/i.test(cells[columns.indexOf('type')] ?? '');
  return (
    isType &&
    isHeader(cells) &&
    nameColumns(cells).every((name, at) => name === (columns[at] ?? ''))
  );
}

/** A comment or a footer. A single word or number may be what is left of an entry. */
function isNote({ cells }: Row): boolean {
  const [text = '', more] = cells.filter((cell) => cell !== '');
  if (more !== undefined || /\b(?:invoke|ok|fail|info)\b/i.test(toHalfWidth(text))) return false;
  return /^(?:#|\/\/|\(?\d+ rows?\)?$)|^\p{L}.*\s/u.test(text);
}

/** A `history.txt` below a typed header has the errors of its failed calls after their values. */
function hasLoggedErrors(rows: readonly Row[], columns: readonly string[]): boolean {
  return (
    columns.join() === 'process,type,f,value' &&
    rows.every(({ cells }) => !cells[columns.length] || /fail|info/i.test(cells[1] ?? ''))
  );
}

/** Finds a row whose cells have moved, because a value contains the separator. */
function findMisfit(
  rows: readonly Row[],
  columns: readonly string[],
  separator: string,
): Result<never> | null {
  const width = columns.findLastIndex((name) => name !== '') + 1;
  const usual = rows.reduce((least, { cells }) => Math.min(least, cells.length), Infinity);
  const value = columns.indexOf('value');
  for (const { line, cells } of rows) {
    const isSplitNumber =
      separator === ',' &&
      cells.length > Math.max(usual, columns.length) &&
      /^-?\d+,\d+$/.test(cells.slice(value, value + 2).join());
    const extra = isSplitNumber ? cells[value + 1] : cells.slice(width).find((cell) => cell !== '');
    if (extra === undefined) continue;
    const advice = 'If a value contains the separator, put it in double quotes.';
    return err(withLine(line, `the cell ${quoted(extra)} has no column. ${advice}`));
  }
  return null;
}
