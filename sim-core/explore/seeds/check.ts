/**
 * Checks a scenario's expectations against the tally of many seeds. Call `tallyRuns` on ranges of
 * seeds (in batches or on several cores), then `addTallies`, then `checkRows`.
 */
import { unreachable } from '../../base/assert.ts';
import { CALLS_RETURN } from '../../conventions/calls-return.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import type { Expectation, Lesson } from '../../lesson/lesson.ts';
import type { CheckRow } from '../../lesson/check-row.ts';
import type { Outcomes } from '../../reports/sample.ts';
import { describeGoal, judgeRow } from './expectations.ts';
import { NO_OUTCOMES, type Tally } from './tally.ts';

/**
 * Compares a variant's tally with its expectations, in the lesson's order. The variant fails if
 * none of its claims was exercised, because it did not show what it is meant to show.
 */
export function checkRows(lesson: Lesson, variant: string, tally: Tally): CheckRow[] {
  const expect = lesson.variants.find(({ id }) => id === variant)?.expect ?? {};
  const listed = lesson.claims.map(({ name }) => name).filter((name) => expect[name]);
  // A run that hits its bound violates a built-in claim. No lesson lists that claim, but it must
  // always hold.
  const unlisted = Object.keys(tally.claims).filter((name) => !listed.includes(name));
  const rows = [...listed, ...unlisted].map((claim) => {
    const expectation = expect[claim] ?? { is: 'holds' };
    const outcomes = tally.claims[claim] ?? NO_OUTCOMES;
    const subject = { scenario: lesson.id, variant, claim };
    const row = createRow(subject, expectation, outcomes, tally.runs);
    const isGoal = lesson.claims.some(({ name, kind }) => name === claim && kind === 'eventually');
    const isOptional = expectation.is === 'sometimes' && expectation.isOptional;
    return isGoal && isOptional ? { ...row, sentence: describeGoal(outcomes, tally.runs) } : row;
  });
  const isTested = rows.some(({ tested }) => tested > 0);
  // A protocol that only takes commands, and has no claim of its own, is not meant to show any.
  const isBare = rows.every(({ claim }) => claim === NO_ERRORS || claim === CALLS_RETURN);
  return isTested || isBare ? rows : rows.map((row) => ({ ...row, ok: false }));
}

/** Compares one expectation with the outcomes of `runs` runs. */
export function createRow(
  subject: Pick<CheckRow, 'scenario' | 'variant' | 'claim'>,
  expectation: Expectation,
  outcomes: Outcomes,
  runs: number,
): CheckRow {
  const failingSeed = expectation.is === 'holds' ? outcomes.violated.first : null;
  return {
    ...subject,
    expect: expectation.is,
    stated: getExpectedRate(expectation),
    runs,
    violated: outcomes.violated.times,
    unknown: outcomes.unknown.times,
    tested: outcomes.tested,
    ...(outcomes.tested === 0 ? { exercised: false } : {}),
    rate: runs === 0 ? 0 : outcomes.violated.times / runs,
    ...(failingSeed !== null && { failingSeed }),
    ...judgeRow(expectation, outcomes, runs),
  };
}

function getExpectedRate(expectation: Expectation): number {
  switch (expectation.is) {
    case 'holds':
      return 0;
    case 'breaks':
      return 1;
    case 'sometimes':
      return expectation.share ? expectation.share.num / expectation.share.of : 0;
    default:
      return unreachable(expectation);
  }
}
