/**
 * Stated rates, compared in both directions. The seeds are fixed, so a false alarm cannot come and
 * go, and the test is stricter than that of `check`: its margin allows only for rounding.
 *
 * A small sample cannot show that a rare violation is too rare, or a frequent one too frequent. A
 * sample therefore grows until it has both outcomes, or until the lack of one rejects the rate.
 */
import { testRate } from '../../../sim-core/explore/seeds/binomial.ts';
import { lessonRows } from '../../../sim-core/explore/seeds/lesson-rows.ts';
import type { CheckRow } from '../../../sim-core/lesson/check-row.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { createSpec, getSampleSize, type LessonRuns } from './lesson-runs.ts';

const MIN_SEEDS = 200;

/** A higher rate is shown as “about 100%”, which no count can exceed. */
const ALMOST_ALWAYS = 0.9995;

/** Returns a message for each rate that is wrong, and one if any rate was left out. */
export function findWrongRates(runs: LessonRuns): string[] {
  const { lesson } = runs.scenario;
  const rows = listRates(lesson).map((rate) => sampleRate(runs, rate));
  // This count does not depend on where a lesson keeps its expectations.
  const stated = JSON.stringify(lesson).split('"share":{').length - 1;
  return [
    ...(rows.length === stated ? [] : [`Only ${rows.length} of ${stated} rates were compared.`]),
    ...rows
      .filter(isWrong)
      .map(({ variant, claim, sentence }) => `${variant}, ${claim}: ${sentence}`),
  ];
}

interface StatedRate {
  readonly claim: string;
  /** A paired claim has two. */
  readonly variants: readonly string[];
}

function listRates({ variants, pairs = [] }: Lesson): StatedRate[] {
  return [
    ...variants.flatMap(({ id, expect: all }) =>
      Object.entries(all).map(([claim, expect]) => ({ claim, expect, variants: [id] })),
    ),
    ...pairs.map(({ name, expect, less, than }) => ({
      claim: name,
      expect,
      variants: [less, than],
    })),
  ].filter(({ expect }) => expect?.is === 'sometimes' && expect.share);
}

function sampleRate(runs: LessonRuns, { claim, variants }: StatedRate): CheckRow {
  const { scenario } = runs;
  const shared = Math.min(
    ...variants.map((id) => getSampleSize(scenario, createSpec(scenario, id))),
  );
  for (let seeds = Math.max(MIN_SEEDS, shared); ; seeds += Math.ceil(seeds / 4)) {
    const batches = variants.map((variant) => ({
      variant,
      parameters: {},
      tally: runs.tally(variant, seeds),
    }));
    const row = lessonRows(scenario, batches).find((one) => one.claim === claim)!;
    if (isWrong(row) || row.stated > ALMOST_ALWAYS) return row;
    if (row.violated > 0 && row.violated < row.runs) return row;
  }
}

function isWrong({ ok, stated: rate, violated, runs }: CheckRow): boolean {
  const margin = Math.min(0.01, rate, 1 - rate) / 2;
  return (
    !ok ||
    rate === 0 ||
    rate === 1 ||
    testRate({ rate, margin, significance: 1e-4 }, violated, runs) !== null
  );
}
