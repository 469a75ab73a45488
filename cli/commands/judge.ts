/**
 * `lightcone judge files…`: checks histories against a consistency model. All files are
 * parsed first, so one invalid file means that no history is checked.
 */
import { ok, err, errIn, type Result } from '../../sim-core/base/result.ts';
import { decodeFileText } from '../../sim-core/base/text/file-text.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { DEFAULT_BUDGET } from '../../sim-core/checkers/search/problem.ts';
import {
  HISTORY_TOO_LARGE,
  MAX_HISTORY_BYTES,
} from '../../sim-core/formats/exchange/history-file.ts';
import {
  isForeign,
  judgeInput,
  readForJudging,
  readOwnHistory,
  type JudgeInput,
} from '../../sim-core/formats/open/judge-files.ts';
import type {
  ImportOptions,
  InputFile,
  ReportProgress,
} from '../../sim-core/formats/imports/source.ts';
import {
  toJson,
  inputError,
  type CommandResult,
  type ExitCode,
} from '../terminal/command-result.ts';
import { readArguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { MAX_STEPS, readImportOptions, toReporter } from '../input/import-options.ts';
import { isFolder, STANDARD_INPUT, type InputStream } from '../input/input.ts';
import { catchReadError, describeSource, listFiles } from '../input/input-files.ts';
import { findSketch } from '../input/sketch-file.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { matchFiles, matchPaths } from '../input/wildcard.ts';
import { formatText, isViolation, type HistoryReport } from './judge-text.ts';

/** @param clock returns milliseconds since an arbitrary origin */
export async function judge(
  args: readonly string[],
  standard: InputStream,
  terminal: Terminal,
  clock: () => number,
): Promise<CommandResult> {
  const read = readArguments(args, getOptions('judge'));
  if (!read.ok) return inputError(read);
  const { names, switches } = read.value;
  const overrides = readImportOptions(read.value);
  if (!overrides.ok) return inputError(overrides);
  const missing = validateNames(names);
  if (missing !== null) return inputError(missing);
  const files = expandWildcards(names);
  if (!files.ok) return inputError(files);
  const report = toReporter(terminal);
  const inputs = await readAll(files.value, standard, overrides.value, report);
  if (!inputs.ok) return inputError(inputs);
  const results = inputs.value.map((input, done) => {
    terminal.progress(`${done} of ${files.value.length} histories`);
    return checkHistory(input, overrides.value, clock, report);
  });
  terminal.progress('');
  const rows = results.map(({ row }) => row);
  const out = switches.has('json') ? toJson(rows) : formatText(rows, terminal);
  const ignored = results.flatMap(({ row: { file, summary, warnings }, notices }) => {
    const unsaid = notices.filter((notice) => !warnings.includes(notice));
    const all = summary === undefined || switches.has('json') ? unsaid : [summary, ...unsaid];
    return all.map((notice) => `In ${describeSource(file)}: ${printable(notice)}`);
  });
  const warned = rows.flatMap(({ file, warnings }) =>
    warnings.map((warning) => `Warning for ${describeSource(file)}: ${printable(warning)}`),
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
  readonly input: JudgeInput;
}

const PIPE_LIMIT = { bytes: MAX_HISTORY_BYTES, error: HISTORY_TOO_LARGE, mayContinue: isForeign };

async function readAll(
  names: readonly string[],
  standard: InputStream,
  options: ImportOptions,
  report: ReportProgress,
): Promise<Result<readonly NamedHistory[]>> {
  const histories: NamedHistory[] = [];
  for (const file of names) {
    const listed = await listFiles(file, standard, PIPE_LIMIT);
    if (!listed.ok) return errIn(describeSource(file), listed);
    const sketch = await findSketch(isFolder(file) ? [] : listed.value, options);
    if (!sketch.ok) return errIn(describeSource(file), sketch);
    const read =
      sketch.value?.prepareJudging(options) ??
      catchReadError(() => readOne(file, listed.value, options, report));
    if (!read.ok) return errIn(describeSource(file), read);
    histories.push({ file, input: read.value });
  }
  return ok(histories);
}

const RUN_FILE = /(?:^|\/)(?:history\.(?:edn|txt|json)|jepsen\.log|results\.edn)(?:\.gz)?$/;

function readOne(
  name: string,
  files: readonly InputFile[],
  options: ImportOptions,
  report: ReportProgress,
): Result<JudgeInput> {
  const [file] = files;
  if (!file || isFolder(name)) {
    const isRun = files.some((one) => RUN_FILE.test(one.name));
    return isRun ? readForJudging(files, options, report) : err('This is a folder, not a file.');
  }
  if (isForeign(file)) return readForJudging(files, options, report);
  if (MAX_HISTORY_BYTES < file.size) return err(HISTORY_TOO_LARGE);
  const text = decodeFileText(file.read(file.size));
  return text.ok ? readOwnHistory(text.value, options) : text;
}

function checkHistory(
  { file, input }: NamedHistory,
  options: ImportOptions,
  clock: () => number,
  report: ReportProgress,
): { readonly row: HistoryReport; readonly notices: readonly string[] } {
  const began = clock();
  const judged = judgeInput(input, options, report);
  const milliseconds = Math.round((clock() - began) * 10) / 10;
  const { outcome: _, witness: _witness, mayNeed = Infinity, notices, ...fields } = judged;
  const { verdict, operations, ...others } = fields;
  // Rounds the suggested budget to one significant digit, such as 200000000.
  const more = Math.min(MAX_STEPS, Number(mayNeed.toPrecision(1)));
  const isWorthIt = mayNeed !== Infinity && (options.budget ?? DEFAULT_BUDGET) < more;
  const sentence = `${judged.sentence}${isWorthIt ? ` Try --budget ${more}.` : ''}`;
  return { row: { file, verdict, operations, milliseconds, ...others, sentence }, notices };
}

/** A violation takes precedence over an unknown result. */
function chooseExitCode(rows: readonly HistoryReport[], isStrict: boolean): ExitCode {
  if (rows.some(({ verdict }) => isViolation(verdict))) return 1;
  if (isStrict && rows.some(({ warnings }) => warnings.length > 0)) return 2;
  return rows.some(({ verdict }) => verdict === 'unknown') ? 2 : 0;
}
