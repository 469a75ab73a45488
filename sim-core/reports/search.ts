/** Options and results of model checking and shrinking, and their wording. */
import * as z from 'zod/mini';
import { count, formatList, formatNumber } from '../base/text/format.ts';
import type { Step } from '../kernel/schedule/interventions.ts';
import type { ClaimSearch } from '../lesson/check-row.ts';
import { OMISSION_CODES, type Omission } from '../lesson/coverage.ts';
import { describeBudgets } from '../lesson/words/describe-budgets.ts';
import type { PublishedSearch } from '../lesson/published.ts';
import type { MinimalModel } from '../lesson/scenario.ts';
import { isPlainStart } from '../spec/steps.ts';
import type { TimedExample } from '../lesson/timed-run.ts';
import { specSchema } from '../spec/schema.ts';
import {
  budgetsSchema,
  claimKind,
  flag,
  listOf,
  mark,
  MAX_ITEMS,
  number,
  objectOf,
  recordOf,
  runSpecSchema,
  shardSchema,
  someBudgets,
  stepsSchema,
  text,
  texts,
  whole,
  word,
  type Infer,
} from './fields.ts';

export const searchOptionsSchema = z.object({
  /** Overrides the configuration's budgets, field by field. */
  budgets: z.exactOptional(someBudgets),
  /** Names of the claims to check. Defaults to all. An empty list only counts states. */
  claims: z.exactOptional(texts),
  /** Maximum number of steps in a run. */
  depth: z.exactOptional(number),
  /** If true, the search stops as soon as every checked claim is violated. */
  endsAtViolation: z.exactOptional(flag),
  /** If true, states that differ only in the names of `symmetric` nodes count as one. */
  symmetry: z.exactOptional(flag),
  /** Seed for the random choices that state machines make. Defaults to 0. */
  seed: z.exactOptional(whole),
  /** Memory limit for stored states. Defaults to `MAX_BYTES`. */
  mostBytes: z.exactOptional(number),
  /** True to memoize no step. This slow search is the oracle in tests. */
  isReference: z.exactOptional(flag),
  /** This machine's shard of the runs. Requires `depth`. `part` counts from 1. */
  shard: z.exactOptional(shardSchema),
});
export type SearchOptions = Infer<typeof searchOptionsSchema>;

/** Lets the default budgets of a protocol's model grow. */
export const growthSchema = z.object({
  /** The effort of the first search and the larger ones together. */
  states: whole,
  /** The budgets that the user has set: `losses`, `duplicates`, or keys of `timeouts`. */
  fixed: texts,
});
export type Growth = Infer<typeof growthSchema>;

export const MEGABYTE = 1024 * 1024;

export const MAX_BYTES = 512 * MEGABYTE;

/**
 * Search status:
 * - `all`: every state within the budgets was reached.
 * - `depth`: the depth limit was reached.
 * - `violation`: every claim is violated.
 * - `memory`: the memory limit was reached.
 */
const reachSchema = z.enum(['under way', 'all', 'depth', 'violation', 'memory']);
export type Reach = Infer<typeof reachSchema>;

/** The reason why a search did not exercise a claim. */
const vacuitySchema = z.enum(['no event', 'no premise', 'hidden events']);
export type Vacuity = Infer<typeof vacuitySchema>;

/** A run in which the code of a user's claim fails. */
const claimError = z.exactOptional(z.object({ message: text, steps: stepsSchema }));

/**
 * The part of a counterexample that has no faults, and shows that a claim about the end stays
 * false. It begins at the step with the index `from`. The run then comes to rest, repeats its steps
 * from the index `loop`, or goes on in time until its planned end. A shorter run may exist.
 */
export const continuationSchema = z.object({
  from: whole,
  loop: z.exactOptional(whole),
  goesOn: mark,
});
export type Continuation = Infer<typeof continuationSchema>;

export const timedSchema = objectOf<TimedExample>({
  seed: whole,
  parameters: specSchema.shape.parameters,
  interventions: specSchema.shape.interventions,
  length: whole,
});

