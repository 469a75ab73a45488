/** The page's side of the worker: a question, and a promise of its answer. */
import { unreachable } from '../../sim-core/base/assert.ts';
import { ok, wrong, type Result } from '../../sim-core/base/result.ts';
import type { Recording } from '../../sim-core/exchange/recording/recording.ts';
import type { Chances } from '../../sim-core/explore/chance.ts';
import type { Races } from '../../sim-core/explore/races.ts';
import type { CheckRow } from '../../sim-core/run/check-row.ts';
import type { NodeChart, StepTaken } from '../../sim-core/run/charts.ts';
import type { CorrectionReport } from '../../sim-core/run/explain-correction.ts';
import type { ParsedLink } from '../../sim-core/run/link.ts';
import type { Footings } from '../../sim-core/run/footings.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { NotFetched, failureOf } from '../page/loads.ts';
import type { ChallengeAnswer } from '../../sim-core/teaching/answer.ts';
import type { Ask, Grade, ShownRun, Tell } from '../worker/messages.ts';
import { isForbidden, nextWorker } from '../worker/begin.ts';

/** A question under way. Rejects only where an invariant of ours is broken. */
export interface PendingAnswer<T> {
  readonly answer: Promise<Result<T>>;
  /** No answer is wanted any more: the promise stays open for ever. */
  stop(): void;
}

export type Progress = (done: number, of: number) => void;

/** @param asks the lesson's question is wanted too */
export function askRun(spec: RunSpec, asks = false): PendingAnswer<ShownRun> {
  return ask<ShownRun>((id) => ({ ask: 'run', id, spec, asks }));
}

/** Asks which corrections changed the run of a link. The answer is null if none did. */
export function askCorrection(link: ParsedLink): PendingAnswer<CorrectionReport | null> {
  return ask<CorrectionReport | null>((id) => ({ ask: 'correction', id, ...link }));
}

/** Reads a file off the page: a large one takes a second or two. */
export function askRecording(file: Blob): PendingAnswer<Recording> {
  return ask<Recording>((id) => ({ ask: 'recording', id, file }));
}

/** The charts of every node of a run, as data. */
export function askCharts(spec: RunSpec): PendingAnswer<readonly NodeChart[]> {
  return ask<readonly NodeChart[]>((id) => ({ ask: 'charts', id, spec }));
}

/** What the *nevers* of a run's variant stand on. */
export function askFootings(spec: RunSpec): PendingAnswer<Footings> {
  return ask<Footings>((id) => ({ ask: 'footings', id, spec }));
}

/** Which transitions these steps of a run took. */
export function askSteps(
  spec: RunSpec,
  events: readonly number[],
): PendingAnswer<readonly StepTaken[]> {
  return ask<readonly StepTaken[]>((id) => ({ ask: 'steps', id, spec, events }));
}

/** Whether an attempt solves its challenge: it is run, which takes up to two seconds. */
export function askGrade(attempt: ChallengeAnswer): PendingAnswer<Grade> {
  return ask<Grade>((id) => ({ ask: 'grade', id, attempt }));
}

/** Which pairs of deliveries decide a verdict. */
export function askRaces(
  { spec, most }: Pick<Exploring, 'spec' | 'most'>,
  onSoFar: (races: Races) => void,
): PendingAnswer<Races> {
  return ask<Races>((id) => ({ ask: 'races', id, spec, most }), undefined, onSoFar);
}

/** The chance that a claim is violated, along a run. */
export function askChances(
  asked: Exploring,
  onSoFar: (chances: Chances) => void,
): PendingAnswer<Chances> {
  return ask<Chances>((id) => ({ ask: 'chances', id, ...asked }), undefined, onSoFar);
}

type Exploring = Omit<Extract<Ask, { ask: 'chances' }>, 'ask' | 'id'>;

export interface CheckAsked {
  readonly scenario: string;
  readonly variant?: string;
  readonly seeds: number;
}

export function askCheck(
  check: CheckAsked,
  onProgress?: Progress,
): PendingAnswer<readonly CheckRow[]> {
  return ask<readonly CheckRow[]>((id) => ({ ask: 'check', id, ...check }), onProgress);
}

/** Questions that wait for an answer. */
export function pendingAnswers(): number {
  return waiting.size;
}

