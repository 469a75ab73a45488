/**
 * Searches that run in chunks and report progress between them. Each search has a dedicated worker,
 * so it does not yield to other requests. This file is loaded on first use.
 */
import { assert, unreachable } from '../../sim-core/base/assert.ts';
import { generateTest } from '../../sim-core/jobs/generate-test.ts';
import { findLivenessTarget } from '../../sim-core/explore/liveness/target.ts';
import { startMinimizing } from '../../sim-core/explore/minimize.ts';
import { auditSearch } from '../../sim-core/explore/states/audit.ts';
import { getConfiguration } from '../../sim-core/explore/states/configuration.ts';
import { measureCoverage } from '../../sim-core/explore/states/coverage.ts';
import type { SearchReport } from '../../sim-core/reports/search.ts';
import { searchStates } from '../../sim-core/explore/states/search.ts';
import { NO_FAULTS } from '../../sim-core/lesson/budgets.ts';
import { getStoredDoubts, whyNotModelChecked } from '../../sim-core/run/claim-coverage.ts';
import { isObservation } from '../../sim-core/lesson/observation.ts';
import { findPublished } from '../../sim-core/lesson/published.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { createSeedRunner, getParameters } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { describeSteps } from '../../sim-core/run/describe-steps.ts';
import { findSteps, withSteps } from '../../sim-core/run/steps.ts';
import { openTrace } from '../../sim-core/trace/trace.ts';
import type { WorkerRequest, WorkerResponse } from './messages.ts';
import { inChunks, STATES_PER_BATCH } from './chunks.ts';
import { findLivelocks } from './liveness.ts';
import { DEFAULT_SEARCH_BYTES } from './search-messages.ts';
import type {
  ModelSummary,
  SearchUpdate,
  SearchRequest,
  CounterexampleRun,
} from './search-messages.ts';
import { buildRunPayload } from './run-payload.ts';
import { runSwarmShard } from './swarm.ts';

/** Yields partial results, and returns an error message if the search is impossible. */
type Chunks<Kind extends SearchRequest['for']> = Generator<SearchUpdate<Kind>, string | void>;

export function* searchInChunks(
  scenarios: readonly Scenario[],
  { id, search }: Extract<WorkerRequest, { type: 'search' }>,
): Generator<WorkerResponse> {
  const prepared = prepareRun(scenarios, search.spec);
  if (!prepared.ok) return yield { type: 'inputError', id, error: prepared.error };
  const chunks = startSearch(prepared.value.scenario, search);
  let chunk = chunks.next();
  for (; !chunk.done; chunk = chunks.next()) {
    yield { type: 'search', id, found: chunk.value, isOver: false };
  }
  yield typeof chunk.value === 'string'
    ? { type: 'inputError', id, error: chunk.value }
    : { type: 'search', id, found: {}, isOver: true };
}

function startSearch(
  scenario: Scenario,
  search: SearchRequest,
): Generator<SearchUpdate, string | void> {
  switch (search.for) {
    case 'shortest':
      return findCounterexample(scenario, search);
    case 'failure':
      return findFailingSeed(scenario, search);
    case 'configurations':
      return listModels(scenario, search);
    case 'states':
      return checkModel(scenario, search);
    case 'liveness':
      return findLivelocks(scenario, search);
    case 'swarm':
      return runSwarmShard(scenario, search, (run, claim) =>
        buildCounterexample(scenario, run, claim),
      );
    case 'coverage':
      return streamCoverage(scenario, search);
    default:
      return unreachable(search);
  }
}

function* findCounterexample(
  scenario: Scenario,
  request: SearchRequest<'shortest'>,
): Chunks<'shortest'> {
  const { spec, claim, isThorough } = request;
  const limits = { mostBytes: DEFAULT_SEARCH_BYTES, ...(isThorough ? { states: Infinity } : {}) };
  const search = startMinimizing(scenario, spec, { claim, ...limits });
  if (!search.ok) return search.error;
  let lastSent: RunSpec | null = null;
  for (const _ of inChunks(() => search.value.advance())) {
    const report = search.value.report();
    const isNew: boolean = report.stage !== 'shrinking' && report.spec !== lastSent;
    if (isNew) lastSent = report.spec;
    yield isNew ? { report, short: buildCounterexample(scenario, report.spec, claim) } : { report };
  }
}

