/** The exit code of `lightcone explore`, for a search and for seeds alike. */
import { allOf } from '../../sim-core/base/numbers-in-words.ts';
import { answer, type Answer } from '../answer.ts';

export interface ClaimResult {
  readonly claim: string;
  readonly status: 'holds' | 'violated' | 'not exercised' | 'not judged' | 'observation';
}

/**
 * Exits with 1 if a claim is violated. Otherwise it exits with 2 if a requested claim was not
 * exercised, or if no claim was. An observation decides nothing.
 * @param requested the claims that `--claim` named, if any
 */
export function concludeExplore(
  out: string,
  results: readonly ClaimResult[],
  requested: readonly string[] | undefined,
): Answer {
  if (results.some(({ status }) => status === 'violated')) return answer(out, 1);
  const vacuous = results.filter(({ status }) => status === 'not exercised');
  const hasEvidence = requested === undefined && results.some(({ status }) => status === 'holds');
  if (vacuous.length === 0 || hasEvidence) return answer(out, 0);
  const names = allOf(vacuous.map(({ claim }) => claim));
  const error = `${names} ${vacuous.length === 1 ? 'was' : 'were'} not exercised.`;
  return { out, errors: [requested ? error : `Nothing was checked: ${error}`], exit: 2 };
}
