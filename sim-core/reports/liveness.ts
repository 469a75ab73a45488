/** Options and results of a liveness search, as plain data, and their wording. */
import { count, formatNumber } from '../base/format.ts';
import type { Budgets } from '../lesson/budgets.ts';
import type { LassoSteps, Livelock } from '../run/lasso/judge-lasso.ts';
import type { SearchOptions } from './search.ts';

export interface LivenessOptions extends Pick<SearchOptions, 'claims' | 'seed' | 'mostBytes'> {
  /** Overrides the model's fault budgets. Timers have no budgets. */
  readonly budgets?: Partial<Omit<Budgets, 'timeouts'>>;
  /** The search stops after it has expanded this many states. */
  readonly maxStates?: number;
}

export const DEFAULT_MAX_STATES = 100_000;

export interface LivenessReport {
  /** `livelock`: the search stopped because of its lassos. `states` and `memory` are limits. */
  readonly reach: 'under way' | 'all' | 'livelock' | 'states' | 'memory';
  readonly budgets: Budgets;
  readonly seed: number;
  /** Number of expanded states, and its limit. */
  readonly states: number;
  readonly maxStates: number;
  /** Every run of at most this many steps stays among the expanded states. */
  readonly depth: number;
  readonly bytes: number;
  /** True if a state machine read a clock or a random number. Only one value was tried. */
  readonly hasReadings: boolean;
  /** Empty while the search is under way. */
  readonly findings: readonly LivenessFinding[];
}

export type LivenessFinding =
  /** `improbable` is a livelock that random draws can end. */
  | ({ readonly outcome: 'improbable' } & Livelock & LassoSteps)
  | ({ readonly outcome: 'livelock' } & Livelock & LassoSteps)
  | {
      readonly claim: string;
      readonly outcome: 'no fair cycle';
      /** True if a run can end with the claim unmet. That is a violation, but not a livelock. */
      readonly endsUnmet: boolean;
    }
  | { readonly claim: string; readonly outcome: 'not judged'; readonly why: string };

/** The assumptions under which a cycle counts. */
export const FAIRNESS: readonly string[] = [
  'every message in flight is eventually delivered',
  'every timer eventually fires, unless it is cancelled or restarted',
  'a choice that recurs takes each of its options',
  'a crashed node restarts and a partition heals, unless the protocol makes that fault permanent',
  'faults are finite, and no loop needs one',
];

const ENDS_UNMET =
  'However, a run can end with the claim unmet. That is not a livelock, so use the ordinary ' +
  'search to find its counterexample.';

/** Describes a finding in one line, with its coverage. */
export function describeFinding(finding: LivenessFinding, report: LivenessReport): string {
  if (finding.outcome === 'not judged') return `not checked. ${finding.why}`;
  if (finding.outcome === 'no fair cycle') {
    const { reach, states, depth } = report;
    const size = `${formatNumber(states)} ${states === 1 ? 'state' : 'states'}`;
    const verb = states === 1 ? 'includes' : 'include';
    const coverage =
      reach === 'all'
        ? `no fair cycle (all ${size})`
        : `no fair cycle found (${size}, which ${verb} every run of up to ` +
          `${count(depth, 'step')}; other states were not searched)`;
    return finding.endsUnmet ? `${coverage}. ${ENDS_UNMET}` : coverage;
  }
  const { steps, loop, isExact, rounds } = finding;
  const size = `stem: ${count(loop, 'step')}, loop: ${count(steps.length - loop, 'step')}`;
  const extent = isExact ? '' : `, checked for ${formatNumber(rounds)} rounds`;
  return `${finding.escapes ? 'improbable livelock' : 'livelock'} (${size})${extent}`;
}