function* findFailingSeed(
  scenario: Scenario,
  request: SearchRequest<'failure'>,
): Chunks<'failure'> {
  const runSeed = createSeedRunner(scenario, request.spec, { skipFingerprint: true });
  let [tried, hasFailed] = [0, false];
  const tryNext = (): boolean => {
    const verdict = runSeed(++tried).verdicts.find(({ claim }) => claim === request.claim);
    hasFailed = verdict?.outcome === 'violated';
    return !hasFailed && tried < request.seeds;
  };
  for (const _ of inChunks(tryNext)) yield hasFailed ? { tried, seed: tried } : { tried };
}

function* listModels(
  scenario: Scenario,
  { spec }: SearchRequest<'configurations'>,
): Chunks<'configurations'> {
  const published = findPublished(scenario, getParameters(scenario, spec));
  const configurations = scenario.lesson.variants.map(({ id: variant }): ModelSummary => {
    const { config, isMinimalModel } = getConfiguration(scenario, { ...spec, variant });
    const liveness = findLivenessTarget(scenario, { ...spec, variant });
    return {
      variant,
      isMinimalModel,
      ...(config.derived && { parameters: config.derived.parameters }),
      hasSymmetry: (config.symmetric ?? []).length > 0,
      ...(published && { published }),
      hasScript: config.script.length > 0,
      disabled: config.disabled,
      whenIdle: config.whenIdle ?? [],
      observations: scenario.lesson.claims
        .map(({ name }) => name)
        .filter((name) => isObservation(scenario.lesson, variant, name)),
      doubts: getStoredDoubts(scenario, variant),
      leftOut: whyNotModelChecked(scenario, variant),
      nodes: config.nodes.map(({ name }) => name),
      budgets: { ...NO_FAULTS, ...config.budgets },
      claims: config.claims.map(({ name, kind }) => ({ name, kind })),
      ...(!liveness.ok && { whyNoLiveness: liveness.error }),
    };
  });
  yield { configurations };
}

function* checkModel(
  scenario: Scenario,
  { spec, options, until = Infinity }: SearchRequest<'states'>,
): Chunks<'states'> {
  const { config, isMinimalModel } = getConfiguration(scenario, spec);
  const startedAt = performance.now();
  const search = searchStates(config, { seed: scenario.lesson.seed, ...options });
  const violations = new Map<string, CounterexampleRun>();
  const newViolations = ({ findings, seed }: SearchReport): SearchUpdate<'states'> => {
    const previousCount = violations.size;
    for (const finding of findings) {
      if (finding.outcome !== 'violated' || violations.has(finding.claim)) continue;
      const run = withSteps(
        { ...spec, seed },
        finding.steps,
        isMinimalModel ? { smallest: true } : {},
      );
      violations.set(finding.claim, buildCounterexample(scenario, run, finding.claim));
    }
    return violations.size > previousCount ? { violations: [...violations.values()] } : {};
  };
  let expanded = 0;
  const advance = (): boolean => {
    const states = Math.min(STATES_PER_BATCH, until - expanded);
    expanded += states;
    return search.advance(states) && expanded < until;
  };
  for (const _ of inChunks(advance)) {
    const rawReport = search.report();
    const report = rawReport.reach === 'under way' ? rawReport : auditSearch(config, rawReport);
    yield {
      report,
      expanded,
      milliseconds: performance.now() - startedAt,
      ...newViolations(report),
    };
  }
}

function* streamCoverage(
  scenario: Scenario,
  { spec, seeds }: SearchRequest<'coverage'>,
): Chunks<'coverage'> {
  const coverage = measureCoverage(scenario, spec);
  let seedsLeft = seeds;
  for (const _ of inChunks(() => coverage.advance(1) && --seedsLeft > 0)) {
    yield { report: coverage.report() };
  }
}

export function buildCounterexample(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
): CounterexampleRun {
  const run = buildRunPayload([scenario], spec);
  assert(run.ok, 'the steps of a counterexample must be runnable');
  const trace = openTrace(run.value.trace);
  const length = findSteps(spec)?.steps.length ?? 0;
  const described = describeSteps(trace, length + 1);
  return {
    claim,
    run: run.value,
    steps: described.slice(0, length),
    until: described[length]?.event ?? trace.length,
    test: generateTest(scenario, spec, claim),
  };
}
