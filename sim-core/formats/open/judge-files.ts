/** Verdicts on histories and on the folders of runs, for the `judge` command and the library. */
import { decodeLoosely } from '../../base/text/file-text.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { appliesToObjects } from '../../checkers/consistency.ts';
import { findModel, parseHistory, readInitial } from '../exchange/history-file.ts';
import { MAX_HISTORY_BYTES } from '../exchange/history-file.ts';
import type { HistoryFile, HistoryOptions } from '../exchange/history-file.ts';
import { TOOLS, type Checkable, type PublishedVerdicts, type Tool } from '../imports/checkable.ts';
import { hasJsonSteps } from './detect.ts';
import { detectFile, findInput, IGNORE_PROGRESS, listNames } from './find-input.ts';
import type { JudgeSettings } from '../imports/history/decide.ts';
import { addOwnDoubts } from '../imports/history/own-doubts.ts';
import { parseAsItLooks } from '../imports/history/own-spellings.ts';
import { findUnsupported, judgeCheckable, VALIDITY } from '../imports/history/verdict.ts';
import type { HistoryVerdict } from '../imports/history/verdict.ts';
import { WORKLOAD_NAMES } from '../imports/history/workloads.ts';
import { isResults } from './inputs.ts';
import { loadInput, readHistoryInput } from './load-input.ts';
import type { ImportOptions, InputFile, ReportProgress } from '../imports/source.ts';
import { isGzip } from '../imports/unpack.ts';

/** A history that is ready to be checked, a run that has only its own verdict, or a sketch. */
export type JudgeInput =
  | { readonly history: Checkable; readonly published: PublishedVerdicts | null }
  | { readonly refusal: string; readonly published: PublishedVerdicts }
  | { judge(): InputVerdict };

export interface InputVerdict extends HistoryVerdict {
  readonly notices: readonly string[];
  /** For a run with results, unless `verdict` is on linearizability: whose `sentence` it is. */
  readonly checker?: Tool | 'lightcone';
  /** For a run with results: Lightcone's verdict, if it has one, and the run's own. */
  readonly verdicts?: readonly {
    readonly checker: Tool | 'lightcone';
    readonly verdict: HistoryVerdict['verdict'];
    readonly sentence: string;
  }[];
}

/**
 * True if a file is empty, compressed or in another tool's format. Any other file gets the errors
 * of Lightcone's own format, whose events may have any additional fields.
 */
