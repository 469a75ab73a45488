/** Library API for checking histories against a model. */
import type { Json } from '../sim-core/base/json.ts';
import type { Result } from '../sim-core/base/result.ts';
import { parseAssumptions } from '../sim-core/checkers/claims/assumptions.ts';
import { findConsistency } from '../sim-core/checkers/consistency.ts';
import { FORMAT, VERSION } from '../sim-core/formats/exchange/history-file.ts';
import { toInitialOptions } from '../sim-core/formats/imports/given.ts';
import {
  isForeign,
  judgeInput,
  readForJudging,
  readOwnHistory,
  type JudgeInput,
} from '../sim-core/formats/open/judge-files.ts';
import type { ImportOptions } from '../sim-core/formats/imports/source.ts';
import type { FileContent, NamedFile } from './files.ts';
import { validateCount, unwrap } from './input-error.ts';
import { findSketch, MAX_STEPS, toInputFiles } from './input-files.ts';

/** `docs/reference/history-format.md` describes every field, and lists the models. */
export interface History {
  /** `format` and `version` may be omitted. */
  readonly format?: 'lightcone-history';
  readonly version?: 1;
  /** The model of the objects, such as `register`, `queue` or `mutex`. */
  readonly model?: string;
  /** Initial state of each object, by key. */
  readonly initial?: { readonly [key: string]: Json };
  /** Events in real-time order. */
  readonly events: readonly HistoryEvent[];
}

export interface HistoryEvent {
  /** The calling client. A process has at most one pending operation. */
  readonly process: string | number;
  /** An operation is invoked, succeeds, fails, or has an unknown outcome. */
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  /** An operation of the model, such as `write`. Required only for `invoke`. */
  readonly operation?: string | null;
  /** The object's key. The default is "". */
  readonly key?: string | number | null;
  readonly args?: { readonly [name: string]: Json } | null;
  /** The returned value. */
  readonly value?: Json;
  readonly error?: string | number | null;
  /** A number in any unit, or an ISO 8601 date and time. Beyond 2^53, use text or a bigint. */
  readonly time?: number | bigint | string | null;
}

/** The property that each consistency model checks. */
interface Properties {
  readonly linearizable: 'linearizable';
  readonly sequential: 'sequentially consistent';
  readonly causal: 'causally consistent';
  readonly 'weak-causal': 'weakly causally consistent';
  readonly 'read-uncommitted': 'read-uncommitted';
  readonly 'read-committed': 'read-committed';
  readonly 'snapshot-isolation': 'snapshot-isolation';
  readonly serializable: 'serializable';
  readonly 'strict-serializable': 'strict-serializable';
  /** A workload such as `bank` has its own property. */
  readonly workload: 'valid';
}

export type Consistency = Exclude<keyof Properties, 'workload'>;

export interface JudgeOptions<Checked extends Consistency = 'linearizable'> {
  /** The default is `linearizable`, and `strict-serializable` for transactions. */
  readonly consistency?: Checked | undefined;
  /** Overrides the model that the history names. */
  readonly model?: string | undefined;
  /** Overrides the initial states: an object with the states by key, or one state for all keys. */
  readonly initial?: Json | undefined;
  /** For Jepsen's formats: false if a read of nil says nothing. By default it means empty. */
  readonly nilMeansEmpty?: boolean | undefined;
  /** Facts that the history leaves open, such as `time-order`. An unknown verdict names them. */
  readonly assume?: readonly string[] | undefined;
  /**
   * Maximum number of search steps, divided among the keys. The default is 20 million, or more for
   * a long history, and the limit is one billion. The search uses at most half a gigabyte.
   */
  readonly budget?: number | undefined;
}

export interface AnyJudgeOptions extends Omit<JudgeOptions, 'consistency'> {
  /** One or more models, separated by commas. */
  readonly consistency?: string | undefined;
}

