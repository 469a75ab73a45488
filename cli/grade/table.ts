/** Tables of any origin: finds the header, and makes an entry of every row below it. */
import { classifyHeading, findOwner } from './columns.ts';
import { readCells, type Entry } from './entry.ts';
import { hasAddress, hasHandInLink } from './links.ts';
import { isGenericLabel, tidyName, type Owner } from './owner.ts';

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
        owner: Object.keys(owner).length > 0 ? owner : guessOwner(labels),
        row: labels.length > 0 ? labels.join() : where,
        handIns: readCells(cells, separator),
      };
    });
  if (known || !header) return entries;
  const notice = 'This row is taken as the header, and has no known heading such as “Name”.';
  return [{ where: header.where, owner: {}, handIns: [], notice }, ...entries];
}

/** The row above the first hand-in that has the most known headings. Titles may precede it. */
export function findHeader(rows: readonly Row[]): Row | null {
  let [header, most]: [Row | null, number] = [null, 0];
  for (const row of rows) {
    if (row.cells.some(hasHandInLink)) break;
    const columns = new Set(row.cells.flatMap((cell) => classifyHeading(cell) ?? []));
    if (columns.size > most) [header, most] = [row, columns.size];
  }
  return header;
}

/** Without known headings, the first row is a header only if it cannot be a student's. */
function guessHeader([first, ...others]: readonly Row[]): Row | null {
  const width = others.find(({ cells }) => cells.some(hasHandInLink))?.cells.length;
  if (!first || first.cells.length !== width) return null;
  const isHeading = (cell: string) => /\p{L}/u.test(cell) && !/@|answers=/.test(cell);
  return first.cells.every((cell) => isHeading(cell) && !hasAddress(cell)) ? first : null;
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
