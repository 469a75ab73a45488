/**
 * CSV input: detects the separator, and splits a text into rows with `csv-parse`. That library
 * detects no separator from headings, and after an unclosed quote it drops all further rows, even
 * with `relax_quotes` and `skip_records_with_error`.
 */
import { parseRecords } from '../../../sim-core/formats/imports/csv/records.ts';
import { readDirective, SEPARATORS } from '../../../sim-core/formats/imports/csv/separators.ts';
import { classifyHeading } from './columns.ts';
import type { Entry } from './entry.ts';
import { hasSubmissionLink } from './links.ts';
import { findHeader, readTable, type Row } from './table.ts';
import { isChatLog } from './text.ts';

/** Any other punctuation directly before or after a link may be the separator too. */
const BESIDE_LINK =
  /[^\p{L}\p{N}\s"'<>()[\]/=.?&%_-](?="?https?:\/\/)|(?<=answers=[\w.-]+"?)[^\w\s"'<>()[\].&%-]/u;

/**
 * Returns null if the text is not a table.
 *
 * @param isDeclared whether the file's extension says that it is a table
 */
export function readCsv(text: string, isDeclared: boolean): readonly Entry[] | null {
  const { stated, body } = readDirective(text);
  if (stated !== undefined) return readTable(splitRows(body, stated), stated);
  const common = SEPARATORS.filter((separator) => separator === ',' || body.includes(separator));
  const [best] = [...new Set([...common, ...(BESIDE_LINK.exec(body) ?? [])])]
    .map((separator) => {
      const rows = splitRows(body, separator);
      return { separator, rows, score: scoreRows(rows) };
    })
    // An unusual separator needs known headings: one in a CSV file, and two in any other text.
    .filter(({ separator, score }) => common.includes(separator) || score >= (isDeclared ? 2 : 3))
    .toSorted((a, b) => b.score - a.score);
  if (!best) return null;
  // The lines of a chat log are regular too, and may have a comma after the date.
  const isTable = isDeclared || best.score > 1 || (best.score > 0 && !isChatLog(body));
  return isTable ? readTable(best.rows, best.separator) : null;
}

/**
 * Scores how much the rows resemble a table: above 1 for known headings, up to 1 for regular rows,
 * and 0 otherwise.
 */
function scoreRows(rows: readonly Row[]): number {
  const filled = rows.filter(({ cells }) => cells.some((cell) => cell.trim() !== ''));
  const headings = findHeader(filled)?.cells ?? [];
  const linked = filled.filter(({ cells }) => cells.some(hasSubmissionLink));
  const columns = headings.flatMap((heading) => classifyHeading(heading) ?? []);
  const isSplit = 2 * linked.filter(({ cells }) => cells.length > 1).length >= linked.length;
  const isTitled = columns.some((column) => column !== 'link') || columns.length > 1;
  if (headings.length > 1 && isTitled && isSplit) return 1 + columns.length;
  // In prose a comma may precede a link, but the link is not a cell of its own.
  const isLinkCell = (cell: string) => /^[^\s<>]+$/.test(cell.trim()) && hasSubmissionLink(cell);
  const regular = linked.filter(({ cells }) => {
    return cells.length > 1 && cells.some(isLinkCell) && !cells.some((cell) => /<http/.test(cell));
  });
  const width = regular[0]?.cells.length;
  const fraction = filled.filter(({ cells }) => cells.length === width).length / filled.length;
  return 2 * regular.length > linked.length && (fraction >= 0.5 || width === headings.length)
    ? fraction
    : 0;
}

function splitRows(text: string, separator: string): readonly Row[] {
  let line = 1;
  return readRecords(text, separator).map((cells, index) => {
    // An editor shows lines and a spreadsheet shows rows. They differ after a multi-line cell.
    const where = line === index + 1 ? `line ${line}` : `line ${line} (row ${index + 1})`;
    line += cells.join('').split('\n').length;
    return { where, cells: separator === ':' ? rejoinAddresses(cells) : cells };
  });
}

/** Rejoins URLs that a colon separator has split after the scheme or before the port. */
function rejoinAddresses(cells: readonly string[]): readonly string[] {
  return cells
    .join('\0')
    .replaceAll(/(?<=https?)\0(?=\/\/)|(?<=\/\/[\w.-]+)\0(?=\d+\/)/g, ':')
    .split('\0');
}

/** An unbalanced quote would swallow the rows after it, so such a text is read line by line. */
function readRecords(text: string, separator: string): readonly (readonly string[])[] {
  const whole = parseRecords(text, separator, false);
  if (Array.isArray(whole)) return whole;
  const relaxed =
    whole.code === 'INVALID_OPENING_QUOTE' ? parseRecords(text, separator, true) : null;
  if (Array.isArray(relaxed) && !relaxed.flat().some((cell) => /^"[^]*\n/.test(cell))) {
    return relaxed;
  }
  return text.split('\n').map((line) => {
    const records = line.includes('"') ? parseRecords(line, separator, true) : null;
    return (Array.isArray(records) && records[0]) || line.replaceAll('"', '').split(separator);
  });
}
