/**
 * The boundary between a user's code and the engine. Only JSON crosses it, so the code can run in
 * the engine's own realm or in a sandbox, with the same results:
 *
 *     user's code + runtime/   <-- Program -->   scenario/ + kernel + checkers
 *
 * Every method is pure, and none throws because of a mistake in the user's code.
 */
import type { Observations, TestReport } from '../../conventions/courses.ts';
import { getFields, type Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { getDetails, toProblem, type Problem, type Result } from '../../base/result.ts';
import { toLineNumber } from '../../base/source-line.ts';
import type { Micros } from '../../base/time.ts';
import type { Effect } from '../../kernel/parts/effects.ts';
import type { Input } from '../../kernel/parts/stepper.ts';
import type { MessageView, NodeView } from '../../kernel/events/system-view.ts';
import type { Declaration } from './declaration.ts';
import type { MachineReply, MachineRequest } from './machine.ts';

export interface Program {
  readonly title: string;
  /** Calls the protocol's `describe`. */
  build(setup: Setup): Result<Build>;
  /** In a sandbox: does work whose calls do not count towards the limit on their total cost. */
  readonly withoutTotal?: <Value>(work: () => Value) => Value;
  /** In a sandbox: the fuel that its calls have used so far. */
  readonly getFuelSpent?: () => number;
}

export interface Setup {
  /** A variant's id, or null for the default variant. */
  readonly variant: string | null;
  /** Values by parameter id, or the values for model checking or for the liveness search. */
  readonly parameters: { readonly [id: string]: number } | 'explore' | 'liveness';
  /** Values that take the place of those that `parameters` selects. */
  readonly fixed?: { readonly [id: string]: number };
  readonly foreignRoles?: readonly ForeignRole[];
  /** False if no code of the run can see the order of an object's keys, which is then not kept. */
  readonly listsKeys?: boolean;
}

/** A role whose code is in another file. It has these nodes, whatever this file declares. */
export interface ForeignRole {
  readonly name: string;
  readonly nodes: readonly string[];
  /** The message types that it can receive. `*` matches all types. */
  readonly types: readonly string[];
}

/** A protocol with one variant and one setting of its parameters. */
export interface Build {
  readonly declaration: Declaration;
  step(request: StepRequest): StepReply;
  /** Calls a guard, an action or a delay of a role that is an XState machine. */
  callMachine(request: MachineRequest): MachineReply;
  /** @param claim an index into the declaration's claims, then its constraints and outcomes */
  evaluate(claim: number, source: ClaimSource, explains: boolean): Evaluation;
  /** Absent for Lightcone's own protocols, and in grading. */
  readonly readTests?: SettlingTest;
  /**
   * Present if the code has packages: returns a copy that keeps what calls change in them.
   * @param isWatched false if a record of the packages is too large for the sandbox
   */
  readonly createKeepingCopy?: (isWatched?: boolean) => KeepingCopy;
}

export type SettlingTest = (observations: Observations) => TestReport;

export type Code = Pick<Build, 'step' | 'callMachine' | 'evaluate'>;

export interface KeepingCopy extends Code {
  /** Describes the calls since the previous one of this method. Null if it cannot tell. */
  takeChanges(): KeptChanges | null;
  /** Each later call starts from the present memory of the packages. */
  stopKeeping(): void;
}

/** A call is given by its position. */
export interface KeptChanges {
  /** The calls that have changed a package. The list ends once it is over `MAX_WRITERS`. */
  readonly writers: readonly number[];
  /** The call that has left in a package an object which its node changes in place. */
  readonly holder: number | null;
}

export const MAX_WRITERS = 50;

/** The input types for a node's start and restart. No message type begins with `$`. */
export const START = '$start';
export const RESTART = '$restart';

/**
 * The input type that changes nothing. Its reply has the line in which the script waits, or the
 * served request that its `key` names.
 */
export const PROBE = '$probe';

/** A context field that is not the user's, and that a crash erases. */
export const RUNTIME_FIELD = '$runtime';
/** A context field that is not the user's, and that a crash keeps. */
export const GHOST_FIELD = '$ghost';

/** True if `sim.byzantine` has made this node a traitor. */
export function isTraitor({ fields }: NodeView): boolean {
  return getFields(fields[GHOST_FIELD] ?? null)['isTraitor'] === true;
}

/** The timers of a script. Those of a served request have its name as their key. */
export const SLEEP_TIMER = 'sleep';
export const WAIT_TIMER = 'wait timeout';

export interface StepRequest {
  readonly node: string;
  readonly context: Fields;
  /** A message has a `from`, and a timer has none. */
  readonly input: Input;
  /** True to get source lines, which is slow. */
  readonly tracesLines: boolean;
}

/** Any reply may have this field (`call-id-reads.ts`). */
export interface CallIdReads {
  /** The nodes whose call ids the code has read. */
  readonly readsCallsOf?: readonly string[];
}

export interface StepReply extends CallIdReads {
  /** The context fields that change, or null if none does. */
  readonly changes: Fields | null;
  readonly effects: readonly Effect[];
  /** The line of the handler or wait that took the input, and then one line per effect, or 0. */
  readonly lines?: readonly number[];
  /** For a role with `mentions`: the types of the waits that begin in this step. */
  readonly listed?: readonly string[];
  /** For a probe with `explains`. */
  readonly wait?: WaitReport;
}

/** Why a script waits (`runtime/wait-watcher.ts`). */
export interface WaitReport {
  /** True if the wait begins a round or an iteration that may be a server's. */
  readonly isAtLoopStart: boolean;
  /** True if a message may end each such loop, so that the script may be no server. */
  readonly mayEnd: boolean;
  /** True if it would send the node that it has asked another message, and then ask again. */
  readonly isMidway: boolean;
  /** True if this round has sent a message that is not a reply. */
  readonly hasSent: boolean;
  /** False for an imported module whose text does not show the wait. */
  readonly seesLoops: boolean;
}

/** A step that fails has no other effect, and its process exits. */
export function failStep(problem: string | Problem): StepReply {
  const { error, code, line = 0, file } = toProblem(problem);
  const limit = code === 'script-limit' && { code };
  const number = toLineNumber({ line, file });
  return {
    changes: null,
    effects: [
      {
        type: 'fact',
        params: [{ fact: 'failed', error, ...limit, ...getDetails({ line, file }) }],
      },
      { type: 'exit', params: 1 },
    ],
    lines: [number, number, number],
  };
}

/** What a claim can read. The caller learns from these calls what the result depends on. */
export interface ClaimSource {
  getNode(name: string): NodeView;
  listMessages(): readonly MessageView[];
  getHistory(): HistoryData;
  /** Null during model checking. */
  getTime(): Micros | null;
  /** For an `everyStep` claim: one node before and after a step. */
  getChange(): readonly [NodeView, NodeView];
}

export const MAX_SENTENCE_LENGTH = 500;

export type Evaluation =
  | (CallIdReads & {
      readonly type: 'value';
      readonly value: boolean;
      /** If requested: the fields that the claim read, including `$up` and `$traitor`. */
      readonly reads?: readonly (readonly [node: string, field: string])[];
      /** If requested: the claim's own sentence for its violation. */
      readonly sentence?: string;
      /** The marks for which a `forAllPairs` claim is false, or an outcome's own mark. */
      readonly pair?: readonly (readonly [node: string, index: number])[];
    })
  | (CallIdReads & { readonly type: 'needs time' })
  | ({ readonly type: 'error' } & Problem);

/** Operations and marks by node, so that equal partial orders are equal data. */
export type HistoryData = {
  /** By node: how many of its marks a `forAllPairs` claim need not compare with each other. */
  readonly checkedMarks?: { readonly [node: string]: number };
  readonly operations: { readonly [node: string]: readonly OperationData[] };
  readonly marks: { readonly [node: string]: readonly MarkData[] };
};

/** A count for each node. */
export type VectorClock = { readonly [node: string]: number };

/** The times are omitted during model checking. */
export type OperationData = {
  readonly name: string;
  readonly args: Fields;
  readonly outcome: 'pending' | 'ok' | 'fail' | 'unknown';
  readonly value: Json;
  /** See `fidelity.ts`. */
  readonly exactArgs?: Json;
  readonly exactValue?: Json;
  readonly error: string;
  /** For each node, the number of its last operation that had returned when this one started. */
  readonly past: VectorClock;
  /** The number of operations that started earlier, or 0 if the order is not kept. */
  readonly order: number;
  readonly startedAt?: Micros;
  readonly endedAt?: Micros;
};

/** The `order` of a mark of `me.record`. Its `past` is empty. */
export const UNORDERED = -1;

export type MarkData = {
  readonly label: string;
  readonly data: Json;
  readonly exactData?: Json;
  /** For each node, the number of its last mark that is this one or happens before it. */
  readonly past: VectorClock;
  /** The number of earlier marks, or 0 if the order is not kept. */
  readonly order: number;
  readonly time?: Micros;
};
