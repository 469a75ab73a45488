/**
 * What the page asks of a worker that searches, and what it is told. An answer comes in pieces:
 * each has the fields that have changed.
 */
import type { ClaimWords } from '../../sim-core/checkers/claim.ts';
import type { Shortest } from '../../sim-core/explore/shortest.ts';
import type {
  CoverageReport,
  SearchOptions,
  SearchReport,
} from '../../sim-core/explore/states/report.ts';
import type { Budgets } from '../../sim-core/run/budgets.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import type { ShownRun } from './messages.ts';

/** Each is asked about a run's spec. */
export interface Searches {
  /** The fewest steps that violate this claim, as the run does. */
  readonly shortest: {
    /** `isThorough`: the search for a shorter run ends only where memory does. */
    readonly asked: { readonly claim: string; readonly isThorough: boolean };
    /** `short` comes when shrinking is over, and again if the search finds a shorter one. */
    readonly found: { readonly report: Shortest; readonly short: ShortRun };
  };
  /** The first seed up to this one that violates the claim. */
  readonly failure: {
    readonly asked: { readonly claim: string; readonly seeds: number };
    readonly found: { readonly tried: number; readonly seed: number };
  };
  /** What would be searched of each variant of its lesson. */
  readonly configurations: {
    readonly asked: object;
    readonly found: { readonly configurations: readonly Configuration[] };
  };
  /** The states of its variant. */
  readonly states: { readonly asked: { readonly options: SearchOptions }; readonly found: States };
  /** What the runs of its variant see, with the seeds from 1 to this one. */
  readonly coverage: {
    readonly asked: { readonly seeds: number };
    readonly found: { readonly report: CoverageReport };
  };
}

export type SearchAsk<Kind extends keyof Searches = keyof Searches> = {
  [One in Kind]: { readonly for: One; readonly spec: RunSpec } & Searches[One]['asked'];
}[Kind];

export type Found<Kind extends keyof Searches = keyof Searches> = Partial<Searches[Kind]['found']>;

/**
 * Bytes for the states of one search, unless the visitor gives it more. A phone ends a tab of a few
 * hundred megabytes, and a table that grows is there twice for a moment.
 */
export const BYTES_IN_A_TAB = 128 * 1024 * 1024;

/** A run that goes by steps, and violates a claim. */
export interface ShortRun {
  readonly claim: string;
  readonly run: ShownRun;
  readonly steps: readonly { readonly event: number; readonly sentence: string }[];
  /** The event before which they end: some runs go on by themselves. */
  readonly until: number;
  /** The text of a test file that holds it. */
  readonly test: string;
}

export interface Configuration {
  readonly variant: string;
  /** False: it has no smallest one, and this is what the lesson builds. */
  readonly isSmallest: boolean;
  readonly nodes: readonly string[];
  readonly budgets: Budgets;
  /** What never happens in it, whatever the budgets; and what only if nothing else can. */
  readonly endless: readonly string[];
  readonly patient: readonly string[];
  /** Whether it has faults of its own. */
  readonly hasScript: boolean;
  /** The claims that are not safety properties of this variant. */
  readonly observations: readonly string[];
  /** By claim, a sentence: why the lesson does not rest its *never* on these states. */
  readonly doubts: { readonly [claim: string]: string };
  /** By claim, a sentence: why no smallest configuration judges it. */
  readonly leftOut: { readonly [claim: string]: string };
  readonly claims: readonly Pick<ClaimWords, 'name' | 'kind'>[];
}

interface States {
  readonly report: SearchReport;
  /** Since the search began, by the worker's clock. */
  readonly milliseconds: number;
  /** One for each claim that has been found violated. */
  readonly violations: readonly ShortRun[];
}