/** The result for one claim. */
const findingSchema = z.discriminatedUnion('outcome', [
  /**
   * Holds in the states searched so far. With `atRest`, only finished runs were checked, so the
   * result says nothing about runs that never end or that exhaust their timeout budget.
   */
  z.object({
    claim: word,
    outcome: z.literal('holds'),
    atRest: mark,
    /** Present if some runs do not finish, and a run without faults can make the claim true. */
    canRecover: mark,
    /** Present if the claim was not exercised, so it holds only vacuously. */
    vacuity: z.exactOptional(vacuitySchema),
    /** A likely cause of the vacuity, for the claim's author. */
    hint: z.exactOptional(text),
    /** Names the declared budget that ended runs early. Later states are not checked. */
    limit: z.exactOptional(text),
    /** Present if a constraint has stopped a step. */
    isConstrained: mark,
  }),
  /**
   * No shorter run within the budgets violates the claim. With `atRest`, no shorter finished run
   * does.
   */
  z.object({
    claim: word,
    outcome: z.literal('violated'),
    steps: stepsSchema,
    atRest: mark,
    continuation: z.exactOptional(continuationSchema),
    /** The budgets of the search that found the run, if they are not those of the result. */
    foundWithin: z.exactOptional(budgetsSchema),
    /** Present if the run was found or confirmed with its times. A shorter run may exist. */
    timed: z.exactOptional(timedSchema),
    /** A cross-check found this violation and the search did not, so a shorter run may exist. */
    missedBySearch: mark,
    error: claimError,
    /** Present if `steps` are those of `error`, because no run has a real violation. */
    isError: mark,
  }),
  /** `why` is a message for the user. With `isPartial`, only a limit of the search is the cause. */
  z.object({
    claim: word,
    outcome: z.literal('not judged'),
    why: text,
    isPartial: mark,
    /** Present if this seed's run violates the claim, although the search has not. */
    violatingSeed: z.exactOptional(whole),
    /** Present if the search's depth says nothing about this claim. */
    hasNoDepth: mark,
    error: claimError,
  }),
]);
export type Finding = Infer<typeof findingSchema>;

export const searchReportSchema = z.object({
  reach: reachSchema,
  budgets: budgetsSchema,
  /** A violation's steps belong to a run with this seed. */
  seed: whole,
  isSymmetric: flag,
  /** If the nodes declared `symmetric` behave differently, a description of the difference. */
  asymmetry: z.exactOptional(text),
  /** Number of distinct states, and of steps taken from them. */
  states: whole,
  steps: whole,
  /** Every run of at most this many steps has been checked. Starting a node is not a step. */
  depth: number,
  /** Number of states first reached at each depth, from 0 to `depth`. */
  widths: listOf(whole),
  /** Estimated total number of states, or null while the growth is not slowing down. */
  expected: z.nullable(number),
  bytes: number,
  mostBytes: number,
  /** If the search did not finish, the field with the most values, such as `raft.currentTerm`. */
  varying: z.nullable(z.object({ field: text, values: whole })),
  /** True if a state machine read a clock or made a random choice. Only one value was tried. */
  hasReadings: flag,
  /** True if the configuration's `eager` steps were taken immediately, and in no other order. */
  hasPrompt: flag,
  /** Present if a timer's budget that the protocol does not declare has held back a step. */
  isCutOff: mark,
  /** Present if a node of a user's protocol has read a clock. */
  readsClock: mark,
  /** For a user's protocol: the handlers that no step of the search has run. */
  unusedHandlers: z.exactOptional(texts),
  findings: listOf(findingSchema, MAX_ITEMS),
});
export type SearchReport = Infer<typeof searchReportSchema>;

/** A search's result without its cost. It is the same on one machine and on many. */
export type SearchResult = Omit<
  SearchReport,
  'steps' | 'expected' | 'bytes' | 'mostBytes' | 'varying'
>;

/** Explains why a claim was not exercised. */
export function describeVacuity(vacuity: Vacuity, hint?: string): string {
  return hint === undefined ? VACUITIES[vacuity] : `${VACUITIES[vacuity]} ${hint}`;
}

const VACUITIES: Readonly<Record<Vacuity, string>> = {
  'no event': 'The claim saw no event in these states, so they prove nothing about it.',
  'no premise': 'Its premise never occurs in these states, so they prove nothing about it.',
  'hidden events':
    'Its eventKinds omits events that it depends on, so the search could not check it.',
};

