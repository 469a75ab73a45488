/**
 * `lightcone judge files…`: checks histories against a consistency model. All files are
 * parsed first, so one invalid file means that no history is checked.
 */
import { ok, err, errIn, type Result } from '../../sim-core/base/result.ts';
import { printable } from '../../sim-core/base/quoted.ts';
import {
  findConsistency,
  nameVerdict,
  type ConsistencyChecker,
  type ConsistencyVerdict,
} from '../../sim-core/checkers/consistency.ts';
import { DEFAULT_BUDGET } from '../../sim-core/checkers/search/problem.ts';
import { count } from '../../sim-core/base/format.ts';
import {
  HISTORY_TOO_LARGE,
  MAX_HISTORY_BYTES,
  type HistoryFile,
} from '../../sim-core/formats/exchange/history-file.ts';
import { reviewHistory } from '../../sim-core/formats/exchange/history-warnings.ts';
import {
  isForeign,
  judgeFile,
  parseOwnHistory,
  readForJudging,
} from '../../sim-core/formats/imports/judge-files.ts';
import type { KeyFailure, MaelstromResult } from '../../sim-core/formats/imports/judge-files.ts';
import type {
  ImportOptions,
  InputFile,
  ReportProgress,
} from '../../sim-core/formats/imports/source.ts';
import { toJson, inputError, type CommandResult, type ExitCode } from '../command-result.ts';
import { readCount, readArguments } from '../arguments.ts';
import { MAX_STEPS, readImportOptions, toReporter } from '../import-files.ts';
import { decode, isFolder, STANDARD_INPUT, type InputStream } from '../input.ts';
import { catchReadError, describeSource, listFiles } from '../input-files.ts';
import { alignRows, indent, type Ink, type Terminal } from '../terminal.ts';
import { matchFiles, matchPaths } from '../wildcard.ts';

/** The result for one file, exactly as `--json` prints it. */
interface HistoryReport {
  readonly file: string;
  readonly verdict: ConsistencyVerdict | MaelstromResult['verdict'];
  readonly operations: number;
  readonly milliseconds: number;
  readonly sentence: string;
  /** False if no operation has a result that the model could reject. */
  readonly exercised: boolean;
  readonly warnings: readonly string[];
  /** Only for another tool's format: what was recognised and assumed, and each failing key. */
  readonly summary?: string;
  readonly failures?: readonly KeyFailure[];
  /** Present if Lightcone only reports another checker's verdict. */
  readonly checker?: 'maelstrom';
}

/** @param clock returns milliseconds since an arbitrary origin */
export async function judge(
  args: readonly string[],
  standard: InputStream,
  terminal: Terminal,
  clock: () => number,
): Promise<CommandResult> {
  const read = readArguments(args, {
    switches: ['json', 'strict', 'nil-means-empty'],
    values: ['model', 'initial', 'budget', 'consistency'],
  });
  if (!read.ok) return inputError(read);
  const { names, switches } = read.value;
  const budget = readCount(read.value, 'budget', MAX_STEPS, DEFAULT_BUDGET);
  if (!budget.ok) return inputError(budget);
  const checker = findConsistency(read.value.values.get('consistency'));
  if (!checker.ok) return inputError(checker);
  const overrides = readImportOptions(read.value);
  if (!overrides.ok) return inputError(overrides);
  const missing = validateNames(names);
  if (missing !== null) return inputError(missing);
  const files = expandWildcards(names);
  if (!files.ok) return inputError(files);
  const report = toReporter(terminal);
  const settings = { budget: budget.value, clock, checker: checker.value, report };
  const histories = await readAll(files.value, standard, overrides.value, settings);
  if (!histories.ok) return inputError(histories);
  const rows = histories.value.map(({ file, history }, done): HistoryReport => {
    terminal.progress(`${done} of ${files.value.length} histories`);
    if ('model' in history) return checkHistory(file, history, settings);
    const { notices: _, ...result } = history;
    return { file, milliseconds: 0, exercised: true, ...result };
  });
  terminal.progress('');
  const out = switches.has('json') ? toJson(rows) : formatText(rows, terminal);
  const ignored = histories.value.flatMap(({ file, history }, index) => {
    const summary = switches.has('json') ? undefined : rows[index]?.summary;
    const notices = [...(summary === undefined ? [] : [summary]), ...history.notices];
    return notices.map((notice) => `In ${describeSource(file)}: ${printable(notice)}`);
  });
  const warned = rows.flatMap(({ file, warnings }) =>
    warnings.map((warning) => `Warning for ${describeSource(file)}: ${warning}`),
  );
  return {
    out,
    errors: [...ignored, ...warned],
    exit: chooseExitCode(rows, switches.has('strict')),
  };
}

function validateNames(names: readonly string[]): string | null {
  if (names.length === 0) return 'Name the history files to check, or - for standard input.';
  return names.filter((name) => name === STANDARD_INPUT).length > 1
    ? '- is given twice, but standard input can be read only once.'
    : null;
}

