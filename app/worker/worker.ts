/**
 * Simulation worker. All runs are simulated here, off the main thread. Requests wait in a queue.
 * The worker reads new messages between chunks of work, so a request can be cancelled.
 */
import { unreachable } from '../../sim-core/base/assert.ts';
import { outcomesOf } from '../../sim-core/explore/often.ts';
import { tallyRuns } from '../../sim-core/explore/tally.ts';
import { footingsOf } from '../../sim-core/run/footings.ts';
import { findScenario, prepareRun } from '../../sim-core/run/prepare.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import { buffersOf } from '../../sim-core/trace/columns.ts';
import { checkInPieces } from './checking.ts';
import type { Ask, Tell } from './messages.ts';
import { tellCharts, tellSteps } from './charts.ts';
import { explainLink } from './correcting.ts';
import { exploreInPieces, tellEndings } from './exploring.ts';
import { scenariosFor, tellGrade } from './grading.ts';
import { prepare, takePrepared } from './prepared.ts';
import { showRun } from './shown-run.ts';

/** The worker's global scope, which the DOM types do not declare. */
interface WorkerScope {
  /** Link of the first run that the page will request, or ''. */
  readonly name: string;
  postMessage(tell: Tell, transfer: readonly ArrayBufferLike[]): void;
  addEventListener(type: 'message', listener: (event: { readonly data: Ask }) => void): void;
}

/** The work for one request, in chunks. The last chunk yields the final response. */
type Work = Iterator<Tell>;

const scope = globalThis as unknown as WorkerScope;
const queue = new Map<number, Work>();
/** Requests whose scenarios are still loading. */
const loading = new Set<number>();
const turn = new MessageChannel();

// A load failure is reported when the page requests the run.
if (scope.name !== '') prepare(scope.name).catch(() => undefined);

scope.addEventListener('message', ({ data }) => {
  if (data.ask === 'stop') {
    loading.delete(data.id);
    queue.delete(data.id);
    return;
  }
  loading.add(data.id);
  void begin(data);
});

/** A request about a scenario. */
type Question = Exclude<Ask, { ask: 'stop' | 'recording' | 'grade' | 'search' }>;

async function begin(asked: Exclude<Ask, { ask: 'stop' }>): Promise<void> {
  const { id } = asked;
  try {
    if (asked.ask === 'recording') return await read(asked);
    if (asked.ask === 'grade') {
      const told = await tellGrade(asked);
      if (loading.has(id)) tell(told);
      return;
    }
    const work = await loaded(asked);
    // The request may have been cancelled while loading.
    if (!loading.has(id)) return;
    queue.set(id, work);
    if (queue.size === 1) nextTurn();
  } catch (error) {
    tellBroken(id, error);
  } finally {
    loading.delete(id);
  }
}

/** Loads the modules that a request needs and returns its work. */
async function loaded(asked: Question | Extract<Ask, { ask: 'search' }>): Promise<Work> {
  if (asked.ask === 'search') {
    const { searchInPieces } = await import('./searching.ts');
    return searchInPieces(await scenariosFor(asked.search.spec.scenario), asked);
  }
  const wanted = asked.ask === 'check' ? asked.scenario : asked.spec.scenario;
  // A script on the page can send a value of any type.
  return workOf(asked, await scenariosFor(String(wanted)));
}

type RecordingAsk = Extract<Ask, { ask: 'recording' }>;

/** The recording parser is loaded on first use. */
async function read({ id, file }: RecordingAsk): Promise<void> {
  const { readRecording } = await import('../../sim-core/exchange/recording/read.ts');
  const recording = readRecording(await file.text());
  if (!loading.has(id)) return;
  tell(
    recording.ok
      ? { tell: 'recording', id, recording: recording.value }
      : { tell: 'wrong', id, error: recording.error },
  );
}

