/**
 * Check of a user's protocol by seeds and by model checking. Seeds use the real parameters and
 * latencies, and miss rare orders. The search tries every order of a smaller configuration, and
 * ignores time. A violation counts whichever of them finds it.
 */
import { CALLS_RETURN } from '../conventions/calls-return.ts';
import { NO_ERRORS } from '../conventions/no-errors.ts';
import type { Step } from '../kernel/schedule/interventions.ts';
import { forbidsErrors } from '../lesson/bug.ts';
import type { CheckRow, ClaimSearch } from '../lesson/check-row.ts';
import { isObservation } from '../lesson/observation.ts';
import { MAX_USAGE_SEEDS } from '../lesson/coverage.ts';
import type { Scenario } from '../lesson/scenario.ts';
import { runExample, toSeedSpec } from '../run/steps/example.ts';
import { applyDoubts, listFirstSeeds, STALL_SEEDS } from './doubts.ts';
import { describeAbsence } from './seeds/expectations.ts';
import { explainSearchOnly } from './explain-search-only.ts';
import { failOnFatalRun, failOnSeed } from './fatal-runs.ts';
import { listCounted, reportSearches } from './guided/plan.ts';
import type { VariantSearchResult } from './guided/search-variant.ts';
import { listOpenClaims } from './guided/targets.ts';
import { getModel, toModelSpec, type FoundSteps } from './exhaustive/search-protocol.ts';
import {
  describeParameters,
  lacksDepth,
  toClaimSearch,
  type Finding,
  type SearchReport,
} from '../reports/search.ts';
import { findUnchecked } from '../reports/strict.ts';
import { reportStuckWork } from './seeds/stuck-work.ts';
import type { Tally } from './seeds/tally.ts';
import { checkDecidedRuns } from './seeds/undecided-runs.ts';
import { describeBudgets } from '../lesson/words/describe-budgets.ts';

/** The results of one variant. */
export interface VariantResults {
  readonly tally: Tally;
  /** Null if the search was skipped. */
  readonly search: SearchReport | null;
  readonly guided: readonly VariantSearchResult[];
}

export function checkProtocolRows(
  scenario: Scenario,
  variant: string,
  results: VariantResults,
): CheckRow[] {
  const { tally } = results;
  const guided = listCounted(results.guided);
  const violations = guided.flatMap((one) => one.violations);
  const undone = scenario.findUndoneChange?.(variant, tally.runs) ?? null;
  const stall = scenario.findStall?.(variant, listStallSeeds(tally)) ?? null;
  const hasError =
    forbidsErrors(scenario.lesson, variant) && isViolated(NO_ERRORS, results, violations);
  const doubts = { undone: undone?.error, hasError, stall };
  const report = results.search && applyDoubts(results.search, doubts);
  const searches = readSearches(scenario, variant, { ...results, search: report });
  const unused = scenario.findWarnings?.(variant, tally.runs).map(({ sentence }) => sentence) ?? [];
  const unusedHandlers = listUnusedHandlers(scenario, variant, results);
  const { answers = [], warnings: ofLesson = [] } = scenario.reviewLesson?.(variant) ?? {};
  const warnings = [...unused, ...ofLesson];
  const rows = checkDecidedRuns(scenario, variant, tally).map((row, index): CheckRow => {
    const { claim } = row;
    const { search, counterexample } = searches(claim);
    const steps = counterexample?.steps ?? null;
    const { violated, unknown } = tally.claims[claim] ?? {};
    const seed = violated?.first ?? unknown?.first ?? null;
    const spec = counterexample
      ? toModelSpec(scenario, variant, counterexample)
      : seed !== null && toSeedSpec(scenario, variant, seed);
    const example = spec && runExample(scenario, spec, claim);
    const found = { ...row, ...(example && { example }) };
    const disagreement = search && explainDisagreement(scenario, found, search, steps);
    // A declared rate is a statement about seeds alone.
    const hasRate = row.stated > 0;
    const ok = steps === null || hasRate ? row.ok : row.expect !== 'holds';
    const observation = isObservation(scenario.lesson, variant, claim);
    // If the search alone meets the expectation, the seeds' sentence must not report a failure.
    const isMetBySearch = ok && !row.ok && row.expect === 'sometimes' && row.violated === 0;
    return {
      ...found,
      ok,
      ...(isMetBySearch && { sentence: `${describeAbsence(observation, row.runs)}.` }),
      ...(observation && { observation }),
      ...(search && { search }),
      ...(disagreement && { disagreement }),
      ...(index === 0 && warnings.length > 0 && { warnings }),
      ...(index === 0 && unusedHandlers.length > 0 && { unusedHandlers }),
      ...(index === 0 && answers.length > 0 && { answers }),
    };
  });
  const sources = { ...results, deep: violations };
  const judged = rows
    .map((row) => failOnFatalRun(scenario, row, sources))
    .map((row) => (undone ? failOnSeed(scenario, row, undone.seed) : row));
  return reportStuckWork(scenario, judged, stall).map((row) => {
    const unchecked = row.ok && findUnchecked(row);
    return unchecked ? { ...row, unchecked } : row;
  });
}

