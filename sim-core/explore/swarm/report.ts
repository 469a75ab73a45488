/** Options and results of a swarm. They are plain data, so a worker can post them. */
import type { ScheduledChoice } from '../../kernel/scheduler.ts';
import type { Budgets } from '../../lesson/budgets.ts';
import { MEGABYTE } from '../../reports/search.ts';

export interface SwarmOptions {
  /** Selects the searches. */
  readonly swarmSeed: number;
  /** Seed for the random choices that state machines make. */
  readonly seed: number;
  /** Names of the claims to check. */
  readonly claims: readonly string[];
  /** Upper limits that replace the swarm's own, fault by fault and timer by timer. */
  readonly budgets?: Partial<Budgets>;
  /** Maximum number of steps in a run. */
  readonly depth?: number;
  /** Maximum number of steps that a search takes. */
  readonly steps: number;
  /** Memory limit of one worker. */
  readonly mostBytes: number;
}

export const SWARM_DEFAULTS = {
  searches: 64,
  swarmSeed: 1,
  steps: 20_000,
  mostBytes: 128 * MEGABYTE,
} as const;

/** The configuration of one search. */
export interface SearchPlan {
  /** Counts from 1. */
  readonly search: number;
  readonly strategy: 'depth-first' | 'random walks';
  /** Maximum number of steps in all runs together. */
  readonly maxSteps: number;
  /** Maximum number of steps in a run. */
  readonly depth: number;
  readonly budgets: Budgets;
  /** Links that deliver nothing in this search: `S1>S2`. */
  readonly cutLinks: readonly string[];
  /** The entries of the model's `disabled` list that this search enables. */
  readonly enabled: readonly string[];
}

/** A violation that a real run has confirmed. A shorter counterexample may exist. */
export interface SwarmViolation {
  readonly claim: string;
  readonly plan: SearchPlan;
  readonly steps: readonly ScheduledChoice[];
  /** What the steps use that the model does not allow, such as "1 crash (the model allows 0)". */
  readonly beyondModel: readonly string[];
}

/**
 * Something that a search observed:
 * - `exercised`: the claim's premise occurred.
 * - `checked`: the search reached a state in which it could check the claim.
 * - `unconfirmed`: a violation in the search did not occur in a real run.
 * - `undecided`: the claim's checker gave up on a run.
 */
export type Milestone = `${'exercised' | 'checked' | 'unconfirmed' | 'undecided'} ${string}`;

/** The combined result of any set of searches. Its size does not depend on their number. */
export interface SwarmTally {
  readonly searches: number;
  readonly steps: number;
  /** The number of searches that the memory limit ended early. */
  readonly outOfMemory: number;
  /** The first search that reached each milestone. */
  readonly firsts: { readonly [milestone: Milestone]: number };
  /** The violations of the first search that found any. */
  readonly violations: readonly SwarmViolation[];
}

export const NO_SEARCHES: SwarmTally = {
  searches: 0,
  steps: 0,
  outOfMemory: 0,
  firsts: {},
  violations: [],
};

/** The order and grouping of the tallies do not affect their sum. */
export function addSwarmTallies(one: SwarmTally, other: SwarmTally): SwarmTally {
  const firsts: Record<string, number> = { ...one.firsts };
  for (const [milestone, search] of Object.entries(other.firsts)) {
    firsts[milestone] = Math.min(search, firsts[milestone] ?? search);
  }
  return {
    searches: one.searches + other.searches,
    steps: one.steps + other.steps,
    outOfMemory: one.outOfMemory + other.outOfMemory,
    firsts,
    violations: (getLastSearch(other) < getLastSearch(one) ? other : one).violations,
  };
}

/** A swarm ends with the first search that finds a violation. Returns `Infinity` until then. */
export function getLastSearch({ violations }: SwarmTally): number {
  return violations[0]?.plan.search ?? Infinity;
}
