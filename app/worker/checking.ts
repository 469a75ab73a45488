/** Check requests. Checks a scenario's expectations in batches of seeds and reports progress. */
import { withCoverage } from '../../sim-core/run/claim-coverage.ts';
import { findScenario } from '../../sim-core/run/prepare.ts';
import { formatListOrNone } from '../../sim-core/lesson/resolve.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { lessonRows, listBatches, type TalliedBatch } from '../../sim-core/explore/lesson-rows.ts';
import { addTallies, NO_RUNS, tallyRuns, type Tally } from '../../sim-core/explore/tally.ts';
import type { WorkerRequest, WorkerResponse } from './messages.ts';

type CheckRequest = Extract<WorkerRequest, { type: 'check' }>;

/** Batch size. Other requests are served between batches. */
const SEEDS_PER_BATCH = 20;
const MAX_SEEDS = 10_000;

export function* checkInChunks(
  scenarios: readonly Scenario[],
  request: CheckRequest,
): Generator<WorkerResponse> {
  const { id } = request;
  const target = resolveTarget(scenarios, request);
  if (typeof target === 'string') {
    yield { type: 'inputError', id, error: target };
    return;
  }
  const { scenario, variants } = target;
  const { lesson } = scenario;
  const lots = listBatches(lesson, variants);
  const of = lots.length * request.seeds;
  const tallied: TalliedBatch[] = [];
  for (const [index, lot] of lots.entries()) {
    let tally: Tally = NO_RUNS;
    for (let first = 1; first <= request.seeds; first += SEEDS_PER_BATCH) {
      const last = Math.min(first + SEEDS_PER_BATCH - 1, request.seeds);
      tally = addTallies(tally, tallyRuns(scenario, lot, { first, last }));
      yield { type: 'progress', id, done: index * request.seeds + last, of };
    }
    tallied.push({ ...lot, tally });
  }
  yield { type: 'check', id, rows: withCoverage(lessonRows(scenario, tallied), scenario) };
}

interface CheckTarget {
  readonly scenario: Scenario;
  readonly variants: readonly string[];
}

/** Resolves the request to a scenario and its variants, or returns an error message. */
function resolveTarget(
  scenarios: readonly Scenario[],
  request: CheckRequest,
): CheckTarget | string {
  const scenario = findScenario(request.scenario, scenarios);
  if (!scenario.ok) return scenario.error;
  const { variant, seeds } = request;
  if (!Number.isInteger(seeds) || seeds < 1 || seeds > MAX_SEEDS) {
    return `The number of seeds must be an integer from 1 to ${MAX_SEEDS}.`;
  }
  const variantIds = scenario.value.lesson.variants.map((one) => one.id);
  if (variant !== undefined && !variantIds.includes(variant)) {
    return (
      `${request.scenario} has no variant “${variant}”. Its variants are ` +
      `${formatListOrNone(variantIds)}.`
    );
  }
  return { scenario: scenario.value, variants: variant === undefined ? variantIds : [variant] };
}
