/**
 * Workloads: kinds of test, as in Jepsen and Maelstrom, whose property is not the linearizability
 * of one object. A workload recognises its own operations and checks them.
 */
import type { Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import type { OperationOutcome } from '../../trace/event.ts';
import type { Assumption } from '../claims/assumptions.ts';
import type { Judgement } from '../claims/claim.ts';
import type { CycleEdge } from '../claims/evidence.ts';

/** An operation as Jepsen records it: a function and one value. */
export interface WorkloadOperation {
  /** The client's name in sentences, such as "p2". It stays the same after an unknown outcome. */
  readonly lane: string;
  /** Jepsen's process. A client becomes a new process after an unknown outcome. */
  readonly process: string;
  /** The node that the client called, if that is known. */
  readonly server?: string;
  /** Jepsen's `:f`. */
  readonly name: string;
  /** The invocation's value. */
  readonly input: Json;
  /** `fail` had no effect. `info` may take effect at any time after its invocation, or never. */
  readonly outcome: OperationOutcome;
  /** The value of a successful completion, or else null. */
  readonly value: Json;
  /** The other fields of the invocation, such as `final?`. */
  readonly details: Fields;
  /** Event indices, in the order of real time. `ended` is -1 without a completion. */
  readonly begun: number;
  readonly ended: number;
  /** True if the file has no invocation, so that the operation may have begun earlier. */
  readonly isBeginGuessed?: boolean;
  /** The times of those events in microseconds, or null if they are unknown. */
  readonly begunAt: number | null;
  readonly endedAt: number | null;
}

export interface Workload {
  /** The value of `--model`, such as `bank`. */
  readonly name: string;
  /** Completes "checked as …", such as "an eventually consistent set". */
  readonly noun: string;
  /** The checked property, as a sentence. */
  readonly property: string;
  /** The document that defines the property. */
  readonly source: string;
  /** True if the check reads the option `initial`. */
  readonly takesInitial?: boolean;
  /** True if the operation belongs to the workload, and its values have the right form. */
  fits(operation: WorkloadOperation): boolean;
  /** True if a history whose operations all fit is checked without being asked. */
  isRecognised(operations: readonly WorkloadOperation[]): boolean;
  /** @param operations in order of invocation. They all fit. */
  check(operations: readonly WorkloadOperation[], options: WorkloadOptions): WorkloadResult;
}

export interface WorkloadOptions {
  /** The state before the first operation, if the user states it. */
  readonly initial?: Json | undefined;
  /** What the user states about the test. */
  readonly assume?: readonly Assumption[] | undefined;
}

export interface WorkloadResult {
  /** It is `violated` exactly if there is a finding. */
  readonly outcome: Judgement['outcome'];
  /** What was checked, with counts, and what came out. */
  readonly sentence: string;
  /** If `sentence` ends with the first finding's: the counts before that, or ''. */
  readonly extent?: string;
  /** One example of each kind of violation. The page opens at the first. */
  readonly findings: readonly Finding[];
  /** The number of results that the check could have rejected. */
  readonly premises: number;
  /** If nothing is violated: a few operations that show it, such as the final reads. */
  readonly witness: readonly WorkloadOperation[];
  /** For transactions: the models that the outcome is about, if they exceed the level. */
  readonly model?: string;
  /** Whatever was skipped or guessed. If one undermines the outcome, the verdict is unknown. */
  readonly warnings: readonly Warning[];
  /** Counts and latencies for programs, such as `{ lost: 2 }`. */
  readonly figures: Fields;
}

export interface Warning {
  /** A test of many runs reports each kind once. */
  readonly kind: string;
  readonly sentence: string;
  /** The outcome that lacks evidence because of this. Absent if it cannot change the outcome. */
  readonly undermines?: 'holds' | 'violated' | 'both' | undefined;
  /** Each of these assumptions removes the doubt. */
  readonly settledBy?: readonly Assumption[];
}

export interface Finding {
  /** The kind of violation, such as `lost-value` or `G-single`. */
  readonly type: string;
  /** A few words, such as "Value 5 is lost". */
  readonly title: string;
  readonly sentence: string;
  /** The operation whose result is wrong. */
  readonly culprit: WorkloadOperation;
  /** The operations that contradict each other, including the culprit. */
  readonly witness: readonly WorkloadOperation[];
  /** For a lost value: the value, so that the lost messages that carried it can be shown. */
  readonly lost?: Json;
  /** For transactions: the isolation levels that forbid this anomaly, the weakest first. */
  readonly rulesOut?: readonly string[];
  /** For transactions: the sentence without those levels. */
  readonly reason?: string;
  /** For each operation of the witness: its name in the sentences, and its steps. */
  readonly labels?: readonly { readonly name: string; readonly text: string }[];
  readonly cycle?: readonly CycleEdge[];
}
