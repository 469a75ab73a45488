/** The input of a checker, with the doubts about how its file was read. */
import type { Json } from '../../base/json.ts';
import type { Assumption } from '../../checkers/claims/assumptions.ts';
import type { Level } from '../../checkers/transactions/levels.ts';
import type { Warning, Workload, WorkloadOperation } from '../../checkers/workloads/workload.ts';
import type { HistoryFile, HistoryOrigin } from '../exchange/history-file.ts';
import type { RecordedVerdict } from '../exchange/recording/recording.ts';

/** A history of objects with a sequential model, or of a workload. */
export type Checkable = (HistoryFile | WorkloadFile) & { readonly doubts?: Doubts };

export interface WorkloadFile {
  readonly workload: Workload;
  /** Only for transactions. */
  readonly level: Level | null;
  readonly initial: Json | undefined;
  readonly assume: readonly Assumption[];
  /** Each key is a separate instance of the workload. */
  readonly operations: readonly (WorkloadOperation & { readonly key: string })[];
  readonly notices: readonly string[];
  readonly origin: HistoryOrigin;
}

export function hasTransactions(file: Checkable): boolean {
  return 'workload' in file && file.level !== null;
}

interface Doubts {
  readonly gaps: readonly Gap[];
  readonly guesses: readonly Guess[];
  /** True if a later line may have happened earlier. */
  readonly isDisordered?: boolean;
  /** Returns the history of the entries before a line, or null if that cannot be checked. */
  readBefore?(line: number): Checkable | null;
}

/** A part of the file that was skipped or may be misread. By default `harmless-gaps` settles it. */
export interface Gap extends Pick<Warning, 'sentence' | 'undermines' | 'settledBy'> {
  /**
   * The gap can only change operations from this line on. `Infinity` if it changes none of those
   * that were read, as when the end is missing. Absent if it may change any.
   */
  readonly line?: number;
  /** True if it leaves only the order of real time in doubt. */
  readonly isAboutTime?: boolean;
}

/** A choice that the file leaves open. If the verdict depends on it, the verdict is unknown. */
export interface Guess extends Pick<Warning, 'undermines' | 'settledBy'> {
  /** Completes "The verdict changes if …". */
  readonly condition: string;
  /** Where the file leaves the choice open, and the flag or edit that settles it. */
  readonly detail: string;
  /** Returns the history under the other choice, or null if it then cannot be checked. */
  reread(): Checkable | null;
}

export const TOOLS = { jepsen: 'Jepsen', maelstrom: 'Maelstrom' } as const;

export type Tool = keyof typeof TOOLS;

/** The verdicts that a run's own checker wrote. */
export interface PublishedVerdicts {
  readonly tool: Tool;
  /** The workload's first, and then each other section that is invalid. */
  readonly verdicts: readonly RecordedVerdict[];
  /** The size of the run's history, and the warnings about it. */
  readonly operations: number;
  readonly warnings: readonly string[];
}