export function isForeign(file: InputFile): boolean {
  const start = file.read(Math.min(file.size, 65_536));
  if (isGzip(start)) return true;
  const text = decodeLoosely(start);
  if (/"operation"\s*:/.test(text) && /"type"\s*:\s*"\W*invoke/i.test(text)) return false;
  const detected = detectFile(file);
  if (detected.is === 'refused') {
    // A damaged history still starts like JSON, or is not valid text.
    if (detected.reason === 'unknown') return !/^\s*[{["/]|\ufffd/.test(text);
    if (detected.reason === 'empty') return file.size <= MAX_HISTORY_BYTES;
    return detected.reason !== 'lightcone';
  }
  if (detected.is !== 'history') return detected.is !== 'recording';
  if (detected.syntax === 'json') return /"f"\s*:/.test(text) || hasJsonSteps(text);
  return detected.syntax !== 'lightcone';
}

/** Parses a history in Lightcone's own format. */
export function readOwnHistory(
  text: string,
  options: ImportOptions,
  { hasLines = true } = {},
): Result<JudgeInput> {
  const parsed = parseAsItLooks(text, options, (settings, respell) => {
    return parseOwnHistory(text, settings, { hasLines, respell });
  });
  if (!parsed.ok) return parsed;
  const { file, guesses } = parsed.value;
  const history = validate(ok(addOwnDoubts(file, options, { guesses })), options);
  return history.ok ? ok({ history: history.value, published: null }) : history;
}

function parseOwnHistory(
  text: string,
  options: ImportOptions,
  reading: Pick<HistoryOptions, 'hasLines' | 'respell'>,
): Result<HistoryFile> {
  if (WORKLOAD_NAMES.includes(options.model ?? '')) {
    return err(`The model ${options.model} is for histories in Jepsen’s format.`);
  }
  const model = options.model === undefined ? null : findModel(options.model);
  if (model && !model.ok) return model;
  const overrides = { ...(model && { model: model.value }), initial: options.initialByKey ?? {} };
  const history = parseHistory(text, { ...overrides, ...reading });
  if (!history.ok || options.initial === undefined) return history;
  const { initial: common } = options;
  const byKey = Object.fromEntries(history.value.operations.map(({ key }) => [key, common]));
  const initial = readInitial(byKey, {}, history.value.model);
  return initial.ok ? ok({ ...history.value, initial: initial.value }) : initial;
}

function validate(history: Result<Checkable>, { consistency }: ImportOptions): Result<Checkable> {
  const unsupported = history.ok && findUnsupported(history.value, consistency);
  return unsupported ? err(unsupported) : history;
}

export function readForJudging(
  files: readonly InputFile[],
  options: ImportOptions,
  report: ReportProgress = IGNORE_PROGRESS,
): Result<JudgeInput> {
  // No verdict needs the journal, which is by far the largest part of a Maelstrom run.
  const hasResults = files.some(isResults);
  const needed = hasResults ? files.filter(({ name }) => !name.endsWith('.fressian')) : files;
  const found = findInput(needed, report);
  if (!found.ok) return found;
  const { input, names } = found.value;
  if (names.length > 1) return err(`There are several inputs: ${listNames(names)}. Name one.`);
  const loaded = loadInput(input, report);
  if (!loaded.ok) return loaded;
  const source = readHistoryInput(loaded.value, report) ?? err(NO_HISTORY);
  if (!source.ok) return source;
  const { published = null } = source.value;
  const { model, consistency = 'linearizable' } = options;
  const read = source.value.toHistory?.(options) ?? err(NO_HISTORY);
  const isWorkload = read.ok && 'workload' in read.value;
  // A script may pass the default for every run, whatever its workload.
  const isDefault = published && isWorkload && consistency === 'linearizable';
  const history = isDefault ? read : validate(read, options);
  if (history.ok) return ok({ history: history.value, published });
  const isAsked = model !== undefined || !appliesToObjects(consistency) || (read.ok && !isWorkload);
  return published && !isAsked ? ok({ refusal: history.error, published }) : history;
}

const NO_HISTORY =
  'This is not a history of operations, so there is nothing to check. “lightcone open” draws it.';

export function judgeInput(
  input: JudgeInput,
  settings: JudgeSettings,
  report?: ReportProgress,
): InputVerdict {
  if ('judge' in input) return input.judge();
  if ('refusal' in input) return quoteRun(input.published, input.refusal, settings);
  const { history, published } = input;
  const ours = { ...judgeCheckable(history, settings, report), notices: history.notices };
  return published ? combineVerdicts(ours, published) : ours;
}

/** Returns the worst of a run's own verdicts, and the sentences of its other failures. */
function summarise({ tool, verdicts }: PublishedVerdicts) {
  const [worst = verdicts[0]!, ...others] = verdicts.filter((one) => one.outcome === 'violated');
  const { outcome, sentence } = worst;
  const theirs = { checker: tool, verdict: VALIDITY[outcome], sentence };
  return { outcome, theirs, others: others.map((one) => one.sentence) };
}

function quoteRun(
  published: PublishedVerdicts,
  refusal: string,
  { consistency = 'linearizable' }: JudgeSettings,
): InputVerdict {
  const { tool, operations, warnings } = published;
  const { outcome, theirs, others } = summarise(published);
  return {
    ...theirs,
    outcome,
    ...(outcome === 'holds' && consistency !== 'linearizable' && toUnchecked(consistency)),
    operations,
    witness: [],
    exercised: true,
    summary: `${refusal} The verdict is ${TOOLS[tool]}’s own.`,
    warnings: [...others, ...warnings, 'Lightcone has not checked this history itself.'],
    notices: warnings,
    verdicts: [theirs],
  };
}

/** A run's own pass says nothing about a consistency model that the user has asked for. */
function toUnchecked(consistency: string) {
  const sentence = `Nobody checked ${consistency} consistency. Omit it for the run’s own verdict.`;
  return { outcome: 'unknown', verdict: 'unknown', sentence } as const;
}

/** A run fails if either checker rejects it. */
function combineVerdicts(ours: InputVerdict, published: PublishedVerdicts): InputVerdict {
  const { outcome: other, theirs, others } = summarise(published);
  const { verdict, sentence } = ours;
  const isUndecided = other === 'unknown' && ours.outcome === 'holds';
  const both: InputVerdict = {
    ...ours,
    warnings: [...ours.warnings, ...others, ...(isUndecided ? [theirs.sentence] : [])],
    verdicts: [{ checker: 'lightcone', verdict, sentence }, theirs],
  };
  const outcome = other === 'violated' ? other : ours.outcome;
  // A verdict on objects keeps its words, such as "not linearizable".
  if (ours.workload === undefined && outcome === ours.outcome) return both;
  const reason = ours.failures?.[0]?.sentence ?? sentence;
  const agreed = outcome === ours.outcome && {
    sentence: `${theirs.sentence} Lightcone agrees: ${reason}`,
  };
  const decisive = outcome === other ? { ...theirs, ...agreed } : { checker: 'lightcone' as const };
  return { ...both, ...decisive, outcome, verdict: VALIDITY[outcome] };
}
