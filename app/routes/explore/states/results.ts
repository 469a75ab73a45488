/**
 * Results of model checking or sampling for each claim, and their text. A result counts as
 * exhaustive only if the search finished by itself.
 */
import { min, sum } from 'd3-array';
import {
  capitalise,
  formatList,
  count,
  formatNumber,
} from '../../../../sim-core/base/text/format.ts';
import type { ClaimKind } from '../../../../sim-core/checkers/claims/claim.ts';
import type { ClaimTally } from '../../../../sim-core/reports/sample.ts';
import {
  describeContinuation,
  describeFoundWithin,
  describeRecovery,
  describeVacuity,
  describeVarying,
  ENDLESS_GROWTH,
  IN_FLIGHT,
  MISSED_BY_SEARCH,
  RECOVERY,
  type ModelSummary,
} from '../../../../sim-core/reports/search.ts';
import { MEGABYTE, type SearchReport } from '../../../../sim-core/reports/search.ts';
import { disableTimers, isMessage } from '../../../../sim-core/lesson/budgets.ts';
import type { Coverage } from '../../../../sim-core/lesson/coverage.ts';
import { describeObservation } from '../../../../sim-core/lesson/observation.ts';
import { describeCheckedClaim } from '../../../model/text/coverage-text.ts';
import { describeConfidence } from '../seeds/seed-text.ts';
import { describeDisabledMessages } from '../../../../sim-core/lesson/words/describe-budgets.ts';
import { describeCoverageLimits } from '../../../../sim-core/lesson/words/describe-budgets.ts';

export type ClaimResult = { readonly claim: string } &
  /** If `atRest` is true, the result covers only runs that terminate. */
  (
    | {
        readonly is: 'never';
        readonly coverage: Coverage;
        readonly atRest: boolean;
        /** Present if the search has shown only that the claim can become true. */
        readonly canRecover?: true;
        readonly why?: string;
      }
    /**
     * `how` is text such as "in 8 steps". `seed` is the first violating seed, or null for a search.
     */
    | {
        readonly is: 'violated';
        readonly how: string;
        readonly seed: number | null;
        readonly why?: string;
      }
    /**
     * The run violates the claim, but the claim is only an observation in this variant, not a
     * safety property.
     */
    | { readonly is: 'observation' }
    /** A possibility of a user's protocol has a run that shows it. */
    | { readonly is: 'possible'; readonly how: string; readonly seed: number | null }
    | { readonly is: 'not judged' | 'not exercised'; readonly why: string }
  );

export function getCoverage({ reach, states, depth, budgets }: SearchReport) {
  return reach === 'all'
    ? ({ on: 'all states', states, budgets } as const)
    : ({ on: 'depth', depth, states, budgets } as const);
}

export function getSearchResults(report: SearchReport): readonly ClaimResult[] {
  return report.findings.map((finding): ClaimResult => {
    const { claim } = finding;
    if (finding.outcome === 'holds' && finding.vacuity) {
      return { claim, is: 'not exercised', why: describeVacuity(finding.vacuity, finding.hint) };
    }
    if (finding.outcome === 'holds') {
      const why = [finding.canRecover && RECOVERY, finding.limit].filter(Boolean).join(' ');
      return {
        claim,
        is: 'never',
        coverage: getCoverage(report),
        atRest: finding.atRest === true,
        ...(finding.canRecover && { canRecover: true }),
        ...(why && { why }),
      };
    }
    if (finding.outcome === 'not judged') return { claim, is: 'not judged', why: finding.why };
    const how = `in ${count(finding.steps.length, 'step')}`;
    const note = finding.continuation
      ? describeContinuation(finding.continuation)
      : finding.missedBySearch && MISSED_BY_SEARCH;
    const why = `${note ?? ''}${describeFoundWithin(finding)}`.trimStart();
    return { claim, is: 'violated', how, seed: null, ...(why && { why }) };
  });
}

/**
 * Returns each claim's result over the sampled runs. A run counts towards a claim's coverage only
 * if it exercised and decided the claim.
 */
export function getSampleResults(tallies: readonly ClaimTally[]): readonly ClaimResult[] {
  const claims = new Set(tallies.flatMap((tally) => Object.keys(tally.claims)));
  return [...claims].map((claim): ClaimResult => {
    const claimTallies = tallies.flatMap((tally) => tally.claims[claim] ?? []);
    const times = sum(claimTallies, ({ violated }) => violated.times);
    if (times > 0) {
      const how = `in ${formatNumber(times)} of ${formatNumber(countRuns(tallies))} seeds`;
      return {
        claim,
        is: 'violated',
        how,
        seed: min(claimTallies, (one) => one.violated.first) ?? null,
      };
    }
    const seeds = sum(claimTallies, ({ tested, unknown }) => tested - unknown.times);
    if (claimTallies.every(({ tested }) => tested === 0)) {
      return { claim, is: 'not exercised', why: 'Its premise occurred in no run.' };
    }
    if (seeds === 0)
      return { claim, is: 'not judged', why: 'Its checker returned unknown for every run.' };
    const why = describeConfidence({ holds: seeds, violated: 0, unknown: 0, untested: 0 }) ?? '';
    const coverage = { on: 'seeds', seeds, why } as const;
    return { claim, is: 'never', coverage, atRest: false };
  });
}

