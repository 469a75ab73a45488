/**
 * Searches that run in chunks and report progress between them. Each search has a dedicated worker,
 * so it does not yield to other requests. This file is loaded on first use.
 */
import { assert, unreachable } from '../../sim-core/base/assert.ts';
import { testText } from '../../sim-core/explore/as-test.ts';
import { shortening } from '../../sim-core/explore/shortest.ts';
import { auditSearch } from '../../sim-core/explore/states/audit.ts';
import { configurationOf } from '../../sim-core/explore/states/configuration.ts';
import { coverageOf } from '../../sim-core/explore/states/coverage.ts';
import type { SearchReport } from '../../sim-core/explore/states/report.ts';
import { searchStates } from '../../sim-core/explore/states/search.ts';
import { NO_FAULTS } from '../../sim-core/run/budgets.ts';
import { doubtsOf, notOnStates } from '../../sim-core/run/footings.ts';
import { isObservation } from '../../sim-core/run/observation.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { runner } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { stepsTold } from '../../sim-core/run/step-words.ts';
import { stepsOf, stepsRun } from '../../sim-core/run/steps.ts';
import { openTrace } from '../../sim-core/trace/trace.ts';
import type { Ask, Tell } from './messages.ts';
import { inPieces, STATES_AT_ONCE } from './pieces.ts';
import { BYTES_IN_A_TAB } from './search-messages.ts';
import type { Configuration, Found, SearchAsk, ShortRun } from './search-messages.ts';
import { showRun } from './shown-run.ts';

/** Yields partial results, and returns an error message if the search is impossible. */
type Pieces<Kind extends SearchAsk['for']> = Generator<Found<Kind>, string | void>;

export function* searchInPieces(
  scenarios: readonly Scenario[],
  { id, search }: Extract<Ask, { ask: 'search' }>,
): Generator<Tell> {
  const prepared = prepareRun(scenarios, search.spec);
  if (!prepared.ok) return yield { tell: 'wrong', id, error: prepared.error };
  const pieces = piecesOf(prepared.value.scenario, search);
  let piece = pieces.next();
  for (; !piece.done; piece = pieces.next()) {
    yield { tell: 'search', id, found: piece.value, isOver: false };
  }
  yield typeof piece.value === 'string'
    ? { tell: 'wrong', id, error: piece.value }
    : { tell: 'search', id, found: {}, isOver: true };
}

function piecesOf(scenario: Scenario, search: SearchAsk): Generator<Found, string | void> {
  switch (search.for) {
    case 'shortest':
      return shortestPieces(scenario, search);
    case 'failure':
      return failurePieces(scenario, search);
    case 'configurations':
      return configurationPieces(scenario, search);
    case 'states':
      return statesPieces(scenario, search);
    case 'coverage':
      return coveragePieces(scenario, search);
    default:
      return unreachable(search);
  }
}

function* shortestPieces(scenario: Scenario, asked: SearchAsk<'shortest'>): Pieces<'shortest'> {
  const { spec, claim, isThorough } = asked;
  const most = { mostBytes: BYTES_IN_A_TAB, ...(isThorough ? { states: Infinity } : {}) };
  const begun = shortening(scenario, spec, { claim, ...most });
  if (!begun.ok) return begun.error;
  let shown: RunSpec | null = null;
  for (const _ of inPieces(() => begun.value.advance())) {
    const report = begun.value.report();
    const isNew: boolean = report.stage !== 'shrinking' && report.spec !== shown;
    if (isNew) shown = report.spec;
    yield isNew ? { report, short: shortRun(scenario, report.spec, claim) } : { report };
  }
}

function* failurePieces(scenario: Scenario, asked: SearchAsk<'failure'>): Pieces<'failure'> {
  const runSeed = runner(scenario, asked.spec, { skipFingerprint: true });
  let [tried, hasFailed] = [0, false];
  const tryNext = (): boolean => {
    const verdict = runSeed(++tried).verdicts.find(({ claim }) => claim === asked.claim);
    hasFailed = verdict?.outcome === 'violated';
    return !hasFailed && tried < asked.seeds;
  };
  for (const _ of inPieces(tryNext)) yield hasFailed ? { tried, seed: tried } : { tried };
}

function* configurationPieces(
  scenario: Scenario,
  { spec }: SearchAsk<'configurations'>,
): Pieces<'configurations'> {
  const configurations = scenario.lesson.variants.map(({ id: variant }): Configuration => {
    const { config, isSmallest } = configurationOf(scenario, { ...spec, variant });
    return {
      variant,
      isSmallest,
      hasScript: config.script.length > 0,
      disabled: config.disabled,
      whenIdle: config.whenIdle ?? [],
      observations: scenario.lesson.claims
        .map(({ name }) => name)
        .filter((name) => isObservation(scenario.lesson, variant, name)),
      doubts: doubtsOf(scenario, variant),
      leftOut: notOnStates(scenario, variant),
      nodes: config.nodes.map(({ name }) => name),
      budgets: { ...NO_FAULTS, ...config.budgets },
      claims: config.claims.map(({ name, kind }) => ({ name, kind })),
    };
  });
  yield { configurations };
}

function* statesPieces(
  scenario: Scenario,
  { spec, options }: SearchAsk<'states'>,
): Pieces<'states'> {
  const { config, isSmallest } = configurationOf(scenario, spec);
  const began = performance.now();
  const search = searchStates(config, { seed: scenario.lesson.seed, ...options });
  const violations = new Map<string, ShortRun>();
  const newViolations = ({ findings, seed }: SearchReport): Found<'states'> => {
    const known = violations.size;
    for (const finding of findings) {
      if (finding.outcome !== 'violated' || violations.has(finding.claim)) continue;
      const run = stepsRun({ ...spec, seed }, finding.steps, isSmallest ? { smallest: true } : {});
      violations.set(finding.claim, shortRun(scenario, run, finding.claim));
    }
    return violations.size > known ? { violations: [...violations.values()] } : {};
  };
  for (const _ of inPieces(() => search.advance(STATES_AT_ONCE))) {
    const found = search.report();
    const report = found.reach === 'under way' ? found : auditSearch(config, found);
    yield { report, milliseconds: performance.now() - began, ...newViolations(report) };
  }
}

function* coveragePieces(
  scenario: Scenario,
  { spec, seeds }: SearchAsk<'coverage'>,
): Pieces<'coverage'> {
  const coverage = coverageOf(scenario, spec);
  let left = seeds;
  for (const _ of inPieces(() => coverage.advance(1) && --left > 0)) {
    yield { report: coverage.report() };
  }
}

function shortRun(scenario: Scenario, spec: RunSpec, claim: string): ShortRun {
  const run = showRun([scenario], spec);
  assert(run.ok, 'the steps of a counterexample must be runnable');
  const trace = openTrace(run.value.trace);
  const length = stepsOf(spec)?.steps.length ?? 0;
  const told = stepsTold(trace, length + 1);
  return {
    claim,
    run: run.value,
    steps: told.slice(0, length),
    until: told[length]?.event ?? trace.length,
    test: testText(scenario, spec, claim),
  };
}
