/** Reader of sketched Raft logs, such as `S1: 1 1 3`. */
import { getItem } from '../../base/checked.ts';
import { accept, findRepeatedName, isSetting, reject, rejectLongName } from '../notation/rows.ts';
import { isTooLong, type Row, type SketchResult } from '../notation/rows.ts';
import { HOLE, MAX_SERVERS, TOPICS, type Logs } from '../notation/logs.ts';
import { hasTuples, readEntries, type TypedEntry } from './read-entries.ts';
import { findJoinedLogs, warnOfComments } from './read-lines.ts';
import { findKeyword, warnOfOddNames } from './read-names.ts';
import { classifyRows, DOWN } from './read-rows.ts';
import { readSettings } from './read-settings.ts';

/** A number, perhaps after brackets and holes, or a command and a term in brackets. */
const STARTS_AS_LOG = /^[\s|([{<⟨_,-]*\d|^[\s[]*[(<⟨][\p{L}\p{M}]+,\s*\d|^\s*(t\d+)[\s,]+\1\b/iu;
/** A diagram's `1>m` or `1->2`. */
const MESSAGE = /(?:^|\s)\w+(?:[<>]|->)\w/;

/** True if at least half of the rows that say anything start with a term. */
export function isLogs(rows: readonly Row[]): boolean {
  const { servers, header, settings } = classifyRows(rows);
  const bodies = [...servers, ...(header ? [header] : [])]
    .map(({ text, start }) => text.slice(start))
    .filter((body) => !/^[\s|()[\]_-]*(?:empty\W*)?$/i.test(body));
  if (bodies.some((body) => MESSAGE.test(body))) return false;
  if (bodies.length === 0) return settings.some((row) => isSetting(row, ...DOWN));
  return bodies.filter((body) => STARTS_AS_LOG.test(body)).length * 2 >= bodies.length;
}

export function readLogs(typed: readonly Row[]): SketchResult<Logs> {
  const classified = classifyRows(typed);
  const { servers: rows, header } = classified;
  const problem =
    findKeyword(rows, header) ??
    findJoinedLogs(rows) ??
    checkServers(rows, typed.at(-1)?.line ?? 1);
  if (problem) return problem;
  const usesTuples = rows.some(hasTuples);
  const logs: TypedLog[] = [];
  for (const row of rows) {
    const entries = readEntries(row, usesTuples);
    if (!entries.ok) return entries;
    logs.push({ row, entries: entries.value });
  }
  const start = header ? readHeader(header) : accept(null);
  if (!start.ok) return start;
  const numbering = findNumbering(logs, start.value);
  if (!numbering.ok) return numbering;
  const settings = readSettings(classified);
  if (!settings.ok) return settings;
  const { leader, term, down, asked } = settings.value;
  const { firstIndex, termField } = numbering.value;
  const servers = logs.map(({ row, entries }, position) => ({
    name: row.name,
    log: entries.map(({ numbers }) => numbers[termField] ?? numbers[0] ?? HOLE),
    commands: entries.map(({ command }) => command),
    isDown: down.includes(position),
  }));
  const topics = TOPICS.filter((topic) => asked.length === 0 || asked.includes(topic));
  const warnings = [...warnOfOddNames(rows), ...warnOfComments(typed)];
  return accept({ kind: 'logs', servers, firstIndex, leader, term, asked: topics, warnings });
}

interface TypedLog {
  readonly row: Row;
  readonly entries: readonly TypedEntry[];
}

function checkServers(rows: readonly Row[], lastLine: number): SketchResult<never> | null {
  if (rows.length === 0) return reject({ line: lastLine }, 0, 'Add a log, such as “S1: 1 1 2”.');
  const extra = rows[MAX_SERVERS];
  if (extra) return reject(extra, 0, `A sketch can have ${MAX_SERVERS} logs. Remove this row.`);
  const long = rows.find(({ name }) => isTooLong(name));
  return long ? rejectLongName(long, 0, long.name) : findRepeatedName(rows);
}

/** Returns the first index. */
function readHeader(row: Row): SketchResult<number> {
  const words = [...row.text.slice(row.start).matchAll(/[^\s,;|#()[\]]+/g)];
  const first = Number(words[0]?.[0] ?? 1);
  for (const [offset, { 0: text, index }] of words.entries()) {
    if (/^[1-9]\d{0,2}$/.test(text) && Number(text) === first + offset) continue;
    const rule = offset === 0 ? 'Indices go from 1 to 999' : `The next index is ${first + offset}`;
    const advice = 'If this row is a log, start it with a name, such as “S1:”.';
    return reject(row, row.start + index, `${rule}. ${advice}`);
  }
  return accept(first);
}

interface Numbering {
  readonly firstIndex: number;
  /** Which of an entry's two numbers is its term. */
  readonly termField: number;
}

/** Of an entry's two numbers, the index is the one that counts up in every row. */
function findNumbering(logs: readonly TypedLog[], start: number | null): SketchResult<Numbering> {
  const pairs = logs.flatMap(({ row, entries }) =>
    entries.flatMap((entry, offset) => (entry.numbers.length === 2 ? { row, offset, entry } : [])),
  );
  const [head] = pairs;
  if (head === undefined) return accept({ firstIndex: start ?? 1, termField: 0 });
  const readings = [0, 1].map((field) => {
    const firstIndex = start ?? Math.max(1, getItem(head.entry.numbers, field) - head.offset);
    const wrong = pairs.findIndex(({ entry, offset }) => {
      return entry.numbers[field] !== firstIndex + offset;
    });
    return { firstIndex, termField: 1 - field, fitting: wrong < 0 ? pairs.length : wrong };
  });
  readings.sort((a, b) => b.fitting - a.fitting || a.firstIndex - b.firstIndex);
  const { fitting, ...numbering } = getItem(readings, 0);
  const wrong = pairs[fitting];
  if (wrong === undefined) return accept(numbering);
  const index = numbering.firstIndex + wrong.offset;
  const rule = `One of this entry’s numbers must be its index, ${index}.`;
  const advice = 'Type “_” for a missing entry, or type only the terms.';
  return reject(wrong.row, wrong.entry.index, `${rule} ${advice}`);
}
