/** Verdict text for a claim with no violation, shared by `check` and `explore`. */
import { formatNumber } from '../../sim-core/base/text/format.ts';
import type { ClaimKind } from '../../sim-core/checkers/claims/claim.ts';
import type { Coverage } from '../../sim-core/lesson/coverage.ts';

/** States what was found and with what coverage: "never happens (model-checked, 68 states)". */
export function describeVerdict(kind: ClaimKind, coverage: Coverage, exemption?: string): string {
  const isNever = kind === 'never';
  if (coverage.on === 'seeds') {
    const seeds = `${formatNumber(coverage.seeds)} ${coverage.seeds === 1 ? 'seed' : 'seeds'}`;
    return `${isNever ? 'never happened' : 'always held'} (sampled, ${seeds})`;
  }
  const states = `${formatNumber(coverage.states)} states${coverage.onRecord ? ', stored' : ''}`;
  if (coverage.on === 'all states') {
    const result = isNever ? 'never happens' : exemption ? 'holds' : 'always holds';
    return `${result}${exemption ? `, but ${exemption}` : ''} (model-checked, ${states})`;
  }
  const result = isNever ? 'not found' : 'no violation found';
  return `${result} up to depth ${formatNumber(coverage.depth)} (${states})`;
}
