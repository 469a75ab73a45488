/** Output of one run: text, JSON, transcript, history or recording. */
import { assert } from '../sim-core/base/assert.ts';
import { printable } from '../sim-core/base/quoted.ts';
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import { timeWords } from '../sim-core/base/time.ts';
import { isExercised, type Verdict } from '../sim-core/checkers/claim.ts';
import { measuredWords } from '../sim-core/checkers/measure.ts';
import { recordingOfRun } from '../sim-core/exchange/recording/from-run.ts';
import { writeRecording } from '../sim-core/exchange/recording/write.ts';
import { writeHistory } from '../sim-core/exchange/write-history.ts';
import { settingWords, type Lesson } from '../sim-core/run/lesson.ts';
import { writeLink } from '../sim-core/run/link.ts';
import { isObservation } from '../sim-core/run/observation.ts';
import type { Replay } from '../sim-core/run/replay.ts';
import { boundOf, type RunResult } from '../sim-core/run/run.ts';
import type { LinkKind, RunSpec } from '../sim-core/run/spec.ts';
import { flagVerdict } from '../sim-core/run/verdict-flags.ts';
import { notAppliedWords } from '../sim-core/run/words.ts';
import { ENGINE_FORMAT } from '../sim-core/trace/fingerprint.ts';
import type { TraceEvent } from '../sim-core/trace/event.ts';
import { openTrace, type Trace } from '../sim-core/trace/trace.ts';
import { transcript } from '../sim-core/trace/transcript.ts';
import { json, refusal, type Answer } from './answer.ts';
import { indented, table, type Ink, type Terminal } from './terminal.ts';

export type Manner = 'text' | (typeof MANNERS)[number];

/** The switches that select an output format. */
export const MANNERS = ['json', 'transcript', 'history', 'recording'] as const;

export function mannerOf(switches: ReadonlySet<string>): Result<Manner> {
  const [manner = 'text', other] = MANNERS.filter((one) => switches.has(one));
  return other === undefined ? ok(manner) : wrong(`Choose one of --${manner} and --${other}.`);
}

/** True if the format needs a recorded trace. */
export function needsTrace(manner: Manner): boolean {
  return manner !== 'text' && manner !== 'json';
}

/** A run's result, with its lesson and the kind of its network links. */
export interface Made {
  readonly result: RunResult;
  readonly lesson: Lesson;
  readonly links: LinkKind;
}

/** @param replay the comparison with the link's fingerprint, if the run came from a link */
export function report(
  made: Made,
  manner: Manner,
  terminal: Terminal,
  replay: Replay | null = null,
): Answer {
  const { result } = made;
  const told =
    manner === 'recording' ? recorded(made) : ok(tellings[manner](made, terminal, replay));
  if (!told.ok) return refusal(told.error);
  const complaints = complaintsOf(result);
  const differs = replay?.same === false;
  return {
    out: told.value,
    errors: [
      ...complaints,
      // The text format already includes the comparison.
      ...(differs && manner !== 'text' ? [replay.sentence] : []),
      ...(manner === 'history' ? remarksOn(result) : []),
    ],
    exit: complaints.length > 0 ? 2 : differs ? 1 : 0,
  };
}

/** Lists the bound that cut the run off, if any, and the interventions that did not apply. */
export function complaintsOf({ ended, verdicts, notApplied }: RunResult): string[] {
  const cut = boundOf({ ended }) !== null;
  const bound = cut ? verdicts.filter(({ claim }) => claim === 'run-is-bounded') : [];
  return [...bound.map(({ sentence }) => sentence), ...notApplied.map(notAppliedWords)];
}

/** Lists the reasons why the history may be of no use to `judge`. */
function remarksOn(result: RunResult): string[] {
  const calls = operationEvents(traceOf(result)).length > 0;
  if (!calls) return ['The history is empty, because no client made a call in this run.'];
  const unnamed = 'No claim of this run names a model, so judge will need --model.';
  return result.historyModel === null ? [unnamed] : [];
}

type Telling = (made: Made, terminal: Terminal, replay: Replay | null) => string;

const tellings: Readonly<Record<Exclude<Manner, 'recording'>, Telling>> = {
  json: (made, _, replay) =>
    json({
      ...asJson(made),
      ...(replay ? { same: replay.same, replay: replay.sentence } : {}),
    }),
  transcript: ({ result }) => transcript(traceOf(result)),
  history: ({ result }) => writeHistory(operationEvents(traceOf(result)), result.historyModel),
  text: asText,
};

