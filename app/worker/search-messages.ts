/**
 * Requests and responses of a search worker. Results arrive in chunks, each with only the changed
 * fields.
 */
import type { ClaimInfo } from '../../sim-core/checkers/claim.ts';
import type { LivenessReport } from '../../sim-core/reports/liveness.ts';
import type { MinimizeReport } from '../../sim-core/explore/minimize.ts';
import type { CoverageReport, SearchOptions, SearchReport } from '../../sim-core/reports/search.ts';
import type { SwarmClaim } from '../../sim-core/reports/swarm.ts';
import type { SwarmOptions, SwarmTally } from '../../sim-core/explore/swarm/report.ts';
import type { Budgets } from '../../sim-core/lesson/budgets.ts';
import type { Omission } from '../../sim-core/lesson/coverage.ts';
import type { PublishedSearch } from '../../sim-core/lesson/published.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { RunPayload } from './messages.ts';

/** Search kinds. Every request also has a run spec. */
export interface Searches {
  /** A minimal counterexample for a claim that the run violates. */
  readonly shortest: {
    /** With `isThorough`, only the memory limit ends the search for a shorter run. */
    readonly request: { readonly claim: string; readonly isThorough: boolean };
    /** `short` is sent when shrinking ends, and again if the search finds a shorter run. */
    readonly found: { readonly report: MinimizeReport; readonly short: CounterexampleRun };
  };
  /** The first seed up to `seeds` that violates the claim. */
  readonly failure: {
    readonly request: { readonly claim: string; readonly seeds: number };
    readonly found: { readonly tried: number; readonly seed: number };
  };
  /** The model that would be checked for each variant of the lesson. */
  readonly configurations: {
    readonly request: object;
    readonly found: { readonly configurations: readonly ModelSummary[] };
  };
  /** Model checking of the variant. */
  readonly states: {
    /** `until` stops the search once it has expanded this many states. */
    readonly request: { readonly options: SearchOptions; readonly until?: number };
    readonly found: ModelCheckProgress;
  };
  /** The liveness search of the variant. */
  readonly liveness: {
    readonly request: object;
    readonly found: { readonly report: LivenessReport; readonly lassos: readonly LassoRun[] };
  };
  /** One worker's share of the searches from 1 to `searches`. */
  readonly swarm: {
    readonly request: {
      readonly options: Omit<SwarmOptions, 'seed'>;
      readonly searches: number;
      readonly shard: { readonly part: number; readonly of: number };
    };
    readonly found: {
      readonly claims: readonly SwarmClaim[];
      /** No search exceeds these budgets. */
      readonly budgets: Budgets;
      /** One for each finished search. */
      readonly tallies: readonly SwarmTally[];
      /** The counterexamples of the last search. */
      readonly violations: readonly CounterexampleRun[];
    };
  };
  /** State coverage of the variant's runs with seeds 1 to `seeds`. */
  readonly coverage: {
    readonly request: { readonly seeds: number };
    readonly found: { readonly report: CoverageReport };
  };
}

export type SearchRequest<Kind extends keyof Searches = keyof Searches> = {
  [One in Kind]: { readonly for: One; readonly spec: RunSpec } & Searches[One]['request'];
}[Kind];

export type SearchUpdate<Kind extends keyof Searches = keyof Searches> = Partial<
  Searches[Kind]['found']
>;

/**
 * Default memory limit of one search, in bytes. Phones kill a tab at a few hundred megabytes, and a
 * growing table briefly exists twice.
 */
export const DEFAULT_SEARCH_BYTES = 128 * 1024 * 1024;

/** A counterexample: a run defined by steps that violates a claim. */
export interface CounterexampleRun {
  readonly claim: string;
  readonly run: RunPayload;
  readonly steps: readonly { readonly event: number; readonly sentence: string }[];
  /** The first event after the steps. Some runs continue by themselves. */
  readonly until: number;
  /** Source of a test file that reproduces the run. */
  readonly test: string;
}

/** The run of a lasso on which a claim stays unmet. */
export interface LassoRun {
  readonly claim: string;
  readonly run: RunPayload;
}

export interface ModelSummary {
  readonly variant: string;
  /** False if the variant has no minimal model, so that the lesson's own cluster is used. */
  readonly isMinimalModel: boolean;
  readonly nodes: readonly string[];
  readonly budgets: Budgets;
  /** The parameter values of a model that is derived from a user's protocol. */
  readonly parameters?: { readonly [name: string]: number };
  /**
   * Inputs that are disabled, whatever the budgets. Inputs in `whenIdle` occur only when nothing
   * else can happen.
   */
  readonly disabled: readonly string[];
  readonly whenIdle: readonly string[];
  /** True if the model declares symmetric nodes. */
  readonly hasSymmetry: boolean;
  readonly published?: PublishedSearch;
  /** True if the model has scripted faults. */
  readonly hasScript: boolean;
  /** The claims that are not safety properties of this variant. */
  readonly observations: readonly string[];
  /**
   * For each claim, the reason why the lesson does not trust this model's result for that claim.
   */
  readonly doubts: { readonly [claim: string]: string };
  /** For each claim, the reason why no minimal model checks it. */
  readonly leftOut: { readonly [claim: string]: Omission };
  readonly claims: readonly Pick<ClaimInfo, 'name' | 'kind'>[];
  /** The reason why the liveness search cannot run. Absent if it can. */
  readonly whyNoLiveness?: string;
}

interface ModelCheckProgress {
  readonly report: SearchReport;
  /** Number of states expanded so far. A search with this `until` gives the same report. */
  readonly expanded: number;
  /** Time since the search started, by the worker's clock. */
  readonly milliseconds: number;
  /** One counterexample for each violated claim. */
  readonly violations: readonly CounterexampleRun[];
}
