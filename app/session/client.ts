/** Worker client. Sends requests to the simulation worker and returns promises of the responses. */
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

/** A pending request. The promise rejects only on an internal error. */
export interface PendingAnswer<T> {
  readonly answer: Promise<Result<T>>;
  /** Cancels the request. The promise then never settles. */
  stop(): void;
}

export type Progress = (done: number, of: number) => void;

/** @param asks true to include the lesson's question */
export function askRun(spec: RunSpec, asks = false): PendingAnswer<ShownRun> {
  return ask<ShownRun>((id) => ({ ask: 'run', id, spec, asks }));
}

/** Finds the corrections that changed a link's run. The response is null if none did. */
export function askCorrection(link: ParsedLink): PendingAnswer<CorrectionReport | null> {
  return ask<CorrectionReport | null>((id) => ({ ask: 'correction', id, ...link }));
}

/** Parses a recording off the main thread, because a large file takes a second or two. */
export function askRecording(file: Blob): PendingAnswer<Recording> {
  return ask<Recording>((id) => ({ ask: 'recording', id, file }));
}

/** Requests the state machines of every node in a run, as data. */
export function askCharts(spec: RunSpec): PendingAnswer<readonly NodeChart[]> {
  return ask<readonly NodeChart[]>((id) => ({ ask: 'charts', id, spec }));
}

/** Requests the coverage of the safety claims of a run's variant. */
export function askFootings(spec: RunSpec): PendingAnswer<Footings> {
  return ask<Footings>((id) => ({ ask: 'footings', id, spec }));
}

/** Requests the transitions that the given steps took. */
export function askSteps(
  spec: RunSpec,
  events: readonly number[],
): PendingAnswer<readonly StepTaken[]> {
  return ask<readonly StepTaken[]>((id) => ({ ask: 'steps', id, spec, events }));
}

/** Grades an attempt at a challenge by running it, which takes up to two seconds. */
export function askGrade(attempt: ChallengeAnswer): PendingAnswer<Grade> {
  return ask<Grade>((id) => ({ ask: 'grade', id, attempt }));
}

/** Finds the pairs of deliveries whose order decides a verdict. */
export function askRaces(
  { spec, most }: Pick<Exploring, 'spec' | 'most'>,
  onSoFar: (races: Races) => void,
): PendingAnswer<Races> {
  return ask<Races>((id) => ({ ask: 'races', id, spec, most }), undefined, onSoFar);
}

/** Estimates the probability of a violation at points along a run. */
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

/** Returns the number of pending requests. */
export function pendingAnswers(): number {
  return waiting.size;
}

/** Calls back when the last pending request completes or is cancelled. */
export function onAnswered(callback: () => void): void {
  answered.add(callback);
}

/** Cancelling a request older than this many milliseconds replaces the worker. */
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
  /** Time of the request, from `performance.now()`. */
  readonly since: number;
  readonly settle: (answer: Result<Answer>) => void;
  readonly fail: (error: Error) => void;
  readonly onProgress: Progress | undefined;
  readonly onSoFar: ((answer: Answer) => void) | undefined;
}

const waiting = new Map<number, Waiting>();
const answered = new Set<() => void>();
let worker: Worker | null = null;
let lastId = 0;

function ask<T extends Answer>(
  question: (id: number) => Ask,
  onProgress?: Progress,
  onSoFar?: (answer: T) => void,
): PendingAnswer<T> {
  const id = ++lastId;
  const asking = question(id);
  const answer = new Promise<Result<T>>((settle, fail) => {
    const since = performance.now();
    // The request determines the response type.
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
  'Lightcone cannot run in this frame. Add “allow-scripts allow-same-origin” to the frame’s ' +
  'sandbox attribute.';

/**
 * Cancels a request. A worker in a long run cannot receive messages, so it is replaced and the
 * other requests are sent again.
 */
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

/** Handles a response. Responses to cancelled requests are ignored. */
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
      // Only dedicated workers get these requests.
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
 * Fails all pending requests after the worker crashed or failed to load. A load failure has no
 * message. The next request starts a new worker.
 */
function breakDown(message: string | undefined): void {
  worker = null;
  for (const [id, { fail }] of waiting) {
    fail(message ? new Error(message) : new NotFetched());
    done(id);
  }
}