/** Calls back when the last answer has come, or was given up. */
export function onAnswered(callback: () => void): void {
  answered.add(callback);
}

/** How long a new question waits for a run that is no longer wanted, in milliseconds. */
const PATIENCE = 500;

type Answer =
  | ShownRun
  | Recording
  | Grade
  | Footings
  | CorrectionReport
  | null
  | Races
  | Chances
  | readonly CheckRow[]
  | readonly NodeChart[]
  | readonly StepTaken[];

interface Waiting {
  readonly question: Ask;
  /** When it was asked, by the page's clock. */
  readonly since: number;
  readonly settle: (answer: Result<Answer>) => void;
  readonly fail: (error: Error) => void;
  readonly onProgress: Progress | undefined;
  readonly onSoFar: ((answer: Answer) => void) | undefined;
}

const waiting = new Map<number, Waiting>();
const answered = new Set<() => void>();
let worker: Worker | null = null;
let asked = 0;

function ask<T extends Answer>(
  question: (id: number) => Ask,
  onProgress?: Progress,
  onSoFar?: (answer: T) => void,
): PendingAnswer<T> {
  const id = ++asked;
  const asking = question(id);
  const answer = new Promise<Result<T>>((settle, fail) => {
    const since = performance.now();
    // Which of the answers it is follows from the question.
    const told = { settle, onSoFar } as Pick<Waiting, 'settle' | 'onSoFar'>;
    waiting.set(id, { question: asking, since, ...told, fail, onProgress });
  });
  if (isForbidden()) {
    waiting.get(id)?.settle(wrong(SANDBOXED));
    done(id);
  } else {
    theWorker().postMessage(asking);
  }
  return { answer, stop: () => giveUp(id) };
}

const SANDBOXED =
  'The frame that Lightcone is in does not let it make runs: its sandbox has to say ' +
  '“allow-scripts allow-same-origin”.';

/** A worker in the middle of a long run hears nothing: it is replaced, and the others ask anew. */
function giveUp(id: number): void {
  const given = waiting.get(id);
  if (!given) return;
  done(id);
  if (performance.now() - given.since < PATIENCE) {
    theWorker().postMessage({ ask: 'stop', id } satisfies Ask);
    return;
  }
  worker?.terminate();
  worker = null;
  for (const { question } of waiting.values()) theWorker().postMessage(question);
}

function done(id: number): void {
  waiting.delete(id);
  if (waiting.size === 0) for (const callback of answered) callback();
}

function theWorker(): Worker {
  if (worker) return worker;
  worker = nextWorker();
  worker.addEventListener('message', ({ data }: MessageEvent<Tell>) => hear(data));
  worker.addEventListener('error', ({ message }) => breakDown(message));
  return worker;
}

/** An answer that is no longer waited for is ignored. */
function hear(said: Tell): void {
  const who = waiting.get(said.id);
  if (!who) return;
  switch (said.tell) {
    case 'progress':
      who.onProgress?.(said.done, said.of);
      return;
    case 'run':
      who.settle(ok(said.run));
      break;
    case 'recording':
      who.settle(ok(said.recording));
      break;
    case 'check':
      who.settle(ok(said.rows));
      break;
    case 'races':
    case 'chances':
      if (!said.report.isOver) return who.onSoFar?.(said.report);
      who.settle(ok(said.report));
      break;
    case 'endings':
    case 'often':
    case 'tally':
    case 'search':
      // Asked by a crew of its own.
      return;
    case 'grade':
      who.settle(ok(said.grade));
      break;
    case 'charts':
      who.settle(ok(said.charts));
      break;
    case 'footings':
      who.settle(ok(said.footings));
      break;
    case 'steps':
      who.settle(ok(said.steps));
      break;
    case 'correction':
      who.settle(ok(said.correction));
      break;
    case 'wrong':
      who.settle(wrong(said.error));
      break;
    case 'broken':
      who.fail(failureOf(said.error));
      break;
    default:
      unreachable(said);
  }
  done(said.id);
}

/**
 * The worker did not arrive, which has no message, or died of a fault: it will answer nothing. The
 * next question starts another.
 */
function breakDown(message: string | undefined): void {
  worker = null;
  for (const [id, { fail }] of waiting) {
    fail(message ? new Error(message) : new NotFetched());
    done(id);
  }
}
