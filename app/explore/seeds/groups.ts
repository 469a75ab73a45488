/** Grouping of runs by the deciding measure of the lesson's question. */
import type { Endings, SeedEnding } from '../../../sim-core/explore/seeds.ts';
import { lengthWords } from '../../words/wording.ts';

export interface Group {
  /** Empty if there is only one group. */
  readonly title: string;
  /** Violating runs first, then by seed. */
  readonly runs: readonly SeedEnding[];
  readonly violated: number;
}

export const ENDINGS = ['violated', 'unknown', 'holds', 'untested'] as const;

/** Quantiles at which to split when there are many values. Groups are also split at 0. */
const CUTS = [0.25, 0.5, 0.75];
/** Up to this many distinct values, each gets its own group. */
const FEW = 5;

export function groupsOf({ by, runs }: Endings): readonly Group[] {
  const measures = runs.flatMap(({ measure }) => measure ?? []).sort((a, b) => a - b);
  if (!by || measures.length === 0) return runs.length > 0 ? [groupOf('', runs)] : [];
  const words = (value: number): string =>
    by.unit === 'ms' && value !== 0 ? lengthWords(value).replace('-', '−') : String(value);
  const values = [...new Set(measures)];
  const isFew = values.length <= FEW;
  const cuts = isFew ? values.slice(1) : cutsIn(measures);
  const measured = [-Infinity, ...cuts].map((from, place) => {
    const until = cuts[place] ?? Infinity;
    const title = isFew ? words(values[place] ?? 0) : rangeWords(from, until, words);
    const isIn = ({ measure }: SeedEnding) =>
      measure !== null && from <= measure && measure < until;
    return groupOf(title, runs.filter(isIn));
  });
  const without = runs.filter(({ measure }) => measure === null);
  return [...measured, groupOf('none', without)].filter((group) => group.runs.length > 0);
}

function groupOf(title: string, runs: readonly SeedEnding[]): Group {
  const bySeed = runs.toSorted((a, b) => a.seed - b.seed);
  const parts = ENDINGS.map((ending) => bySeed.filter((run) => run.ending === ending));
  return { title, runs: parts.flat(), violated: parts[0]?.length ?? 0 };
}

/** Returns rounded split points, which stay stable as more runs arrive. */
function cutsIn(sorted: readonly number[]): readonly number[] {
  const at = (share: number): number => sorted[Math.floor(share * (sorted.length - 1))] ?? 0;
  const step = Math.max(1, 10 ** Math.floor(Math.log10(at(0.95) - at(0.05) || 1) - 0.5));
  const cuts = CUTS.map((share) => Math.round(at(share) / step) * step + 0);
  return [...new Set([...cuts, 0])]
    .filter((cut) => at(0) < cut && cut <= at(1))
    .sort((a, b) => a - b);
}

function rangeWords(from: number, until: number, words: (value: number) => string): string {
  if (from === -Infinity) return until === Infinity ? 'any' : `below ${words(until)}`;
  if (until === Infinity) return `${words(from)} or more`;
  return until - from === 1 ? words(from) : `${words(from)} to ${words(until)}`;
}
