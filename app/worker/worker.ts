/**
 * Simulation worker. All runs are simulated here, off the main thread. Requests wait in a queue.
 * The worker reads new messages between chunks of work, so a request can be cancelled.
 */
import { unreachable } from '../../sim-core/base/assert.ts';
import { sampleOutcomes } from '../../sim-core/explore/outcome-rates.ts';
import { tallyRuns } from '../../sim-core/explore/tally.ts';
import { computeCoverage } from '../../sim-core/run/claim-coverage.ts';
import { findScenario, prepareRun } from '../../sim-core/run/prepare.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { getBuffers } from '../../sim-core/trace/columns.ts';
import { checkInChunks } from './checking.ts';
import type { WorkerRequest, WorkerResponse } from './messages.ts';
import { describeMachines, describeSteps } from './machines.ts';
import { explainLink } from './correcting.ts';
import { exploreInChunks, computeEndings } from './exploring.ts';
import { loadScenarios, gradeAttempt } from './grading.ts';
import { prefetchRun, takePrefetched } from './prefetch.ts';
import { buildRunPayload } from './run-payload.ts';

/** The worker's global scope, which the DOM types do not declare. */
interface WorkerScope {
  /** Link of the first run that the page will request, or ''. */
  readonly name: string;
  postMessage(respond: WorkerResponse, transfer: readonly ArrayBufferLike[]): void;
  addEventListener(
    type: 'message',
    listener: (event: { readonly data: WorkerRequest }) => void,
  ): void;
}

/** The work for one request, in chunks. The last chunk yields the final response. */
type Work = Iterator<WorkerResponse>;

const scope = globalThis as unknown as WorkerScope;
const queue = new Map<number, Work>();
/** Requests whose scenarios are still loading. */
const loading = new Set<number>();
const scheduler = new MessageChannel();

// A load failure is reported when the page requests the run.
if (scope.name !== '') prefetchRun(scope.name).catch(() => undefined);

scope.addEventListener('message', ({ data }) => {
  if (data.type === 'stop') {
    loading.delete(data.id);
    queue.delete(data.id);
    return;
  }
  loading.add(data.id);
  void handleRequest(data);
});

/** A request about a scenario. */
type ScenarioRequest = Exclude<WorkerRequest, { type: 'stop' | 'recording' | 'grade' | 'search' }>;

async function handleRequest(request: Exclude<WorkerRequest, { type: 'stop' }>): Promise<void> {
  const { id } = request;
  try {
    if (request.type === 'recording') return await read(request);
    if (request.type === 'grade') {
      const response = await gradeAttempt(request);
      if (loading.has(id)) respond(response);
      return;
    }
    const work = await loadWork(request);
    // The request may have been cancelled while loading.
    if (!loading.has(id)) return;
    queue.set(id, work);
    if (queue.size === 1) scheduleNext();
  } catch (error) {
    reportInternalError(id, error);
  } finally {
    loading.delete(id);
  }
}

/** Loads the modules that a request needs and returns its work. */
async function loadWork(
  request: ScenarioRequest | Extract<WorkerRequest, { type: 'search' }>,
): Promise<Work> {
  if (request.type === 'search') {
    const { searchInChunks } = await import('./searching.ts');
    return searchInChunks(await loadScenarios(request.search.spec.scenario), request);
  }
  const wanted = request.type === 'check' ? request.scenario : request.spec.scenario;
  // A script on the page can send a value of any type.
  return createWork(request, await loadScenarios(String(wanted)));
}

type RecordingRequest = Extract<WorkerRequest, { type: 'recording' }>;

/** The recording parser is loaded on first use. */
async function read({ id, file }: RecordingRequest): Promise<void> {
  const { readRecording } = await import('../../sim-core/exchange/recording/read.ts');
  const recording = readRecording(await file.text());
  if (!loading.has(id)) return;
  respond(
    recording.ok
      ? { type: 'recording', id, recording: recording.value }
      : { type: 'inputError', id, error: recording.error },
  );
}

