/** The verdicts that a test may rely on. The fixture's matchers and saved tests share this rule. */
import type { ClaimKind, Verdict } from '../../checkers/claims/claim.ts';
import type { RunSpec } from '../../spec/spec.ts';

type Outcome = Pick<Verdict, 'outcome' | 'code'>;

/** True if a claim about the end holds in an open run, where the next moment may change that. */
export function holdsOnlySoFar({ kind, outcome }: Verdict, { open }: RunSpec): boolean {
  return open === true && kind === 'eventually' && outcome === 'holds';
}

/**
 * False if the outcome says nothing about the property: it is unknown, the claim's own code failed,
 * the run ended too soon, or the claim holds in a run whose protocol failed.
 */
export function isDecided({ outcome, code }: Outcome, all: readonly Outcome[]): boolean {
  if (outcome === 'holds') return !all.some(isFailure);
  return outcome === 'violated' && (code === undefined || isFailure({ outcome, code }));
}

/** True for a verdict that says that the protocol's code has failed, or is deadlocked. */
export function isFailure({ code }: Outcome): boolean {
  return code === 'handler-error' || code === 'deadlock';
}

/** Returns the matcher with which the claim's name reads forwards. */
export function chooseMatcher(
  kind: ClaimKind,
  isObservation: boolean,
): 'toHold' | 'toAvoid' | 'toHappen' {
  if (isObservation && kind !== 'always') return 'toHappen';
  return kind === 'never' ? 'toAvoid' : 'toHold';
}
