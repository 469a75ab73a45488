/** Output of one run: text, JSON, transcript, history, recording, Mermaid or EDN. */
import { assert } from '../../sim-core/base/assert.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import { formatTime } from '../../sim-core/base/time.ts';
import { isExercised, type Verdict } from '../../sim-core/checkers/claims/claim.ts';
import { formatMeasurement } from '../../sim-core/checkers/claims/measure.ts';
import { toRecording } from '../../sim-core/formats/exchange/recording/from-run.ts';
import { writeHistory } from '../../sim-core/formats/exchange/write-history.ts';
import { toChoices } from '../../sim-core/formats/exports/edn/write.ts';
import {
  EXPORT_FORMATS,
  exportRecording,
  type ExportFormat,
} from '../../sim-core/formats/export.ts';
import type { Exported } from '../../sim-core/formats/exports/exported.ts';
import { formatSetting, type Lesson } from '../../sim-core/lesson/lesson.ts';
import { writeRunLink } from '../../sim-core/spec/link.ts';
import { isObservation } from '../../sim-core/lesson/observation.ts';
import { getDisplayName } from '../../sim-core/lesson/protocol-names.ts';
import type { Replay } from '../../sim-core/spec/replay.ts';
import { runCluster, getExceededBound, type RunResult } from '../../sim-core/run/run.ts';
import type { LinkKind, RunSpec } from '../../sim-core/spec/spec.ts';
import { describeNotApplied } from '../../sim-core/lesson/words/describe-fault.ts';
import { describeTcpDuplicate } from '../../sim-core/lesson/words/tcp-notice.ts';
import { diagnose, type Diagnosis } from '../../sim-core/run/assumptions/diagnose.ts';
import { summarizeRun } from '../../sim-core/run/steps/example.ts';
import { type PreparedRun } from '../../sim-core/run/prepare.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import type { Guide } from '../../sim-core/trace/guide.ts';
import { openTrace, type Trace } from '../../sim-core/trace/trace.ts';
import { transcript } from '../../sim-core/trace/words/transcript.ts';
import { toJson, inputError, type CommandResult } from './command-result.ts';
import { formatBlock, type Ink, type Terminal } from './terminal.ts';

export type OutputFormat = 'text' | (typeof OUTPUT_FORMATS)[number];

/** The switches that select an output format. */
export const OUTPUT_FORMATS = ['json', 'transcript', 'history', ...EXPORT_FORMATS] as const;

export function chooseFormat(switches: ReadonlySet<string>): Result<OutputFormat> {
  const [format = 'text', other] = OUTPUT_FORMATS.filter((one) => switches.has(one));
  return other === undefined ? ok(format) : err(`Choose one of --${format} and --${other}.`);
}

/** A run's result, with its lesson and the kind of its network links. */
export interface ReportedRun {
  readonly result: RunResult;
  readonly lesson: Lesson;
  readonly links: LinkKind;
  readonly diagnoses?: readonly Diagnosis[];
  /** The guide of the lesson's family. */
  readonly guide?: Guide | undefined;
}

/** Records a trace only if the format needs one. */
export function runForReport(prepared: PreparedRun, format: OutputFormat): ReportedRun {
  const { scenario, cluster, spec } = prepared;
  const result = runCluster(cluster, spec, { record: format !== 'text' && format !== 'json' });
  const diagnoses = diagnose(prepared, result);
  const { lesson, family } = scenario;
  return { result, lesson, links: cluster.network.links, diagnoses, guide: family?.guide };
}

/** @param replay the comparison with the link's fingerprint, if the run came from a link */
export function report(
  reported: ReportedRun,
  format: OutputFormat,
  terminal: Terminal,
  replay: Replay | null = null,
): CommandResult {
  const { result } = reported;
  const output = isExport(format)
    ? exportRun(reported, format)
    : ok({ text: FORMATTERS[format](reported, terminal, replay), notes: [] });
  if (!output.ok) return inputError(output);
  const warnings = listRunWarnings(result);
  const duplicate = describeTcpDuplicate(result.spec, reported.links);
  const differs = replay?.same === false;
  return {
    out: output.value.text,
    errors: [
      ...warnings,
      ...output.value.notes,
      ...(duplicate ? [duplicate] : []),
      // The text format already includes the comparison.
      ...(differs && format !== 'text' ? [replay.sentence] : []),
      ...(format === 'history' ? listHistoryWarnings(result) : []),
    ],
    exit: warnings.length > 0 ? 2 : differs ? 1 : 0,
  };
}

/** Lists the bound that cut the run off, if any, and the interventions that did not apply. */
export function listRunWarnings({ ended, verdicts, notApplied }: RunResult): string[] {
  const cut = getExceededBound({ ended }) !== null;
  const bound = cut ? verdicts.filter(({ claim }) => claim === 'run-is-bounded') : [];
  return [...bound.map(({ sentence }) => sentence), ...notApplied.map(describeNotApplied)];
}

/** Lists the reasons why the history may be of no use to `judge`. */
function listHistoryWarnings(result: RunResult): string[] {
  const calls = listOperationEvents(openRunTrace(result)).length > 0;
  if (!calls) return ['The history is empty, because no client made a call in this run.'];
  const unnamed = 'No claim of this run names a model, so judge will need --model.';
  return result.historyModel === null ? [unnamed] : [];
}

type Formatter = (reported: ReportedRun, terminal: Terminal, replay: Replay | null) => string;

