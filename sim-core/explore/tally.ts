/**
 * Outcomes of many runs, counted. The work can be cut into ranges of seeds and done anywhere in any
 * order: a range gives a tally and tallies add up, so the sum does not know how it was divided.
 */
import { isExercised, type Verdict } from '../checkers/claim.ts';
import { runner } from '../run/run.ts';
import type { Scenario } from '../run/scenario.ts';
import type { RunSpec } from '../run/spec.ts';

/** Both seeds belong to it. */
export interface SeedRange {
  readonly first: number;
  readonly last: number;
}

/** The outcomes of runs of one variant. Plain data, so that a worker can send it. */
export interface Tally {
  readonly runs: number;
  readonly claims: { readonly [claim: string]: Outcomes };
  /** By measure: what it came to, by seed. Runs with nothing to measure are left out. */
  readonly measured: { readonly [measure: string]: ReadonlyMap<number, number> };
}

/** How often each outcome was met, and with which seed first. */
export type Outcomes = { readonly [outcome in Verdict['outcome']]: OutcomeCount } & {
  /** Runs in which the claim's premise was met. The others say nothing about it. */
  readonly tested: number;
};

export interface OutcomeCount {
  readonly times: number;
  /** `null` if it never was. */
  readonly first: number | null;
}

const NOT_MET: OutcomeCount = { times: 0, first: null };

export const NEVER: Outcomes = { holds: NOT_MET, violated: NOT_MET, unknown: NOT_MET, tested: 0 };
export const NO_RUNS: Tally = { runs: 0, claims: {}, measured: {} };

/** Runs a variant with every seed of a range. What is not set is as usual. */
export function tallyRuns(
  scenario: Scenario,
  { variant, parameters }: Pick<RunSpec, 'variant' | 'parameters'>,
  { first, last }: SeedRange,
): Tally {
  const { id } = scenario.lesson;
  const spec = { scenario: id, variant, parameters, seed: first, interventions: [] };
  const runSeed = runner(scenario, spec, { isAnonymous: true });
  const measures = scenario.lesson.measures ?? [];
  const measured = Object.fromEntries(measures.map(({ name }) => [name, new Map()]));
  let tally = NO_RUNS;
  for (let seed = first; seed <= last; seed++) {
    const result = runSeed(seed);
    tally = addTallies(tally, tallyOf(seed, result.verdicts));
    for (const { name, value } of result.measured) {
      if (value !== null) measured[name]?.set(seed, value);
    }
  }
  return { ...tally, measured };
}

/** The tally of one run. */
export function tallyOf(seed: number, verdicts: readonly Verdict[]): Tally {
  const claims = verdicts.map((verdict) => {
    const { claim, outcome } = verdict;
    const tested = isExercised(verdict) ? 1 : 0;
    return [claim, { ...NEVER, [outcome]: { times: 1, first: seed }, tested }] as const;
  });
  return { runs: 1, claims: Object.fromEntries(claims), measured: {} };
}

export function addTallies(a: Tally, b: Tally): Tally {
  const claims: Record<string, Outcomes> = { ...a.claims };
  for (const [claim, outcomes] of Object.entries(b.claims)) {
    const before = claims[claim] ?? NEVER;
    claims[claim] = {
      holds: addMet(before.holds, outcomes.holds),
      violated: addMet(before.violated, outcomes.violated),
      unknown: addMet(before.unknown, outcomes.unknown),
      tested: before.tested + outcomes.tested,
    };
  }
  const measured: Record<string, ReadonlyMap<number, number>> = { ...a.measured };
  for (const [measure, values] of Object.entries(b.measured)) {
    measured[measure] = new Map([...(measured[measure] ?? []), ...values]);
  }
  return { runs: a.runs + b.runs, claims, measured };
}

function addMet(a: OutcomeCount, b: OutcomeCount): OutcomeCount {
  if (a.first === null) return b;
  if (b.first === null) return a;
  return { times: a.times + b.times, first: Math.min(a.first, b.first) };
}
