/** Withdraws the proofs of a search whose runs are not those that the author means. */
import { CALLS_RETURN } from '../base/calls-return.ts';
import { NO_ERRORS } from '../base/no-errors.ts';
import type { Stall } from '../lesson/scenario.ts';
import type { Finding, SearchReport } from '../reports/search.ts';

export interface Doubts {
  /** The warning about a change outside the nodes that Lightcone has undone. */
  readonly undone?: string | undefined;
  /** True if a node has stopped on an error that the variant does not declare. */
  readonly hasError?: boolean;
  readonly stall?: Stall | null;
}

const STOPPED = 'A node stops on an error, so the search misses what it would do next.';
const STALLED = 'The search checks only runs that come to rest, and a busy run has stalled.';

/** @param findWhy returns why a claim is not proved, or null if it is */
export function withdrawFindings(
  search: SearchReport,
  findWhy: (claim: string) => string | null,
): SearchReport {
  const findings = search.findings.map((finding): Finding => {
    const why = finding.outcome === 'holds' ? findWhy(finding.claim) : null;
    return why === null ? finding : { claim: finding.claim, outcome: 'not judged', why };
  });
  return { ...search, findings };
}

export function applyDoubts(search: SearchReport, doubts: Doubts): SearchReport {
  const { undone, hasError, stall } = doubts;
  return withdrawFindings(search, (claim) => {
    if (undone !== undefined) return undone;
    if (hasError && claim !== NO_ERRORS) return STOPPED;
    return claim === CALLS_RETURN && stall?.claim === claim ? STALLED : null;
  });
}
