/** The input of a checker, with the doubts about how its file was read. */
import type { Json } from '../../base/json.ts';
import type { Judgement } from '../../checkers/claim.ts';
import type { Level } from '../../checkers/transactions/levels.ts';
import type { Workload, WorkloadOperation } from '../../checkers/workloads/workload.ts';
import type { HistoryFile, HistoryOrigin } from '../exchange/history-file.ts';
import type { RecordedVerdict } from '../exchange/recording/recording.ts';

/** A history of objects with a sequential model, or of a workload. */
export type Checkable = (HistoryFile | WorkloadFile) & { readonly doubts?: Doubts };

export interface WorkloadFile {
  readonly workload: Workload;
  /** Only for transactions. */
  readonly level: Level | null;
  readonly initial: Json | undefined;
  /** Each key is a separate instance of the workload. */
  readonly operations: readonly (WorkloadOperation & { readonly key: string })[];
  readonly notices: readonly string[];
  readonly origin: HistoryOrigin;
}

export function hasTransactions(file: Checkable): boolean {
  return 'workload' in file && file.level !== null;
}

interface Doubts {
  /** Parts of the file that were skipped, and could change any verdict. */
  readonly warnings: readonly string[];
  readonly guesses: readonly Guess[];
}

/** A choice that the file leaves open. It gets a warning if the verdict depends on it. */
export interface Guess {
  /** Completes "The verdict changes if …". */
  readonly condition: string;
  readonly advice: string;
  /** The only outcome that the other choice can change, if there is just one. */
  readonly changes?: Judgement['outcome'];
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
