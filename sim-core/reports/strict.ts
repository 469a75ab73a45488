/** What a check of a user's protocol has left unchecked, and the rule of `check --strict`. */
import { CALLS_RETURN } from '../conventions/calls-return.ts';
import type { CheckRow, Unchecked } from '../lesson/check-row.ts';

export const STRICT_NEEDS_PROTOCOL = 'Only the check of your own protocol can be strict.';

/** Returns null if a run or a complete search has settled the row's expectation. */
export function findUnchecked(row: CheckRow): Unchecked | null {
  const { search, violated, unknown, observation, expect } = row;
  // A possibility may lie beyond the ends of the runs.
  const isAwaited = observation && row.claim !== CALLS_RETURN && violated === 0 && unknown > 0;
  if (isAwaited && search?.outcome !== 'violated') return search ? 'not judged' : 'skipped';
  // An observation claims nothing about the runs that were not tried, except that none is stuck.
  const isSettled = observation ? row.claim !== CALLS_RETURN : violated > 0;
  if (isSettled || search?.outcome === 'violated') return null;
  if (!search) return 'skipped';
  if (search.outcome === 'not judged') return search.isPartial ? 'incomplete' : 'not judged';
  if (!search.isComplete) return 'incomplete';
  if (observation) return null;
  // A seed that Lightcone cannot decide has gone on beyond the bounds of the search.
  if (unknown > 0 && search.limit !== undefined) return 'incomplete';
  // Too few seeds can pass a planted bug that has a rate, although nothing has shown it.
  return search.exercised === false || expect !== 'holds' ? 'not exercised' : null;
}

/** Fails each row that has a warning or is unchecked, and lists the reasons in `failsStrict`. */
export function applyStrict<Row extends CheckRow>(rows: readonly Row[]): Row[] {
  return rows.map((row) => {
    const failsStrict = listStrictFailures(row);
    return failsStrict.length > 0 ? { ...row, ok: false, failsStrict } : row;
  });
}

const REASONS: Readonly<Record<Unchecked, string>> = {
  skipped: 'The search was skipped.',
  incomplete: 'The model checker did not cover every run.',
  'not judged': 'The model checker did not check the claim.',
  'not exercised': 'The model checker did not exercise the claim.',
};

function listStrictFailures({ unchecked, rateWarning, warnings = [] }: CheckRow): string[] {
  return [
    ...(unchecked ? [REASONS[unchecked]] : []),
    ...(rateWarning ? [`The rate of violations is too ${rateWarning} for the stated one.`] : []),
    ...warnings,
  ];
}
