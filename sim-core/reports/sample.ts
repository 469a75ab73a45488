/** Results of many runs: outcomes by seed, races, and the probability of a violation. */
import * as z from 'zod/mini';
import { interventions } from '../spec/intervention-schema.ts';
import {
  flag,
  listOf,
  number,
  outcomeSchema,
  recordOf,
  text,
  texts,
  whole,
  word,
  type Infer,
} from './fields.ts';

/** An inclusive range of seeds. */
export const seedRangeSchema = z.object({ first: whole, last: whole });
export type SeedRange = Infer<typeof seedRangeSchema>;

const outcomeCountSchema = z.object({
  times: whole,
  /** The first seed with this outcome, or `null`. */
  first: z.nullable(whole),
});
export type OutcomeCount = Infer<typeof outcomeCountSchema>;

/** The count and the first seed of each outcome. */
const outcomesSchema = z.object({
  holds: outcomeCountSchema,
  violated: outcomeCountSchema,
  unknown: outcomeCountSchema,
  /** Number of runs that met the claim's premise. The other runs say nothing about the claim. */
  tested: whole,
  /** The runs that fail whatever is expected: the claim has an error, or an operation is stuck. */
  fatal: z.exactOptional(outcomeCountSchema),
  /** How many of the unknown runs have the code `ended-early`. */
  endedEarly: z.exactOptional(whole),
});
export type Outcomes = Infer<typeof outcomesSchema>;

/** The outcomes of runs of one variant, by claim. */
export const claimTallySchema = z.object({ runs: whole, claims: recordOf(outcomesSchema) });
export type ClaimTally = Infer<typeof claimTallySchema>;

/** The outcome of one run, in terms of the question. */
export const seedOutcomeSchema = z.object({
  seed: whole,
  /** Index of the correct choice, or null if the question does not apply to this run. */
  right: z.nullable(whole),
  /** The value of the measure that `RateQuestion.by` names, or null. */
  measure: z.nullable(number),
});
export type SeedOutcome = Infer<typeof seedOutcomeSchema>;

/** `untested` means that the claim holds but its premise was never met. */
const claimOutcomeSchema = z.enum(['holds', 'violated', 'unknown', 'untested']);
export type ClaimOutcome = Infer<typeof claimOutcomeSchema>;

const seedSampleSchema = z.object({
  seed: whole,
  ending: claimOutcomeSchema,
  /** The value of the measure that `SeedSamples.by` names, or null if this run has none. */
  measure: z.nullable(number),
});
export type SeedSample = Infer<typeof seedSampleSchema>;

export const seedSamplesSchema = z.object({
  /** The measure by which the lesson's question groups the runs, or null. */
  by: z.nullable(z.object({ title: text, unit: z.enum(['ms', 'times']) })),
  runs: listOf(seedSampleSchema),
});
export type SeedSamples = Infer<typeof seedSamplesSchema>;

/**
 * Progress of work that is bounded by a number of events, so that every machine finds the same
 * result.
 */
const workProgressSchema = z.object({
  /** Total number of events in all runs so far. */
  events: whole,
  isOver: flag,
});
export type WorkProgress = Infer<typeof workProgressSchema>;

/** Two deliveries at one node, as event indices. */
const raceSchema = z.object({ first: whole, second: whole });
export type Race = Infer<typeof raceSchema>;

/** A race that changes a verdict when it is reordered. */
const decisiveRaceSchema = z.object({
  ...raceSchema.shape,
  /** Number of deliveries and timers on that node between the two. 0 means a pure swap. */
  between: whole,
  /** Interventions of the reordered run: the spec's own plus a delay, or reordered steps. */
  interventions,
  /** The reordered run's verdicts for the claims whose outcome changed. */
  changed: listOf(
    z.object({ claim: word, outcome: outcomeSchema, sentence: text, premises: whole }),
  ),
});
export type DecisiveRace = Infer<typeof decisiveRaceSchema>;

export const raceReportSchema = z.object({
  ...workProgressSchema.shape,
  /** For a long live run, the times between which races were sought. */
  window: z.optional(z.object({ from: whole, until: whole })),
  /** Total number of races in the run, or in its window. */
  races: whole,
  /**
   * Pairs that would race if they did not share an ordered link. They are not counted in `races`.
   */
  inLine: whole,
  /** Number of races that were run, starting with the closest pairs. */
  tried: whole,
  /**
   * Number of races that could not be reordered, because the first message was lost or the second
   * never arrived.
   */
  unturned: whole,
  /** Decisive races, in the order in which they were tried. */
  decisive: listOf(decisiveRaceSchema),
});
export type RaceReport = Infer<typeof raceReportSchema>;

const probabilityPointSchema = z.object({
  /** The last event whose draws are kept, or -1 if none are. */
  event: number,
  /** The next event that has draws, or null. The probability is constant until that event. */
  until: z.nullable(number),
  /** From 0 to 1. */
  chance: number,
});

/** A statistically significant change in probability, caused by the draws of one event. */
const jumpSchema = z.object({
  event: whole,
  /** Domains of the event's draws, such as `latency`, `loss` or `timer`. */
  drawn: texts,
  from: number,
  to: number,
});
export type Jump = Infer<typeof jumpSchema>;

export const probabilityCurveSchema = z.object({
  ...workProgressSchema.shape,
  /** Number of runs per point, or 0 before the first points are available. */
  runs: whole,
  /** True if a larger budget would not add runs. */
  isFinest: flag,
  /** False while no run has met the claim's premise. */
  isExercised: flag,
  /** Points in event order, from the start to the last event with a draw. */
  points: listOf(probabilityPointSchema),
  jumps: listOf(jumpSchema),
});
export type ProbabilityCurve = Infer<typeof probabilityCurveSchema>;
