/**
 * A run in which a step depends on data that a package has kept. Lightcone restores a package after
 * each step, so that run is not the one that the code means. Finding such a step takes a second
 * copy of the code, which is too slow for runs in bulk.
 */
import { NO_ERRORS } from '../conventions/no-errors.ts';
import { getDetails } from '../base/result.ts';
import { violated, type Verdict } from '../checkers/claims/claim.ts';
import type { Cluster } from '../lesson/scenario.ts';

/** Takes the run, and lets such a step violate `no-errors`. */
export function failOnUndoneChange<Result extends { readonly verdicts: readonly Verdict[] }>(
  { findUndone }: Cluster,
  run: () => Result,
): Result {
  let taken: Result | undefined;
  const problem = findUndone?.(() => (taken = run()));
  const result = taken ?? run();
  if (!problem) return result;
  const failure = { ...violated(problem.error, []), ...getDetails(problem) };
  const verdicts = result.verdicts.map((verdict): Verdict => {
    const isClean = verdict.claim === NO_ERRORS && verdict.outcome === 'holds';
    return isClean ? { ...verdict, ...failure, code: 'handler-error' } : verdict;
  });
  return { ...result, verdicts };
}
