/** The workload of a test: what clients ask, how they read the replies, and what must hold. */
import type { Fields } from '../../sim-core/base/text/fields.ts';
import type { Json } from '../../sim-core/base/json.ts';
import type { Result } from '../../sim-core/base/result.ts';
import type { Micros } from '../../sim-core/base/time.ts';
import type {
  Finding,
  Warning,
  WorkloadOperation,
} from '../../sim-core/checkers/workloads/workload.ts';
import type { RecordedVerdict } from '../../sim-core/formats/exchange/recording/recording.ts';
import type { Draw } from './draw.ts';

/** The `body` of a message. A request's `msg_id` is added when it is sent. */
export type Body = Fields;

export const TOPOLOGIES = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const;

/** The flags that workloads read, with Maelstrom's meanings. */
export interface WorkloadSettings {
  /** In milliseconds. */
  readonly latency: number;
  readonly topology: (typeof TOPOLOGIES)[number];
  readonly consistencyModels: readonly string[];
  /** Null for the workload's default. */
  readonly keyCount: number | null;
  readonly maxTxnLength: number;
  readonly maxWritesPerKey: number;
}

/** Returns an error for settings that the workload cannot take, such as an unknown model. */
export type WorkloadFactory = (settings: WorkloadSettings) => Result<TestWorkload>;

export interface TestWorkload {
  /** The name of the checked property, such as `linearizable`. */
  readonly claim: string;
  /** How long a client waits for a reply. */
  readonly timeout: Micros;
  /** True if the user chose that time, which makes it a deadline. */
  readonly isTimeoutGiven?: boolean;
  /** True if `check` itself gives a meaning to error codes beyond Maelstrom's. */
  readonly hasOwnErrors?: boolean;
  /** True if every request must succeed, as long as no node is killed or paused. */
  readonly needsEveryReply?: boolean;
  /**
   * Returns the generator of one seed's requests. A request is plain data. Shrinking removes any
   * of them and gives them to other clients, so the rest must remain a valid test.
   */
  createGenerator(draw: Draw): () => Fields;
  /** Returns simpler forms of a request, for shrinking, such as a transaction without one step. */
  simplify?(request: Fields): readonly Fields[];
  /** A request that each process gets after `init`, such as `topology`. */
  createSetUp?(nodes: readonly string[]): Body;
  /** The request that one client per node makes after the recovery, given all earlier requests. */
  createFinal?(requests: readonly Fields[]): Fields;
  /** True if that request changes nothing, so that a run can repeat it. */
  readonly isFinalReadOnly?: boolean;
  /** True for an operation whose effect the final requests must show, if it succeeded. */
  isUpdate?(operation: Operation): boolean;
  /** Returns one client of one run, which may remember what it has seen. */
  createClient(): (request: Fields) => Script;
  /** @param history in order of invocation. Every operation has ended. */
  check(history: readonly Operation[]): WorkloadCheck;
}

/** The calls that a client makes for one request, one after the other. */
export type Script = Generator<Call, void, Operation>;

/** One operation: a message to the client's node, and its reply. */
export interface Call {
  /** Null for an operation within the client, which succeeds at once with the value `input`. */
  readonly body: Body | null;
  /** As in `WorkloadOperation`. A final read has the detail `final?`. */
  readonly name: string;
  readonly input: Json;
  readonly details?: Fields;
  /** The object that the operation accesses, if the workload checks each one separately. */
  readonly key?: string;
  /** True if the operation changes nothing, so that an indefinite error or a timeout is `fail`. */
  readonly isReadOnly?: boolean;
  /** The fields of the reply besides `type`, `msg_id` and `in_reply_to`. Others cause a warning. */
  readonly replyFields?: readonly string[];
  /**
   * Returns the operation's value from a reply of the right type, or says what is wrong with it:
   * `"messages" should be a list`. An integer beyond 2^53 arrives as a string of its digits.
   */
  read(reply: Body): Result<Reading>;
  /** Error codes that are a correct node's answer in normal use, such as 22 for a `cas`. */
  readonly ordinaryErrors?: readonly number[];
  /** An error code that is a result, such as 20 for a read. The operation succeeds with null. */
  readonly absentCode?: number;
  /** How long the client waits before it makes this call. A script waits at most 10 s in all. */
  readonly delay?: Micros;
}

/** A function rebuilds a large value on demand, so that a history need not hold all its values. */
export type Reading = Json | (() => Json);

/** `lane` is the client, such as `c1`. `begun` and `ended` number the history's events from 0. */
export interface Operation extends WorkloadOperation {
  readonly key: string;
  /** The node that the client called. */
  readonly server: string;
  readonly request: Body | null;
  /** The error's code, or null. A timeout has the code 0. */
  readonly code: number | null;
}

export interface WorkloadCheck {
  /** At least one, and the worst first. They refer to operations by `begun` and `ended`. */
  readonly verdicts: readonly RecordedVerdict[];
  /** The finding behind each violated verdict, if the checker has findings. */
  readonly findings: readonly Finding[];
  /** The first verdict's sentence, without counts about the whole run. */
  readonly sentence: string;
  readonly warnings: readonly Warning[];
  /** The checker's counts. A broadcast has `stableLatenciesMs`. */
  readonly figures: Fields;
  /** True if the check fails, but might pass if the final requests came later. */
  readonly mayRecover?: boolean;
  /** True if it fails only because a final request got no answer. */
  readonly isUnanswered?: boolean;
  /** True if the history has the same violation without its final requests. */
  readonly isViolatedEarlier?: boolean;
}
