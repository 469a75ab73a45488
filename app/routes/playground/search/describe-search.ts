/** The result of `check` for one variant, in a sentence or two. */
import { count, formatList } from '../../../../sim-core/base/text/format.ts';
import type { CheckRow } from '../../../../sim-core/lesson/check-row.ts';
import { formatClaimId } from '../../../model/text/claim-text.ts';

export interface SearchSummary {
  readonly sentence: string;
  /** The link to a counterexample. */
  readonly link?: string | undefined;
}

export function describeSearch(rows: readonly CheckRow[]): SearchSummary {
  const claims = rows.filter(({ observation }) => !observation);
  const failed = claims.find(({ violated, search }) => violated || search?.outcome === 'violated');
  if (failed) {
    const { example, sentence } = failed;
    const start = 'The search found a violation in this code.';
    return { sentence: `${start} ${example?.sentence ?? sentence}`, link: example?.link };
  }
  const seeds = count(Math.max(0, ...claims.map(({ runs }) => runs)), 'seed');
  const open = claims.filter((row) => !isProved(row)).map(({ claim }) => formatClaimId(claim));
  if (open.length === 0) {
    const checked = 'nor did model checking in any state within its budgets';
    return { sentence: `${seeds} found no violation in this code, ${checked}.` };
  }
  const names = formatList(open.map((name) => `“${name}”`));
  const undecided = `Model checking could not decide ${names}. Explore has the details.`;
  return { sentence: `${seeds} found no violation in this code. ${undecided}` };
}

function isProved({ search, unchecked }: CheckRow): boolean {
  return search?.outcome === 'holds' && search.isComplete && !search.isPartial && !unchecked;
}
