/** Worker client. Sends requests to the simulation worker and returns promises of the responses. */
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import type { JobName, JobRequest, JobResult } from '../../sim-core/jobs/schemas.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import type { Accidents } from '../../sim-core/run/live/accidents.ts';
import type { LiveRequest, LiveView } from '../../sim-core/run/live/view.ts';
import type { NodeMachine, ExplainedStep } from '../../sim-core/run/display/inspect-machines.ts';
import type { CorrectionReport } from '../../sim-core/run/corrections/explain-correction.ts';
import type { ParsedLink } from '../../sim-core/spec/link.ts';
import type { CoverageByClaim } from '../../sim-core/run/display/claim-coverage.ts';
import { upgradeSpec } from '../../sim-core/spec/protocol-link.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { FetchError, classifyLoadError, trackPending } from '../ui/page/loads.ts';
import type { ChallengeAnswer } from '../../sim-core/teaching/answer.ts';
import type { WorkerRequest, Grade, SimulationWorker, WorkerResponse } from '../worker/messages.ts';
import { isWorkerForbidden, nextWorker } from '../worker/start-worker.ts';
import type { HiddenSection } from '../../sim-core/teaching/pack.ts';

/** A pending request. The promise rejects only on an internal error. */
export interface PendingRequest<T> {
  readonly answer: Promise<Result<T>>;
  /** Cancels the request. The promise then never settles. */
  stop(): void;
}

/**
 * @param withQuestion true to include the lesson's question
 * @param mayGoOn true to give the run a later end if an edit needs one
 */
export function requestRun(
  spec: RunSpec,
  withQuestion = false,
  mayGoOn = false,
): PendingRequest<RunPayload> {
  return sendRequest<RunPayload>((id) => ({
    type: 'run',
    id,
    spec,
    asks: withQuestion,
    ...(mayGoOn && { mayGoOn }),
  }));
}

export function requestLiveView(
  request: LiveRequest,
  hidden: readonly HiddenSection[],
): PendingRequest<LiveView> {
  return sendRequest<LiveView>((id) => ({ ...request, type: 'live', id, hidden }));
}

/** Requests the run of “How it works” for a lesson's system. */
export function requestIntroduction(scenario: string): PendingRequest<RunPayload> {
  return sendRequest<RunPayload>((id) => ({ type: 'introduction', id, scenario }));
}

/** Loads a user's protocol in the sandbox. */
export function requestLesson(scenario: string, code: string): PendingRequest<Lesson> {
  return sendRequest<Lesson>((id) => ({ type: 'lesson', id, scenario, code }));
}

/** Finds the corrections that changed a link's run. The response is null if none did. */
export function requestCorrection(link: ParsedLink): PendingRequest<CorrectionReport | null> {
  return sendRequest<CorrectionReport | null>((id) => ({ type: 'correction', id, ...link }));
}

/** Requests the state machines of every node in a run, as data. */
export function requestMachines(spec: RunSpec): PendingRequest<readonly NodeMachine[]> {
  return sendRequest<readonly NodeMachine[]>((id) => ({ type: 'machines', id, spec }));
}

/** Requests the coverage of the safety claims of a run's variant. */
export function requestCoverage(spec: RunSpec): PendingRequest<CoverageByClaim> {
  return sendRequest<CoverageByClaim>((id) => ({ type: 'coverage', id, spec }));
}

/** Requests the claims that hold in a run only by accident. */
export function requestAccidents(spec: RunSpec): PendingRequest<Accidents> {
  return sendRequest<Accidents>((id) => ({ type: 'accidents', id, spec }));
}

/** Requests the transitions that the given steps took. */
export function requestSteps(
  spec: RunSpec,
  events: readonly number[],
): PendingRequest<readonly ExplainedStep[]> {
  return sendRequest<readonly ExplainedStep[]>((id) => ({ type: 'steps', id, spec, events }));
}

/** Grades an attempt at a challenge by running it, which takes up to two seconds. */
export function requestGrade(attempt: ChallengeAnswer): PendingRequest<Grade> {
  return sendRequest<Grade>((id) => ({ type: 'grade', id, attempt }));
}

/** Runs a job in the worker that also serves the open run. */
export function requestJob<Name extends JobName>(
  request: JobRequest<Name>,
  onPartial?: (result: JobResult<Name>) => void,
): PendingRequest<JobResult<Name>> {
  // The cast widens one job's request to the union of all requests.
  const upgraded = { ...request, spec: upgradeSpec(request.spec) } as JobRequest;
  return sendRequest((id) => ({ ...upgraded, type: 'job', id }), onPartial);
}

