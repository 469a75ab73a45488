/** Tables of any origin: finds the header, and makes an entry of every row below it. */
import { quoted } from '../../sim-core/base/quoted.ts';
import { classifyHeading, findOwner } from './columns.ts';
import { readCells, type Entry } from './entry.ts';
import { hasAddress, hasHandInLink } from './links.ts';
import { isGenericLabel, isStudentNumber, tidyName, type Owner } from './owner.ts';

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
  const entries = rows
    .slice(start)
    .filter(({ cells }) => cells.join() !== headings.join())
    .map(({ where, cells }): Entry => {
      const owner = findOwner(headings.map((heading, index) => [heading, cells[index] ?? '']));
      const labels = cells.filter((cell) => cell.trim() !== '' && !hasHandInLink(cell));
      return {
        where,
        owner: Object.keys(owner).length > 0 ? withStudentNumber(owner) : guessOwner(labels),
        row: labels.length > 0 ? labels.join() : where,
        handIns: readCells(cells, separator),
      };
    });
  if (known || !header) return entries;
  const notice = `The row ${quoted(headings.join(' '))} has no link, and is taken as the header.`;
  return [{ where: header.where, owner: {}, handIns: [], notice }, ...entries];
}

/** The row above the first hand-in that has the most known headings. Titles may precede it. */
export function findHeader(rows: readonly Row[]): Row | null {
  let [header, most]: [Row | null, number] = [null, 0];
  for (const row of rows) {
    if (row.cells.some(hasHandInLink)) break;
    const columns = new Set(row.cells.flatMap((cell) => classifyHeading(cell) ?? []));
    // A student's cell may say “link”, so that heading counts for less.
    const score = columns.size - (columns.has('link') ? 0.5 : 0);
    if (score > most || (score === most && score >= 1)) [header, most] = [row, score];
  }
  return header;
}

/** Without known headings, the first row is a header only if it cannot be a student's. */
function guessHeader([first, ...others]: readonly Row[]): Row | null {
  const width = others.find(({ cells }) => cells.some(hasHandInLink))?.cells.length;
  if (!first || first.cells.length !== width) return null;
  const isHeading = (cell: string) => /\p{L}/u.test(cell) && !/@|answers=/.test(cell);
  // “Bob, forgot it” is a student's row: headings all begin in the same case.
  const cases = new Set(first.cells.map((cell) => /^\s*\p{Ll}/u.test(cell)));
  const isExcuse = first.cells.some((cell) => EXCUSE.test(cell));
  const isHeader = first.cells.every((cell) => isHeading(cell) && !hasAddress(cell));
  return isHeader && cases.size === 1 && !isExcuse ? first : null;
}

const EXCUSE = /^\s*(?:I|no|not|none|n\/a|sorry|missing|absent|late|forgot|see)\b/i;

/** In a table, an “ID” like a student number is one. A small number only counts the rows. */
function withStudentNumber(owner: Owner): Owner {
  return isStudentNumber(owner.localId ?? '') ? { id: owner.localId ?? '', ...owner } : owner;
}

function guessOwner(labels: readonly string[]): Owner {
  const isName = (label: string) => label.length <= 100 && !isGenericLabel(label);
  const alias = labels.map(tidyName).find((label) => isName(label) && !hasAddress(label));
  return alias === undefined ? {} : { alias };
}

/** Empty rows, the rule under a Markdown header, and the second header row of Canvas. */
function isFiller(cells: readonly string[]): boolean {
  const isRule = (cell: string) => /^(?::?-{3,}:?|:-+:?|)$/.test(cell.trim());
  return cells.every(isRule) || cells[0]?.trim() === 'Points Possible';
}
