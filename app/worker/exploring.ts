/**
 * Race and probability analysis of a run. The work is done in chunks, each of which reports the
 * results so far.
 */
import { canonical, type LooseJson } from '../../sim-core/base/json.ts';
import { estimateProbabilities } from '../../sim-core/explore/probability.ts';
import { exploreRaces } from '../../sim-core/explore/races.ts';
import { createSeedSampler } from '../../sim-core/explore/seeds.ts';
import type { Stepwise } from '../../sim-core/explore/stepwise.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { WorkerRequest, WorkerResponse } from './messages.ts';

export function* exploreInChunks(
  scenarios: readonly Scenario[],
  request: Extract<WorkerRequest, { type: 'races' | 'probability' }>,
): Generator<WorkerResponse> {
  const { id, most } = request;
  const prepared = prepareRun(scenarios, request.spec);
  if (!prepared.ok) return yield { type: 'inputError', id, error: prepared.error };
  const { scenario, spec } = prepared.value;
  if (request.type === 'races') {
    const races = exploreRaces(scenario, spec, most);
    for (const report of yieldReports(races)) yield { type: 'races', id, report };
    return;
  }
  const chances = estimateProbabilities(scenario, spec, request.claim, most);
  if (!chances.ok) return yield { type: 'inputError', id, error: chances.error };
  for (const report of yieldReports(chances.value)) yield { type: 'probability', id, report };
}

/**
 * Returns a claim's outcome for a batch of seeds. A pool worker gets many batches for one spec, so
 * the state machines are built once and cached.
 */
export function computeEndings(
  scenarios: readonly Scenario[],
  { id, spec, claim, seeds }: Extract<WorkerRequest, { type: 'samples' }>,
): WorkerResponse {
  const about = canonical({ spec, claim } as unknown as LooseJson);
  if (last?.about !== about) {
    const prepared = prepareRun(scenarios, spec);
    const endings = prepared.ok
      ? createSeedSampler(prepared.value.scenario, spec, claim)
      : prepared;
    last = { about, endings };
  }
  return last.endings.ok
    ? { type: 'samples', id, endings: last.endings.value(seeds) }
    : { type: 'inputError', id, error: last.endings.error };
}

let last: {
  readonly about: string;
  readonly endings: ReturnType<typeof createSeedSampler>;
} | null = null;

/** Chunk duration in milliseconds. Other requests are served between chunks. */
const CHUNK_MS = 200;

function* yieldReports<Report>(work: Stepwise<Report>): Generator<Report> {
  for (let hasMore = true; hasMore;) {
    const until = performance.now() + CHUNK_MS;
    do hasMore = work.advance();
    while (hasMore && performance.now() < until);
    yield work.report();
  }
}
