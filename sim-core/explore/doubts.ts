/** Withdraws the proofs of a search whose runs are not those that the author means. */
import { NO_ERRORS } from '../base/no-errors.ts';
import type { Stall } from '../lesson/scenario.ts';
import type { Finding, SearchReport } from '../reports/search.ts';

export interface Doubts {
  /** The error of a step that depends on data that a package has kept. */
  readonly undone?: string | undefined;
  /** True if a node has stopped on an error or a deadlock that the variant does not declare. */
  readonly hasError?: boolean;
  readonly stall?: Stall | null;
}

const STOPPED =
  'A node stops on an error or a deadlock, so the search misses what it would do next.';
const STALLED = 'The search checks only runs that come to rest, and a busy run has stalled.';

/** @param findWhy returns why a claim is not proved, or null if it is */
function withdrawFindings(
  search: SearchReport,
  findWhy: (claim: string) => string | null,
): SearchReport {
  const findings = search.findings.map((finding): Finding => {
    const why = finding.outcome === 'holds' ? findWhy(finding.claim) : null;
    return why === null ? finding : { claim: finding.claim, outcome: 'not judged', why };
  });
  return { ...search, findings };
}

export const STALL_SEEDS = 10;

/** Lists the seeds, out of this many, in which to look for a stall. */
export function listFirstSeeds(runs: number): number[] {
  return Array.from({ length: Math.min(runs, STALL_SEEDS) }, (_, index) => index + 1);
}

export function applyDoubts(search: SearchReport, doubts: Doubts): SearchReport {
  const { undone, hasError, stall } = doubts;
  return withdrawFindings(search, (claim) => {
    if (undone !== undefined) return undone;
    if (hasError && claim !== NO_ERRORS) return STOPPED;
    return stall?.claim === claim ? STALLED : null;
  });
}
