/** Verdicts of a run that is still going on. Unfinished work is pending, and never a violation. */
import { getItem } from '../base/checked.ts';
import { unknown, type Claim, type Verdict } from '../checkers/claims/claim.ts';
import { isViolationFinal } from '../checkers/claims/memory.ts';

const PENDING = 'The run is still going on, so this is not decided yet.';

/** Keeps only the violations that no continuation can undo. The lists have the same order. */
export function markPending(verdicts: readonly Verdict[], claims: readonly Claim[]): Verdict[] {
  return verdicts.map((verdict, index) => {
    const { claim, kind, outcome } = verdict;
    if (outcome === 'holds' || isFinal(getItem(claims, index), verdict)) return verdict;
    return { claim, kind, ...unknown(PENDING), code: 'pending' };
  });
}

/** True if no continuation of a run can undo a violation of the claim. */
export function canFailEarly(claim: Claim): boolean {
  return claim.kind !== 'eventually' && (claim.isFinal ?? isViolationFinal(claim));
}

function isFinal(claim: Claim, { outcome, code }: Verdict): boolean {
  if (code === 'handler-error' || code === 'claim-error') return true;
  return outcome === 'violated' && canFailEarly(claim);
}
