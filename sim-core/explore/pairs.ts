/** Paired claims. Checks, seed by seed, that a measure is lower in one variant than in another. */
import { measuredWords } from '../checkers/measure.ts';
import type { CheckRow } from '../run/check-row.ts';
import type { Lesson, PairedClaim } from '../run/lesson.ts';
import { rowOf } from './check.ts';
import { NEVER, type OutcomeCount, type Tally } from './tally.ts';

/**
 * Returns one row for each paired claim whose variants were both run.
 * @param tallyOf returns a variant's tally, or null if it was not run
 */
export function pairRows(
  lesson: Lesson,
  tallyOf: (variant: string) => Tally | null,
): readonly CheckRow[] {
  return (lesson.pairs ?? []).flatMap((pair) => {
    const [less, more] = [tallyOf(pair.less), tallyOf(pair.than)];
    return less && more ? [pairRow(lesson, pair, valuesOf(less, pair), valuesOf(more, pair))] : [];
  });
}

type Values = ReadonlyMap<number, number>;

function valuesOf({ measured }: Tally, { measure }: PairedClaim): Values {
  return measured[measure] ?? new Map();
}

function pairRow(lesson: Lesson, pair: PairedClaim, less: Values, more: Values): CheckRow {
  const both = [...less].filter(([seed]) => more.has(seed));
  const [held, violated] = [true, false].map((isLess) =>
    met(both.filter(([seed, value]) => value < (more.get(seed) ?? 0) === isLess)),
  );
  const outcomes = {
    ...NEVER,
    ...(held && violated ? { holds: held, violated } : {}),
    tested: both.length,
  };
  const whose = { scenario: lesson.id, variant: pair.less, claim: pair.name };
  const row = rowOf(whose, pair.expect, outcomes, both.length);
  const unit = lesson.measures?.find(({ name }) => name === pair.measure)?.unit ?? '';
  const [usual, beside] = [less, more].map((values) =>
    measuredWords({ value: medianOf(values), unit }),
  );
  return {
    ...row,
    sentence: `${row.sentence} The median is ${usual}, against ${beside} for ${pair.than}.`,
  };
}

function met(runs: readonly (readonly [seed: number, value: number])[]): OutcomeCount {
  return { times: runs.length, first: runs[0]?.[0] ?? null };
}

/** Returns the lower median, so that the result is a measured value. */
function medianOf(values: Values): number | null {
  const sorted = [...values.values()].sort((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? null;
}
