/** `lightcone replay <link>`: replays a link or a run file and compares its fingerprint. */
import { fileURLToPath } from 'node:url';
import { printable } from '../../sim-core/base/quoted.ts';
import { ok, err, errIn, type Result } from '../../sim-core/base/result.ts';
import { checkOldRules } from '../../sim-core/run/check-old-rules.ts';
import { explainCorrection, type CorrectionReport } from '../../sim-core/run/explain-correction.ts';
import { parseLink } from '../../sim-core/spec/schema.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { compareReplay } from '../../sim-core/spec/replay.ts';
import { MAX_RUN_FILE_SIZE, readRunFile, type RunFile } from '../../sim-core/spec/run-file.ts';
import { getExceededBound } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { SkippedEdit } from '../../sim-core/run/stale-edits.ts';
import { toJson, inputError, type CommandResult } from '../command-result.ts';
import { readArguments } from '../arguments.ts';
import { getOptions } from '../command-options.ts';
import { isFile, readSmallFile, STANDARD_INPUT } from '../input.ts';
import { getOrigin } from '../protocol/load.ts';
import { runForReport, chooseFormat, report, type OutputFormat } from '../report.ts';
import { readStandardInput } from '../standard-input.ts';
import { formatBlock, type Terminal } from '../terminal.ts';
import { repairLink } from '../../sim-core/spec/repair-link.ts';

export function replayLink(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): CommandResult {
  const read = readArguments(args, getOptions('replay'));
  if (!read.ok) return inputError(read);
  const format = chooseFormat(read.value.switches);
  if (!format.ok) return inputError(format);
  const named = readLinkArgument(read.value.names);
  if (!named.ok) return inputError(named);
  const { link, where } = named.value;
  const prepared = prepareRun(scenarios, link.spec);
  if (!prepared.ok) return inputError(prepared);
  const { scenario, skipped } = prepared.value;
  const reported = runForReport(prepared.value, format.value);
  const { result } = reported;
  const correction = checkOldRules(scenario, result) ?? explainCorrection(link, prepared.value);
  const replay = compareReplay(link, result.fingerprint, where, correction !== null);
  const answer = report(reported, format.value, terminal, replay);
  const notices = [...(link.notices ?? []), ...skipped.map(({ sentence }) => sentence)];
  const origin = getOrigin(scenario);
  if (origin) notices.push(origin.isTrusted ? RAN_DIRECTLY : RAN_ISOLATED);
  // If an edit was skipped, later edits may not apply either. That is not invalid input.
  const isExcused = skipped.length > 0 && getExceededBound(result) === null && answer.out !== '';
  const exit = isExcused ? (replay.same === false ? 1 : 0) : answer.exit;
  const withNotices = { ...answer, exit, errors: [...notices, ...answer.errors] };
  return addChanges(withNotices, { correction, skipped }, format.value, terminal);
}

const RAN_DIRECTLY = 'The run’s code ran directly on this machine, because of --trust.';
const RAN_ISOLATED = 'The run’s code ran in QuickJS, with no access to this machine.';

/** Changes to a run since its link was released. */
interface Changes {
  readonly correction: CorrectionReport | null;
  readonly skipped: readonly SkippedEdit[];
}

/** Adds rows to the text and fields to the JSON. Other formats get lines on standard error. */
export function addChanges(
  answer: CommandResult,
  { correction, skipped }: Changes,
  format: OutputFormat,
  { ink, width }: Terminal,
): CommandResult {
  if (answer.out === '' || (correction === null && skipped.length === 0)) return answer;
  if (format === 'json') {
    const fields = { ...(correction && { correction }), ...(skipped.length > 0 && { skipped }) };
    return { ...answer, out: toJson({ ...JSON.parse(answer.out), ...fields }) };
  }
  if (correction === null) return answer;
  const { sentence, offer } = correction;
  // The advice may quote the code of a link.
  const advice = printable(correction.advice);
  if (format !== 'text') {
    return {
      ...answer,
      errors: [...answer.errors, sentence, advice, ...(offer ? [offer.link] : [])],
    };
  }
  const rows = [
    [ink.unsure('corrected'), sentence],
    [ink.unsure(correction.claims ? 'verdicts' : 'the bug'), advice],
    ...(offer ? [[ink.unsure('try'), offer.link]] : []),
  ];
  return { ...answer, out: `${answer.out}\n\n${formatBlock(rows, width)}` };
}

interface LinkArgument {
  readonly link: RunFile;
  readonly where: 'link' | 'file';
}

/** Reads the single link or run file that a command takes. */
export function readLinkArgument([text, ...more]: readonly string[]): Result<LinkArgument> {
  if (text === undefined) return err('Name a link, in quotes, because the shell interprets #.');
  if (more.length > 0) return err('Name only one link, in quotes, because the shell interprets &.');
  if (text === STANDARD_INPUT) return readPiped();
  const where = isLink(text) ? 'link' : 'file';
  const link = where === 'link' ? parseLink(text) : readRunArgument(text);
  return link.ok ? ok({ link: link.value, where }) : link;
}

function readPiped(): Result<LinkArgument> {
  const text = readStandardInput();
  const named = text.ok ? parsePiped(text.value.trim()) : text;
  return named.ok ? named : errIn('standard input', named);
}

/** A run file begins with a bracket or a comment. */
function parsePiped(text: string): Result<LinkArgument> {
  const where = /^(?:[{[]|\/[/*])/.test(text) ? 'file' : 'link';
  const link = where === 'link' ? parseLink(text) : readRunFile(text);
  const isWrappedLink = link.ok && repairLink(text).split('#').length === 2;
  if (where === 'link' && /[\r\n]/.test(text) && !isWrappedLink) {
    return err('The input has several lines. Pipe in one link, or a run file.');
  }
  return link.ok ? ok({ link: link.value, where }) : link;
}

/**
 * False for the name or the contents of a run file. A link never ends in `.json`, and a full URL is
 * never a file name.
 */
function isLink(text: string): boolean {
  const file = toFilePath(text);
  return !/^\s*\{/.test(text) && !/\.json$/i.test(file) && !isFile(file);
}

function toFilePath(text: string): string {
  return text.startsWith('file:') && URL.canParse(text) ? fileURLToPath(text) : text;
}

function readRunArgument(text: string): Result<RunFile> {
  if (/^\s*\{/.test(text)) return readRunFile(text);
  const file = toFilePath(text);
  const content = readSmallFile(file, MAX_RUN_FILE_SIZE);
  if (!content.ok) return errIn(printable(file), content);
  const link = readRunFile(content.value);
  return link.ok ? link : errIn(printable(file), link);
}
