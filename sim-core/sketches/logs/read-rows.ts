/** Classification of the rows of sketched logs: servers, a header of indices, and settings. */
import { isSetting, listWords, type Row, type Word } from '../notation/rows.ts';
import { splitLine } from './read-lines.ts';

export interface ServerRow extends Row {
  /** What follows the name in brackets, as in `S1 (leader): 1 1`. */
  readonly remark: Word | null;
}

export interface LogRows {
  readonly servers: readonly ServerRow[];
  readonly header: Row | null;
  readonly settings: readonly Row[];
}

export const DOWN = ['down', 'crashed'];
export const TERM = ['term', 'current term', 'currentterm', 'current_term', 'current-term'];
const HEADER = /^(?:(?:log )?(?:index|indexes|indices|idx)|slots?|positions?|servers?|nodes?)$/i;

/** A line of a table, such as `|---|---|`. */
const RULE = /^(?=.*[=-]{2})[\s|+:=-]*$/;
const TITLE = /leader(?: (?:for|of|in))? term \d+|log index|current term|(?:server|node|peer) \w+/;
const WORD = /\p{L}[\p{L}\p{M}\p{N}_']*/u;
const REMARK = /\((\s*\p{L}{2}[^()]*)\)/u;
/** A name in a table's first cell, before a remark, or without a colon. */
const NAME = new RegExp(
  String.raw`^[\s|]*\(?(${TITLE.source}|${WORD.source})(?:\)|\.(?=\s))?` +
    String.raw`\s*(?:${REMARK.source})?\s*[:=]?(?<=[\s:=).]|(?=[|[]|$))`,
  'diu',
);

export function classifyRows(typed: readonly Row[]): LogRows {
  const rows = typed
    .flatMap(splitLine)
    .filter(({ text }) => !RULE.test(text))
    .map(findName);
  const settings = rows.filter((row) => isLogSetting(row, rows));
  const [first, ...others] = rows.filter((row) => !settings.includes(row));
  if (first === undefined) return { servers: [], header: null, settings };
  const isAlone = first.name === '' && others.length > 0 && others.every(({ name }) => name !== '');
  const isHeader = isAlone || HEADER.test(first.name);
  const servers = (isHeader ? others : [first, ...others]).map((row, position) => {
    return row.name === '' ? { ...row, name: `S${position + 1}` } : row;
  });
  return { servers, header: isHeader ? first : null, settings };
}

function findName(row: Row): ServerRow {
  // In `S1 1:x 2:y`, the first colon belongs to an entry.
  const endsInEntry = / \d+$/.test(row.name) && /\p{L}/u.test(row.text.charAt(row.start));
  // A blank first cell, as above the names of a table, is not a hole.
  const corner = /^\s*\|\s*(?=\|)/.exec(row.text)?.[0].length;
  const match = row.name === '' || endsInEntry ? NAME.exec(row.text) : null;
  if (!match?.[1]) return { ...row, start: corner ?? row.start, remark: null };
  const index = match.indices?.[2]?.[0] ?? 0;
  const remark = match[2] === undefined ? null : { text: match[2], index };
  return { ...row, name: match[1], start: match[0].length, remark };
}

/** `leader: S1` is a setting, but `leader: 1 1 2` is the log of a server with that name. */
function isLogSetting(row: Row, rows: readonly Row[]): boolean {
  if (!isSetting(row, 'leader')) return isSetting(row, 'ask', ...DOWN, ...TERM);
  const value = row.text.slice(row.start).trim();
  const isName = /^\(?\p{L}/u.test(value) && !/^t\d/i.test(listWords(row)[0]?.text ?? '');
  return isName || (value !== '' && rows.some(({ name }) => name === value));
}
