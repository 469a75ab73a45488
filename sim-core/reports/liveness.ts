/** Options and results of a liveness search, as plain data, and their wording. */
import * as z from 'zod/mini';
import { count, formatNumber } from '../base/text/format.ts';
import {
  budgetsSchema,
  flag,
  listOf,
  MAX_ITEMS,
  number,
  someBudgets,
  stepsSchema,
  text,
  texts,
  whole,
  word,
  type Infer,
} from './fields.ts';
import { searchOptionsSchema } from './search.ts';

export const livenessOptionsSchema = z.object({
  ...z.pick(searchOptionsSchema, { claims: true, seed: true, mostBytes: true }).shape,
  /** Overrides the model's fault budgets. Timers have no budgets. */
  budgets: z.exactOptional(someBudgets),
  /** The search stops after it has expanded this many states. */
  maxStates: z.exactOptional(whole),
});
export type LivenessOptions = Infer<typeof livenessOptionsSchema>;

export const DEFAULT_MAX_STATES = 100_000;

/** The fields of `Livelock` and `LassoSteps`, which the kernel has confirmed. */
const lasso = {
  claim: word,
  isExact: flag,
  counters: texts,
  rounds: whole,
  escapes: z.exactOptional(z.object({ met: whole, of: whole })),
  steps: stepsSchema,
  loop: whole,
};

const livenessFindingSchema = z.discriminatedUnion('outcome', [
  /** `improbable` is a livelock that random draws can end. */
  z.object({ outcome: z.enum(['livelock', 'improbable']), ...lasso }),
  z.object({
    claim: word,
    outcome: z.literal('no fair cycle'),
    /** True if a run can end with the claim unmet. That is a violation, but not a livelock. */
    endsUnmet: flag,
    /** Names the constraints that kept states out of the search. */
    within: z.exactOptional(text),
  }),
  z.object({ claim: word, outcome: z.literal('not judged'), why: text }),
]);
export type LivenessFinding = Infer<typeof livenessFindingSchema>;

export const livenessReportSchema = z.object({
  /** `livelock`: the search stopped because of its lassos. `states` and `memory` are limits. */
  reach: z.enum(['under way', 'all', 'livelock', 'states', 'memory']),
  budgets: budgetsSchema,
  seed: whole,
  /** Number of expanded states, and its limit. */
  states: whole,
  maxStates: whole,
  /** Every run of at most this many steps stays among the expanded states. */
  depth: number,
  bytes: number,
  /** True if a state machine read a clock or a random number. Only one value was tried. */
  hasReadings: flag,
  /** Empty while the search is under way. */
  findings: listOf(livenessFindingSchema, MAX_ITEMS),
});
export type LivenessReport = Infer<typeof livenessReportSchema>;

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
    const within = finding.within === undefined ? '' : ` within ${finding.within}`;
    const coverage =
      reach === 'all'
        ? `no fair cycle${within} (all ${size})`
        : `no fair cycle found${within} (${size}, which ${verb} every run of up to ` +
          `${count(depth, 'step')}; other states were not searched)`;
    return finding.endsUnmet ? `${coverage}. ${ENDS_UNMET}` : coverage;
  }
  const { steps, loop, isExact, rounds } = finding;
  const size = `stem: ${count(loop, 'step')}, loop: ${count(steps.length - loop, 'step')}`;
  const extent = isExact ? '' : `, checked for ${formatNumber(rounds)} rounds`;
  return `${finding.escapes ? 'improbable livelock' : 'livelock'} (${size})${extent}`;
}