/** All that a complete search shows about the end of a system that never rests. */
export const CAN_RECOVER = 'every state can recover';
export const RECOVERY = 'From each one, some run without further faults makes the claim true.';

/** "every state can recover (model-checked, 2,381 states)" */
export function describeRecovery(states: number): string {
  const noun = states === 1 ? 'state' : 'states';
  return `${CAN_RECOVER} (model-checked, ${formatNumber(states)} ${noun})`;
}

/** Says how a counterexample shows that its damage lasts. */
export function describeContinuation({ from, loop, goesOn }: Continuation): string {
  const start = from === 0 ? 'The run' : `After step ${from}, the run`;
  const end =
    loop !== undefined ? 'stays false in a loop' : goesOn ? 'stays false' : 'is false at rest';
  return `${start} goes on without faults or timer budgets, and the claim ${end}.`;
}

/** Returns a sentence that starts with a space, or '' if the run has the result's own budgets. */
export function describeFoundWithin({ foundWithin }: Pick<ClaimSearch, 'foundWithin'>): string {
  return foundWithin ? ` Its search had other budgets: ${describeBudgets(foundWithin)}.` : '';
}

export const MISSED_BY_SEARCH =
  'A cross-check found this violation, but the search missed it. The claim’s eventKinds or ' +
  'state() omits something that the claim depends on.';

/** Number of runs per point of the coverage curve. */
export const RUNS_PER_POINT = 1000;

/** State coverage of the runs with seeds from 1 to `seeds`. */
export const coverageReportSchema = z.object({
  seeds: whole,
  /** Number of distinct states visited. The claims' memory is not part of these states. */
  states: whole,
  /** Number of new states in each thousand runs. */
  fresh: listOf(whole),
  /** If all states are known, their number, and the number visited after each thousand runs. */
  known: z.nullable(z.object({ states: whole, seen: listOf(whole) })),
  /** True if the measurement stopped at the memory limit. */
  isFull: flag,
});
export type CoverageReport = Infer<typeof coverageReportSchema>;

/** The result of shrinking a run. */
const shrinkReportSchema = z.object({
  claim: word,
  /** The best run so far. It is step-driven and violates the claim. */
  spec: runSpecSchema,
  steps: stepsSchema,
  events: whole,
  /** Size of the original run. */
  before: z.object({ events: whole, steps: whole }),
  seed: whole,
  /** Number of failing seeds that were shrunk. */
  seedsTried: whole,
  /** Events of the original run that the steps come from. Empty if the result has another seed. */
  keptEvents: listOf(whole),
  /** The reason why only faults could be removed, or null. */
  limit: z.nullable(text),
  /** Fraction of the work budget that has been spent, from 0 to 1. */
  progress: number,
});
export type ShrinkReport = Infer<typeof shrinkReportSchema>;

/** A shrunk run, and the result of the search for a shorter one. */
export const minimizeReportSchema = z.object({
  ...shrinkReportSchema.shape,
  stage: z.enum(['shrinking', 'searching', 'done']),
  /** Null during shrinking, and if the search is skipped. */
  search: z.nullable(searchReportSchema),
  /** True if no shorter run violates the claim within the search's budgets. */
  isProven: flag,
  /** True if the search stopped at its state limit or its memory limit. */
  isGivenUp: flag,
  /** Present if the guided search found the run. */
  isGuided: mark,
  /** A description of what is known about shorter runs. Empty until the work is done. */
  shorter: text,
});
export type MinimizeReport = Infer<typeof minimizeReportSchema>;

/** Default limits of shrinking: failing seeds, and states of the search for a shorter run. */
export const DEFAULT_SEEDS = 10;
export const DEFAULT_STATES = 200_000;

/** The number of seeds in which to look for a violation. */
export const SEEDS_TO_TRY = 1000;

