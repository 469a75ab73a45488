/** Withdraws the proofs of a search whose runs are not those that the author means. */
import { CALLS_RETURN } from '../base/calls-return.ts';
import { NO_ERRORS } from '../base/no-errors.ts';
import { FAULT_BUDGETS } from '../lesson/budgets.ts';
import type { MinimalModel, Scenario, Stall } from '../lesson/scenario.ts';
import type { Finding, SearchReport } from '../reports/search.ts';
import { toSeedSpec } from '../run/example.ts';
import { createSeedRunner } from '../run/run.ts';

export interface Doubts {
  /** The error of a step that depends on data that a package has kept. */
  readonly undone?: string | undefined;
  /** True if a node has stopped on an error or a deadlock that the variant does not declare. */
  readonly hasError?: boolean;
  readonly stall?: Stall | null;
  /** By claim: a seed that violates it. */
  readonly seeds?: ReadonlyMap<string, number>;
}

const STOPPED =
  'A node stops on an error or a deadlock, so the search misses what it would do next.';
const STALLED = 'The search checks only runs that come to rest, and a busy run has stalled.';
const OUTSIDE = 'violates the claim, in a run that the search does not cover.';

/** @param findWhy returns why a claim is not proved, or null if it is */
function withdrawFindings(
  search: SearchReport,
  findWhy: (claim: string) => string | null,
): SearchReport {
  const findings = search.findings.map((finding): Finding => {
    const why = finding.outcome === 'holds' ? findWhy(finding.claim) : null;
    return why === null ? finding : { claim: finding.claim, outcome: 'not judged', why };
  });
  return { ...search, findings };
}

export const STALL_SEEDS = 10;

/** Lists the seeds, out of this many, in which to look for a stall. */
export function listFirstSeeds(runs: number): number[] {
  return Array.from({ length: Math.min(runs, STALL_SEEDS) }, (_, index) => index + 1);
}

/** The seeds that test a proof end at either limit. */
const TEST = { seeds: 100, events: 10_000 };

/**
 * Returns a seed for each proved claim of a protocol that one violates. A search that was asked for
 * smaller budgets than its model's says nothing about the seeds.
 */
export function findViolatingSeeds(
  scenario: Scenario,
  variant: string,
  model: MinimalModel,
  { findings, budgets }: SearchReport,
): Map<string, number> {
  const found = new Map<string, number>();
  const timers = Object.entries(model.budgets?.timeouts ?? {});
  const hasFewer =
    FAULT_BUDGETS.some((one) => (budgets[one] ?? 0) < (model.budgets?.[one] ?? 0)) ||
    timers.some(([timer, max]) => (budgets.timeouts[timer] ?? max) < max);
  const hasProof = findings.some(({ outcome }) => outcome === 'holds');
  if (!model.derived || hasFewer || !hasProof) return found;
  const spec = toSeedSpec(scenario, variant, 1);
  const runSeed = createSeedRunner(scenario, spec, { skipFingerprint: true });
  for (let seed = 1, spent = 0; seed <= TEST.seeds && spent < TEST.events; seed++) {
    const { verdicts, events } = runSeed(seed);
    spent += events;
    // The search judges open operations only in runs without a fault.
    for (const { claim, outcome } of verdicts)
      if (outcome === 'violated' && claim !== CALLS_RETURN && !found.has(claim))
        found.set(claim, seed);
  }
  return found;
}

export function applyDoubts(search: SearchReport, doubts: Doubts): SearchReport {
  const { undone, hasError, stall, seeds } = doubts;
  return withdrawFindings(search, (claim) => {
    if (undone !== undefined) return undone;
    if (hasError && claim !== NO_ERRORS) return STOPPED;
    const seed = seeds?.get(claim);
    if (seed !== undefined) return `Seed ${seed} ${OUTSIDE}`;
    return stall?.claim === claim ? STALLED : null;
  });
}
