/**
 * Rules for checking an expectation over seeds. *Holds* requires no violated or unknown run, and
 * reports if no run exercised the claim. *Breaks* requires a violation in every run. *Sometimes*
 * has an expected rate. A few runs say little about a rate, so the rule depends on their number:
 *
 *   runs      0 ......... 5 / rate ........... 20 / rate .........
 *             may occur   must have occurred  and within a factor of 2 of the expected rate
 */
import { unreachable } from '../base/assert.ts';
import type { Ratio } from '../base/integers.ts';
import type { Expectation } from '../run/lesson.ts';
import type { Outcomes } from './tally.ts';

export interface RowJudgement {
  readonly ok: boolean;
  readonly sentence: string;
}

/** Once this many violations are expected, finding none is a failure. */
const EXPECTED_TO_STRIKE = 5;
/** Once this many violations are expected, the observed rate is compared with the expected rate. */
const EXPECTED_FOR_A_RATE = 20;

export function judgeRow(expectation: Expectation, outcomes: Outcomes, runs: number): RowJudgement {
  if (runs === 0) return bad('There were no runs to check.');
  switch (expectation.is) {
    case 'holds':
      return judgeHolds(outcomes, runs);
    case 'breaks':
      return judgeBreaks(outcomes, runs);
    case 'sometimes':
      return judgeSometimes(expectation.share, outcomes, runs);
    default:
      return unreachable(expectation);
  }
}

function judgeHolds({ violated, unknown, tested }: Outcomes, runs: number): RowJudgement {
  if (violated.times > 0) {
    const where = `${violated.times} of ${inRuns(runs)}, first with seed ${violated.first}`;
    return bad(`Violated in ${where} (expected to hold in all).`);
  }
  if (unknown.times > 0) {
    const where = `${unknown.times} of ${inRuns(runs)}, first with seed ${unknown.first}`;
    return bad(`Unknown in ${where} (expected to hold in all).`);
  }
  if (tested === 0) {
    return good(neverTested(runs));
  }
  return good(`Held in ${allOf(runs)}${tested < runs ? ` (exercised in ${tested})` : ''}.`);
}

function judgeBreaks({ holds, violated, unknown }: Outcomes, runs: number): RowJudgement {
  if (violated.times === runs) return good(`Violated in ${allOf(runs)}, as scripted.`);
  const spared = holds.first ?? unknown.first;
  const instead = spared === null ? '' : `, but not with seed ${spared}`;
  const where = `${violated.times} of ${inRuns(runs)}${instead}`;
  return bad(`Violated in ${where} (expected in all).`);
}

function judgeSometimes(share: Ratio, outcomes: Outcomes, runs: number): RowJudgement {
  const { violated, tested } = outcomes;
  const strikes = violated.times;
  const stated = `expected about ${percent(share.num, share.of)}`;
  if (tested === 0) {
    const few = runs * share.num < EXPECTED_TO_STRIKE * share.of;
    return {
      ok: few,
      sentence: `${neverTested(runs)} The expected rate is ${percent(share.num, share.of)}.`,
    };
  }
  if (strikes === 0) {
    const silence = `Not violated in ${inRuns(runs)}`;
    return runs * share.num < EXPECTED_TO_STRIKE * share.of
      ? good(`${silence} (${stated}), but that is too few runs to tell.`)
      : bad(`${silence} (${stated}).`);
  }
  const struck = `Violated in ${strikes} of ${inRuns(runs)}`;
  if (runs * share.num >= EXPECTED_FOR_A_RATE * share.of) {
    const expected = share.num * runs;
    const seen = strikes * share.of;
    if (seen * 2 < expected)
      return bad(`${struck} (${stated}). That is less than half the expected rate.`);
    if (seen > expected * 2)
      return bad(`${struck} (${stated}). That is more than twice the expected rate.`);
  }
  return good(`${struck} (${stated}), first with seed ${violated.first}.`);
}

function neverTested(runs: number): string {
  const where = runs === 1 ? 'in the only run' : `in any of ${runs} runs`;
  return `Not exercised: its premise did not occur ${where}.`;
}

function good(sentence: string): RowJudgement {
  return { ok: true, sentence };
}

function bad(sentence: string): RowJudgement {
  return { ok: false, sentence };
}

function inRuns(runs: number): string {
  return runs === 1 ? '1 run' : `${runs} runs`;
}

function allOf(runs: number): string {
  return runs === 1 ? 'the only run' : `all ${runs} runs`;
}

/** Formats a rate as "78.5%", or as "1 in 4000" if it is very small. */
export function percent(num: number, of: number): string {
  return num * 200 < of ? `1 in ${Math.round(of / num)}` : `${Math.round((num * 1000) / of) / 10}%`;
}
