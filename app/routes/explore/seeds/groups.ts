/** Grouping of runs by the measure that decides the answer to the lesson's question. */
import type { SeedSample, SeedSamples } from '../../../../sim-core/reports/sample.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';

export interface Group {
  /** Empty if there is only one group. */
  readonly title: string;
  /** Violating runs first, then by seed. */
  readonly runs: readonly SeedSample[];
  readonly violated: number;
}

export const ENDINGS = ['violated', 'unknown', 'holds', 'untested'] as const;

/** Quantiles at which to split when there are many values. Groups are also split at 0. */
const CUTS = [0.25, 0.5, 0.75];
/** A measure with at most this many distinct values gets one group per value. */
const FEW = 5;

export function groupRuns({ by, runs }: SeedSamples): readonly Group[] {
  const measures = runs.flatMap(({ measure }) => measure ?? []).sort((a, b) => a - b);
  if (!by || measures.length === 0) return runs.length > 0 ? [createGroup('', runs)] : [];
  const format = (value: number): string =>
    by.unit === 'ms' && value !== 0 ? formatRoundedTime(value).replace('-', '−') : String(value);
  const values = [...new Set(measures)];
  const isFew = values.length <= FEW;
  const cuts = isFew ? values.slice(1) : computeCuts(measures);
  const measured = [-Infinity, ...cuts].map((from, index) => {
    const until = cuts[index] ?? Infinity;
    const title = isFew ? format(values[index] ?? 0) : formatRange(from, until, format);
    const isIn = ({ measure }: SeedSample) =>
      measure !== null && from <= measure && measure < until;
    return createGroup(title, runs.filter(isIn));
  });
  const unmeasured = runs.filter(({ measure }) => measure === null);
  return [...measured, createGroup('none', unmeasured)].filter((group) => group.runs.length > 0);
}

function createGroup(title: string, runs: readonly SeedSample[]): Group {
  const bySeed = runs.toSorted((a, b) => a.seed - b.seed);
  const parts = ENDINGS.map((ending) => bySeed.filter((run) => run.ending === ending));
  return { title, runs: parts.flat(), violated: parts[0]?.length ?? 0 };
}

/** Returns rounded split points, which stay stable as more runs arrive. */
function computeCuts(sorted: readonly number[]): readonly number[] {
  const at = (quantile: number): number => sorted[Math.floor(quantile * (sorted.length - 1))] ?? 0;
  const step = Math.max(1, 10 ** Math.floor(Math.log10(at(0.95) - at(0.05) || 1) - 0.5));
  const cuts = CUTS.map((quantile) => Math.round(at(quantile) / step) * step + 0);
  return [...new Set([...cuts, 0])]
    .filter((cut) => at(0) < cut && cut <= at(1))
    .sort((a, b) => a - b);
}

function formatRange(from: number, until: number, format: (value: number) => string): string {
  if (from === -Infinity) return until === Infinity ? 'any' : `below ${format(until)}`;
  if (until === Infinity) return `${format(from)} or more`;
  return until - from === 1 ? format(from) : `${format(from)} to ${format(until)}`;
}
