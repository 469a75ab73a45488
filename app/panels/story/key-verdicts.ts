/** Selection of the verdicts that summarise a run. */
import { NO_ERRORS } from '../../../sim-core/conventions/no-errors.ts';
import { isMarked, type DisplayVerdict } from '../../model/text/tone.ts';

/**
 * Returns all violations, or else the most severe conflict outcome, plus one claim that holds.
 *
 * Next to a violation, the holding claim is an `always` claim if possible. Otherwise it is the
 * lesson's first claim that holds. Omits unexercised claims and verdicts that a more specific
 * verdict subsumes. Adds a claim for which the run ended too soon, or that is pending.
 *
 * For a user's protocol, returns all of its own claims.
 */
export function selectKeyVerdicts(verdicts: readonly DisplayVerdict[]): readonly DisplayVerdict[] {
  if (verdicts[0]?.isLiteral)
    return verdicts.filter((one) => !isRoutine(one) || verdicts.length === 1);
  const violated = verdicts.filter(({ tone }) => tone === 'violated');
  const worst = verdicts.find((verdict) => verdict.tone !== 'holds' && isMarked(verdict));
  const distinct = violated.filter((one) => !violated.some((other) => isMoreSpecific(other, one)));
  const failures = distinct.length > 0 || !worst ? distinct : [worst];
  const holding = verdicts.filter(({ tone, premises }) => tone === 'holds' && premises > 0);
  const invariant = failures.length > 0 && holding.find(({ kind }) => kind === 'always');
  const held = invariant || holding[0];
  const early = verdicts.find(({ code }) => code === 'ended-early' || code === 'pending');
  return [...new Set([...failures, early, held])].filter((verdict) => verdict !== undefined);
}

/** True if a claim that Lightcone adds to a user's protocol has nothing to report. */
function isRoutine({ claim, outcome, kind, isObservation }: DisplayVerdict): boolean {
  return (
    outcome === 'holds' && (claim === NO_ERRORS || (kind !== 'never' && isObservation === true))
  );
}

/** For the same update, “An update was lost silently” subsumes “An update was lost”. */
function isMoreSpecific(verdict: DisplayVerdict, than: DisplayVerdict): boolean {
  return verdict.refines === than.claim && verdict.witness.join() === than.witness.join();
}
