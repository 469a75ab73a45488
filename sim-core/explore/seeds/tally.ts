/**
 * Tallies of the outcomes of many runs. Seeds can be split into ranges and run anywhere, in any
 * order. Each range gives a tally, and the sum of the tallies does not depend on the split.
 */
import { isExercised, type Verdict } from '../../checkers/claims/claim.ts';
import type { ClaimTally, OutcomeCount, Outcomes, SeedRange } from '../../reports/sample.ts';
import { createSeedRunner, type RunResult } from '../../run/run.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';

/** The outcomes and measurements of runs of one variant. */
export interface Tally extends ClaimTally {
  /** Measured values by measure and seed. Runs with nothing to measure are omitted. */
  readonly measured: { readonly [measure: string]: ReadonlyMap<number, number> };
}

const ZERO_COUNT: OutcomeCount = { times: 0, first: null };

export const NO_OUTCOMES: Outcomes = {
  holds: ZERO_COUNT,
  violated: ZERO_COUNT,
  unknown: ZERO_COUNT,
  tested: 0,
};
export const NO_RUNS: Tally = { runs: 0, claims: {}, measured: {} };

/** Runs a variant with every seed in a range. Omitted parameters take their defaults. */
export function tallyRuns(
  scenario: Scenario,
  { variant, parameters }: Pick<RunSpec, 'variant' | 'parameters'>,
  seeds: SeedRange,
): Tally {
  return tallyResults(scenario, getSeedRunner(scenario, { variant, parameters }), seeds);
}

export function tallyResults(
  scenario: Scenario,
  runSeed: (seed: number) => RunResult,
  { first, last }: SeedRange,
): Tally {
  const measures = scenario.lesson.measures ?? [];
  const measured = Object.fromEntries(measures.map(({ name }) => [name, new Map()]));
  let tally = NO_RUNS;
  for (let seed = first; seed <= last; seed++) {
    const result = runSeed(seed);
    tally = addTallies(tally, tallyVerdicts(seed, result.verdicts));
    for (const { name, value } of result.measured) {
      if (value !== null) measured[name]?.set(seed, value);
    }
  }
  return { ...tally, measured };
}

/** The latest runner. Consecutive ranges are usually of one variant, which is then built once. */
let latest: { scenario: Scenario; key: string; runSeed: (seed: number) => RunResult } | null = null;

function getSeedRunner(scenario: Scenario, batch: Pick<RunSpec, 'variant' | 'parameters'>) {
  const key = JSON.stringify(batch);
  if (latest?.scenario !== scenario || latest.key !== key) {
    const spec = { scenario: scenario.lesson.id, ...batch, seed: 0, interventions: [] };
    const options = { skipFingerprint: true, outcomesOnly: true };
    latest = { scenario, key, runSeed: createSeedRunner(scenario, spec, options) };
  }
  return latest.runSeed;
}

/** Returns the tally of one run. */
export function tallyVerdicts(seed: number, verdicts: readonly Verdict[]): Tally {
  const claims = verdicts.map((verdict) => {
    const { claim, outcome, code } = verdict;
    const once = { times: 1, first: seed };
    const isFatal = code === 'claim-error' || code === 'stuck';
    const early = (code === 'ended-early' || code === 'maybe-deadlock') && { endedEarly: 1 };
    const tested = isExercised(verdict) ? 1 : 0;
    return [
      claim,
      { ...NO_OUTCOMES, [outcome]: once, tested, ...(isFatal && { fatal: once }), ...early },
    ] as const;
  });
  return { runs: 1, claims: Object.fromEntries(claims), measured: {} };
}

export function addTallies(a: Tally, b: Tally): Tally {
  const claims: Record<string, Outcomes> = { ...a.claims };
  for (const [claim, outcomes] of Object.entries(b.claims)) {
    const before = claims[claim] ?? NO_OUTCOMES;
    const endedEarly = (before.endedEarly ?? 0) + (outcomes.endedEarly ?? 0);
    claims[claim] = {
      holds: addCounts(before.holds, outcomes.holds),
      violated: addCounts(before.violated, outcomes.violated),
      unknown: addCounts(before.unknown, outcomes.unknown),
      tested: before.tested + outcomes.tested,
      ...(endedEarly > 0 && { endedEarly }),
      ...((before.fatal ?? outcomes.fatal) && {
        fatal: addCounts(before.fatal ?? ZERO_COUNT, outcomes.fatal ?? ZERO_COUNT),
      }),
    };
  }
  const measured: Record<string, ReadonlyMap<number, number>> = { ...a.measured };
  for (const [measure, values] of Object.entries(b.measured)) {
    measured[measure] = new Map([...(measured[measure] ?? []), ...values]);
  }
  return { runs: a.runs + b.runs, claims, measured };
}

function addCounts(a: OutcomeCount, b: OutcomeCount): OutcomeCount {
  if (a.first === null) return b;
  if (b.first === null) return a;
  return { times: a.times + b.times, first: Math.min(a.first, b.first) };
}
