/** Options and results of the coverage-guided search (`explore/guided/`), and their wording. */
import * as z from 'zod/mini';
import type { GuidedExtent } from '../lesson/check-row.ts';
import {
  budgetsSchema,
  listOf,
  MAX_ITEMS,
  objectOf,
  stepsSchema,
  whole,
  word,
  type Infer,
} from './fields.ts';
import { continuationSchema, timedSchema } from './search.ts';

export const DEFAULT_EFFORT = 1;
export const MAX_EFFORT = 10_000;

const EFFORT_RANGE = `effort should be a number from 0 to ${MAX_EFFORT}`;

/** A factor of the default budget. 0 skips the guided search. */
export const effortSchema = z
  .number(EFFORT_RANGE)
  .check(z.minimum(0, EFFORT_RANGE), z.maximum(MAX_EFFORT, EFFORT_RANGE));

export const guidedExtentSchema = objectOf<GuidedExtent>({
  searches: whole,
  steps: whole,
  depth: whole,
  budgets: budgetsSchema,
});

/** A shortened run, which a timed run has confirmed. `search` is the search that found it. */
const violationSchema = z.object({
  claim: word,
  search: whole,
  steps: stepsSchema,
  continuation: z.exactOptional(continuationSchema),
  timed: z.exactOptional(timedSchema),
});
export type GuidedViolation = Infer<typeof violationSchema>;

/** The result of one search. */
export interface GuidedSearchResult {
  /** The search's number, from 1. */
  readonly search: number;
  readonly steps: number;
  readonly depth: number;
  readonly violations: readonly GuidedViolation[];
  /** True if later searches are unnecessary. */
  readonly isFinal: boolean;
}

export const guidedReportSchema = z.object({
  extent: guidedExtentSchema,
  violations: listOf(violationSchema, MAX_ITEMS),
});
export type GuidedReport = Infer<typeof guidedReportSchema>;