function createWork(request: ScenarioRequest, scenarios: readonly Scenario[]): Work {
  switch (request.type) {
    case 'run':
      return runWork(request, scenarios);
    case 'check':
      return checkWork(request, scenarios);
    case 'outcomes':
      return outcomesWork(request, scenarios);
    case 'tally':
      return tallyWork(request, scenarios);
    case 'samples':
      return singleChunk(() => computeEndings(scenarios, request));
    case 'races':
    case 'probability':
      return exploreInChunks(scenarios, request);
    case 'machines':
      return singleChunk(() => describeMachines(scenarios, request));
    case 'coverage':
      return coverageWork(request, scenarios);
    case 'steps':
      return singleChunk(() => describeSteps(scenarios, request));
    case 'correction':
      return explainLink(scenarios, request);
    default:
      return unreachable(request);
  }
}

scheduler.port1.onmessage = () => {
  const next = queue.entries().next().value;
  if (!next) return;
  // Round-robin scheduling, so that a long check does not block short runs.
  const [id, work] = next;
  queue.delete(id);
  if (serveChunk(id, work)) queue.set(id, work);
  if (queue.size > 0) scheduleNext();
};

function scheduleNext(): void {
  scheduler.port2.postMessage(null);
}

/** Runs one chunk. Returns true if there is more work. */
function serveChunk(id: number, work: Work): boolean {
  try {
    const chunk = work.next();
    if (chunk.done) return false;
    respond(chunk.value);
    return true;
  } catch (error) {
    reportInternalError(id, error);
    return false;
  }
}

function reportInternalError(id: number, error: unknown): void {
  respond({
    type: 'internalError',
    id,
    error: error instanceof Error ? error.message : String(error),
  });
}

function respond(response: WorkerResponse): void {
  scope.postMessage(response, getTransferables(response));
}

function getTransferables(response: WorkerResponse): readonly ArrayBufferLike[] {
  if (response.type === 'run') return getBuffers(response.run.trace);
  if (response.type === 'grade')
    return response.grade.shownBy ? getBuffers(response.grade.shownBy.trace) : [];
  return response.type === 'recording' ? getBuffers(response.recording.trace) : [];
}

type RunRequestMessage = Extract<WorkerRequest, { type: 'run' }>;

function* runWork(
  { id, spec, asks = false }: RunRequestMessage,
  scenarios: readonly Scenario[],
): Work {
  const run = takePrefetched(spec, asks) ?? buildRunPayload(scenarios, spec, asks);
  yield run.ok ? { type: 'run', id, run: run.value } : { type: 'inputError', id, error: run.error };
}

type OutcomesRequest = Extract<WorkerRequest, { type: 'outcomes' }>;

function* outcomesWork({ id, spec, seeds }: OutcomesRequest, scenarios: readonly Scenario[]): Work {
  const prepared = prepareRun(scenarios, spec);
  yield prepared.ok
    ? { type: 'outcomes', id, outcomes: sampleOutcomes(prepared.value.scenario, spec, seeds) }
    : { type: 'inputError', id, error: prepared.error };
}

type TallyRequest = Extract<WorkerRequest, { type: 'tally' }>;

function* tallyWork({ id, spec, seeds }: TallyRequest, scenarios: readonly Scenario[]): Work {
  const prepared = prepareRun(scenarios, spec);
  yield prepared.ok
    ? { type: 'tally', id, tally: tallyRuns(prepared.value.scenario, spec, seeds) }
    : { type: 'inputError', id, error: prepared.error };
}

type CoverageRequest = Extract<WorkerRequest, { type: 'coverage' }>;

function* coverageWork({ id, spec }: CoverageRequest, scenarios: readonly Scenario[]): Work {
  const scenario = findScenario(spec.scenario, scenarios);
  yield scenario.ok
    ? { type: 'coverage', id, coverage: computeCoverage(scenario.value, spec.variant) }
    : { type: 'inputError', id, error: scenario.error };
}

function* singleChunk(compute: () => WorkerResponse): Work {
  yield compute();
}

type CheckRequest = Extract<WorkerRequest, { type: 'check' }>;

function* checkWork(request: CheckRequest, scenarios: readonly Scenario[]): Work {
  const { id } = request;
  for (const chunk of checkInChunks(scenarios, request)) yield { ...chunk, id };
}
