/** Histories of calls for programs: from anywhere, held against a model. */
import type { Json } from '../sim-core/base/json.ts';
import { wrong, type Result } from '../sim-core/base/result.ts';
import { judgeHistory as judgeOperations } from '../sim-core/checkers/linearizable.ts';
import { USUAL_BUDGET } from '../sim-core/checkers/search/problem.ts';
import {
  findModel,
  FORMAT,
  parseHistory,
  VERSION,
  type HistoryOptions,
  type HistoryFile,
} from '../sim-core/exchange/history-file.ts';
import { reviewHistory } from '../sim-core/exchange/history-warnings.ts';
import { countOf, valueOf } from './input-error.ts';

/** `docs/history-format.md` describes every field, and lists the models. */
export interface History {
  /** Both may be left out. */
  readonly format?: 'lightcone-history';
  readonly version?: 1;
  /** What the objects are: `register`, `queue`, `mutex` and more. */
  readonly model?: string;
  /** What objects hold before the first event, by key. */
  readonly initial?: { readonly [key: string]: Json };
  /** In the order in which they happened. */
  readonly events: readonly HistoryEvent[];
}

export interface HistoryEvent {
  /** Who calls: a client has one call open at a time. */
  readonly process: string | number;
  /** A call begins; it succeeded, was refused, or its outcome is unknown. */
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  /** One of the model's: `write`. Only an `invoke` has to say it. */
  readonly operation?: string | null;
  /** Which object; left out, it is the one called "". */
  readonly key?: string | number | null;
  readonly args?: { readonly [name: string]: Json } | null;
  /** What it returned. */
  readonly value?: Json;
  readonly error?: string | number | null;
  /** A number in any unit, or an ISO 8601 date and time. Beyond 2^53, use text or a bigint. */
  readonly time?: number | bigint | string | null;
}

export interface JudgeOptions {
  /** Goes before the model that the history names. */
  readonly model?: string | undefined;
  /** Goes before what the history says of these keys. */
  readonly initial?: { readonly [key: string]: Json } | undefined;
  /**
   * Steps that the search may take, with a share for each key: 20 million, and at most a billion.
   * Whatever it is, half a gigabyte of memory is the most that is used.
   */
  readonly budget?: number | undefined;
}

export interface Judgement {
  /** `unknown` where the search took all its steps and had found nothing. */
  readonly verdict: 'linearizable' | 'not linearizable' | 'unknown';
  /** How many were judged. */
  readonly operations: number;
  /** The order that explains all, or the call that none explains. */
  readonly sentence: string;
  /** Places in the history's events, from 0, that show it. */
  readonly witness: readonly number[];
  /** False if no operation has a result that the model could reject: nothing was checked. */
  readonly exercised: boolean;
  /** Reasons to doubt the verdict, such as a misspelt error name. */
  readonly warnings: readonly string[];
  /** What was ignored in the history, each thing once; left out if nothing was. */
  readonly notices?: readonly string[];
}

const MOST_STEPS = 1_000_000_000;

export function judgeHistory(history: History | string, options: JudgeOptions): Judgement {
  const budget = countOf('budget', options.budget ?? USUAL_BUDGET, MOST_STEPS);
  const file = valueOf(readHistory(history, besides(options)));
  const { model, initial, operations, notices } = file;
  const judged = judgeOperations(model, operations, { initial, budget });
  const { outcome, sentence, witness } = judged;
  const judgement = {
    verdict: VERDICTS[outcome],
    operations: operations.length,
    sentence,
    witness,
    ...reviewHistory(file, outcome),
  };
  return notices.length > 0 ? { ...judgement, notices } : judgement;
}

const VERDICTS = {
  holds: 'linearizable',
  violated: 'not linearizable',
  unknown: 'unknown',
} as const;

/** An object is read as a text, so that both are refused in the same words; but it has no lines. */
function readHistory(history: History | string, more: HistoryOptions): Result<HistoryFile> {
  if (typeof history === 'string') return parseHistory(history, more);
  const text = JSON.stringify({ format: FORMAT, version: VERSION, ...history }, quoteBigInt);
  const read = parseHistory(text, more);
  return read.ok ? read : wrong(read.error.replace(/, on line \d+:/, ':'));
}

/** `process.hrtime.bigint()` gives times that `JSON.stringify` rejects. */
function quoteBigInt(field: string, value: unknown): unknown {
  return field === 'time' && typeof value === 'bigint' ? String(value) : value;
}

function besides({ model, initial }: JudgeOptions): HistoryOptions {
  return {
    ...(model === undefined ? {} : { model: valueOf(findModel(model)) }),
    ...(initial === undefined ? {} : { initial }),
  };
}
