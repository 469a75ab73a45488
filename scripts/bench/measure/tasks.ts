/** Tasks that the benchmark times in two builds, and the messages of `task-program.ts`. */

export type Task =
  /** A few seeds of the long Raft run. */
  | { readonly do: 'raft'; readonly mode: 'fingerprinted' | 'recorded'; readonly round: number }
  /** The work of `check` for one variant, with seeds from 1. */
  | ({ readonly do: 'check'; readonly seeds: number } & VariantName)
  /** A search of a variant's minimal model. */
  | ({ readonly do: 'search' } & FaultSearch);

export interface VariantName {
  readonly scenario: string;
  readonly variant: string;
}

export interface FaultSearch extends VariantName {
  readonly budgets: { readonly crashes: number; readonly losses: number };
  readonly depth?: number;
}

export interface TaskResult {
  readonly cpuSeconds: number;
  /** Number of events, runs or states. */
  readonly work: number;
  /** Everything that an optimisation must not change, as text. */
  readonly outcome: string;
}
