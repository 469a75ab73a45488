/**
 * What a search or many runs have shown of each claim, in words. Here it is decided which of the
 * three *nevers* is said: all states only of a search that came to its end by itself.
 */
import { min, sum } from 'd3-array';
import { allOf, count, grouped } from '../../../sim-core/base/numbers-in-words.ts';
import type { ClaimKind } from '../../../sim-core/checkers/claim.ts';
import { describeVacuity, MISSED_BY_SEARCH } from '../../../sim-core/explore/states/report.ts';
import { MEGABYTE, type SearchReport } from '../../../sim-core/explore/states/report.ts';
import type { Tally } from '../../../sim-core/explore/tally.ts';
import { footingWords, type Footing } from '../../../sim-core/run/footing.ts';
import { describeObservation } from '../../../sim-core/run/observation.ts';
import { neverWords } from '../../words/never-words.ts';
import type { Configuration } from '../../worker/search-messages.ts';
import { confidenceWords } from '../seeds/seed-words.ts';

export type Answer = { readonly claim: string } &
  /** `atRest`: nothing is said of runs that do not come to an end. */
  (
    | { readonly is: 'never'; readonly footing: Footing; readonly atRest: boolean }
    /** `how`: "in 8 steps". `seed`: the first that shows it; null if it was found among states. */
    | {
        readonly is: 'violated';
        readonly how: string;
        readonly seed: number | null;
        readonly why?: string;
      }
    /** It would be violated, if it were a safety property of this variant. */
    | { readonly is: 'observation' }
    | { readonly is: 'not judged' | 'not exercised'; readonly why: string }
  );

export function footingOf({ reach, states, depth, budgets }: SearchReport) {
  return reach === 'all'
    ? ({ on: 'all states', states, budgets } as const)
    : ({ on: 'depth', depth, states, budgets } as const);
}

export function answersOfStates(report: SearchReport): readonly Answer[] {
  return report.findings.map((finding): Answer => {
    const { claim } = finding;
    if (finding.outcome === 'holds' && finding.vacuity) {
      return { claim, is: 'not exercised', why: describeVacuity(finding.vacuity, finding.hint) };
    }
    if (finding.outcome === 'holds') {
      return { claim, is: 'never', footing: footingOf(report), atRest: finding.atRest === true };
    }
    if (finding.outcome === 'not judged') return { claim, is: 'not judged', why: finding.why };
    const how = `in ${count(finding.steps.length, 'step')}`;
    return {
      claim,
      is: 'violated',
      how,
      seed: null,
      ...(finding.missedBySearch && { why: MISSED_BY_SEARCH }),
    };
  });
}

/** A run that left a claim undecided, or gave no occasion for it, is no seed for its *never*. */
export function answersOfSeeds(tallies: readonly Tally[]): readonly Answer[] {
  const claims = new Set(tallies.flatMap((tally) => Object.keys(tally.claims)));
  return [...claims].map((claim): Answer => {
    const all = tallies.flatMap((tally) => tally.claims[claim] ?? []);
    const times = sum(all, ({ violated }) => violated.times);
    if (times > 0) {
      const how = `in ${grouped(times)} of ${grouped(runsOf(tallies))} seeds`;
      return { claim, is: 'violated', how, seed: min(all, (one) => one.violated.first) ?? null };
    }
    const seeds = sum(all, ({ tested, unknown }) => tested - unknown.times);
    if (all.every(({ tested }) => tested === 0)) {
      return { claim, is: 'not exercised', why: 'Its premise occurred in no run.' };
    }
    if (seeds === 0)
      return { claim, is: 'not judged', why: 'Its checker could not decide any run.' };
    const why = confidenceWords({ holds: seeds, violated: 0, unknown: 0, untested: 0 }) ?? '';
    const footing = { on: 'seeds', seeds, why } as const;
    return { claim, is: 'never', footing, atRest: false };
  });
}

/** Replaces each violation of one of these claims with an observation. */
export function markObservations(
  answers: readonly Answer[],
  observations: readonly string[],
): readonly Answer[] {
  return answers.map((answer) => {
    const { claim, is } = answer;
    return is === 'violated' && observations.includes(claim)
      ? { claim, is: 'observation' }
      : answer;
  });
}

