/**
 * The request and the result of every job. This file has no algorithm, so the page can validate a
 * sandbox's results without loading the engine.
 */
import * as z from 'zod/mini';
import { DEFAULT_CHECK_SEEDS, DEFAULT_CHECK_STATES } from '../lesson/coverage.ts';
import { checkRowSchema } from '../reports/check.ts';
import {
  budgetsSchema,
  listOf,
  mark,
  MAX_ITEMS,
  number,
  runSpecSchema,
  text,
  texts,
  whole,
  word,
  type Infer,
} from '../reports/fields.ts';
import { DEFAULT_EFFORT, effortSchema, guidedReportSchema } from '../reports/guided.ts';
import { livenessOptionsSchema, livenessReportSchema } from '../reports/liveness.ts';
import {
  claimTallySchema,
  probabilityCurveSchema,
  raceReportSchema,
  seedOutcomeSchema,
  seedRangeSchema,
  seedSamplesSchema,
} from '../reports/sample.ts';
import {
  coverageReportSchema,
  growthSchema,
  minimizeReportSchema,
  modelSummarySchema,
  searchOptionsSchema,
  searchReportSchema,
} from '../reports/search.ts';
import { swarmClaimSchema, swarmOptionsSchema, swarmTallySchema } from '../reports/swarm.ts';
import { integer } from '../spec/field-schemas.ts';
import type { RunSpec } from '../spec/spec.ts';

export const MAX_SEEDS = 1_000_000;
export const MAX_STATES = 100_000_000;

/** A run for each violation in a result. */
const examples = listOf(z.object({ claim: word, spec: runSpecSchema }), MAX_ITEMS);
const seeds = integer('seeds', 1, MAX_SEEDS);
/** Approximate limit on the total number of events in all runs. */
const most = number;

