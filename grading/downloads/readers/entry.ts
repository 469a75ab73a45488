/** An entry is one file, row, record or line, with the submissions in it. */
import { err } from '../../../sim-core/base/result.ts';
import { readAnswers } from '../../../sim-core/teaching/read-answers.ts';
import { detectFormat } from '../../../sim-core/teaching/parse-helpers.ts';
import { extractCode, readCode } from './code.ts';
import { findLinksInCell, hasSubmissionLink, isOpaque, type SubmissionResult } from './links.ts';
import type { Owner } from './owner.ts';

export interface Entry {
  /** Such as `line 3`; '' for a whole file. */
  readonly where: string;
  readonly owner: Owner;
  /** Equal for rows that repeat each other. Omitted outside tables. */
  readonly row?: string;
  readonly handIns: readonly SubmissionResult[];
  /** The row's time of submission. */
  readonly time?: number | undefined;
  readonly notice?: string;
  /** The typed name in an answers file that cannot be read as a whole. */
  readonly typedName?: string | undefined;
}

export const NO_LINK: SubmissionResult = err('There is no submission link.');

/**
 * Reads the links, pasted answer files and pasted code in a row's cells. The result is never empty.
 *
 * @param separator restores a link that was split because it contains the separator
 * @param isExpected for each cell, whether its column is one for submissions
 */
export function readCells(
  cells: readonly string[],
  separator = ' ',
  isExpected: readonly boolean[] = [],
): readonly SubmissionResult[] {
  const isAnswers = (cell: string) => /^\s*\{/.test(cell) && detectFormat(cell) !== null;
  const isPasted = (cell: string) => isAnswers(cell) || extractCode(cell) !== null;
  const pasted = cells.filter(isPasted).map((cell): SubmissionResult => {
    return isAnswers(cell) ? readAnswers(cell) : readCode(extractCode(cell)!);
  });
  const links = findLinksInCell(cells.filter((cell) => !isPasted(cell)).join(separator));
  const relevant = links.filter(({ isSubmission }) => isSubmission || pasted.length === 0);
  // An unreadable link is reported even if another cell has a submission.
  const unreadable = cells.flatMap((cell, index) => {
    if (isPasted(cell) || hasSubmissionLink(cell)) return [];
    return findLinksInCell(cell)
      .filter(({ text }) => isExpected[index] || isOpaque(text))
      .filter(({ text }) => !relevant.some((link) => link.text.startsWith(text)));
  });
  const submissions = [...pasted, ...[...relevant, ...unreadable].map(({ read }) => read)];
  return submissions.length > 0 ? submissions : [NO_LINK];
}
