/** Reader of a Jepsen history in CSV. Each row is an entry, and each column is a field. */
import { formatList } from '../../../base/text/format.ts';
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, withLine, type Result } from '../../../base/result.ts';
import { parseTimestamp } from '../../exchange/timestamp.ts';
import { setField } from '../edn/atoms.ts';
import type { Gap } from '../checkable.ts';
import { NANOSECONDS, readEntry, type Entries, type Entry } from '../entries.ts';
import type { TextFile } from '../source.ts';
import { readCell, readTextCell, refuseDamaged } from './cells.ts';
import { findDecimalMark, refuseRounded } from './numbers.ts';
import { readTable, type Table } from './table.ts';

const FLAGS = ['final?', 'seek-to-beginning?'];
const KNOWN = [
  '',
  'process',
  'type',
  'f',
  'key',
  'value',
  'error',
  'time',
  'index',
  'node',
  ...FLAGS,
];

/** Headings under which a part of an operation may be. */
const OPERANDS = new RegExp(
  '^(?:keys?|k|v|val|values?|args?|arguments?|input|output|result|returns?|from|to|old|new|' +
    'expected|register|object|account|amount)(?:[^a-z]|$)',
);

export function readCsvEntries(file: TextFile): Result<Entries> {
  const read = readTable(file);
  if (!read.ok) return read;
  const table = read.value;
  const { columns, rows } = table;
  const unknown = columns.filter((name) => !KNOWN.includes(name));
  const problem = findColumnProblem(columns, unknown);
  if (problem) return err(withLine(table.line, problem));
  const readers = columns.map((name) => createReader(name, table));
  const entries: Entry[] = [];
  for (const { line, cells } of rows) {
    const fields: Record<string, Json> = {};
    for (const [index, name] of columns.entries()) {
      const value = name === '' ? ok(null) : readers[index]!(cells[index] ?? '');
      if (!value.ok) return err(withLine(line, `in the column ${quoted(name)}, ${value.error}`));
      if (value.value !== null || name === 'value') setField(fields, name, value.value);
    }
    const entry = readEntry(fields, line, NANOSECONDS);
    if (typeof entry === 'string') return err(withLine(line, entry));
    entries.push(entry);
  }
  const operands = unknown.filter((name) => OPERANDS.test(name));
  const others = unknown.filter((name) => !operands.includes(name));
  const unread = [
    ...describeIgnored(operands, ' It reads only “key” and “value”, such as [1 2] for a cas.'),
    ...describeUnnamed(table),
  ];
  return ok({
    entries,
    notices: [...table.notices, ...describeIgnored(others, ''), ...describeTimes(entries)],
    gaps: [
      ...table.gaps,
      ...findUnorderedDates(entries),
      ...unread.map((sentence) => ({ sentence, undermines: 'both' as const })),
    ],
  });
}

function findColumnProblem(columns: readonly string[], unknown: readonly string[]): string | null {
  const twice = columns.find((name, at) => KNOWN.indexOf(name) > 0 && columns.indexOf(name) < at);
  if (twice) return `two columns mean ${quoted(twice)}. Remove or rename one.`;
  // A lock has no values, and transactions need no process and no function.
  const needed = unknown.length > 0 ? ['type', 'value'] : ['type'];
  const missing = needed.find((name) => !columns.includes(name));
  const advice = 'Name the columns process, type, f and value.';
  return missing ? `there is no column ${quoted(missing)}. ${advice}` : null;
}

/** Returns the function that reads a column's cells. */
function createReader(name: string, table: Table): (cell: string) => Result<Json> {
  if (name === 'type' || name === 'f')
    return (cell) => ok(/^(?:nil|null|)$/i.test(cell) ? null : cell.toLowerCase());
  if (FLAGS.includes(name)) return readFlag;
  if (name === 'time' || name === 'index') {
    // Only the order of these matters, and either reading of 1,234 keeps it.
    const mark = findDecimalMark(listCells(table, name), table.separator) ?? 'none';
    return (cell) => readOrKeep(readCell(cell, mark), cell);
  }
  if (name !== 'value' && name !== 'key' && name !== 'process')
    return (cell) => readOrKeep(readCell(cell, null), cell);
  if (name === 'value' && appendsText(table))
    return (cell) => refuseDamaged(cell) ?? readTextCell(cell);
  const numbers = ['value', 'key', 'time'].flatMap((column) => listCells(table, column));
  const mark = findDecimalMark(numbers, table.separator);
  return (cell) => refuseDamaged(cell) ?? refuseRounded(cell) ?? readCell(cell, mark);
}

/** A cell that no checker reads may be any text. */
function readOrKeep(read: Result<Json>, cell: string): Result<Json> {
  return read.ok ? read : ok(cell);
}

function readFlag(cell: string): Result<Json> {
  if (/^(?:true|yes|1)$/i.test(cell)) return ok(true);
  if (/^(?:false|no|0|nil|null|)$/i.test(cell)) return ok(null);
  return err(`${quoted(cell)} should be true, false or empty.`);
}

function listCells({ columns, rows }: Table, name: string): string[] {
  const index = columns.indexOf(name);
  return index < 0 ? [] : rows.map(({ cells }) => cells[index] ?? '');
}

function appendsText(table: Table): boolean {
  return listCells(table, 'f').some((cell) => /^:?append$/i.test(cell));
}

function describeIgnored(names: readonly string[], advice: string): string[] {
  const subject = `column${names.length > 1 ? 's' : ''} ${formatList(names.map(quoted))}`;
  return names.length > 0 ? [`The check ignores the ${subject}.${advice}`] : [];
}

/** The first column may number the rows, as pandas and R do. */
function describeUnnamed({ columns, rows }: Table): string[] {
  const index = columns.findIndex(
    (name, at) => at > 0 && name === '' && rows.some(({ cells }) => cells[at]),
  );
  return index < 0 ? [] : [`The check ignores column ${index + 1}, which has no heading.`];
}

/** A time of day can be ordered, but a date such as 2/1/24 could start with its day or month. */
function findUnorderedDates(entries: readonly Entry[]): Gap[] {
  const dates = entries.flatMap(({ at, fields: { time } }) => {
    return at === null && typeof time === 'string' ? time.replace(/\d+:\d\d.*/, '').trim() : [];
  });
  if (new Set(dates).size < 2) return [];
  const sentence = 'The times cannot be compared with the order of the rows. Use ISO 8601 dates.';
  return [{ sentence, undermines: 'both', settledBy: ['file-order'] }];
}

function describeTimes(entries: readonly Entry[]): string[] {
  const unread = entries.find(({ at, fields: { time } }) => {
    return at === null && typeof time === 'string' && !parseTimestamp(time);
  });
  if (!unread) return [];
  const time = `The time ${quoted(unread.fields['time'])} on line ${unread.line}`;
  return [`${time} is not a number or an ISO 8601 date. Only the order of the rows counts.`];
}