/** Returns an error if the recording would be too large to read back. */
function recorded({ result, lesson, links }: Made): Result<string> {
  const { spec, verdicts, measured } = result;
  const { data: trace } = traceOf(result);
  return writeRecording(recordingOfRun({ lesson, spec, links, trace, verdicts, measured }));
}

function asJson({ result, lesson }: Made) {
  const { spec, events, fingerprint, verdicts, measured } = result;
  return {
    scenario: spec.scenario,
    variant: spec.variant,
    seed: spec.seed,
    events,
    fingerprint,
    verdicts: verdicts.map((verdict) => {
      const { claim, outcome, sentence, witness } = verdict;
      return { claim, outcome, ...flagVerdict(verdict, lesson, spec.variant), sentence, witness };
    }),
    ...(measured.length > 0 ? { measured } : {}),
    link: linkOf(result),
  };
}

function asText({ result, lesson }: Made, { ink, width }: Terminal, replay: Replay | null): string {
  const { spec, events, ends, fingerprint, verdicts, measured } = result;
  const rows = verdicts.map((verdict) =>
    verdictRow(verdict, ink, isObservation(lesson, spec.variant, verdict.claim)),
  );
  const facts = [
    [ink.soft('run'), `${events} events, ${timeWords(ends)} of simulated time`],
    ...settingsIn(lesson, spec).map(([name, words]) => [ink.soft(`--${name}`), words]),
    ...measured.map((one) => [ink.soft(one.title.toLowerCase()), measuredWords(one)]),
    [ink.soft('fingerprint'), fingerprint],
    [ink.soft('link'), linkOf(result)],
    ...(replay ? [[ink.soft('replay'), replayed(replay, ink)]] : []),
  ];
  return [
    `${spec.scenario}, ${spec.variant}, seed ${spec.seed}`,
    indented(table(rows, width - 2), 2),
    indented(table(facts, width - 2), 2),
  ].join('\n\n');
}

/** Describes the parameters that differ from their defaults. */
function settingsIn({ parameters }: Lesson, { parameters: set }: RunSpec): [string, string][] {
  return parameters.flatMap((parameter) => {
    const value = set[parameter.name];
    if (value === undefined) return [];
    const isNumber = parameter.unit !== 'text' && typeof value === 'number';
    return [[parameter.name, isNumber ? settingWords(parameter, value) : printable(String(value))]];
  });
}

function traceOf({ trace }: RunResult): Trace {
  assert(trace !== null, 'the run was recorded, because its trace is needed');
  return openTrace(trace);
}

function operationEvents(trace: Trace): TraceEvent[] {
  const numbers = Array.from({ length: trace.length }, (_, index) => index);
  const isOfOperation = (index: number) => /^(?:begin|end)$/.test(trace.kind(index));
  return numbers.filter(isOfOperation).map((index) => trace.event(index));
}

function replayed({ same, sentence }: Replay, ink: Ink): string {
  if (same === null) return `? ${sentence}`;
  return same ? `${ink.good('✓')} ${sentence}` : `${ink.bad('✕')} ${sentence}`;
}

function linkOf({ spec, fingerprint }: RunResult): string {
  return writeLink({ spec, view: {}, fingerprint, format: ENGINE_FORMAT });
}

/** A claim of kind `never` reads “never” or “happened”, to avoid a double negative. */
export function verdictRow(verdict: Verdict, ink: Ink, isObserved = false): string[] {
  const { claim, kind, outcome, sentence, witness } = verdict;
  const marks = {
    holds: ink.good(kind === 'never' ? '✓ never' : '✓ holds'),
    violated: ink.bad(kind === 'never' ? '✕ happened' : '✕ violated'),
    unknown: ink.unsure('? unknown'),
  };
  const events = witness.length === 1 ? 'event' : 'events';
  const shown = witness.length === 0 ? '' : ` (${events} ${witness.join(', ')})`;
  const text = [claim, sentence + shown];
  if (!isExercised(verdict)) return [ink.unsure('– not exercised'), ...text];
  if (!isObserved || outcome === 'unknown') return [marks[outcome], ...text];
  const hasOccurred = (outcome === 'violated') === (kind === 'never');
  return [ink.soft(hasOccurred ? '○ observed' : '○ not observed'), ...text];
}
