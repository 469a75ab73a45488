/** Verdict text for a claim with no violation, shared by `check` and `explore`. */
import { grouped } from '../sim-core/base/numbers-in-words.ts';
import type { ClaimKind } from '../sim-core/checkers/claim.ts';
import type { Footing } from '../sim-core/run/footing.ts';

/** States what was found and with what coverage: "never happens (model-checked, 68 states)". */
export function describeVerdict(kind: ClaimKind, coverage: Footing): string {
  const isNever = kind === 'never';
  if (coverage.on === 'seeds') {
    const seeds = `${grouped(coverage.seeds)} ${coverage.seeds === 1 ? 'seed' : 'seeds'}`;
    return `${isNever ? 'never happened' : 'always held'} (sampled, ${seeds})`;
  }
  const states = `${grouped(coverage.states)} states${coverage.onRecord ? ', stored' : ''}`;
  if (coverage.on === 'all states') {
    return `${isNever ? 'never happens' : 'always holds'} (model-checked, ${states})`;
  }
  const result = isNever ? 'not found' : 'no violation found';
  return `${result} up to depth ${grouped(coverage.depth)} (${states})`;
}
