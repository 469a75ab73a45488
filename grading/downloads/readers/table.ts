/** Tables of any origin: finds the header, and makes an entry of every row below it. */
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import { classifyHeading, findOwner, isNumberedTask } from './columns.ts';
import { readCells, type Entry } from './entry.ts';
import { hasAddress, hasSubmissionLink } from './links.ts';
import { isGenericLabel, isStudentNumber, tidyName, type Owner } from './owner.ts';
import { isName } from './text.ts';
import { readTimes } from './times.ts';

export interface Row {
  readonly where: string;
  readonly cells: readonly string[];
}

export function readTable(all: readonly Row[], separator = ' '): readonly Entry[] {
  const rows = all.filter(({ cells }) => !isFiller(cells));
  const known = findHeader(rows);
  const header = known ?? guessHeader(rows);
  const start = header ? rows.indexOf(header) + 1 : 0;
  const headings = header?.cells ?? [];
  const body = rows.slice(start).filter(({ cells }) => cells.join() !== headings.join());
  const width = body.reduce((max, { cells }) => Math.max(max, cells.length), 0);
  const columns = Array.from({ length: width }, (_, index): Column => {
    const values = new Set(body.map(({ cells }) => cells[index]?.trim() ?? ''));
    values.delete('');
    return { heading: headings[index] ?? '', values: [...values] };
  });
  const isExpected = columns.map(({ heading, values }) => {
    return isNumberedTask(heading) || values.some(hasSubmissionLink);
  });
  const times = readTimes(
    headings,
    body.map(({ cells }) => cells),
  );
  const isIgnored = columns.map((column) => {
    if (times.length > 0 && countsResponses(column, body.length)) return true;
    return body.length > 1 && describesTask(column, columns);
  });
  const entries = body.map(({ where, cells }, position): Entry => {
    const ownerCells = cells.map((cell, index) => (isIgnored[index] ? '' : cell));
    const owner = findOwner(headings.map((heading, index) => [heading, ownerCells[index] ?? '']));
    const labels = cells.filter((cell) => cell.trim() !== '' && !hasSubmissionLink(cell));
    // A remark in the place of a link is no name.
    const hasRemark = header !== null && width > 1 && !cells.some(hasSubmissionLink);
    const names = hasRemark ? ownerCells.filter((_, index) => !isExpected[index]) : ownerCells;
    return {
      where,
      owner: Object.keys(owner).length > 0 ? withStudentNumber(owner) : guessOwner(names),
      row: labels.length > 0 ? labels.join() : where,
      time: times[position],
      handIns: readCells(cells, separator, isExpected),
    };
  });
  if (known || !header) return entries;
  const notice = `The row ${quoted(headings.join(' '))} has no link and is used as the header.`;
  return [{ where: header.where, owner: {}, handIns: [], notice }, ...entries];
}

interface Column {
  readonly heading: string;
  /** Distinct, and not empty. */
  readonly values: readonly string[];
}

/** Microsoft Forms numbers the responses under “ID”, so a second attempt has another number. */
function countsResponses({ heading, values }: Column, rows: number): boolean {
  const isCounter = (value: string) => /^\d+$/.test(value) && !isStudentNumber(value);
  return (
    classifyHeading(heading) === 'localId' && values.length === rows && values.every(isCounter)
  );
}

/**
 * True if a column names the course or the task. Such a column repeats its values for different
 * students.
 */
function describesTask({ heading, values }: Column, columns: readonly Column[]): boolean {
  const kind = classifyHeading(heading);
  if (kind !== 'name' && kind !== null) return false;
  if (values.length === 1 && isNumberedTask(values[0]!)) return true;
  return columns.some((other) => {
    if (other.values.length < 2 * values.length) return false;
    const otherKind = classifyHeading(other.heading);
    if (kind === null) return otherKind === null && other.values.every(isLabel);
    // Two namesakes may have two addresses, but a whole class does not have one name.
    if (otherKind === 'email' || otherKind === 'id')
      return values.length === 1 && other.values.length > 2;
    return (otherKind === 'name' || otherKind === 'speaker') && other.values.some(isLabel);
  });
}

/**
 * Finds the header: among the rows above the first submission, the one with the most known
 * headings. Title rows may precede it.
 */
export function findHeader(rows: readonly Row[]): Row | null {
  let header: Row | null = null;
  let max: number = 0;
  for (const row of rows) {
    if (row.cells.some(hasSubmissionLink)) break;
    const columns = new Set(row.cells.flatMap((cell) => classifyHeading(cell) ?? []));
    // A student's cell may say “link”, so that heading counts for less.
    const score = columns.size - (columns.has('link') ? 0.5 : 0);
    if (score > max || (score === max && score >= 1)) {
      header = row;
      max = score;
    }
  }
  return header;
}

/** Without known headings, the first row is a header only if it cannot be a student's. */
function guessHeader([first, ...others]: readonly Row[]): Row | null {
  const linked = others.find(({ cells }) => cells.some(hasSubmissionLink))?.cells;
  if (!first || first.cells.length !== linked?.length) return null;
  const isHeading = (cell: string) => /\p{L}/u.test(cell) && !/@|answers=/.test(cell);
  if (!first.cells.every((cell) => isHeading(cell) && !hasAddress(cell))) return null;
  // Any other text above the links may be an excuse, as in “Bob, will send it tomorrow”.
  const above = first.cells[linked.findIndex(hasSubmissionLink)]!.trim();
  return isNumberedTask(above) || (LINK_HEADING.test(above) && !EXCUSE.test(above)) ? first : null;
}

const LINK_HEADING = /^(?:\S+ )?\S*(?:link|url|answer|submission|hand-in)s?$/i;
const EXCUSE = /^(?:no|missing|late|forgot|lost|broken|wrong|see)\b/i;

/** Treats an “ID” that looks like a student number as one. A small number is only a row counter. */
function withStudentNumber(owner: Owner): Owner {
  return isStudentNumber(owner.localId ?? '') ? { id: owner.localId ?? '', ...owner } : owner;
}

function guessOwner(cells: readonly string[]): Owner {
  // A row that no separator splits may have a name before its link.
  const before =
    cells.length === 1 ? /^(.+?)[^\p{L}\p{N}]+https?:/u.exec(cells[0]!)?.[1] : undefined;
  const alias = (before && isName(before) ? [before] : cells).map(tidyName).find(isLabel);
  return alias === undefined ? {} : { alias };
}

/** True if a cell may identify a student. Times and dates do not. */
function isLabel(cell: string): boolean {
  if (cell.length > 100 || isGenericLabel(cell) || /\d:\d\d/.test(cell)) return false;
  return !hasAddress(cell) && !hasSubmissionLink(cell);
}

/** Empty rows, the rule under a Markdown header, and the second header row of Canvas. */
function isFiller(cells: readonly string[]): boolean {
  const isRule = (cell: string) => /^(?::?-{3,}:?|:-+:?|)$/.test(cell.trim());
  return cells.every(isRule) || cells[0]?.trim() === 'Points Possible';
}
