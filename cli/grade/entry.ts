/** An entry: one file, row, record or line, and the hand-ins in it. */
import { wrong } from '../../sim-core/base/result.ts';
import { readAnswers } from '../../sim-core/teaching/read-answers.ts';
import { detectFormat } from '../../sim-core/teaching/reading.ts';
import { findLinksInCell, type HandIn } from './links.ts';
import type { Owner } from './owner.ts';

export interface Entry {
  /** Such as `line 3`; '' for a whole file. */
  readonly where: string;
  readonly owner: Owner;
  /** Equal for rows that repeat each other. Omitted outside tables. */
  readonly row?: string;
  readonly handIns: readonly HandIn[];
  readonly notice?: string;
}

export const NO_LINK: HandIn = wrong('There is no hand-in link.');

/**
 * A row has links, or the pasted text of a file of answers. The result is never empty.
 *
 * @param separator restores a link that was split because it contains the separator
 */
export function readCells(cells: readonly string[], separator = ' '): readonly HandIn[] {
  const isPasted = (cell: string) => /^\s*\{/.test(cell) && detectFormat(cell) !== null;
  const pasted = cells.filter(isPasted).map(readAnswers);
  const links = findLinksInCell(cells.filter((cell) => !isPasted(cell)).join(separator));
  const relevant = links.filter(({ isHandIn }) => isHandIn || pasted.length === 0);
  const handIns = [...pasted, ...relevant.map(({ read }) => read)];
  return handIns.length > 0 ? handIns : [NO_LINK];
}
