/** The courses of a run's numbers, between `run/growth/` and `authoring/source/limits/`. */

/** What a number does in the second half of a run. */
export interface Course {
  /** Its range at the start of that half. */
  readonly low: number;
  readonly high: number;
  /** How far it moves. NaN if it keeps taking new values without a trend. */
  readonly change: number;
  /** The error of `change`. */
  readonly noise: number;
  /** How often it changes. It has not gone through a longer cycle, however far it has moved. */
  readonly steps?: number;
  /** True if luck may yet take it out of its range. */
  readonly isLoose?: boolean;
}

/** A number that a field has, or that is anywhere inside its value. */
export interface FieldCourse extends Course {
  readonly kind: 'value' | 'key' | 'size';
  readonly isInside: boolean;
}

export interface Observations {
  /** By name, for all nodes and messages. A whole message has the name `body`. */
  readonly fields: ReadonlyMap<string, readonly FieldCourse[]>;
  /** The readings of clocks, in milliseconds. */
  readonly clocks: readonly Course[];
  /** The fewest iterations that a script has made in a loop, or Infinity if none loops. */
  readonly iterations: number;
  /** The fewest random numbers that a node has drawn, or Infinity if none draws. */
  readonly draws: number;
  /** The fewest steps with a draw or a choice that any one handler or script has taken. */
  readonly tries?: number;
  /**
   * True if only the crossings matter. Every claim is then read, and not only those about the end.
   * A field that moves is taken to keep moving.
   */
  readonly seeksCrossings?: boolean;
}

/** What the tests in a protocol's code will do, while the numbers keep their courses. */
export interface TestReport {
  /** True if no test can get a new outcome. */
  readonly hasSettled: boolean;
  readonly crossings: readonly Crossing[];
  /** Returns what may change when this crossing of the report is reached. */
  findEffect(crossing: Crossing): LimitEffect;
}

export interface LimitEffect {
  /** Null if the test is in another file, or the protocol is imported. */
  readonly line: number | null;
  /** The ids of the claims that may be affected. */
  readonly claims: readonly string[];
  /** True if any claim but `no-errors` may be, because the effect cannot be followed. */
  readonly isOpen: boolean;
}

/** A number reaches a limit that it approaches. */
export interface Crossing {
  /** The test in the code. It is the same object in all runs of a protocol. */
  readonly site: object;
  /** From 0 to 1 for the run's second half. */
  readonly time: number;
  /** See `Course`. */
  readonly steps: number;
  /** False if both sides move, as two terms do. Their speeds may differ only by chance. */
  readonly isFixed: boolean;
  /** True if it is fixed, and the number approaches it at an even pace. A short run shows that. */
  readonly isSteady: boolean;
  /** If time alone leads to it: the milliseconds that are left at the end of the run. */
  readonly wait: number | null;
}

/** Where the numbers of a run are heading. */
export interface Trends extends Omit<TestReport, 'hasSettled'> {
  /** The names of the fields whose numbers all move, and of those with a number that does not. */
  readonly moving: ReadonlySet<string>;
  readonly still: ReadonlySet<string>;
}

export const ERRATIC: Course = { low: -Infinity, high: Infinity, change: NaN, noise: 0 };
