/** Withdraws the proofs of a search whose runs are not those that the author means. */
import { CALLS_RETURN } from '../conventions/calls-return.ts';
import type { Computation } from '../base/computation.ts';
import { NO_ERRORS } from '../conventions/no-errors.ts';
import { FAULT_BUDGETS } from '../lesson/budgets.ts';
import { forbidsErrors } from '../lesson/bug.ts';
import type { Scenario } from '../lesson/scenario.ts';
import type { Finding, SearchOptions, SearchReport } from '../reports/search.ts';
import { toSeedSpec } from '../run/steps/example.ts';
import { createSeedRunner, getParameters } from '../run/run.ts';
import type { SearchedVariant } from './exhaustive/grow-budgets.ts';
import { searchStates } from './exhaustive/search.ts';

export interface Doubts {
  /** The error of a step that depends on data that a package has kept. */
  readonly undone?: string | undefined;
  /** True if a node has stopped on an error or a deadlock that the variant does not declare. */
  readonly hasError?: boolean;
  /** The warning about an operation that stays open in a busy run. */
  readonly stall?: string | null;
  /** By claim: a seed that violates it. */
  readonly seeds?: ReadonlyMap<string, number>;
}

const STOPPED =
  'A node stops on an error or a deadlock, so the search misses what it would do next.';
const STALLED = 'The search checks only runs that come to rest, and a busy run has stalled.';
const OUTSIDE = 'violates the claim, in a run that the search does not cover.';

export const STALL_SEEDS = 10;

/** Lists the seeds, out of this many, in which to look for a stall. */
export function listFirstSeeds(runs: number): number[] {
  return Array.from({ length: Math.min(runs, STALL_SEEDS) }, (_, index) => index + 1);
}

/** The seeds that test a proof end at either limit. */
const TEST = { seeds: 100, events: 10_000 };

/**
 * Returns a seed for each proved claim of a protocol that one violates. A proof within bounds that
 * somebody chose says nothing about the seeds.
 * @param fixed the budgets that the user has set
 */
export function findViolatingSeeds(
  scenario: Scenario,
  { variant, model }: SearchedVariant,
  { findings, budgets }: SearchReport,
  fixed: readonly string[],
): Map<string, number> {
  const found = new Map<string, number>();
  const { derived } = model;
  if (!derived || findings.every(({ outcome }) => outcome !== 'holds')) return found;
  const spec = toSeedSpec(scenario, variant, 1);
  const usual = getParameters(scenario, spec);
  const isSmaller = Object.entries(derived.parameters).some(([id, one]) => one !== usual[id]);
  const hasFewer = FAULT_BUDGETS.some((one) => (budgets[one] ?? 0) < (model.budgets?.[one] ?? 0));
  if (derived.declaresBounds || isSmaller || hasFewer || fixed.length > 0) return found;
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

/** True if a protocol's proofs rest on a node that has stopped, even if nobody asked for errors. */
export function* findError(
  { lesson, variant, model }: SearchedVariant,
  options: SearchOptions,
  { findings, budgets }: SearchReport,
): Computation<boolean, never> {
  const hasProof = findings.some(
    ({ claim, outcome }) => outcome === 'holds' && claim !== NO_ERRORS,
  );
  if (!model.derived || !hasProof || !forbidsErrors(lesson, variant)) return false;
  const known = findings.find(({ claim }) => claim === NO_ERRORS);
  if (known) return known.outcome === 'violated';
  const search = searchStates(model, { ...options, budgets, claims: [NO_ERRORS] });
  while (search.advance(STATES_PER_YIELD)) yield {};
  return search.report().findings.some(({ outcome }) => outcome === 'violated');
}

const STATES_PER_YIELD = 500;

export function applyDoubts(search: SearchReport, doubts: Doubts): SearchReport {
  const findings = search.findings.map((finding): Finding => {
    const { claim, outcome } = finding;
    const doubt = outcome === 'holds' && findDoubt(claim, doubts);
    return doubt ? { claim, outcome: 'not judged', ...doubt } : finding;
  });
  return { ...search, findings };
}

function findDoubt(
  claim: string,
  { undone, hasError, stall, seeds }: Doubts,
): { readonly why: string; readonly violatingSeed?: number } | null {
  if (undone !== undefined) return { why: undone };
  if (hasError && claim !== NO_ERRORS) return { why: STOPPED };
  const seed = seeds?.get(claim);
  if (seed !== undefined) return { why: `Seed ${seed} ${OUTSIDE}`, violatingSeed: seed };
  return stall && claim === CALLS_RETURN ? { why: STALLED } : null;
}
