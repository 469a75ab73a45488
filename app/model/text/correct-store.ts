/** The note that a violation is not the store's fault. It loads after the first diagram. */
import { formatClaimId, LINEARIZABLE } from './claim-text.ts';
import type { DisplayVerdict } from './tone.ts';

/**
 * Returns "The store did nothing wrong" if the history is linearizable and only `never` claims are
 * violated. Otherwise returns null.
 */
export function describeCorrectStore(verdicts: readonly DisplayVerdict[]): string | null {
  const linearizable = verdicts.find(
    ({ claim, tone }) => tone === 'holds' && LINEARIZABLE.test(claim),
  );
  const violations = verdicts.filter(({ tone }) => tone === 'violated');
  if (!linearizable || violations.length === 0 || violations.some(({ kind }) => kind !== 'never'))
    return null;
  return `The ${formatClaimId(linearizable.claim.replace(LINEARIZABLE, ''))} did nothing wrong`;
}