/** If a cancelled request is older than this many milliseconds, the worker is replaced. */
const CANCEL_TIMEOUT = 500;

interface PendingEntry {
  readonly question: WorkerRequest;
  /** Time of the request, from `performance.now()`. */
  readonly since: number;
  readonly settle: (answer: Result<unknown>) => void;
  readonly fail: (error: Error) => void;
  readonly release: () => void;
  readonly onSoFar: ((answer: unknown) => void) | undefined;
}

const pending = new Map<number, PendingEntry>();
/** The sandbox of each protocol by its code, and the page's own worker under `undefined`. */
const workers = new Map<string | undefined, SimulationWorker>();
let lastId = 0;

function sendRequest<T>(
  question: (id: number) => WorkerRequest,
  onPartial?: (answer: T) => void,
): PendingRequest<T> {
  const id = ++lastId;
  const message = question(id);
  const answer = new Promise<Result<T>>((settle, fail) => {
    const since = performance.now();
    // The request determines the response type.
    const callbacks = { settle, onSoFar: onPartial } as Pick<PendingEntry, 'settle' | 'onSoFar'>;
    pending.set(id, { question: message, since, ...callbacks, fail, release: trackPending() });
  });
  if (isWorkerForbidden()) {
    pending.get(id)?.settle(err(SANDBOXED));
    done(id);
  } else {
    getWorker(getCode(message)).postMessage(message);
  }
  return { answer, stop: () => cancel(id) };
}

const SANDBOXED =
  'Lightcone cannot run in this frame. Add “allow-scripts allow-same-origin” to the frame’s ' +
  'sandbox attribute.';

/**
 * Cancels a request. A worker in a long run cannot receive messages, so it is replaced and the
 * other requests are sent again.
 */
function cancel(id: number): void {
  const entry = pending.get(id);
  if (!entry) return;
  done(id);
  const code = getCode(entry.question);
  if (performance.now() - entry.since < CANCEL_TIMEOUT) {
    workers.get(code)?.postMessage({ type: 'stop', id });
    return;
  }
  closeWorker(code);
  for (const { question } of listPending(code)) getWorker(code).postMessage(question);
}

/** Closes the sandboxes that have no request, except the one for `kept`. */
export function closeIdleSandboxes(kept?: string): void {
  for (const code of workers.keys()) {
    if (code !== undefined && code !== kept && listPending(code).length === 0) closeWorker(code);
  }
}

function closeWorker(code: string | undefined): void {
  workers.get(code)?.terminate();
  workers.delete(code);
}

function getCode(request: WorkerRequest): string | undefined {
  if ('spec' in request) return request.spec.code;
  return 'code' in request ? request.code : undefined;
}

function listPending(code: string | undefined): PendingEntry[] {
  return [...pending.values()].filter(({ question }) => getCode(question) === code);
}

function done(id: number): void {
  pending.get(id)?.release();
  pending.delete(id);
}

function getWorker(code: string | undefined): SimulationWorker {
  const known = workers.get(code);
  if (known) return known;
  const worker = nextWorker(code);
  workers.set(code, worker);
  worker.addEventListener('message', ({ data }) => handleResponse(data));
  worker.addEventListener('error', ({ message }) => failAll(code, message));
  return worker;
}

/** Handles a response. Responses to cancelled requests are ignored. */
function handleResponse(response: WorkerResponse): void {
  const entry = pending.get(response.id);
  if (!entry) return;
  switch (response.type) {
    case 'job':
      if (!response.isOver) return response.result && entry.onSoFar?.(response.result);
      entry.settle(ok(response.result));
      break;
    case 'inputError':
      entry.settle(err(response));
      break;
    case 'internalError':
      entry.fail(classifyLoadError(response.error));
      break;
    default:
      // Every other response to this client has its value in the field that its type names.
      entry.settle(ok(Reflect.get(response, response.type)));
  }
  done(response.id);
}

/**
 * Fails all pending requests after the worker crashed or failed to load. A load failure has no
 * message. The next request starts a new worker.
 */
function failAll(code: string | undefined, message: string | undefined): void {
  workers.delete(code);
  for (const { question, fail } of listPending(code)) {
    fail(message ? new Error(message) : new FetchError());
    done(question.id);
  }
}
