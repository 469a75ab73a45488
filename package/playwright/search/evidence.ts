/** The result of a search for each claim, and the seeded runs that every search includes. */
import { countLarge } from '../../../sim-core/base/text/format.ts';
import { runJob } from '../../../sim-core/jobs/execute.ts';
import type { ClaimSearch } from '../../../sim-core/lesson/check-row.ts';
import { describeBudgets } from '../../../sim-core/lesson/words/describe-budgets.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { describeParameters, describeVarying } from '../../../sim-core/reports/search.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { unwrap } from '../../input-error.ts';

export interface SearchRequest {
  readonly scenario: Scenario;
  /** The opened run, without an end. */
  readonly spec: RunSpec;
  readonly claims: readonly string[];
  readonly seeds: number;
  readonly states: number | undefined;
  readonly effort: number;
}

/** What the seeded runs show about a claim. */
export interface Sampled {
  readonly claim: string;
  /** A run that violates the claim. */
  readonly failing: RunSpec | null;
  /** The number of seeds whose run has no verdict. */
  readonly undecided: number;
  readonly isExercised: boolean;
}

export interface Evidence extends Sampled {
  readonly proof: Proof;
}

/** The sentence says what a proof covers, or why there is none. */
export interface Proof {
  readonly isProved: boolean;
  readonly sentence: string;
  /** Present if the search was complete, and lacks only a state that exercises the claim. */
  readonly isVacuous?: true;
}

export interface SearchResult {
  readonly evidence: readonly Evidence[];
  /** Reasons to doubt that the runs are those that a protocol's author means. */
  readonly warnings: readonly string[];
}

export function sampleClaims({ scenario, spec, claims, seeds }: SearchRequest): Sampled[] {
  const range = { first: 1, last: seeds };
  const tally = unwrap(runJob({ job: 'sample', spec, seeds: range }, [scenario]));
  return claims.map((claim) => {
    const outcomes = tally.claims[claim];
    const seed = outcomes?.violated.first ?? null;
    return {
      claim,
      failing: seed === null ? null : { ...spec, seed },
      undecided: outcomes?.unknown.times ?? 0,
      isExercised: (outcomes?.tested ?? 0) > 0,
    };
  });
}

export function noProof(sentence: string): Proof {
  return { isProved: false, sentence };
}

export const SKIPPED = 'The model checker was skipped, because “states” is 0.';
export const MISSED_BUG = 'The variant declares that it breaks the claim, but no run showed that.';

/** Reads the result of a model checker that has found no violation. */
export function toProof(search: ClaimSearch): Proof {
  const states = countLarge(search.states, 'state');
  if (search.why !== undefined && !search.isPartial) return noProof(search.why);
  if (!search.isComplete) {
    const growth = search.varying && ` What varies most is ${describeVarying(search.varying)}.`;
    const remedy = search.isOutOfMemory ? 'Its memory was full.' : 'The option “states” raises it.';
    const stop = `The model checker stopped at its limit, after ${states}.`;
    return noProof(`${stop} ${remedy}${growth ?? ''}`);
  }
  if (search.why !== undefined) return noProof(search.why);
  if (search.exercised === false) {
    const sentence = `None of the model checker’s ${states} exercised the claim.`;
    return { ...noProof(sentence), isVacuous: true };
  }
  const parameters = describeParameters(search.parameters);
  const checked = search.canRecover ? `Each of ${states} can recover` : `It holds in ${states}`;
  const bounds = search.isConstrained ? 'the constraints and these budgets' : 'these budgets';
  const within = `within ${bounds}: ${describeBudgets(search.budgets)}`;
  return {
    isProved: true,
    sentence: `${checked}${parameters && ` with ${parameters}`}, ${within}.`,
  };
}
