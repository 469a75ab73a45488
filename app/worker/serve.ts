/**
 * Request handling, for the page's worker and the sandbox's. Requests wait in a queue. A worker
 * reads new messages between chunks of work, so a request can be cancelled.
 */
import { unreachable } from '../../sim-core/base/assert.ts';
import { toProblem, type Result } from '../../sim-core/base/result.ts';
import { omitFaultModel } from '../../sim-core/lesson/fault-model.ts';
import { computeCoverage } from '../../sim-core/run/display/claim-coverage.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import { findScenario } from '../../sim-core/run/prepare.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { getBuffers } from '../../sim-core/trace/columns.ts';
import type { WorkerRequest, WorkerResponse } from './messages.ts';
import { buildRunPayload } from './run-payload.ts';
import { runWithQuestion } from './serve-question.ts';

/** The page's end of a worker. */
export interface Port {
  postMessage(response: WorkerResponse, transfer: ArrayBuffer[]): void;
  onmessage: ((event: MessageEvent<WorkerRequest>) => void) | null;
}

/** The responses to one request. Other requests are served after each, and after a null. */
export type Responses = Iterator<WorkerResponse | null>;

export type WorkRequest = Exclude<WorkerRequest, { type: 'stop' }>;

/** A request about a scenario. */
export type ScenarioRequest = Exclude<WorkRequest, { type: 'grade' | 'introduction' }>;

/** @param loadWork loads the modules that a request needs, and returns its work */
export function serve(port: Port, loadWork: (request: WorkRequest) => Promise<Responses>): void {
  const queue = new Map<number, Responses>();
  /** Requests whose scenarios are still loading. */
  const loading = new Set<number>();
  const scheduler = new MessageChannel();

  port.onmessage = ({ data }) => {
    if (data.type !== 'stop') return void enqueue(data);
    loading.delete(data.id);
    queue.delete(data.id);
  };

  scheduler.port1.onmessage = () => {
    const next = queue.entries().next().value;
    if (!next) return;
    // Round-robin scheduling, so that a long check does not block short runs.
    const [id, work] = next;
    queue.delete(id);
    if (serveChunk(port, id, work)) queue.set(id, work);
    if (queue.size > 0) scheduler.port2.postMessage(null);
  };

  async function enqueue(request: WorkRequest): Promise<void> {
    const { id } = request;
    loading.add(id);
    try {
      const work = await loadWork(request);
      // The request may have been cancelled while loading.
      if (!loading.has(id)) return;
      queue.set(id, work);
      if (queue.size === 1) scheduler.port2.postMessage(null);
    } catch (error) {
      reportInternalError(port, id, error);
    } finally {
      loading.delete(id);
    }
  }
}

/** Runs one chunk. Returns true if there is more work. */
function serveChunk(port: Port, id: number, work: Responses): boolean {
  try {
    const chunk = work.next();
    if (chunk.done) return false;
    if (chunk.value) port.postMessage(chunk.value, getTransferables(chunk.value) as ArrayBuffer[]);
    return true;
  } catch (error) {
    reportInternalError(port, id, error);
    return false;
  }
}

function reportInternalError(port: Port, id: number, thrown: unknown): void {
  const error = thrown instanceof Error ? thrown.message : String(thrown);
  port.postMessage({ type: 'internalError', id, error }, []);
}

function getTransferables(response: WorkerResponse): readonly ArrayBufferLike[] {
  if (response.type === 'run') return getBuffers(response.run.trace);
  if (response.type === 'live') return getBuffers(response.live.trace);
  if (response.type === 'grade')
    return response.grade.shownBy ? getBuffers(response.grade.shownBy.trace) : [];
  return [];
}

/** Larger modules that the first diagram does not need are loaded on first use. */
export async function createWork(
  request: ScenarioRequest,
  scenarios: readonly Scenario[],
): Promise<Responses> {
  const { id } = request;
  const withScenario = (name: string, respond: (scenario: Scenario) => WorkerResponse) =>
    singleChunk(() => {
      const found = findScenario(name, scenarios);
      return found.ok ? respond(found.value) : { type: 'inputError', id, ...toProblem(found) };
    });
  switch (request.type) {
    case 'job':
      return (await import('./serve-job.ts')).serveJob(scenarios, request);
    case 'lesson':
      return withScenario(request.scenario, ({ lesson }) => ({
        type: 'lesson',
        id,
        lesson: omitFaultModel(lesson),
      }));
    case 'run':
      return serveRun(scenarios, request);
    case 'live': {
      const { loadNarrator, serveLive } = await import('./serve-live.ts');
      await loadNarrator(request.spec.scenario);
      return singleChunk(() => serveLive(scenarios, request));
    }
    case 'machines': {
      const { describeMachines } = await import('./machines.ts');
      return singleChunk(() => describeMachines(scenarios, request));
    }
    case 'coverage':
      return withScenario(request.spec.scenario, (scenario) => ({
        type: 'coverage',
        id,
        coverage: computeCoverage(scenario, request.spec.variant),
      }));
    case 'steps': {
      const { describeSteps } = await import('./machines.ts');
      return singleChunk(() => describeSteps(scenarios, request));
    }
    case 'accidents': {
      const { serveAccidents } = await import('./serve-accidents.ts');
      return singleChunk(() => serveAccidents(scenarios, request));
    }
    case 'correction':
      return (await import('./correcting.ts')).explainLink(scenarios, request);
    default:
      return unreachable(request);
  }
}

function* serveRun(
  scenarios: readonly Scenario[],
  { id, spec, asks, mayGoOn }: Extract<WorkRequest, { type: 'run' }>,
): Responses {
  const run =
    asks && spec.code !== undefined
      ? yield* runWithQuestion(scenarios, spec, id)
      : buildRunPayload(scenarios, spec, asks, mayGoOn);
  yield toRunResponse(id, run);
}

export function toRunResponse(id: number, run: Result<RunPayload>): WorkerResponse {
  return run.ok
    ? { type: 'run', id, run: run.value }
    : { type: 'inputError', id, ...toProblem(run) };
}

function* singleChunk(compute: () => WorkerResponse): Responses {
  yield compute();
}
