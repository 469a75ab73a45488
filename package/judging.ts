/** Library API for checking histories against a model. */
import type { Json } from '../sim-core/base/json.ts';
import { err, type Result } from '../sim-core/base/result.ts';
import { findConsistency, nameVerdict } from '../sim-core/checkers/consistency.ts';
import { DEFAULT_BUDGET } from '../sim-core/checkers/search/problem.ts';
import { FORMAT, VERSION, type HistoryFile } from '../sim-core/formats/exchange/history-file.ts';
import { reviewHistory } from '../sim-core/formats/exchange/history-warnings.ts';
import { toInitialOptions } from '../sim-core/formats/imports/given.ts';
import {
  isForeign,
  judgeFile,
  parseOwnHistory,
  readForJudging,
} from '../sim-core/formats/imports/judge-files.ts';
import type { MaelstromResult } from '../sim-core/formats/imports/judge-files.ts';
import type { ImportOptions } from '../sim-core/formats/imports/source.ts';
import type { FileContent, NamedFile } from './files.ts';
import { validateCount, unwrap } from './input-error.ts';
import { MAX_STEPS, toInputFiles } from './input-files.ts';

/** `docs/history-format.md` describes every field, and lists the models. */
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
}

export type Consistency = keyof Properties;

export interface JudgeOptions<Checked extends Consistency = 'linearizable'> {
  /** The consistency model. The default is `linearizable`. */
  readonly consistency?: Checked | undefined;
  /** Overrides the model that the history names. */
  readonly model?: string | undefined;
  /** Overrides the initial states: an object with the states by key, or one state for all keys. */
  readonly initial?: Json | undefined;
  /** For Jepsen's formats: true if a read of nil means empty. By default it says nothing. */
  readonly nilMeansEmpty?: boolean | undefined;
  /**
   * Maximum number of search steps, divided among the keys. The default is 20 million and the limit
   * is one billion. The search never uses more than half a gigabyte of memory.
   */
  readonly budget?: number | undefined;
}

export interface Judgement<Checked extends Consistency = 'linearizable'> {
  /** `unknown` if the search used up its budget without a result. */
  readonly verdict: Properties[Checked] | `not ${Properties[Checked]}` | 'unknown';
  /** Number of operations checked. */
  readonly operations: number;
  /** Describes a valid order, or the operation that no order explains. */
  readonly sentence: string;
  /** Zero-based indexes of the events that support the verdict. Empty for other tools' formats. */
  readonly witness: readonly number[];
  /** False if no operation has a result that the model could reject: nothing was checked. */
  readonly exercised: boolean;
  /** Reasons to doubt the verdict, such as a misspelt error name. */
  readonly warnings: readonly string[];
  /** Parts of the history that were ignored, each listed once. Omitted if there are none. */
  readonly notices?: readonly string[];
  /** For another tool's format: what was recognised and assumed. */
  readonly summary?: string;
  /** For another tool's format: each key that is not linearizable, with the culprit's line. */
  readonly failures?: readonly {
    readonly key: string;
    readonly line: number;
    readonly sentence: string;
  }[];
}

/** Maelstrom's own verdict, for a run that has no model of ours. */
export interface MaelstromJudgement {
  readonly verdict: 'valid' | 'not valid' | 'unknown';
  readonly checker: 'maelstrom';
  readonly operations: number;
  readonly sentence: string;
  readonly summary: string;
  readonly warnings: readonly string[];
  readonly notices: readonly string[];
}

export type HistoryInput = History | FileContent | readonly NamedFile[];

export function judgeHistory<Checked extends Consistency = 'linearizable'>(
  history: HistoryInput,
  options: JudgeOptions<Checked>,
): Judgement<Checked> | MaelstromJudgement {
  const checker = unwrap(findConsistency(options.consistency));
  const budget = validateCount('budget', options.budget ?? DEFAULT_BUDGET, MAX_STEPS);
  const file = unwrap(readHistory(history, toOverrides(options)));
  if ('checker' in file) return file;
  const { model, operations, notices } = file;
  const unsupported = checker.validate?.(model, operations);
  if (unsupported) unwrap(err(unsupported));
  const { outcome, sentence, witness, imported } = judgeFile(file, checker, budget);
  const judgement = {
    // The cast is safe: the option selected the checker that names the verdict.
    verdict: nameVerdict(checker, outcome) as Judgement<Checked>['verdict'],
    operations: operations.length,
    sentence,
    witness: imported ? [] : witness,
    ...reviewHistory(file, outcome),
    ...imported,
  };
  return notices.length > 0 ? { ...judgement, notices } : judgement;
}

/**
 * Parses a history. An object is serialised first, so that it gets the same errors as text, without
 * the line numbers.
 */
function readHistory(
  history: HistoryInput,
  options: ImportOptions,
): Result<HistoryFile | MaelstromResult> {
  if (typeof history === 'string' || history instanceof Uint8Array || Array.isArray(history)) {
    const files = toInputFiles(history);
    const isOwn = typeof history === 'string' && !files.some(isForeign);
    return isOwn ? parseOwnHistory(history, options) : readForJudging(files, options);
  }
  const text = JSON.stringify({ format: FORMAT, version: VERSION, ...history }, quoteBigInt);
  const read = parseOwnHistory(text, options);
  return read.ok ? read : err(read.error.replace(`, on line ${read.line}:`, ':'));
}

/** `process.hrtime.bigint()` gives times that `JSON.stringify` rejects. */
function quoteBigInt(field: string, value: unknown): unknown {
  return field === 'time' && typeof value === 'bigint' ? String(value) : value;
}

function toOverrides({
  model,
  initial,
  nilMeansEmpty = false,
}: JudgeOptions<Consistency>): ImportOptions {
  return { ...(model === undefined ? {} : { model }), ...toInitialOptions(initial), nilMeansEmpty };
}
