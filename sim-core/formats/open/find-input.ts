/** The choice of one input among the user's files, or the reason why there is none. */
import { decodeFileText } from '../../base/text/file-text.ts';
import { count, formatList } from '../../base/text/format.ts';
import { printable } from '../../base/text/quoted.ts';
import { ok, err, type Result } from '../../base/result.ts';
import { detectFormat, type Detected } from './detect.ts';
import { groupInputs, omitIrrelevant, type DetectedFile, type Input } from './inputs.ts';
import { INPUT_TOO_LARGE, MAX_FILES, MAX_INPUT_BYTES, TOO_MANY_FILES } from '../imports/limits.ts';
import { REFUSAL_PAGES, REFUSALS } from '../imports/refusals.ts';
import type { ImportOptions, InputFile, ReportProgress } from '../imports/source.ts';
import { readStart, unpack } from '../imports/unpack.ts';

/** A format is recognised by this many bytes at the start. A single log is searched further. */
export const START_BYTES = 1_048_576;

export const IGNORE_PROGRESS: ReportProgress = () => undefined;

export interface FoundInput {
  readonly input: Input;
  /** The names of all inputs. */
  readonly names: readonly string[];
  /** What is left unread. */
  readonly notices: readonly string[];
}

export function findInput(
  files: readonly InputFile[],
  report: ReportProgress,
  options: Pick<ImportOptions, 'input' | 'expression'> = {},
): Result<FoundInput> {
  if (files.length > MAX_FILES) return err(TOO_MANY_FILES);
  const relevant = omitIrrelevant(files);
  const all = relevant.map((file, done): DetectedFile => {
    report('Recognising the format', done / relevant.length);
    const detected = detectFile(file, relevant.length === 1);
    const mayBeLog = isRefused(detected, 'unknown') || isRefused(detected, 'tlc');
    return { file, detected: mayBeLog && options.expression ? { is: 'shiviz' } : detected };
  });
  const inputs = groupInputs(all);
  const input = inputs.find(({ name }) => name === options.input) ?? inputs[0];
  if (!input) return explainRefusal(all);
  const names = inputs.map(({ name }) => name);
  return ok({ input, names, notices: describeUnread(input, inputs, all) });
}

/** @param isAlone true to search beyond the start of a file whose format is not apparent there */
export function detectFile(file: InputFile, isAlone = true): Detected {
  const start = readStart(file, START_BYTES);
  const detected = detectFormat(start);
  if (!isAlone || start.length < START_BYTES || !isVague(detected)) return detected;
  return file.size > MAX_INPUT_BYTES ? detected : detectFormat(readStart(file, 64 * START_BYTES));
}

function isRefused(detected: Detected, reason: keyof typeof REFUSALS): boolean {
  return detected.is === 'refused' && detected.reason === reason;
}

function isVague(detected: Detected): boolean {
  return VAGUE.some((reason) => isRefused(detected, reason));
}

const VAGUE = ['unknown', 'empty', 'empty-list'] as const;

/** Explains why no file can be drawn, by the most specific reason. */
function explainRefusal(all: readonly DetectedFile[]): Result<never> {
  const { file, detected } = all.find((one) => !isVague(one.detected)) ?? all[0] ?? {};
  if (!file || detected?.is !== 'refused') return err('There is no file to open.');
  const refusal = { ...err(REFUSALS[detected.reason]), manual: REFUSAL_PAGES[detected.reason] };
  if (all.length > 1) return { ...refusal, error: `${printable(file.name)}: ${refusal.error}` };
  if (file.size > MAX_INPUT_BYTES) return err(INPUT_TOO_LARGE);
  if (!isVague(detected)) return refusal;
  const unpacked = unpack(file, MAX_INPUT_BYTES, IGNORE_PROGRESS);
  if (!unpacked.ok) return err(unpacked.error);
  const { bytes, isCut } = unpacked.value;
  const text = decodeFileText(bytes, isCut);
  return text.ok || isBinary(bytes) ? refusal : text;
}

/** True for a file such as a picture, which no other encoding would make readable. */
function isBinary(bytes: Uint8Array): boolean {
  return bytes.subarray(0, 1000).some((byte) => byte > 0 && byte < 8);
}

function describeUnread(
  input: Input,
  inputs: readonly Input[],
  all: readonly DetectedFile[],
): readonly string[] {
  const refused = all
    .filter(({ detected }) => detected.is === 'refused')
    .map(({ file }) => file.name);
  return [
    ...(inputs.length > 1
      ? [`The files hold ${inputs.length} inputs. This is ${printable(input.name)}.`]
      : []),
    ...(refused.length > 0 && !input.isRun
      ? [`Lightcone cannot read ${count(refused.length, 'other file')}: ${listNames(refused)}.`]
      : []),
  ];
}

export function listNames(names: readonly string[]): string {
  const more = names.length > 3 ? [`${names.length - 3} more`] : [];
  return formatList([...names.slice(0, 3).map(printable), ...more]);
}