const ONLY_IN_TIME = 'The violation depends on time, which model checking ignores.';

function listUnusedHandlers(
  scenario: Scenario,
  variant: string,
  results: VariantResults,
): string[] {
  const { search, tally, guided } = results;
  const isUnused = (name: string): boolean =>
    listCounted(guided).every(({ unusedHandlers }) => unusedHandlers?.includes(name));
  const among = search ? (search.unusedHandlers ?? []).filter(isUnused) : undefined;
  const seeds = Math.min(tally.runs, MAX_USAGE_SEEDS);
  return scenario.findUnusedHandlers?.(variant, seeds, among) ?? [];
}

/** The first seeds, and the first one that leaves an operation open. */
function listStallSeeds({ runs, claims }: Tally): number[] {
  const seeds = listFirstSeeds(runs);
  const open = claims[CALLS_RETURN]?.violated.first ?? 0;
  return open > STALL_SEEDS ? [...seeds, open] : seeds;
}

function isViolated(
  claim: string,
  { tally, search }: VariantResults,
  deep: readonly FoundSteps[],
): boolean {
  if (search && findClaim(search, claim).outcome === 'violated') return true;
  return Boolean(tally.claims[claim]?.violated.times) || deep.some((one) => one.claim === claim);
}

/** Returns each claim's result in the searches, with the steps of its counterexample. */
function readSearches(
  scenario: Scenario,
  variant: string,
  { search: report, guided }: VariantResults,
): (claim: string) => { search: ClaimSearch | null; counterexample: FoundSteps | null } {
  if (!report) return () => ({ search: null, counterexample: null });
  const model = getModel(scenario, variant);
  const targets = guided.length > 0 ? listOpenClaims(scenario, variant, report) : [];
  const { extent, violations } = reportSearches(model, guided);
  return (claim) => {
    const deep = violations.find((one) => one.claim === claim);
    const finding: Finding = deep ? { ...deep, outcome: 'violated' } : findClaim(report, claim);
    const search = {
      ...toClaimSearch(model, report, finding),
      ...(targets.includes(claim) && { guided: extent }),
      ...(deep && { isGuided: true as const }),
      ...(deep?.timed && { why: ONLY_IN_TIME }),
      ...(lacksDepth(findClaim(report, claim)) &&
        report.reach !== 'all' && { hasNoDepth: true as const }),
    };
    return { search, counterexample: finding.outcome === 'violated' ? finding : null };
  };
}

function findClaim({ findings }: SearchReport, claim: string): Finding {
  const why = 'Only seeded runs can check this claim.';
  return findings.find((one) => one.claim === claim) ?? { claim, outcome: 'not judged', why };
}

/** Returns null if the seeds and the search agree, or if the search says nothing. */
function explainDisagreement(
  scenario: Scenario,
  row: CheckRow,
  search: ClaimSearch,
  steps: readonly Step[] | null,
): string | null {
  if (row.violated > 0 && search.outcome === 'holds') {
    const start = 'Only the seeds found such a run.';
    if (search.canRecover) return `${start} ${NO_RECOVERY_IN_TIME}`;
    if (row.example?.code === 'still-busy') return `${start} ${STILL_BUSY}`;
    if (!search.isComplete) return `${start} The search stopped early, so raise its state limit.`;
    const changed = Object.entries(search.parameters).filter(([name, value]) =>
      scenario.lesson.parameters.some((one) => one.name === name && one.usual !== value),
    );
    const parameters = describeParameters(Object.fromEntries(changed));
    const other = parameters && `other parameters than ${parameters}, or `;
    const budgets = `more than the search’s budgets (${describeBudgets(search.budgets)})`;
    const advice = `It probably needs ${other}${budgets}. Raise them with sim.explore.`;
    const { constraints } = getModel(scenario, row.variant);
    return `${start} ${advice}${constraints ? ' A constraint may also exclude it.' : ''}`;
  }
  if (row.violated > 0 || steps === null) return null;
  const start = `Only the ${search.isGuided ? 'guided ' : ''}search found such a run.`;
  return `${start} ${explainSearchOnly(getModel(scenario, row.variant), row, steps)}`.trimEnd();
}

const NO_RECOVERY_IN_TIME =
  'It may need a longer sim.duration, or other parameters or budgets than the search has. It may ' +
  'also be a livelock, which explore --liveness looks for.';

const STILL_BUSY = 'It was still busy when it ended, so it may need a longer sim.duration.';