export const JOB_SCHEMAS = {
  /** Each claim's expectation, in the spec's variant or else in all variants. */
  check: {
    request: z.object({
      seeds: z._default(seeds, DEFAULT_CHECK_SEEDS),
      /** For a user's protocol, the limit of each search. 0 skips the searches. */
      states: z._default(integer('states', 0, MAX_STATES), DEFAULT_CHECK_STATES),
      /** The effort of the guided search, which follows an incomplete exhaustive one. */
      effort: z._default(effortSchema, DEFAULT_EFFORT),
      strict: z._default(z.boolean('strict should be true or false'), false),
    }),
    result: z.object({ rows: listOf(checkRowSchema) }),
  },
  /** Model checking of the variant. */
  explore: {
    request: z.object({
      options: searchOptionsSchema,
      /** Stops the search soon after it has found this many states. */
      states: z.optional(integer('states', 1, MAX_STATES)),
      /** Without it, the budgets stay as they are, as a stored result needs. */
      growth: z.exactOptional(growthSchema),
      /** Repeats a search that the user stopped, up to the same `expanded`. */
      until: z.optional(whole),
    }),
    result: z.object({
      report: searchReportSchema,
      /** Number of states expanded so far. */
      expanded: whole,
      /** The groups of nodes that the model declares symmetric, within these budgets. */
      symmetric: listOf(texts),
      examples,
    }),
  },
  /** The search for livelocks. */
  liveness: {
    request: z.object({ options: livenessOptionsSchema }),
    result: z.object({ report: livenessReportSchema, examples }),
  },
  /** The searches from 1 to `searches`, up to the first that finds a violation. */
  swarm: {
    request: z.object({ options: z.omit(swarmOptionsSchema, { seed: true }), searches: whole }),
    result: z.object({
      tally: swarmTallySchema,
      claims: listOf(swarmClaimSchema, MAX_ITEMS),
      /** No search exceeds these budgets. `own` has the model's. */
      budgets: budgetsSchema,
      own: budgetsSchema,
      examples,
    }),
  },
  /** The coverage-guided search of a protocol's variant, by default for all its claims. */
  guided: {
    request: z.object({
      effort: effortSchema,
      claims: z.exactOptional(texts),
      searchSeed: z.exactOptional(whole),
      /** Runs only this many of the effort's searches. */
      until: z.exactOptional(whole),
    }),
    /** `planned` is the number of searches that the request allows. */
    result: z.object({
      report: guidedReportSchema,
      claims: texts,
      planned: whole,
      /** While the first search runs, the share of its budget that it has spent. */
      share: z.exactOptional(number),
      examples,
    }),
  },
  /** A minimal counterexample. The report is null if no violation was found. */
  shrink: {
    request: z.object({
      /** With `any`, the job looks for a failing run, unless the spec has a seed. */
      from: z.enum(['run', 'any']),
      claim: z.exactOptional(text),
      /** The most failing seeds to shrink. */
      seeds: z.exactOptional(seeds),
      /** The limit of the search for a shorter run. 0 skips that search. */
      states: z.exactOptional(integer('states', 0, MAX_STATES)),
      mostBytes: z.exactOptional(number),
      /** With `any`, the effort of the guided search, which comes last. */
      effort: z.exactOptional(effortSchema),
    }),
    result: z.object({ report: z.nullable(minimizeReportSchema), examples }),
  },
  /** The first seed up to `seeds` that violates the claim. */
  failure: {
    request: z.object({ claim: text, seeds }),
    result: z.object({ tried: whole, seed: z.exactOptional(whole) }),
  },
  /** A run that shows the variant's bug. The report is null if these limits find none. */
  bug: {
    request: z.object({
      seeds,
      states: integer('states', 0, MAX_STATES),
      effort: z.exactOptional(effortSchema),
    }),
    result: z.object({ report: z.nullable(z.object({ spec: runSpecSchema, isGuided: mark })) }),
  },
  /** The pairs of deliveries that decide a verdict. */
  races: { request: z.object({ most }), result: raceReportSchema },
  /** The probability of a violation along the run. */
  probability: { request: z.object({ claim: text, most }), result: probabilityCurveSchema },
  /** The number of runs that violate each claim. */
  sample: { request: z.object({ seeds: seedRangeSchema }), result: claimTallySchema },
  /** The outcome of one claim in each run. */
  endings: {
    request: z.object({ seeds: seedRangeSchema, claim: text }),
    result: seedSamplesSchema,
  },
  /** The outcome of each run, as an answer to the lesson's question. */
  outcomes: {
    request: z.object({ seeds: seedRangeSchema }),
    result: z.object({ outcomes: listOf(seedOutcomeSchema) }),
  },
  /** State coverage of the runs with seeds 1 to `seeds`. */
  coverage: { request: z.object({ seeds }), result: z.object({ report: coverageReportSchema }) },
  /** The model that would be checked for each variant. */
  models: {
    request: z.object({}),
    result: z.object({ models: listOf(modelSummarySchema, MAX_ITEMS) }),
  },
};

export type JobName = keyof typeof JOB_SCHEMAS;

/** A request's own fields, with their defaults. */
export type JobOptions<Name extends JobName> = Infer<(typeof JOB_SCHEMAS)[Name]['request']>;

export type JobResult<Name extends JobName = JobName> = Infer<(typeof JOB_SCHEMAS)[Name]['result']>;

/** Plain data. Fields that the spec omits take the lesson's defaults. */
export type JobRequest<Name extends JobName = JobName> = {
  readonly job: Name;
  readonly spec: Pick<RunSpec, 'scenario'> & Partial<RunSpec>;
  /** True if the spec's parameters apply to every run and model of the job. */
  readonly fixesParameters?: boolean;
} & {
  [One in Name]: { readonly job: One } & (One extends 'models'
    ? unknown
    : One extends 'check'
      ? z.input<typeof JOB_SCHEMAS.check.request>
      : JobOptions<One>);
}[Name];
