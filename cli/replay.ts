/** `lightcone replay <link>`: replays a link or a run file and compares its fingerprint. */
import { fileURLToPath } from 'node:url';
import { printable } from '../sim-core/base/quoted.ts';
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import { explainCorrection, type CorrectionReport } from '../sim-core/run/explain-correction.ts';
import { parseLink } from '../sim-core/run/link.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { compareReplay } from '../sim-core/run/replay.ts';
import { LARGEST_RUN_FILE, readRunFile, type RunFile } from '../sim-core/run/run-file.ts';
import { boundOf, runBuilt } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import type { SkippedEdit } from '../sim-core/run/stale-edits.ts';
import { json, refusal, type Answer } from './answer.ts';
import { readArguments } from './arguments.ts';
import { isFile, readSmall, STANDARD_INPUT } from './input.ts';
import { MANNERS, mannerOf, needsTrace, report, type Manner } from './report.ts';
import { readStandardInput } from './standard-input.ts';
import { indented, table, type Terminal } from './terminal.ts';

export function replayLink(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
): Answer {
  const read = readArguments(args, { switches: MANNERS, values: [] });
  if (!read.ok) return refusal(read.error);
  const manner = mannerOf(read.value.switches);
  if (!manner.ok) return refusal(manner.error);
  const named = linkAmong(read.value.names);
  if (!named.ok) return refusal(named.error);
  const { link, where } = named.value;
  const prepared = prepareRun(scenarios, link.spec);
  if (!prepared.ok) return refusal(prepared.error);
  const { scenario, built, spec, skipped } = prepared.value;
  const result = runBuilt(built, spec, { record: needsTrace(manner.value) });
  const made = { result, lesson: scenario.lesson, links: built.network.links };
  const replay = compareReplay(link, result.fingerprint, where);
  const answer = report(made, manner.value, terminal, replay);
  const correction = replay.same ? null : explainCorrection(link, prepared.value);
  const notices = [...(link.notices ?? []), ...skipped.map(({ sentence }) => sentence)];
  // If an edit was skipped, later edits may not apply either. That is not invalid input.
  const isExcused = skipped.length > 0 && boundOf(result) === null && answer.out !== '';
  const exit = isExcused ? (replay.same === false ? 1 : 0) : answer.exit;
  const noted = { ...answer, exit, errors: [...notices, ...answer.errors] };
  return addChanges(noted, { correction, skipped }, manner.value, terminal);
}

/** Changes to a run since its link was released. */
interface Changes {
  readonly correction: CorrectionReport | null;
  readonly skipped: readonly SkippedEdit[];
}

/** Adds rows to the text and fields to the JSON. Other formats get lines on standard error. */
function addChanges(
  answer: Answer,
  { correction, skipped }: Changes,
  manner: Manner,
  { ink, width }: Terminal,
): Answer {
  if (manner === 'json') {
    const fields = { ...(correction && { correction }), ...(skipped.length > 0 && { skipped }) };
    return { ...answer, out: json({ ...JSON.parse(answer.out), ...fields }) };
  }
  if (correction === null) return answer;
  const { sentence, advice, offer } = correction;
  if (manner !== 'text') {
    return {
      ...answer,
      errors: [...answer.errors, sentence, advice, ...(offer ? [offer.link] : [])],
    };
  }
  const rows = [
    [ink.unsure('corrected'), sentence],
    [ink.unsure('the bug'), advice],
    ...(offer ? [[ink.unsure('try'), offer.link]] : []),
  ];
  return { ...answer, out: `${answer.out}\n\n${indented(table(rows, width - 2), 2)}` };
}

interface Named {
  readonly link: RunFile;
  readonly where: 'link' | 'file';
}

/** Reads the single link or run file that a command takes. */
export function linkAmong([text, ...more]: readonly string[]): Result<Named> {
  if (text === undefined) return wrong('Name a link, in quotes, because the shell interprets #.');
  if (more.length > 0)
    return wrong('Name only one link, in quotes, because the shell interprets &.');
  if (text === STANDARD_INPUT) return readPiped();
  const where = isLink(text) ? 'link' : 'file';
  const link = where === 'link' ? parseLink(text) : linkInFile(text);
  return link.ok ? ok({ link: link.value, where }) : link;
}

function readPiped(): Result<Named> {
  const text = readStandardInput();
  const named = text.ok ? parsePiped(text.value.trim()) : text;
  return named.ok ? named : wrong(`In standard input: ${named.error}`);
}

/** A run file begins with a bracket or a comment. */
function parsePiped(text: string): Result<Named> {
  if (text === '') return wrong('The input is empty. Pipe in a link or a run file.');
  const where = /^(?:[{[]|\/[/*])/.test(text) ? 'file' : 'link';
  if (where === 'link' && /[\r\n]/.test(text)) {
    return wrong('The input has several lines. Pipe in one link, or a run file.');
  }
  const link = where === 'link' ? parseLink(text) : readRunFile(text);
  return link.ok ? ok({ link: link.value, where }) : link;
}

/**
 * False for the name or the contents of a run file. A link never ends in `.json`, and a full URL is
 * never a file name.
 */
function isLink(text: string): boolean {
  const file = fileIn(text);
  return !/^\s*\{/.test(text) && !/\.json$/i.test(file) && !isFile(file);
}

function fileIn(text: string): string {
  return text.startsWith('file:') && URL.canParse(text) ? fileURLToPath(text) : text;
}

function linkInFile(text: string): Result<RunFile> {
  if (/^\s*\{/.test(text)) return readRunFile(text);
  const file = fileIn(text);
  const content = readSmall(file, LARGEST_RUN_FILE);
  if (!content.ok) return wrong(`In ${printable(file)}: ${content.error}`);
  const link = readRunFile(content.value);
  return link.ok ? link : wrong(`In ${printable(file)}: ${link.error}`);
}
