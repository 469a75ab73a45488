/** What many seeds have shown of a claim, and what they cannot show. */
import { grouped } from '../../../sim-core/base/numbers-in-words.ts';
import type { Ending } from '../../../sim-core/explore/judging.ts';
import type { SeedEnding } from '../../../sim-core/explore/seeds.ts';
import { nameWords } from '../../words/claim-words.ts';
import { outcomeWords, type ToldVerdict } from '../../words/tone.ts';

export type Counts = Readonly<Record<Ending, number>>;

export function countsOf(runs: readonly SeedEnding[]): Counts {
  const counts = { violated: 0, unknown: 0, holds: 0, untested: 0 };
  for (const { ending } of runs) counts[ending]++;
  return counts;
}

/** "Happened in 984 of 10 000 runs: two servers led in one term" */
export function seedsTitle(
  verdict: ToldVerdict,
  { violated, untested }: Counts,
  runs: number,
): string {
  if (runs === 0) return 'How does it end with other seeds?';
  const words = endingWords(verdict, 'violated');
  const name = nameWords(verdict);
  if (untested === runs) return `Not exercised in ${grouped(runs)} seeds: ${name}`;
  if (violated === 0) return `${NONE[verdict.kind]} ${grouped(runs)} seeds: ${name}`;
  const happened = words.charAt(0).toUpperCase() + words.slice(1);
  return `${happened} in ${grouped(violated)} of ${grouped(runs)} runs: ${name}`;
}

const NONE = { never: 'Not in', always: 'Not broken in', eventually: 'Not missed in' } as const;

/** "happened", "kept", "not exercised". */
export function endingWords({ kind }: Pick<ToldVerdict, 'kind'>, ending: Ending): string {
  return outcomeWords({ tone: ending, kind });
}

/**
 * Where no run violated the claim: how often it may all the same. By the rule of three (Hanley and
 * Lippman-Hand, JAMA 249, 1983), rounded down to two figures. Null where that cannot be said.
 */
export function confidenceWords({ violated, unknown, holds, untested }: Counts): string | null {
  const runs = holds + untested;
  if (violated > 0 || runs + unknown === 0) return null;
  if (unknown > 0)
    return `${grouped(unknown)} could not be judged, and any of them may violate it.`;
  if (holds === 0) return 'Its premise occurred in no run, so these runs prove nothing about it.';
  if (runs < 30) return 'So few runs say little.';
  const step = 10 ** Math.max(0, String(Math.floor(runs / 3)).length - 2);
  const oneIn = grouped(Math.floor(runs / 3 / step) * step);
  return `So less than 1 run in ${oneIn}, with 95\u00a0% confidence. It may still be possible.`;
}
