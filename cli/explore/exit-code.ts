/** The exit code of `lightcone explore`, for a search and for seeds alike. */
import { formatList } from '../../sim-core/base/format.ts';
import { commandResult, type CommandResult } from '../command-result.ts';

export interface ClaimResult {
  readonly claim: string;
  readonly status: 'holds' | 'violated' | 'not exercised' | 'not judged' | 'observation';
}

/**
 * Exits with 1 if a claim is violated. Otherwise it exits with 2 if a requested claim was not
 * exercised or not judged, or if no claim was. An observation is never a failure.
 * @param requested the claims that `--claim` named, if any
 */
export function concludeExplore(
  out: string,
  results: readonly ClaimResult[],
  requested: readonly string[] | undefined,
): CommandResult {
  const namesWith = (wanted: ClaimResult['status']): string[] =>
    results.filter(({ status }) => status === wanted).map(({ claim }) => claim);
  if (namesWith('violated').length > 0) return commandResult(out, 1);
  if (!requested && namesWith('holds').length > 0) return commandResult(out, 0);
  const problems = (['not exercised', 'not judged'] as const).flatMap((status) => {
    const names = namesWith(status);
    const verb = names.length === 1 ? 'was' : 'were';
    return names.length === 0 ? [] : [`${formatList(names)} ${verb} ${status}.`];
  });
  if (results.length === 0) problems.push('this configuration has no claim.');
  if (problems.length === 0) return commandResult(out, 0);
  return {
    out,
    errors: [`${requested ? '' : 'Nothing was checked: '}${problems.join(' ')}`],
    exit: 2,
  };
}
