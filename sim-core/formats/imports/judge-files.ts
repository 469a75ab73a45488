/** Verdicts on the files of other tools, for the `judge` command and the library. */
import { err, ok, type Result } from '../../base/result.ts';
import type { Judgement } from '../../checkers/claim.ts';
import type { ConsistencyChecker } from '../../checkers/consistency.ts';
import type { HistoryJudgement } from '../../checkers/linearizable.ts';
import {
  findModel,
  parseHistory,
  readInitial,
  type HistoryFile,
} from '../exchange/history-file.ts';
import { computeSpans } from '../../trace/spans.ts';
import { openTrace } from '../../trace/trace.ts';
import { judgeKeys } from './history/judge.ts';
import { detectFile, openFiles } from './open.ts';
import { NO_MODEL, type ImportOptions, type InputFile, type ReportProgress } from './source.ts';
import { decodeText, isGzip } from './unpack.ts';

/** Maelstrom's own result, for a run that has no model of ours or that only Maelstrom rejects. */
export interface MaelstromResult {
  readonly verdict: 'valid' | 'not valid' | 'unknown';
  readonly checker: 'maelstrom';
  readonly operations: number;
  readonly sentence: string;
  readonly summary: string;
  /** The other sections of the results that are invalid. */
  readonly warnings: readonly string[];
  readonly notices: readonly string[];
}

export interface KeyFailure {
  readonly key: string;
  /** The line of the first completion that no order can explain. */
  readonly line: number;
  readonly sentence: string;
}

export interface FileJudgement extends HistoryJudgement {
  /** For another tool's format: what was recognised and assumed, and every failing key. */
  readonly imported?: {
    readonly operations: number;
    readonly summary: string;
    readonly failures: readonly KeyFailure[];
  };
}

/**
 * True if a file is compressed or has another tool's format. Any other file gets the errors of
 * Lightcone's own format, whose events may have any additional fields.
 */
export function isForeign(file: InputFile): boolean {
  const start = file.read(Math.min(file.size, 65_536));
  if (isGzip(start)) return true;
  const text = decodeText(start);
  if (/"operation"\s*:/.test(text) && /"type"\s*:\s*"\W*invoke/i.test(text)) return false;
  const detected = detectFile(file);
  if (detected.is === 'refused') {
    // A damaged history still starts like JSON, or is not valid text.
    if (detected.reason === 'unknown') return !/^\s*[{["/]|\ufffd/.test(text);
    return detected.reason !== 'empty' && detected.reason !== 'lightcone';
  }
  if (detected.is !== 'history') return detected.is !== 'recording';
  return detected.syntax === 'json' ? /"f"\s*:/.test(text) : detected.syntax !== 'lightcone';
}

/** Parses a history in Lightcone's own format. */
export function parseOwnHistory(text: string, options: ImportOptions): Result<HistoryFile> {
  const model = options.model === undefined ? null : findModel(options.model);
  if (model && !model.ok) return model;
  const overrides = { ...(model && { model: model.value }), initial: options.initialByKey ?? {} };
  const history = parseHistory(text, overrides);
  if (!history.ok || options.initial === undefined) return history;
  const { initial: common } = options;
  const byKey = Object.fromEntries(history.value.operations.map(({ key }) => [key, common]));
  const initial = readInitial(byKey, {}, history.value.model);
  return initial.ok ? ok({ ...history.value, initial: initial.value }) : initial;
}

export function readForJudging(
  files: readonly InputFile[],
  options: ImportOptions,
  report?: ReportProgress,
): Result<HistoryFile | MaelstromResult> {
  // No verdict needs the journal, which is by far the largest part of a Maelstrom run.
  const hasResults = files.some(({ name }) => name.endsWith('results.edn'));
  const needed = hasResults ? files.filter(({ name }) => !name.endsWith('.fressian')) : files;
  const opened = openFiles(needed, report);
  if (!opened.ok) return opened;
  const history = opened.value.toHistory(options);
  if (opened.value.format !== 'maelstrom' || options.model) return history;
  const converted = opened.value.convert({ ...options, model: NO_MODEL }, report);
  if (!converted.ok || converted.value.choices.inputs) return history;
  const { verdicts, trace, notices } = converted.value.recording;
  const worst = verdicts.find(isViolated) ?? verdicts[0];
  // A run that Maelstrom rejects must not pass because its history is linearizable.
  if (
    history.ok &&
    (!worst || !isViolated(worst) || judgeKeys(history.value, options).some(isViolated))
  ) {
    return history;
  }
  const ours = history.ok ? 'Lightcone finds no violation of linearizability.' : history.error;
  if (!worst) return err(`${ours} Maelstrom has not written a verdict either.`);
  return ok({
    verdict: MAELSTROM_VERDICTS[worst.outcome],
    checker: 'maelstrom',
    operations: computeSpans(openTrace(trace)).operations.length,
    sentence: worst.sentence,
    summary: `${ours} The verdict is Maelstrom’s own.`,
    warnings: verdicts
      .filter((one) => one !== worst && isViolated(one))
      .map(({ sentence }) => sentence),
    notices,
  });
}

function isViolated({ outcome }: Pick<Judgement, 'outcome'>): boolean {
  return outcome === 'violated';
}

const MAELSTROM_VERDICTS = { holds: 'valid', violated: 'not valid', unknown: 'unknown' } as const;

/** Checks a history. For linearizability, each key of an imported history is checked separately. */
export function judgeFile(
  file: HistoryFile,
  checker: ConsistencyChecker,
  budget: number,
  report?: ReportProgress,
): FileJudgement {
  const { model, operations, initial, origin } = file;
  const judgeWhole = () => checker.judge(model, operations, { initial, budget });
  if (!origin) return judgeWhole();
  const keys = checker.property === 'linearizable' ? judgeKeys(file, { budget }, report) : [];
  const failures = keys.flatMap(({ key, culprit, sentence }) =>
    culprit ? [{ key, line: origin.lineOf(culprit.ended), sentence }] : [],
  );
  const imported = { operations: origin.operations, summary: origin.summary, failures };
  const find = (wanted: Judgement['outcome']) => keys.find(({ outcome }) => outcome === wanted);
  const worst = find('violated') ?? find('unknown') ?? keys[0] ?? judgeWhole();
  if (worst.outcome !== 'holds' || keys.length < 2) return { ...worst, imported };
  const sentence = `For each of the ${keys.length} keys, one order explains every response.`;
  return { ...worst, sentence, witness: [], imported };
}
