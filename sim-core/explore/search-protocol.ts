/** Model checking with progress reports, and with a limit on states so that it always ends. */
import { assert } from '../base/assert.ts';
import { mapInterim, type Computation } from '../base/computation.ts';
import { formatList, formatNumber } from '../base/format.ts';
import type { Step, Steps } from '../kernel/interventions.ts';
import { isObservation } from '../lesson/observation.ts';
import type { MinimalModel, Scenario } from '../lesson/scenario.ts';
import { getSearchSeed } from '../lesson/search-seed.ts';
import { withSteps } from '../run/steps.ts';
import type { RunSpec } from '../spec/spec.ts';
import { describeVarying, type Continuation } from '../reports/search.ts';
import type { SearchOptions, SearchReport } from '../reports/search.ts';
import { toSeedSpec } from '../run/example.ts';
import { auditSearch } from './states/audit.ts';
import { searchStates, type StateSearch } from './states/search.ts';
import { findMostVarying } from './states/varying.ts';

export interface SearchLimits {
  /** The search stops soon after it has found this many states. Its reach is then `under way`. */
  readonly states?: number | undefined;
  /** The search stops once it has expanded exactly this many states. */
  readonly until?: number | undefined;
  /** Stops as soon as one of the claims is violated. */
  readonly endsAtFirst?: boolean;
  /** Returns the lines that tell of these violated claims at once. */
  readonly toNotices?: (claims: readonly string[]) => string[];
}

export interface SearchSnapshot {
  readonly report: SearchReport;
  readonly expanded: number;
}

/** States between two yields. The state limit is tested only then, so results depend on this. */
const STATES_PER_ADVANCE = { limited: 500, unlimited: 100 };

export function* advanceSearch(
  search: StateSearch,
  variant: string,
  { states, until = Infinity, endsAtFirst, toNotices }: SearchLimits,
): Computation<SearchSnapshot, SearchSnapshot> {
  const batch = states
    ? Math.min(states, STATES_PER_ADVANCE.limited)
    : STATES_PER_ADVANCE.unlimited;
  const maxDrawCost = states ?? Infinity;
  const isFound = (): boolean =>
    search.findings.known.some(({ violation }) => violation && !violation.isError) &&
    search.report().findings.some((one) => one.outcome === 'violated' && !one.isError);
  let told = 0;
  function* tell(): Computation<void, never> {
    const { length } = toNotices ? search.findings.known.filter(({ violation }) => violation) : [];
    if (length === told) return;
    told = length;
    for (const notice of toNotices?.(listViolated(search.report())) ?? []) yield { notice };
  }
  for (let expanded = 0; ;) {
    const more = Math.min(batch, until - expanded);
    expanded += more;
    const isUnderWay = search.advance(more, maxDrawCost);
    yield* tell();
    if (!isUnderWay || expanded === until) return { report: search.report(), expanded };
    const isFull = search.rows.count >= (states ?? Infinity) || search.drawCost >= maxDrawCost;
    if (isFull || (endsAtFirst && isFound())) {
      return { report: { ...search.report(), varying: findMostVarying(search) }, expanded };
    }
    yield {
      text: () => `Searching ${variant}: ${describeProgress(search)}`,
      result: () => ({ report: search.report(), expanded }),
    };
  }
}

export function* searchProtocol(
  scenario: Scenario,
  variant: string,
  options: SearchLimits & Pick<SearchOptions, 'claims' | 'budgets'>,
): Computation<SearchReport, never> {
  const fixed = { seed: getSearchSeed(scenario.lesson), symmetry: true, endsAtViolation: true };
  const search = searchStates(getModel(scenario, variant), { ...options, ...fixed });
  return (yield* mapInterim(advanceSearch(search, variant, options))).report;
}

/** The search of `check` and of grading, whose `holds` findings are audited. */
export function* checkModel(
  scenario: Scenario,
  variant: string,
  states: number,
): Computation<SearchReport, never> {
  const toNotices = (claims: readonly string[]) => describeFindings(scenario, variant, claims);
  const report = yield* searchProtocol(scenario, variant, { states, toNotices });
  return auditSearch(getModel(scenario, variant), report);
}

/** Returns one line for each claim whose violation is a bug. */
export function describeFindings(
  { lesson }: Scenario,
  variant: string,
  claims: readonly string[],
): string[] {
  const expect = lesson.variants.find(({ id }) => id === variant)?.expect ?? {};
  return claims
    .filter((claim) => claim in expect && !isObservation(lesson, variant, claim))
    .map(
      (claim) =>
        `${variant} violates ${claim}${expect[claim]?.is === 'holds' ? '' : ', as it declares'}.`,
    );
}

export function getModel(scenario: Scenario, variant: string): MinimalModel {
  const model = scenario.smallest?.(variant);
  assert(model !== undefined && model !== null, 'every variant of a protocol has a model');
  return model;
}

/** Returns the run that takes the steps of a finding. */
export function toModelSpec(scenario: Scenario, variant: string, found: FoundSteps): RunSpec {
  const spec = toSeedSpec(scenario, variant, getSearchSeed(scenario.lesson));
  return withModelSteps(spec, getModel(scenario, variant), found);
}

export interface FoundSteps {
  readonly claim: string;
  readonly steps: readonly Step[];
  readonly continuation?: Continuation | undefined;
}

/** Only the full cluster has a verdict for a claim about rest. It gets the model's parameters. */
export function withModelSteps(spec: RunSpec, model: MinimalModel, found: FoundSteps): RunSpec {
  const { predicate } = model.claims.find(({ name }) => name === found.claim) ?? {};
  const smallest = withSteps(spec, found.steps, { smallest: true, ...getEnding(found) });
  if (predicate?.when !== 'at rest') return withFixed(smallest, model);
  return withSteps({ ...smallest, parameters: model.derived?.parameters ?? {} }, found.steps);
}

/** Adds the values that the model has in place of its own to the spec of one of its runs. */
export function withFixed(spec: RunSpec, { derived, fixed = {} }: MinimalModel): RunSpec {
  return derived ? { ...spec, parameters: fixed } : spec;
}

/** Returns the options that make a run continue as its finding does. */
export function getEnding({ continuation }: FoundSteps): Pick<Steps, 'loop' | 'goesOn'> {
  const { from: _, ...ending } = continuation ?? { from: 0 };
  return ending;
}

function listViolated({ findings }: SearchReport): string[] {
  return findings.filter(({ outcome }) => outcome === 'violated').map(({ claim }) => claim);
}

function describeProgress(search: StateSearch): string {
  const report = search.report();
  const [{ states, depth }, found] = [report, listViolated(report)];
  const varying = search.config.derived && findMostVarying(search);
  return [
    `${formatNumber(states)} states, depth ${depth}`,
    ...(varying ? [`growing most: ${describeVarying(varying)}`] : []),
    ...(found.length > 0 ? [`has a run for ${formatList(found)}`] : []),
  ].join('; ');
}
