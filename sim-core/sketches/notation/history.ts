/** A sketched history: the calls of some processes, with the text's columns as their times. */
import type { SketchMistake } from './rows.ts';

export interface History {
  readonly kind: 'history';
  readonly processes: readonly string[];
  /** In order of invocation. Other fields refer to a call by its index in this list. */
  readonly calls: readonly Call[];
  /** False if each call spans only its own text. */
  readonly hasBars: boolean;
  readonly model: ModelName;
  /** The first value of each key. Queues, sets and locks start empty or free, and have none. */
  readonly initial: ReadonlyMap<string, string>;
  /** The calls whose result is a `?`, row by row and from left to right. */
  readonly blanks: readonly number[];
  readonly asked: readonly Consistency[];
  readonly warnings: readonly string[];
  /** The history in editors that show its calls in another order. */
  readonly otherViews: readonly OtherView[];
}

export interface OtherView {
  readonly history: History;
  /** What to tell the author if this view has another answer. */
  readonly problem: SketchMistake;
}

export type Interval = Pick<Call, 'start' | 'end'>;

export const CONSISTENCIES = ['linearizable', 'sequential', 'causal'] as const;
export type Consistency = (typeof CONSISTENCIES)[number];

/** The models of `sim-core/checkers/models/` that a sketch can use. */
export type ModelName =
  | 'register'
  | 'cas-register'
  | 'key-value'
  | 'counter'
  | 'queue'
  | 'set'
  | 'mutex';

export type Operation =
  | 'read'
  | 'write'
  | 'cas'
  | 'append'
  | 'increment'
  | 'enqueue'
  | 'dequeue'
  | 'add'
  | 'remove'
  | 'contains'
  | 'acquire'
  | 'release';

export interface Call {
  /** An index into `processes`. */
  readonly process: number;
  /** The column of its first character, from 0, as an editor shows it. */
  readonly start: number;
  /**
   * The column of its last character, or null if it never returns. A call precedes those that start
   * in this column or later.
   */
  readonly end: number | null;
  /** The same for every notation: `W(x)1`, `R(x)?`, `cas(x,1,2)=true`. */
  readonly label: string;
  readonly operation: Operation;
  /** It is '' if the history has one object without a name. */
  readonly key: string;
  readonly args: readonly Term[];
  readonly result: Term | null;
}

/** An argument or a result. A label shows its `text`. */
export type Term =
  | { readonly is: 'value'; readonly text: string; readonly value: string }
  /** `blank` is an index into `History.blanks`. */
  | { readonly is: 'blank'; readonly text: string; readonly blank: number }
  | {
      readonly is: 'formula';
      readonly text: string;
      readonly operator: Operator;
      readonly operands: readonly [Term, Term];
    };

export type Operator = '+' | '-' | '*';

/** A value for each blank. */
export type Filling = readonly string[];

export type HistoryFocus = {
  readonly consistency: Consistency;
  /** The values that this explanation puts in for the blanks. */
  readonly filling: Filling;
  /** The label of each call, with those values put in. */
  readonly labels: readonly string[];
} & HistoryEvidence;

export type HistoryEvidence =
  /** A valid order. It omits calls that never return and that it does not need. */
  | { readonly on: 'order'; readonly order: readonly number[] }
  /** A longest valid order, and a call that must come next but cannot. */
  | { readonly on: 'dead-end'; readonly order: readonly number[]; readonly stuck: number }
  /** Causal consistency without a common order: each process has an order of its own. */
  | { readonly on: 'views'; readonly views: readonly ProcessView[] }
  /** Each call of `chain` must precede the next, so the call `stuck` cannot have its result. */
  | { readonly on: 'violation'; readonly chain: readonly number[]; readonly stuck: number };

/** The order in which a process sees the writes and its own reads. */
export interface ProcessView {
  readonly process: number;
  readonly order: readonly number[];
}