/** Replaces the violations of the claims in `observations` with observation results. */
export function markObservations(
  results: readonly ClaimResult[],
  observations: readonly string[],
  possibilities: readonly string[] = [],
): readonly ClaimResult[] {
  return results.map((result) => {
    const { claim } = result;
    if (result.is !== 'violated') return result;
    if (possibilities.includes(claim))
      return { claim, is: 'possible', how: result.how, seed: result.seed };
    return observations.includes(claim) ? { claim, is: 'observation' } : result;
  });
}

export function countRuns(tallies: readonly ClaimTally[]): number {
  return sum(tallies, ({ runs }) => runs);
}

/**
 * "Never happens (model-checked, 212 states)", "Not found up to depth 15", "Happens in 8 steps".
 */
export function formatHeading(result: ClaimResult, kind: ClaimKind, exemption?: string): string {
  if (result.is === 'observation') return 'An observation, not a safety property';
  return capitalise(
    result.is === 'never' && !result.canRecover
      ? describeCheckedClaim(result.coverage, kind, exemption)
      : describeResult(result, kind, exemption),
  );
}

/** Returns the text that follows a claim's name. A `never` claim is named after the bad event. */
export function describeResult(result: ClaimResult, kind: ClaimKind, exemption?: string): string {
  if (result.is === 'observation') return describeObservation(kind);
  if (result.is === 'possible') return `happens ${result.how}`;
  if (result.is === 'violated') return `${kind === 'never' ? 'happens' : 'violated'} ${result.how}`;
  if (result.is !== 'never') return result.is === 'not judged' ? 'not checked' : result.is;
  if (result.canRecover && result.coverage.on === 'all states')
    return describeRecovery(result.coverage.states);
  return (
    describeCheckedClaim(result.coverage, kind, exemption) +
    (result.atRest ? ', at the end of a run' : '')
  );
}

/** Describes the progress of a search. Gives the remaining time only if there is an estimate. */
export function describeProgress({ states, depth, expected }: SearchReport, milliseconds: number) {
  const rate = (1000 * states) / Math.max(1, milliseconds);
  const done =
    `${formatNumber(states)} states, depth ${depth}, ${formatEstimate(rate)} states per ` +
    'second.';
  if (expected === null) return `${done} No estimate of the total yet.`;
  const seconds = Math.max(1, Math.round((expected - states) / rate));
  const left = seconds < 120 ? `${seconds} s` : `${formatEstimate(seconds / 60)} min`;
  return `${done} About ${formatEstimate(Math.max(expected, states))} in total, ${left} left.`;
}

/** Explains why a search ended early, and what would help. */
export function describeEnd(report: SearchReport, isProtocol = false): string {
  const { reach, states, expected, varying, mostBytes } = report;
  if (reach === 'all') return '';
  if (reach === 'violation') return 'The search stopped because every checked claim is violated.';
  if (reach === 'depth') return 'The search reached its depth limit.';
  const why =
    reach === 'memory'
      ? `The search used up its ${toMegabytes(mostBytes)} MB of memory`
      : 'The search was stopped';
  const of = expected === null || expected <= states ? '' : ` of about ${formatEstimate(expected)}`;
  const varies = varying
    ? varying.field === IN_FLIGHT
      ? ` Growing most: ${describeVarying(varying)}.`
      : ` The field with the most distinct values is ${varying.field} ` +
        `(${formatNumber(varying.values)}).`
    : '';
  const advice = isProtocol
    ? `Smaller budgets may help. ${ENDLESS_GROWTH}`
    : 'Smaller budgets would help.';
  return `${why} after ${formatNumber(states)} states${of}.${varies} ${advice}`;
}

/** Lists the assumptions of a model that do not depend on the budgets. */
export function listAssumptions({
  hasScript,
  disabled,
  whenIdle,
}: ModelSummary): readonly string[] {
  const script = 'The scripted faults are also injected, at any time after their triggers.';
  const messages = disabled.filter(isMessage).map(describeDisabledMessages);
  return [
    ...(hasScript ? [script] : []),
    ...(messages.length > 0 ? [`The model withholds ${formatList(messages)}.`] : []),
    ...(whenIdle.length > 0
      ? [`Only when the system is otherwise idle: ${formatList(whenIdle)}.`]
      : []),
  ];
}

/** Describes the limits of a search. The budgets cover every timer, including the disabled ones. */
export function describeLimits(report: SearchReport, model: ModelSummary): string {
  const budgets = disableTimers(report.budgets, model.disabled);
  const limits = describeCoverageLimits(getCoverage({ ...report, budgets }));
  return [limits, ...listAssumptions(model), ...listCaveats(report)].join(' ');
}

/** Lists further caveats of an exhaustive result. */
function listCaveats(report: SearchReport): readonly string[] {
  const { isSymmetric, asymmetry, hasReadings, hasPrompt } = report;
  return [
    ...(asymmetry === undefined ? [] : [asymmetry]),
    ...(isSymmetric
      ? ['States that differ only in the names of symmetric nodes count as one.']
      : []),
    ...(hasReadings
      ? ['Only one value was tried for each clock or random number that a state machine reads.']
      : []),
    ...(hasPrompt ? ['Steps that the model marks as eager were taken immediately.'] : []),
  ];
}

export function toMegabytes(bytes: number): number {
  return Math.round(bytes / MEGABYTE);
}

/** Rounds an estimate to two significant digits. */
function formatEstimate(number: number): string {
  return formatNumber(Math.round(Number(number.toPrecision(2))));
}
