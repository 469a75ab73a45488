/** Text for a claim that was not violated, with its coverage. */
import { formatNumber } from '../../../sim-core/base/text/format.ts';
import type { ClaimKind } from '../../../sim-core/checkers/claims/claim.ts';
import type { Coverage } from '../../../sim-core/lesson/coverage.ts';

/**
 * Returns the text that follows a claim's name, such as "never happens (model-checked, 212
 * states)". Only an exhaustive search justifies the present tense.
 * @param exemption a clause about what the claim does not ask for
 */
export function describeCheckedClaim(
  checked: Coverage,
  kind: ClaimKind,
  exemption?: string,
): string {
  const isNever = kind === 'never';
  if (checked.on === 'depth') {
    return `${isNever ? 'not' : 'no violation'} found up to depth ${formatNumber(checked.depth)}`;
  }
  if (checked.on === 'seeds') {
    return `${isNever ? 'never happened' : 'always held'} ${describeSample(checked.seeds)}`;
  }
  const coverage = `(model-checked, ${formatCount(checked.states, 'state')})`;
  if (exemption) return `${isNever ? 'never happens' : 'holds'}, but ${exemption} ${coverage}`;
  return `${isNever ? 'never happens' : 'always holds'} ${coverage}`;
}

/** "(sampled, 200 seeds)" */
export function describeSample(seeds: number): string {
  return `(sampled, ${formatCount(seeds, 'seed')})`;
}

function formatCount(number: number, noun: string): string {
  return `${formatNumber(number)} ${noun}${number === 1 ? '' : 's'}`;
}
