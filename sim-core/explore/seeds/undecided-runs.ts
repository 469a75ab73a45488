/**
 * Seeds in which a claim is unknown only because Lightcone has ended a busy run, or because a
 * waiting script may be a server. They show no bug, so they fail no row of a protocol's check. The
 * search decides whether the row is checked.
 */
import { count } from '../../base/text/format.ts';
import type { CheckRow } from '../../lesson/check-row.ts';
import { isObservation } from '../../lesson/observation.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { Outcomes } from '../../reports/sample.ts';
import { runExample, toSeedSpec } from '../../run/steps/example.ts';
import { checkRows } from './check.ts';
import { NO_OUTCOMES, type Tally } from './tally.ts';

/** Like `checkRows`, but a row with only such seeds passes, and has their advice. */
export function checkDecidedRuns(scenario: Scenario, variant: string, tally: Tally): CheckRow[] {
  const claims = Object.entries(tally.claims).map(([claim, one]) => [claim, excuse(one)] as const);
  const excused = { ...tally, claims: Object.fromEntries(claims) };
  return checkRows(scenario.lesson, variant, excused).map((row) => {
    const outcomes = tally.claims[row.claim] ?? NO_OUTCOMES;
    if (!isOnlyUndecided(outcomes)) return row;
    const { times, first } = outcomes.unknown;
    const mayHappen = isObservation(scenario.lesson, variant, row.claim);
    if (row.violated > 0 || first === null) return { ...row, unknown: times };
    const advice = runExample(scenario, toSeedSpec(scenario, variant, first), row.claim).sentence;
    const where = `${times} of ${count(row.runs, 'run')}, first with seed ${first}`;
    const ok = row.ok || mayHappen;
    const doubt = `Unknown in ${where}. ${advice}`;
    return { ...row, ok, unknown: times, sentence: ok ? doubt : `${row.sentence} ${doubt}` };
  });
}

function isOnlyUndecided({ unknown, endedEarly }: Outcomes): boolean {
  return endedEarly === unknown.times;
}

function excuse(outcomes: Outcomes): Outcomes {
  return isOnlyUndecided(outcomes) ? { ...outcomes, unknown: NO_OUTCOMES.unknown } : outcomes;
}