function workOf(asked: Question, scenarios: readonly Scenario[]): Work {
  switch (asked.ask) {
    case 'run':
      return runWork(asked, scenarios);
    case 'check':
      return checkWork(asked, scenarios);
    case 'often':
      return oftenWork(asked, scenarios);
    case 'tally':
      return tallyWork(asked, scenarios);
    case 'endings':
      return inOnePiece(() => tellEndings(scenarios, asked));
    case 'races':
    case 'chances':
      return exploreInPieces(scenarios, asked);
    case 'charts':
      return inOnePiece(() => tellCharts(scenarios, asked));
    case 'footings':
      return footingsWork(asked, scenarios);
    case 'steps':
      return inOnePiece(() => tellSteps(scenarios, asked));
    case 'correction':
      return explainLink(scenarios, asked);
    default:
      return unreachable(asked);
  }
}

turn.port1.onmessage = () => {
  const next = queue.entries().next().value;
  if (!next) return;
  // Round-robin scheduling, so that a long check does not block short runs.
  const [id, work] = next;
  queue.delete(id);
  if (servePiece(id, work)) queue.set(id, work);
  if (queue.size > 0) nextTurn();
};

function nextTurn(): void {
  turn.port2.postMessage(null);
}

/** Runs one chunk. Returns true if there is more work. */
function servePiece(id: number, work: Work): boolean {
  try {
    const piece = work.next();
    if (piece.done) return false;
    tell(piece.value);
    return true;
  } catch (error) {
    tellBroken(id, error);
    return false;
  }
}

function tellBroken(id: number, error: unknown): void {
  tell({ tell: 'broken', id, error: error instanceof Error ? error.message : String(error) });
}

function tell(said: Tell): void {
  scope.postMessage(said, buffersIn(said));
}

function buffersIn(said: Tell): readonly ArrayBufferLike[] {
  if (said.tell === 'run') return buffersOf(said.run.trace);
  if (said.tell === 'grade') return said.grade.shownBy ? buffersOf(said.grade.shownBy.trace) : [];
  return said.tell === 'recording' ? buffersOf(said.recording.trace) : [];
}

type RunAsk = Extract<Ask, { ask: 'run' }>;

function* runWork({ id, spec, asks = false }: RunAsk, scenarios: readonly Scenario[]): Work {
  const run = takePrepared(spec, asks) ?? showRun(scenarios, spec, asks);
  yield run.ok ? { tell: 'run', id, run: run.value } : { tell: 'wrong', id, error: run.error };
}

type OftenAsk = Extract<Ask, { ask: 'often' }>;

function* oftenWork({ id, spec, seeds }: OftenAsk, scenarios: readonly Scenario[]): Work {
  const prepared = prepareRun(scenarios, spec);
  yield prepared.ok
    ? { tell: 'often', id, outcomes: outcomesOf(prepared.value.scenario, spec, seeds) }
    : { tell: 'wrong', id, error: prepared.error };
}

type TallyAsk = Extract<Ask, { ask: 'tally' }>;

function* tallyWork({ id, spec, seeds }: TallyAsk, scenarios: readonly Scenario[]): Work {
  const prepared = prepareRun(scenarios, spec);
  yield prepared.ok
    ? { tell: 'tally', id, tally: tallyRuns(prepared.value.scenario, spec, seeds) }
    : { tell: 'wrong', id, error: prepared.error };
}

type FootingsAsk = Extract<Ask, { ask: 'footings' }>;

function* footingsWork({ id, spec }: FootingsAsk, scenarios: readonly Scenario[]): Work {
  const scenario = findScenario(spec.scenario, scenarios);
  yield scenario.ok
    ? { tell: 'footings', id, footings: footingsOf(scenario.value, spec.variant) }
    : { tell: 'wrong', id, error: scenario.error };
}

function* inOnePiece(answer: () => Tell): Work {
  yield answer();
}

type CheckAsk = Extract<Ask, { ask: 'check' }>;

function* checkWork(asked: CheckAsk, scenarios: readonly Scenario[]): Work {
  const { id } = asked;
  for (const piece of checkInPieces(scenarios, asked)) yield { ...piece, id };
}
