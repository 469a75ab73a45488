/** State coverage as text and as table rows. */
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import { RUNS_PER_POINT, type CoverageReport } from '../../../../sim-core/reports/search.ts';
import { formatPercent } from '../percent.ts';

/** A batch of 1,000 runs. The last batch may be smaller. */
export interface CoverageBatch {
  /** Number of the batch's last run. */
  readonly until: number;
  readonly fresh: number;
  /** Number of the model's states covered so far. */
  readonly seen: number;
}

export function getBatches({ seeds, fresh, known }: CoverageReport): readonly CoverageBatch[] {
  return fresh.map((states, index) => ({
    until: Math.min(seeds, RUNS_PER_POINT * (index + 1)),
    fresh: states,
    seen: known?.seen[index] ?? 0,
  }));
}

export function describeCoverage({ seeds, states, known }: CoverageReport): string {
  const runs = `${formatNumber(seeds)} ${seeds === 1 ? 'run' : 'runs'} covered`;
  if (!known) return `${runs} ${formatNumber(states)} states. The total is unknown.`;
  const percentage = formatPercent((known.seen.at(-1) ?? 0) / known.states);
  return `${runs} ${percentage} of the minimal model’s ${formatNumber(known.states)} states`;
}
