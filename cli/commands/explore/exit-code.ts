/** The exit code of `lightcone explore`, for a search and for seeds alike. */
import { CALLS_RETURN } from '../../../sim-core/conventions/calls-return.ts';
import { NO_ERRORS } from '../../../sim-core/conventions/no-errors.ts';
import { formatList } from '../../../sim-core/base/text/format.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import type { Finding, SearchResult } from '../../../sim-core/reports/search.ts';
import { isObservationInSearch } from '../../../sim-core/lesson/observation.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { commandResult, type CommandResult } from '../../terminal/command-result.ts';
import type { ExploreRequest } from './request.ts';

const ADDED_CLAIMS = [NO_ERRORS, CALLS_RETURN];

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

/**
 * For a user's protocol, also exits with 1 if a complete search contradicts `breaks` or `possible`.
 * It exits with 2 if a claim was not checked, and none except `no-errors` was shown to hold.
 */
export function concludeProtocol(
  out: string,
  { findings, reach }: SearchResult,
  { lesson }: Scenario,
  { variant, options }: ExploreRequest,
): CommandResult {
  const expect = lesson.variants.find(({ id }) => id === variant)?.expect ?? {};
  const warnings = findings.flatMap((finding) => {
    const { claim } = finding;
    const wanted = expect[claim];
    if (reach !== 'all' || finding.outcome !== 'holds' || !wanted || wanted.is === 'holds')
      return [];
    // A state that can recover may still be in a livelock.
    if (finding.canRecover) return [];
    if (claim === CALLS_RETURN || (wanted.is === 'sometimes' && wanted.isOptional)) return [];
    const problem = isObservationInSearch(lesson, variant, claim)
      ? `${claim} should be possible, but no state reaches it.`
      : `The variant ${variant} should break ${claim}, but the claim holds in every state.`;
    return [`${problem} The run may need larger parameters or budgets.`];
  });
  const isViolation = (one: Finding): boolean =>
    (one.outcome === 'violated' || 'violatingSeed' in one) &&
    !isObservationInSearch(lesson, variant, one.claim);
  const errors = [...findings.flatMap(describeClaimError), ...warnings];
  if (errors.length > 0 || findings.some(isViolation)) return { out, errors, exit: 1 };
  const own = findings.filter(({ claim }) => options.claims ?? !ADDED_CLAIMS.includes(claim));
  const unchecked = own
    .filter((one) => one.outcome === 'not judged' || (one.outcome === 'holds' && one.vacuity))
    .map(({ claim }) => claim);
  if (own.length === 0) {
    return {
      out,
      errors: ['Nothing was checked except errors. Add a claim with sim.always.'],
      exit: 2,
    };
  }
  if (unchecked.length === 0) return commandResult(out);
  const isNothing = unchecked.length === own.length;
  const hasProof = own.some((one) => one.outcome === 'holds' && !one.vacuity);
  const problem = `The search did not check ${formatList(unchecked)}. Use check to run seeds.`;
  return {
    out,
    errors: [isNothing ? `Nothing was checked. ${problem}` : problem],
    exit: !hasProof || options.claims ? 2 : 0,
  };
}

/** The output already has an error that is the claim's counterexample. */
function describeClaimError(finding: Finding): string[] {
  if (finding.outcome === 'holds' || !finding.error || 'isError' in finding) return [];
  return [`The claim ${finding.claim} has an error. ${printable(finding.error.message)}`];
}