export function runsOf(tallies: readonly Tally[]): number {
  return sum(tallies, ({ runs }) => runs);
}

/** Of its violation: "Never, in all 212 states", "Not within 15 steps", "It happens in 8 steps". */
export function headingOf(answer: Answer): string {
  if (answer.is === 'observation') return 'An observation, not a safety property';
  if (answer.is === 'violated') return `It happens ${answer.how}`;
  if (answer.is !== 'never') return answer.is === 'not judged' ? 'Not judged' : 'Not exercised';
  const { footing } = answer;
  return `${footing.on === 'all states' ? 'Never,' : 'Not'} ${footingWords(footing)}`;
}

/** After the name of a claim. That of a *never* is what is not to happen. */
export function answerWords(answer: Answer, kind: ClaimKind): string {
  if (answer.is === 'observation') return describeObservation(kind);
  if (answer.is === 'violated') return `${kind === 'never' ? 'happens' : 'violated'} ${answer.how}`;
  if (answer.is !== 'never') return answer.is;
  return `${neverWords(answer.footing, kind)}${answer.atRest ? ', wherever a run is over' : ''}`;
}

/** How far a search is, and what is left: nothing is promised while there is no estimate. */
export function progressWords({ states, depth, expected }: SearchReport, milliseconds: number) {
  const rate = (1000 * states) / Math.max(1, milliseconds);
  const done = `${grouped(states)} states, ${count(depth, 'step')} deep, ${about(rate)} a second.`;
  if (expected === null) return `${done} No end in sight yet.`;
  const seconds = Math.max(1, Math.round((expected - states) / rate));
  const left = seconds < 120 ? `${seconds} s` : `${about(seconds / 60)} min`;
  return `${done} About ${about(Math.max(expected, states))} in all: some ${left} to go.`;
}

/** Why a search that no longer runs has ended before the last state, and what would help. */
export function endWords(report: SearchReport): string {
  const { reach, states, expected, varying, mostBytes } = report;
  if (reach === 'all') return '';
  if (reach === 'violation') return 'It went no further: every claim that it judges is violated.';
  if (reach === 'depth') return 'It went as deep as it was asked to.';
  const why =
    reach === 'memory' ? `Its ${megabytes(mostBytes)} MB of memory were full` : 'It was stopped';
  const of = expected === null || expected <= states ? '' : ` of about ${about(expected)}`;
  const varies = varying
    ? ` What varies most is ${varying.field}, with ${grouped(varying.values)} values.`
    : '';
  return `${why} after ${grouped(states)} states${of}.${varies} Smaller budgets would help.`;
}

/** What a configuration has, or lacks, whatever the budgets. */
export function grantedWords({ hasScript, endless, patient }: Configuration): readonly string[] {
  const script =
    'Besides, the faults of its script strike, at any moment after what they wait for.';
  return [
    ...(hasScript ? [script] : []),
    ...(endless.length > 0 ? [`Left out: ${allOf(endless)}.`] : []),
    ...(patient.length > 0 ? [`Only when nothing else can happen: ${allOf(patient)}.`] : []),
  ];
}

/** What else "all" is to be taken with. */
export function provisoWords(report: SearchReport): readonly string[] {
  const { isSymmetric, asymmetry, hasReadings, hasPrompt } = report;
  return [
    ...(asymmetry === undefined ? [] : [asymmetry]),
    ...(isSymmetric
      ? ['States that differ only in the names of nodes that are alike count as one.']
      : []),
    ...(hasReadings ? ['Of clocks and luck that charts read, one value was tried.'] : []),
    ...(hasPrompt ? ['What its configuration calls prompt happened at once.'] : []),
  ];
}

export function megabytes(bytes: number): number {
  return Math.round(bytes / MEGABYTE);
}

/** An estimate has two digits that say something. */
function about(number: number): string {
  return grouped(Math.round(Number(number.toPrecision(2))));
}
