/** Paired claims. Checks, seed by seed, that a measure is lower in one variant than in another. */
import { formatMeasurement } from '../../checkers/claims/measure.ts';
import type { CheckRow } from '../../lesson/check-row.ts';
import type { Lesson, PairedClaim } from '../../lesson/lesson.ts';
import type { OutcomeCount } from '../../reports/sample.ts';
import { createRow } from './check.ts';
import { NO_OUTCOMES, type Tally } from './tally.ts';

/**
 * Returns one row for each paired claim whose variants were both run.
 * @param getTally returns a variant's tally, or null if it was not run
 */
export function pairRows(
  lesson: Lesson,
  getTally: (variant: string) => Tally | null,
): readonly CheckRow[] {
  return (lesson.pairs ?? []).flatMap((pair) => {
    const less = getTally(pair.less);
    const more = getTally(pair.than);
    return less && more
      ? [pairRow(lesson, pair, getValues(less, pair), getValues(more, pair))]
      : [];
  });
}

type Values = ReadonlyMap<number, number>;

function getValues({ measured }: Tally, { measure }: PairedClaim): Values {
  return measured[measure] ?? new Map();
}

function pairRow(lesson: Lesson, pair: PairedClaim, less: Values, more: Values): CheckRow {
  const both = [...less].filter(([seed]) => more.has(seed));
  const [held, violated] = [true, false].map((isLess) =>
    countRuns(both.filter(([seed, value]) => value < (more.get(seed) ?? 0) === isLess)),
  );
  const outcomes = {
    ...NO_OUTCOMES,
    ...(held && violated ? { holds: held, violated } : {}),
    tested: both.length,
  };
  const subject = { scenario: lesson.id, variant: pair.less, claim: pair.name };
  const row = createRow(subject, pair.expect, outcomes, both.length);
  const unit = lesson.measures?.find(({ name }) => name === pair.measure)?.unit ?? '';
  const [lessMedian, moreMedian] = [less, more].map((values) =>
    formatMeasurement({ value: median(values), unit }),
  );
  return {
    ...row,
    sentence:
      `${row.sentence} The median is ${lessMedian}, ` + `against ${moreMedian} for ${pair.than}.`,
  };
}

function countRuns(runs: readonly (readonly [seed: number, value: number])[]): OutcomeCount {
  return { times: runs.length, first: runs[0]?.[0] ?? null };
}

/** Returns the lower median, so that the result is a measured value. */
function median(values: Values): number | null {
  const sorted = [...values.values()].sort((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? null;
}