/** The model that a search of a variant would check. */
export const modelSummarySchema = z.object({
  variant: word,
  /** False if the variant has no minimal model, so that the lesson's own cluster is used. */
  isMinimalModel: flag,
  nodes: texts,
  budgets: budgetsSchema,
  /** The parameter values of a model that is derived from a user's protocol. */
  parameters: z.exactOptional(recordOf(number)),
  /**
   * Inputs that are disabled, whatever the budgets. Inputs in `whenIdle` occur only when nothing
   * else can happen.
   */
  disabled: texts,
  whenIdle: texts,
  /** True if the model declares symmetric nodes. */
  hasSymmetry: flag,
  published: z.exactOptional(
    objectOf<PublishedSearch>({ states: whole, by: text, variant: word, size: z.nullable(whole) }),
  ),
  /** True if the model has scripted faults. */
  hasScript: flag,
  /** The claims that are not safety properties of this variant. */
  observations: texts,
  /**
   * For each claim, the reason why the lesson does not trust this model's result for that claim.
   */
  doubts: recordOf(text),
  /** For each claim, the reason why no minimal model checks it. */
  leftOut: recordOf(objectOf<Omission>({ code: z.enum(OMISSION_CODES), sentence: text })),
  claims: listOf(z.object({ name: word, kind: claimKind }), MAX_ITEMS),
  /** The reason why the liveness search cannot run. Absent if it can. */
  whyNoLiveness: z.exactOptional(text),
});
export type ModelSummary = Infer<typeof modelSummarySchema>;

/** "participants = 2 and rounds = 1", or '' if the model has no parameters. */
export function describeParameters(parameters: { readonly [name: string]: number } = {}): string {
  const settings = Object.entries(parameters).map(([name, value]) => `${name} = ${value}`);
  return settings.length === 0 ? '' : formatList(settings);
}

/** The `field` of `varying` if messages pile up. Its `values` is then their largest number. */
export const IN_FLIGHT = 'the messages in flight';

/** Advice for a user's protocol whose search has met a limit. */
export const ENDLESS_GROWTH =
  'If something grows without end, only sim.constraint makes the search complete.';

/** "server.log (1,200 values)". A field that starts with `$` belongs to the runtime. */
export function describeVarying({ field, values }: NonNullable<SearchReport['varying']>): string {
  if (field === IN_FLIGHT) return `${field} (up to ${formatNumber(values)} at once)`;
  const name = field
    .replace(/^(.*)\.\$runtime$/, 'the script, mailbox and timers of $1')
    .replace(/^(.*)\.\$saved$/, 'the saved state of $1')
    .replace(/^(.*)\.\$.*$/, 'the history of $1');
  return `${name} (${count(values, 'value')})`;
}

export function toClaimSearch(
  model: MinimalModel,
  { reach, states, depth, budgets, varying }: SearchReport,
  finding: Finding,
): ClaimSearch {
  return {
    outcome: finding.outcome,
    ...(finding.outcome === 'violated' && {
      steps: finding.timed?.length ?? countSteps(finding.steps),
    }),
    ...(finding.outcome === 'violated' &&
      finding.continuation && { continuation: finding.continuation }),
    ...(finding.outcome === 'violated' &&
      finding.foundWithin && { foundWithin: finding.foundWithin }),
    ...(finding.outcome === 'holds' && finding.canRecover && { canRecover: true }),
    ...(reach !== 'all' && lacksDepth(finding) && { hasNoDepth: true }),
    ...(finding.outcome === 'not judged' && { why: finding.why }),
    ...(finding.outcome === 'not judged' && finding.isPartial && { isPartial: true }),
    ...(finding.outcome === 'holds' && finding.limit !== undefined && { limit: finding.limit }),
    ...(finding.outcome === 'holds' && finding.isConstrained && { isConstrained: true }),
    ...(finding.outcome === 'holds' && finding.vacuity && { exercised: false }),
    isComplete: reach === 'all',
    ...(reach === 'memory' && { isOutOfMemory: true }),
    states,
    depth,
    parameters: model.derived?.parameters ?? {},
    budgets,
    ...(varying && { varying }),
  };
}

/** Runs that have not ended by the search's depth say nothing about a claim about the end. */
export function lacksDepth(finding: Finding): boolean {
  if (finding.outcome === 'violated') return false;
  return Boolean(finding.outcome === 'holds' ? finding.atRest : finding.hasNoDepth);
}

function countSteps(steps: readonly Step[]): number {
  return steps.filter((step) => !isPlainStart(step)).length;
}
