/** The history of a run, as a claim sees it. */

export interface History {
  /** All operations so far. An operation comes after those that precede it. */
  readonly operations: readonly HistoryOperation[];
  /** All events of `me.mark` so far. A mark comes after those that happen before it. */
  readonly marks: readonly Mark[];
}

export interface HistoryOperation {
  readonly node: string;
  readonly name: string;
  readonly args: Readonly<Record<string, unknown>>;
  readonly outcome: 'pending' | 'ok' | 'fail' | 'unknown';
  /** The result of an `ok`, or null. */
  readonly value: unknown;
  /** The error of a `fail`, or ''. */
  readonly error: string;
  /** True time in milliseconds. The model checker cannot check a claim that reads it. */
  readonly startedAt: number;
  /** Like `startedAt`. Null unless the outcome is `ok` or `fail`. */
  readonly endedAt: number | null;
}

export interface Mark<Data = unknown> {
  readonly node: string;
  readonly label: string;
  readonly data: Data;
  /** True time in milliseconds. The model checker cannot check a claim that reads it. */
  readonly time: number;
}