const FORMATTERS: Readonly<Record<Exclude<OutputFormat, ExportFormat>, Formatter>> = {
  json: ({ result, lesson, diagnoses = [] }, _, replay) =>
    toJson({
      ...summarizeRun(result, lesson),
      ...(result.measured.length > 0 && { measured: result.measured }),
      ...(diagnoses.length > 0 && { diagnoses }),
      link: writeRunLink(result),
      ...(replay && { same: replay.same, replay: replay.sentence }),
    }),
  transcript: ({ result, guide }) => transcript(openRunTrace(result, guide)),
  history: ({ result }) =>
    writeHistory(listOperationEvents(openRunTrace(result)), result.historyModel),
  text: formatText,
};

function isExport(format: OutputFormat): format is ExportFormat {
  return EXPORT_FORMATS.some((one) => one === format);
}

/** Returns an error if the file would not read back. */
function exportRun({ result, lesson, links }: ReportedRun, format: ExportFormat): Result<Exported> {
  const { spec, verdicts, measured } = result;
  const { data: trace } = openRunTrace(result);
  const recording = toRecording({ lesson, spec, links, trace, verdicts, measured });
  return exportRecording({ recording, choices: toChoices(result.historyModel) }, format);
}

function formatText(
  { result, lesson, diagnoses = [] }: ReportedRun,
  { ink, width }: Terminal,
  replay: Replay | null,
): string {
  const { spec, events, ends, fingerprint, verdicts, measured } = result;
  const rows = verdicts.map((verdict) =>
    formatVerdictRow(
      verdict,
      ink,
      isObservation(lesson, spec.variant, verdict.claim, verdict.code),
    ),
  );
  const open = spec.open ? ', still going on' : '';
  const facts = [
    [ink.soft('run'), `${events} events, ${formatTime(ends)} of simulated time${open}`],
    ...describeSettings(lesson, spec).map(([name, words]) => [ink.soft(`--${name}`), words]),
    ...measured.map((one) => [ink.soft(one.title.toLowerCase()), formatMeasurement(one)]),
    [ink.soft('fingerprint'), fingerprint],
    [ink.soft('link'), writeRunLink(result)],
    ...(replay ? [[ink.soft('replay'), formatReplay(replay, ink)]] : []),
  ];
  return [
    `${getDisplayName(lesson)}, ${spec.variant}, seed ${spec.seed}`,
    formatBlock(rows, width),
    ...diagnoses.map((diagnosis) => formatBlock(listDiagnosisRows(diagnosis, ink), width)),
    formatBlock(facts, width),
  ].join('\n\n');
}

function listDiagnosisRows(
  { cause, claims, sentence, assumption, others = [] }: Diagnosis,
  ink: Ink,
): string[][] {
  return [
    [ink.unsure(cause), sentence],
    [ink.soft('violated'), claims.join(', ')],
    ...(assumption ? [[ink.soft('lesson'), `#/${assumption.lesson}`]] : []),
    ...others.map((other) => [ink.soft('also broken'), `${other.sentence} #/${other.lesson}`]),
  ];
}

/** Describes the parameters that differ from their defaults. */
function describeSettings(
  { parameters }: Lesson,
  { parameters: set }: RunSpec,
): [string, string][] {
  return parameters.flatMap((parameter) => {
    const value = set[parameter.name];
    if (value === undefined) return [];
    const isNumber = parameter.unit !== 'text' && typeof value === 'number';
    return [
      [parameter.name, isNumber ? formatSetting(parameter, value) : printable(String(value))],
    ];
  });
}

function openRunTrace({ trace }: RunResult, guide?: Guide): Trace {
  assert(trace !== null, 'the run was recorded, because its trace is needed');
  return openTrace({ ...trace, ...(guide && { guide }) });
}

function listOperationEvents(trace: Trace): TraceEvent[] {
  const numbers = Array.from({ length: trace.length }, (_, index) => index);
  const isOfOperation = (index: number) => /^(?:begin|end)$/.test(trace.kind(index));
  return numbers.filter(isOfOperation).map((index) => trace.event(index));
}

function formatReplay({ same, sentence }: Replay, ink: Ink): string {
  if (same === null) return `? ${sentence}`;
  return same ? `${ink.good('✓')} ${sentence}` : `${ink.bad('✕')} ${sentence}`;
}

/** A claim of kind `never` reads “never” or “happened”, to avoid a double negative. */
export function formatVerdictRow(verdict: Verdict, ink: Ink, isObserved = false): string[] {
  const { claim, kind, outcome, sentence, witness } = verdict;
  const marks = {
    holds: ink.good(kind === 'never' ? '✓ never' : '✓ holds'),
    violated: ink.bad(kind === 'never' ? '✕ happened' : '✕ violated'),
    unknown: verdict.code === 'pending' ? ink.soft('… pending') : ink.unsure('? unknown'),
  };
  const events = witness.length === 1 ? 'event' : 'events';
  const shown = witness.length === 0 ? '' : ` (${events} ${witness.join(', ')})`;
  const text = [claim, printable(sentence) + shown];
  if (!isExercised(verdict)) return [ink.unsure('– not exercised'), ...text];
  if (!isObserved || outcome === 'unknown') return [marks[outcome], ...text];
  const hasOccurred = (outcome === 'violated') === (kind === 'never');
  return [ink.soft(hasOccurred ? '○ observed' : '○ not observed'), ...text];
}
