/** Text for the results of sampling a claim over many seeds. */
import { capitalise, formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { ClaimOutcome, SeedSample } from '../../../../sim-core/reports/sample.ts';
import { formatClaimName } from '../../../model/text/claim-text.ts';
import { describeSample, describeCheckedClaim } from '../../../model/text/coverage-text.ts';
import { formatOutcome, type DisplayVerdict } from '../../../model/text/tone.ts';

export type Counts = Readonly<Record<ClaimOutcome, number>>;

export function countEndings(runs: readonly SeedSample[]): Counts {
  const counts = { violated: 0, unknown: 0, holds: 0, untested: 0 };
  for (const { ending } of runs) counts[ending]++;
  return counts;
}

/** "Two servers led in one term (984 of 10,000 runs)" */
export function formatSeedsTitle(
  verdict: DisplayVerdict,
  { violated, untested }: Counts,
  runs: number,
): string {
  if (runs === 0) return 'What happens with other seeds?';
  const words = describeEnding(verdict, 'violated');
  const name = verdict.isLiteral
    ? `“${formatClaimName(verdict)}”`
    : capitalise(formatClaimName(verdict));
  if (untested === runs) return `${name}: not exercised ${describeSample(runs)}`;
  if (violated > 0) {
    const rate = `${formatNumber(violated)} of ${formatNumber(runs)} runs`;
    // If the claim's display name is already a sentence, do not append "happened".
    const isSentence = verdict.kind === 'never' && /^[A-Z]/.test(verdict.happened ?? '');
    return isSentence ? `${verdict.happened} (${rate})` : `${name}: ${words} in ${rate}`;
  }
  if (verdict.didNotHappen) return `${verdict.didNotHappen} ${describeSample(runs)}`;
  return `${name}: ${describeCheckedClaim({ on: 'seeds', seeds: runs, why: '' }, verdict.kind)}`;
}

/** "happened", "holds", "not exercised". */
export function describeEnding(
  verdict: Pick<DisplayVerdict, 'kind' | 'isLiteral'>,
  ending: ClaimOutcome,
): string {
  return formatOutcome({ ...verdict, tone: ending });
}

/**
 * Returns an upper bound on the violation rate if no run violated the claim, otherwise null. Uses
 * the rule of three (Hanley and Lippman-Hand, JAMA 249, 1983), rounded down to two digits.
 */
export function describeConfidence({ violated, unknown, holds, untested }: Counts): string | null {
  const runs = holds + untested;
  if (violated > 0 || runs + unknown === 0) return null;
  if (unknown > 0)
    return `${formatNumber(unknown)} could not be checked, and any of them may violate the claim.`;
  if (holds === 0)
    return 'The claim’s premise occurred in no run, so these runs prove nothing about it.';
  if (runs < 30) return 'Too few runs to draw a conclusion.';
  const step = 10 ** Math.max(0, String(Math.floor(runs / 3)).length - 2);
  const oneIn = formatNumber(Math.floor(runs / 3 / step) * step);
  return `The rate is less than 1 run in ${oneIn}, with 95% confidence. It may still be possible.`;
}
