/**
 * Rules for checking an expectation over seeds. *Holds* requires no violated or unknown run, and
 * reports if no run exercised the claim. *Breaks* requires a violation in every run. *Sometimes*
 * has an expected rate. A few runs say little about a rate, so the rule depends on their number:
 *
 *   runs      0 ......... 5 / rate ........... 20 / rate .........
 *             may occur   must have occurred  and within a factor of 2 of the expected rate
 *
 * With any number of runs, a binomial test also compares the two rates. A difference gives a
 * warning, which fails the check only in a family with `hasStrictRates`.
 */
import { unreachable } from '../../base/assert.ts';
import { formatRate } from '../../base/text/format.ts';
import type { Ratio } from '../../base/random/integers.ts';
import type { Expectation } from '../../lesson/lesson.ts';
import type { Outcomes } from '../../reports/sample.ts';
import { testRate, type RateHypothesis } from './binomial.ts';

export interface RowJudgement {
  readonly ok: boolean;
  readonly sentence: string;
  readonly rateWarning?: 'low' | 'high';
}

/** Once this many violations are expected, finding none is a failure. */
const MIN_EXPECTED_FOR_VIOLATION = 5;
/** Once this many violations are expected, the observed rate is compared with the expected rate. */
const MIN_EXPECTED_FOR_RATE = 20;

export function judgeRow(expectation: Expectation, outcomes: Outcomes, runs: number): RowJudgement {
  if (runs === 0) return fail('There were no runs to check.');
  switch (expectation.is) {
    case 'holds':
      return judgeHolds(outcomes, runs);
    case 'breaks':
      return judgeBreaks(outcomes, runs);
    case 'sometimes':
      return expectation.share
        ? judgeSometimes(expectation.share, outcomes, runs)
        : judgeOccurs(expectation, outcomes, runs);
    default:
      return unreachable(expectation);
  }
}

/** Describes an observation that something good happens, which a run is allowed to miss. */
export function describeGoal({ violated }: Outcomes, runs: number): string {
  if (violated.times === 0) return `True in ${formatAllRuns(runs)}.`;
  return `False in ${violated.times} of ${formatRuns(runs)}, first with seed ${violated.first}.`;
}

function judgeHolds({ violated, unknown, tested }: Outcomes, runs: number): RowJudgement {
  if (violated.times > 0) {
    const where = `${violated.times} of ${formatRuns(runs)}, first with seed ${violated.first}`;
    return fail(`Violated in ${where} (expected to hold in all).`);
  }
  if (unknown.times > 0) {
    const where = `${unknown.times} of ${formatRuns(runs)}, first with seed ${unknown.first}`;
    return fail(`Unknown in ${where} (expected to hold in all).`);
  }
  if (tested === 0) {
    return pass(describeUnexercised(runs));
  }
  const exercised = tested < runs ? ` (exercised in ${tested})` : '';
  return pass(`No violation in ${formatRuns(runs)}${exercised}.`);
}

function judgeBreaks({ holds, violated, unknown }: Outcomes, runs: number): RowJudgement {
  if (violated.times === runs) return pass(`Violated in ${formatAllRuns(runs)}, as scripted.`);
  const passingSeed = holds.first ?? unknown.first;
  const instead = passingSeed === null ? '' : `, but not with seed ${passingSeed}`;
  const where = `${violated.times} of ${formatRuns(runs)}${instead}`;
  return fail(`Violated in ${where} (expected in all).`);
}

export function describeAbsence(isObservation: boolean | undefined, runs: number): string {
  return `${isObservation ? 'Not seen' : 'Not violated'} in ${formatRuns(runs)}`;
}

const TOO_RARE = 'Seeds rarely or never find this bug, but `lightcone explore` does.';

/** Judges a claim without an expected rate. An observation is not called a violation. */
function judgeOccurs(
  { isObservation, isOptional }: Extract<Expectation, { is: 'sometimes' }>,
  { violated, unknown }: Outcomes,
  runs: number,
): RowJudgement {
  if (isObservation && unknown.times > 0) {
    return fail(
      `Unknown in ${unknown.times} of ${formatRuns(runs)}, first with seed ${unknown.first}.`,
    );
  }
  if (violated.times === 0) {
    const sentence = describeAbsence(isObservation, runs);
    if (isOptional && !isObservation) return pass(`${sentence}. ${TOO_RARE}`);
    return isOptional ? pass(`${sentence}.`) : fail(`${sentence} (expected at least once).`);
  }
  const where = `${violated.times} of ${formatRuns(runs)}, first with seed ${violated.first}`;
  return pass(`${isObservation ? 'Seen' : 'Violated'} in ${where}.`);
}

function judgeSometimes(rate: Ratio, outcomes: Outcomes, runs: number): RowJudgement {
  const { violated, tested } = outcomes;
  const violations = violated.times;
  const expectedText = `expected about ${formatRate(rate.num, rate.of)}`;
  if (tested === 0) {
    const few = runs * rate.num < MIN_EXPECTED_FOR_VIOLATION * rate.of;
    return {
      ok: few,
      sentence:
        `${describeUnexercised(runs)} The expected rate is ` + `${formatRate(rate.num, rate.of)}.`,
    };
  }
  if (violations === 0) {
    const notViolated = `Not violated in ${formatRuns(runs)}`;
    return runs * rate.num < MIN_EXPECTED_FOR_VIOLATION * rate.of
      ? pass(`${notViolated} (${expectedText}), but that is too few runs to tell.`)
      : fail(`${notViolated} (${expectedText}).`);
  }
  const summary = `Violated in ${violations} of ${formatRuns(runs)}`;
  if (runs * rate.num >= MIN_EXPECTED_FOR_RATE * rate.of) {
    const expected = rate.num * runs;
    const seen = violations * rate.of;
    if (seen * 2 < expected)
      return fail(`${summary} (${expectedText}). That is less than half the expected rate.`);
    if (seen > expected * 2)
      return fail(`${summary} (${expectedText}). That is more than twice the expected rate.`);
  }
  const sentence = `${summary} (${expectedText}), first with seed ${violated.first}.`;
  const rateWarning = testRate(toHypothesis(rate), violations, runs);
  if (rateWarning === null) return pass(sentence);
  const advice = `That rate is too ${rateWarning} to be chance. Check the stated rate.`;
  return { ...pass(`${sentence} ${advice}`), rateWarning };
}

/**
 * A stated rate is a measurement, rounded to a whole percentage. The margin allows for the rounding
 * and for three standard errors of 900 runs. Without it, enough seeds would reject every rate.
 */
function toHypothesis({ num, of }: Ratio): RateHypothesis {
  const rate = num / of;
  return { rate, margin: 0.005 + 3 * Math.sqrt((rate * (1 - rate)) / 900), significance: 1e-5 };
}

function describeUnexercised(runs: number): string {
  const where = runs === 1 ? 'in the only run' : `in any of ${runs} runs`;
  return `Not exercised: its premise did not occur ${where}.`;
}

function pass(sentence: string): RowJudgement {
  return { ok: true, sentence };
}

function fail(sentence: string): RowJudgement {
  return { ok: false, sentence };
}

function formatRuns(runs: number): string {
  return runs === 1 ? '1 run' : `${runs} runs`;
}

function formatAllRuns(runs: number): string {
  return runs === 1 ? 'the only run' : `all ${runs} runs`;
}
