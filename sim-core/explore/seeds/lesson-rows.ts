/**
 * Check of a whole lesson: the runs that it needs, and the result rows computed from their tallies.
 */
import type { CheckRow } from '../../lesson/check-row.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { Settings } from '../../spec/spec.ts';
import { choiceRows, settingsToCheck } from './by-choice.ts';
import { checkRows } from './check.ts';
import { pairRows } from './pairs.ts';
import { NO_RUNS, type Tally } from './tally.ts';

/** A batch of runs that differ only in their seeds. */
export interface RunBatch {
  readonly variant: string;
  readonly parameters: Settings;
}

export interface TalliedBatch extends RunBatch {
  readonly tally: Tally;
}

/**
 * Lists each variant with default parameters, then with each other choice of the lesson's table.
 */
export function listBatches(lesson: Lesson, variants: readonly string[]): readonly RunBatch[] {
  const settings = settingsToCheck(lesson);
  return variants.flatMap((variant) => settings.map((parameters) => ({ variant, parameters })));
}

/** Returns the rows for each variant's claims, followed by the rows for paired claims. */
export function lessonRows(
  { lesson, family, fixed = {} }: Scenario,
  batches: readonly TalliedBatch[],
): readonly CheckRow[] {
  const variants = [...new Set(batches.map(({ variant }) => variant))];
  const getTallies = (variant: string): readonly Tally[] =>
    batches.filter((batch) => batch.variant === variant).map(({ tally }) => tally);
  const hasTable = !Object.hasOwn(fixed, lesson.outcomes?.parameter ?? '');
  const rows = variants.flatMap((variant) => {
    const tallies = getTallies(variant);
    return checkRows(lesson, variant, tallies[0] ?? NO_RUNS).map((row) => {
      const isInTable = hasTable && row.claim === lesson.outcomes?.claim;
      return isInTable ? { ...row, choices: choiceRows(lesson, tallies) } : row;
    });
  });
  const pairs = pairRows(lesson, (variant) => getTallies(variant)[0] ?? null);
  return [...rows, ...pairs].map((row) =>
    row.rateWarning && family?.hasStrictRates ? { ...row, ok: false } : row,
  );
}