/** Windows shells pass `*.json` on unexpanded. */
function expandWildcards(names: readonly string[]): Result<readonly string[]> {
  // A pattern that matches no file may match the folders of runs.
  const matches = names.map((name) => {
    const files = matchFiles(name);
    return files.length > 0 ? files : matchPaths(name);
  });
  const unmatched = names.find((_, index) => matches[index]?.length === 0);
  return unmatched === undefined
    ? ok(matches.flat())
    : err(`No file matches ${printable(unmatched)}.`);
}

interface NamedHistory {
  readonly file: string;
  readonly history: HistoryFile | MaelstromResult;
}

const PIPE_LIMIT = { bytes: MAX_HISTORY_BYTES, error: HISTORY_TOO_LARGE, mayContinue: isForeign };

async function readAll(
  names: readonly string[],
  standard: InputStream,
  options: ImportOptions,
  { checker, report }: JudgeSettings,
): Promise<Result<readonly NamedHistory[]>> {
  const histories: NamedHistory[] = [];
  for (const file of names) {
    const listed = await listFiles(file, standard, PIPE_LIMIT);
    const read = listed.ok
      ? catchReadError(() => readOne(file, listed.value, options, report))
      : listed;
    if (!read.ok) return errIn(describeSource(file), read);
    const history = read.value;
    const unsupported = 'model' in history && checker.validate?.(history.model, history.operations);
    if (unsupported) return err(`In ${describeSource(file)}: ${unsupported}`);
    histories.push({ file, history });
  }
  return ok(histories);
}

const RUN_FILE = /(?:^|\/)(?:history\.(?:edn|txt|json)|jepsen\.log|results\.edn)(?:\.gz)?$/;

function readOne(
  name: string,
  files: readonly InputFile[],
  options: ImportOptions,
  report: ReportProgress,
): Result<HistoryFile | MaelstromResult> {
  const [file] = files;
  if (!file || isFolder(name)) {
    const isRun = files.some((one) => RUN_FILE.test(one.name));
    return isRun ? readForJudging(files, options, report) : err('This is a folder, not a file.');
  }
  if (isForeign(file)) return readForJudging(files, options, report);
  if (MAX_HISTORY_BYTES < file.size) return err(HISTORY_TOO_LARGE);
  const text = decode(file.read(file.size));
  return text.ok ? parseOwnHistory(text.value, options) : text;
}

interface JudgeSettings {
  readonly checker: ConsistencyChecker;
  readonly budget: number;
  readonly clock: () => number;
  readonly report: ReportProgress;
}

function checkHistory(
  file: string,
  history: HistoryFile,
  { checker, budget, clock, report }: JudgeSettings,
): HistoryReport {
  const began = clock();
  const judged = judgeFile(history, checker, budget, report);
  const { outcome, mayNeed = Infinity } = judged;
  // Rounds the suggested budget to one significant digit, such as 200000000.
  const more = Math.min(MAX_STEPS, Number(mayNeed.toPrecision(1)));
  const isWorthIt = mayNeed !== Infinity && budget < more;
  const sentence = `${judged.sentence}${isWorthIt ? ` Try --budget ${more}.` : ''}`;
  const milliseconds = Math.round((clock() - began) * 10) / 10;
  const verdict = nameVerdict(checker, outcome);
  const review = reviewHistory(history, outcome);
  const operations = history.operations.length;
  return { file, verdict, operations, milliseconds, sentence, ...review, ...judged.imported };
}

function isViolation(verdict: HistoryReport['verdict']): boolean {
  return verdict.startsWith('not ');
}

/** A violation takes precedence over an unknown result. */
function chooseExitCode(rows: readonly HistoryReport[], isStrict: boolean): ExitCode {
  if (rows.some(({ verdict }) => isViolation(verdict))) return 1;
  if (isStrict && rows.some(({ warnings }) => warnings.length > 0)) return 2;
  return rows.some(({ verdict }) => verdict === 'unknown') ? 2 : 0;
}

/** Names and values are untrusted, so control characters are replaced. */
function formatText(rows: readonly HistoryReport[], { ink, width }: Terminal): string {
  const cells = rows.map((row) => [
    printable(row.file),
    formatVerdict(row, ink),
    count(row.operations, 'operation'),
    row.checker ? 'by Maelstrom' : `${row.milliseconds} ms`,
    row.failures?.length ? '' : printable(row.sentence),
  ]);
  const lines = alignRows(cells, width).flatMap((line, index) => {
    const failures = (rows[index]?.failures ?? []).map((one) => [
      `line ${one.line}`,
      printable(one.sentence),
    ]);
    return [line, ...alignRows(failures, width - 2).map((text) => indent(text, 2))];
  });
  return lines.join('\n');
}

/** Only a consistent history without warnings gets the green tick. */
function formatVerdict({ verdict, exercised, warnings }: HistoryReport, ink: Ink): string {
  if (verdict === 'unknown') return ink.unsure(`? ${verdict}`);
  if (isViolation(verdict)) return ink.bad(`✕ ${verdict}`);
  if (warnings.length > 0) {
    return ink.unsure(`! ${verdict} (${exercised ? 'see warning' : 'not exercised'})`);
  }
  return ink.good(`✓ ${verdict}`);
}
