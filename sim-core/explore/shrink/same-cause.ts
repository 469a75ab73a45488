/**
 * A shrunk run must fail for the same cause. An error in a claim's code and a real violation never
 * replace each other, and a stuck operation never becomes one that a fault or a busy run explains.
 */
import { unknown, type Claim, type VerdictDetails } from '../../checkers/claims/claim.ts';
import { isClaimError } from '../../lesson/bug.ts';

export function hasSameCause(original: VerdictDetails, other: VerdictDetails): boolean {
  if (original.code === 'stuck') return other.code === 'stuck';
  if (original.code === 'deadlock' || other.code === 'deadlock')
    return original.code === other.code;
  return isClaimError(original) === isClaimError(other);
}

/** Returns the claim, which is violated only for the cause of this verdict. */
export function keepCause(claim: Claim, original: VerdictDetails): Claim {
  return {
    ...claim,
    monitor() {
      const monitor = claim.monitor();
      // Only the claims of a user's protocol have such causes, and they read the system.
      if (!monitor.seeSystem) return monitor;
      return {
        see: (event) => monitor.see(event),
        seeSystem: monitor.seeSystem.bind(monitor),
        verdict(run) {
          const judgement = monitor.verdict(run);
          return hasSameCause(original, judgement) ? judgement : unknown(judgement.sentence);
        },
      };
    },
  };
}
