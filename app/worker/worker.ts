/**
 * Where runs are made, beside the page and never on it. Questions wait in a queue; between two
 * pieces of work the worker hears what it was told meanwhile, so that a question can be taken back.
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

/** The global object of a worker; the page's types do not know it. */
interface WorkerScope {
  /** The link whose run will be asked for first, or ''. */
  readonly name: string;
  postMessage(tell: Tell, transfer: readonly ArrayBufferLike[]): void;
  addEventListener(type: 'message', listener: (event: { readonly data: Ask }) => void): void;
}

/** What was asked, done piece by piece; the last piece is the answer. */
type Work = Iterator<Tell>;

const scope = globalThis as unknown as WorkerScope;
const queue = new Map<number, Work>();
/** Questions whose scenarios are still being loaded. */
const loading = new Set<number>();
const turn = new MessageChannel();

// What cannot be loaded is told when it is asked for.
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

/** What is asked about a scenario. */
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
    // Meanwhile it may have been taken back.
    if (!loading.has(id)) return;
    queue.set(id, work);
    if (queue.size === 1) nextTurn();
  } catch (error) {
    tellBroken(id, error);
  } finally {
    loading.delete(id);
  }
}

/** With all that it needs. */
async function loaded(asked: Question | Extract<Ask, { ask: 'search' }>): Promise<Work> {
  if (asked.ask === 'search') {
    const { searchInPieces } = await import('./searching.ts');
    return searchInPieces(await scenariosFor(asked.search.spec.scenario), asked);
  }
  const wanted = asked.ask === 'check' ? asked.scenario : asked.spec.scenario;
  // A script on the page may name anything.
  return workOf(asked, await scenariosFor(String(wanted)));
}

type RecordingAsk = Extract<Ask, { ask: 'recording' }>;

/** What reads recordings is fetched with the first. */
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
  // A question that was served goes to the end of the queue: a long check lets short runs pass.
  const [id, work] = next;
  queue.delete(id);
  if (servePiece(id, work)) queue.set(id, work);
  if (queue.size > 0) nextTurn();
};

function nextTurn(): void {
  turn.port2.postMessage(null);
}

/** Whether there is more to do. */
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
