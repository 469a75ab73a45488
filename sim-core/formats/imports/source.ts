/**
 * The interface between the readers of other tools' files and their callers. A reader parses its
 * files once into a `Source`, which can then be converted with different options.
 */
import type { Json } from '../../base/json.ts';
import type { Result } from '../../base/result.ts';
import type { Assumption } from '../../checkers/claims/assumptions.ts';
import type { InitialStates } from '../exchange/history-file.ts';
import type { Draft } from './draft.ts';
import type { Checkable, PublishedVerdicts } from './checkable.ts';

/** A file that is read only if it is needed, because a dropped folder may hold gigabytes. */
export interface InputFile {
  /** The path, with `/` between folders. */
  readonly name: string;
  readonly size: number;
  /** Returns the first `length` bytes. */
  read(length: number): Uint8Array;
}

/** A decompressed and decoded file, without a byte order mark. */
export interface TextFile {
  readonly name: string;
  readonly text: string;
  /** True if the compressed file ended early, so that the text may stop anywhere. */
  readonly isCut?: boolean;
}

/** A decompressed binary file. */
export interface BinaryFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Reports long work, such as "Checking key 3". `fraction` runs from 0 to 1 within a stage. */
export type ReportProgress = (stage: string, fraction?: number) => void;

export type SourceFormat =
  | 'jepsen'
  | 'lightcone-history'
  | 'maelstrom'
  | 'otlp'
  | 'jaeger'
  | 'zipkin'
  | 'console'
  | 'shiviz'
  | 'sketch';

export interface Source {
  readonly format: SourceFormat;
  convert(options: ImportOptions, report: ReportProgress): Result<Conversion>;
  /**
   * Returns the operations for a checker, or an error if no model applies. Only histories have it.
   */
  toHistory?(options: ImportOptions): Result<Checkable>;
  /** Present for a run's folder that has the results of its own checker. */
  readonly published?: PublishedVerdicts;
}

/** The user's choices. A reader ignores those that do not apply to its format. */
export interface ImportOptions {
  /** The name of the input to open, if the files hold several. */
  readonly input?: string;
  /** The name of a model or a workload, or `NO_MODEL`. By default, the operations' names decide. */
  readonly model?: string;
  /** A consistency model of objects, or models of transactions that commas separate. */
  readonly consistency?: string;
  /** For a run's folder. Its reader sets this. */
  readonly run?: RunSettings;
  /** The initial value of every key that `initialByKey` does not name. */
  readonly initial?: Json;
  readonly initialByKey?: InitialStates;
  /** False if a successful read of nil says nothing, as in Knossos. By default it means empty. */
  readonly nilMeansEmpty?: boolean;
  /** What the user states about the history. */
  readonly assume?: readonly Assumption[];
  /** The checker's budget, in steps. */
  readonly budget?: number;
  /** The id of a trace or an execution, or `ALL_PARTS`. */
  readonly part?: string;
  /** False to keep the logged times of spans. */
  readonly correctSkew?: boolean;
  /** A regular expression for a ShiViz log. It replaces the one in the log's header. */
  readonly expression?: string;
  /** The stretch of time to show, in microseconds after the first event. */
  readonly from?: number;
  readonly until?: number;
}

/** What a run's folder says about its own test. */
export interface RunSettings {
  /** The consistency models in its log. */
  readonly models: readonly string[];
  /** True for Maelstrom, whose keys have no value before their first write. */
  readonly startsEmpty: boolean;
  /** If known: process p calls node `p % concurrency % nodes`. */
  readonly clients: { readonly concurrency: number; readonly nodes: number } | null;
}

/** The `model` that draws a history without checking it. */
export const NO_MODEL = 'none';

/** The `part` that shows all traces together. */
export const ALL_PARTS = 'all';

export interface Conversion {
  readonly draft: Draft;
  readonly choices: Choices;
  readonly original?: OriginalHistory;
}

/** The text of a Jepsen history. The EDN export needs it, because JSON loses the values' form. */
export interface OriginalHistory extends TextFile {
  readonly syntax: 'edn' | 'json' | 'csv' | 'lines';
}

/** The options that apply to a file, with their current values. */
export interface Choices {
  /** Present if the files hold several inputs, such as the runs of a `store` folder. */
  readonly inputs?: { readonly chosen: string; readonly names: readonly string[] };
  readonly model?: ModelChoice;
  /** Present for a history. */
  readonly doubts?: DoubtChoice;
  readonly parts?: PartChoice;
  /** Present if some spans need a correction, whether or not it is switched on. */
  readonly skew?: { readonly spans: number; readonly isCorrected: boolean };
  /** Present for a large or long file. Microseconds after the first event. */
  readonly stretch?: { readonly from: number; readonly until: number; readonly total: number };
}

export interface DoubtChoice {
  /** Why the verdict lacks evidence, or ''. */
  readonly reason: string;
  readonly assumed: readonly Assumption[];
  /** The assumptions that would settle the verdict. */
  readonly offered: readonly Assumption[];
  /** The parts of the file that were not read, unless they are assumed to be harmless. */
  readonly gaps: readonly string[];
}

export interface ModelChoice {
  /** A model's name, or `NO_MODEL`. */
  readonly chosen: string;
  /** The models that have all operations of the history. */
  readonly offered: readonly string[];
  /** Absent without a model, or if the file gives the keys different values. */
  readonly initial?: Json;
  /** True for a workload that has no `initial` until the user states one. */
  readonly takesInitial?: boolean;
  /** True if `initial` is a guess from the values that were read. */
  readonly isInitialGuessed?: boolean;
  /** The initial value of each key. Absent without a model. */
  readonly initialByKey?: InitialStates;
  /** Absent if the history has no successful read of nil that the option would affect. */
  readonly nilMeansEmpty?: boolean;
  /** The consistency model or the isolation level. Absent for other workloads. */
  readonly consistency?: { readonly chosen: string; readonly offered: readonly string[] };
}

/** The traces or executions of a file that has several. */
export interface PartChoice {
  readonly noun: 'trace' | 'execution';
  /** The id of a row, or `ALL_PARTS`. */
  readonly chosen: string;
  readonly rows: readonly PartRow[];
}

export interface PartRow {
  readonly id: string;
  /** The service and name of a trace's root, or an execution's name. */
  readonly title: string;
  /** The number of spans or log entries. */
  readonly size: number;
  /** Only a trace has a duration, in microseconds, and failed spans. */
  readonly duration?: number;
  readonly errors?: number;
}
