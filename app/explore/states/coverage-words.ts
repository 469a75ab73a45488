/** State coverage as text and as table rows. */
import { grouped } from '../../../sim-core/base/numbers-in-words.ts';
import { RUNS_A_POINT, type CoverageReport } from '../../../sim-core/explore/states/report.ts';
import { percent } from '../percent.ts';

/** A batch of 1,000 runs. The last batch may be smaller. */
export interface Thousand {
  /** Number of the batch's last run. */
  readonly until: number;
  readonly fresh: number;
  /** Number of the model's states covered so far. */
  readonly seen: number;
}

export function thousandsOf({ seeds, fresh, known }: CoverageReport): readonly Thousand[] {
  return fresh.map((states, place) => ({
    until: Math.min(seeds, RUNS_A_POINT * (place + 1)),
    fresh: states,
    seen: known?.seen[place] ?? 0,
  }));
}

export function seenWords({ seeds, states, known }: CoverageReport): string {
  const runs = `${grouped(seeds)} runs covered`;
  if (!known) return `${runs} ${grouped(states)} states. The total is unknown.`;
  const share = percent((known.seen.at(-1) ?? 0) / known.states);
  return `${runs} ${share} of the minimal model’s ${grouped(known.states)} states`;
}
