/** The verdicts that a test may rely on. The fixture's matchers and saved tests share this rule. */
import type { Verdict } from '../../checkers/claim.ts';

type Outcome = Pick<Verdict, 'outcome' | 'code'>;

/**
 * False if the outcome says nothing about the property: it is unknown, the claim's own code failed,
 * the run ended too soon, or the claim holds in a run whose protocol failed.
 */
export function isDecided({ outcome, code }: Outcome, all: readonly Outcome[]): boolean {
  if (outcome === 'holds') return !all.some((other) => other.code === 'handler-error');
  return outcome === 'violated' && (code === undefined || code === 'handler-error');
}