export interface Judgement<Checked extends keyof Properties = keyof Properties> {
  /** `unknown` if the verdict lacks evidence, or the search gave up. `sentence` says why. */
  readonly verdict: Properties[Checked] | `not ${Properties[Checked]}` | 'unknown';
  /** Number of operations checked. */
  readonly operations: number;
  /** Describes a valid order, or the operation that no order explains. */
  readonly sentence: string;
  /** Zero-based indexes of the events that support the verdict. Empty for other tools' formats. */
  readonly witness: readonly number[];
  /** False if no operation has a result that the model could reject: nothing was checked. */
  readonly exercised: boolean;
  /** Defects of the history that cannot change the verdict. */
  readonly warnings: readonly string[];
  /** For a valid history of at most 30 operations on objects: the orders that explain it. */
  readonly orders?: readonly ValidOrder[];
  /** For a causally consistent history of at most 500 operations: each textbook definition. */
  readonly definitions?: {
    readonly [Name in 'weak' | 'memory' | 'convergence']: 'yes' | 'no' | 'unknown';
  };
  /** Says that another definition of causal consistency rejects the history, or may reject it. */
  readonly remark?: string;
  /** For a sketch with a `?`: the values that it can have. */
  readonly values?: readonly string[];
  /** Parts of the history that were ignored, each listed once. Omitted if there are none. */
  readonly notices?: readonly string[];
  /** For another tool's format: what was recognised and assumed. */
  readonly summary?: string;
  /** For another tool's format: each key that is not linearizable, or each kind of violation. */
  readonly failures?: readonly Failure[];
  /** For a workload, such as `transactions` or `bank`: its name, its property and its counts. */
  readonly workload?: string;
  readonly property?: string;
  readonly figures?: { readonly [name: string]: Json };
  /** For a run with a `results.edn`: Lightcone's verdict, if it has one, and the run's own. */
  readonly verdicts?: readonly {
    readonly checker: Checker;
    readonly verdict: string;
    readonly sentence: string;
  }[];
}

type Checker = 'lightcone' | 'jepsen' | 'maelstrom';

interface ValidOrder {
  /** The results that it explains: all, the reads of `process`, or only its last step. */
  readonly explains: 'all' | 'process' | 'read';
  readonly process?: string;
  readonly steps: readonly {
    readonly process: string;
    /** The invocation: its index in Lightcone's format, and its line in any other. */
    readonly event?: number;
    readonly line?: number;
    /** Such as "A's write of 2". */
    readonly text: string;
  }[];
}

interface Failure {
  readonly key: string;
  /** The line of the completion that is wrong. */
  readonly line: number;
  readonly sentence: string;
  /** For a workload: the kind of violation, such as `G-single`, and the operations that show it. */
  readonly type?: string;
  readonly title?: string;
  readonly witness?: readonly {
    readonly line: number;
    readonly process: string;
    readonly name?: string;
    readonly text?: string;
  }[];
  /** For transactions: the levels that forbid the anomaly, and one sentence per edge. */
  readonly rulesOut?: readonly string[];
  readonly cycle?: readonly string[];
}

/** The verdict on a run whose workload is not linearizability, or that only its checker rejects. */
export interface MaelstromJudgement extends Judgement {
  readonly verdict: 'valid' | 'not valid' | 'unknown';
  /** The checker whose `sentence` this is. */
  readonly checker: Checker;
  readonly summary: string;
  readonly notices: readonly string[];
}

/** The verdict may name any of Elle's models, such as `read-atomic`. */
export type AnyJudgement = Omit<Judgement, 'verdict'> & {
  readonly verdict: string;
  readonly checker?: Checker;
};

export type HistoryInput = History | FileContent | readonly NamedFile[];

export function judgeHistory(history: HistoryInput, given: AnyJudgeOptions): AnyJudgement {
  const options = toOverrides(given);
  const judged = judgeInput(unwrap(readHistory(history, options)), options);
  const { outcome: _, mayNeed: _mayNeed, notices, ...judgement } = judged;
  return notices.length > 0 || judged.checker ? { ...judgement, notices } : judgement;
}

/**
 * Parses a history. An object is serialised first, so that it gets the same errors as text, without
 * the line numbers.
 */
function readHistory(history: HistoryInput, options: ImportOptions): Result<JudgeInput> {
  if (typeof history === 'string' || history instanceof Uint8Array || Array.isArray(history)) {
    const files = toInputFiles(history);
    const sketch = findSketch(files, options);
    if (sketch) return sketch.prepareJudging(options);
    const isOwn = typeof history === 'string' && !files.some(isForeign);
    return isOwn ? readOwnHistory(history, options) : readForJudging(files, options);
  }
  const text = JSON.stringify({ format: FORMAT, version: VERSION, ...history }, quoteBigInt);
  return readOwnHistory(text, options, { hasLines: false });
}

/** `process.hrtime.bigint()` gives times that `JSON.stringify` rejects. */
function quoteBigInt(field: string, value: unknown): unknown {
  return field === 'time' && typeof value === 'bigint' ? String(value) : value;
}

function toOverrides(given: AnyJudgeOptions): ImportOptions {
  const { model, initial, budget, nilMeansEmpty, assume } = given;
  const consistency = unwrap(findConsistency(given.consistency));
  return {
    ...(model !== undefined && { model }),
    ...(consistency !== undefined && { consistency }),
    ...(budget !== undefined && { budget: validateCount('budget', budget, MAX_STEPS) }),
    ...toInitialOptions(initial),
    ...(nilMeansEmpty !== undefined && { nilMeansEmpty }),
    ...(assume !== undefined && { assume: unwrap(parseAssumptions([assume].flat())) }),
  };
}
