/**
 * Minimal counterexample of a protocol or a lesson, without a failing run to start from. The
 * search of the small configuration comes first, because its first violation is a shortest one. If
 * it finds none, a failing seed is shrunk. The guided search costs most, so it comes last.
 */
import { CALLS_RETURN } from '../conventions/calls-return.ts';
import { mapInterim, type Computation } from '../base/computation.ts';
import { count, formatNumber } from '../base/text/format.ts';
import { suggest } from '../base/text/nearest.ts';
import { quoted } from '../base/text/quoted.ts';
import { err, ok, type Result } from '../base/result.ts';
import type { Verdict } from '../checkers/claims/claim.ts';
import { isClaimError } from '../lesson/bug.ts';
import { isLiveSpec } from '../lesson/live.ts';
import { isObservation, isObservationInSearch } from '../lesson/observation.ts';
import { resolveSpec } from '../lesson/resolve.ts';
import type { Scenario } from '../lesson/scenario.ts';
import {
  DEFAULT_STATES,
  describeParameters,
  lacksDepth,
  SEEDS_TO_TRY,
  type MinimizeReport,
  type SearchReport,
} from '../reports/search.ts';
import { toSeedSpec } from '../run/steps/example.ts';
import { createSeedRunner, run } from '../run/run.ts';
import { findSteps } from '../spec/steps.ts';
import type { RunSpec } from '../spec/spec.ts';
import { findDeepViolation } from './deep-violation.ts';
import { startMinimizing } from './shrink/minimize.ts';
import type { MinimizeOptions } from './shrink/minimize.ts';
import {
  getModel,
  searchProtocol,
  toModelSpec,
  type FoundSteps,
} from './exhaustive/search-protocol.ts';
import { compactRun } from './shrink/shrink.ts';
import { KEEPS_TIMES } from './shrink/minimize-timed.ts';
import { describeBudgets } from '../lesson/words/describe-budgets.ts';

export interface ProtocolShrinkOptions extends MinimizeOptions {
  /** Defaults to the first variant that has a violation. */
  readonly variant?: string;
  /** Shrinks the run of this seed, and no other. */
  readonly seed?: number;
  /** The effort of the guided search. By default there is none. */
  readonly effort?: number;
}

/** Returns null if no violation was found. `seedsTried` is 0 for a run that the search found. */
export function* shrinkProtocol(
  scenario: Scenario,
  options: ProtocolShrinkOptions,
): Computation<Result<MinimizeReport | null>, MinimizeReport> {
  const { lesson } = scenario;
  const { variant: named, claim, seed } = options;
  const first = resolveSpec(toSeedSpec(scenario, named ?? lesson.variants[0]?.id ?? '', 1), lesson);
  if (!first.ok) return first;
  if (seed !== undefined) return yield* minimize(scenario, { ...first.value, seed }, options);
  const variants = lesson.variants.filter(({ id }) => id === (named ?? id));
  const known = [...new Set(variants.flatMap(({ expect }) => Object.keys(expect)))];
  if (claim !== undefined && !known.includes(claim)) {
    return err(`Unknown claim ${quoted(claim)}. ${suggest(claim, known)}`);
  }
  const { states = DEFAULT_STATES, effort = 0 } = options;
  const searches = new Map<string, SearchReport>();
  for (const { id: variant, expect } of variants) {
    const claims = Object.keys(expect).filter((name) =>
      claim === undefined ? !isObservationInSearch(lesson, variant, name) : name === claim,
    );
    const search = yield* searchClaims(scenario, variant, claims, states);
    const violations = search?.findings.filter((one) => one.outcome === 'violated') ?? [];
    const finding = violations.find(({ isError }) => !isError) ?? violations[0];
    const searched = search && finding && reportFinding(scenario, variant, search, finding);
    if (searched && !hasClaimError(scenario, searched)) return ok(searched);
    if (search) searches.set(variant, search);
    const spec = toSeedSpec(scenario, variant, 1);
    const { best, other } = yield* findSeeds(scenario, spec, claims, claim !== undefined);
    if (searched && !best) return ok(searched);
    const failing = best ?? other;
    if (failing) return yield* minimize(scenario, { ...spec, seed: failing }, options);
  }
  for (const [variant, search] of searches) {
    const deep = yield* findDeepViolation(scenario, variant, search, { states, effort });
    const found = deep && reportFinding(scenario, variant, search, deep);
    const timed = deep?.timed && { shorter: KEEPS_TIMES };
    if (found) return ok({ ...found, ...describeGuided(search, deep.claim), ...timed });
  }
  return ok(null);
}

/**
 * The `best` seed has a real violation or a stuck operation. The `other` one has an error in a
 * claim, or an open operation that a fault explains.
 */
function* findSeeds(
  scenario: Scenario,
  spec: RunSpec,
  claims: readonly string[],
  isRequested: boolean,
): Computation<{ best: number | null; other: number | null }, never> {
  let other: number | null = null;
  const isBest = (verdict: Verdict, seed: number): boolean => {
    const { claim, code } = verdict;
    const isExplained =
      claim === CALLS_RETURN && isObservation(scenario.lesson, spec.variant, claim, code);
    if (isRequested || !isExplained) other ??= seed;
    return !isExplained && !isClaimError(verdict);
  };
  const best = yield* mapInterim(
    findFailingSeed(scenario, spec, claims, { seeds: SEEDS_TO_TRY, counts: isBest }),
  );
  return { best, other };
}

function hasClaimError(scenario: Scenario, { spec, claim }: MinimizeReport): boolean {
  const { verdicts } = run(scenario, spec, { skipFingerprint: true });
  return verdicts.some((one) => one.claim === claim && isClaimError(one));
}

function* searchClaims(
  scenario: Scenario,
  variant: string,
  wanted: readonly string[],
  states: number,
): Computation<SearchReport | null, never> {
  const known = scenario.minimalModel?.(variant)?.claims ?? [];
  const claims = wanted.filter((claim) => known.some(({ name }) => name === claim));
  if (states === 0 || claims.length === 0) return null;
  return yield* searchProtocol(scenario, variant, { states, claims, endsAtFirst: true });
}

function reportFinding(
  scenario: Scenario,
  variant: string,
  search: SearchReport,
  finding: FoundSteps,
): MinimizeReport | null {
  const spec = toModelSpec(scenario, variant, finding);
  const steps = findSteps(spec)?.steps ?? finding.steps;
  const { events, verdicts } = run(scenario, spec);
  // A lesson's search ignores time, so its steps may not violate the claim in a timed run.
  if (!isViolated(verdicts, [finding.claim])) return null;
  return {
    claim: finding.claim,
    spec,
    steps,
    events,
    before: { events, steps: steps.length },
    seed: spec.seed,
    seedsTried: 0,
    keptEvents: [],
    limit: null,
    progress: 1,
    stage: 'done',
    search,
    isProven: !finding.continuation && !finding.timed,
    isGivenUp: false,
    shorter: describeShortest(scenario, variant, search, finding.claim),
  };
}

export function describeShortest(
  scenario: Scenario,
  variant: string,
  search: SearchReport,
  claim: string,
): string {
  const finding = search.findings.find((one) => one.claim === claim);
  if (finding?.outcome === 'violated' && finding.continuation) return 'There may be a shorter run.';
  if (finding?.outcome === 'violated' && finding.timed) return KEEPS_TIMES;
  const parameters = describeParameters(getModel(scenario, variant).derived?.parameters);
  const budgets = (finding?.outcome === 'violated' && finding.foundWithin) || search.budgets;
  const within = `within these budgets: ${describeBudgets(budgets)}`;
  return `No shorter run exists ${parameters && `with ${parameters}, `}${within}.`;
}

function describeGuided(search: SearchReport, claim: string): Partial<MinimizeReport> {
  const { reach, depth, budgets, findings } = search;
  const isGivenUp = reach !== 'all';
  const hasDepth = !findings.some((one) => one.claim === claim && lacksDepth(one));
  const none = isGivenUp && hasDepth ? `none of up to ${count(depth, 'step')}` : 'none';
  const within = `within these budgets: ${describeBudgets(budgets)}`;
  const shorter = `There may be a shorter run. The model checker found ${none} ${within}.`;
  return { isGuided: true, isProven: false, isGivenUp, shorter };
}

interface SeedSearch {
  readonly seeds: number;
  /** By default, every violation counts. */
  readonly counts?: (violation: Verdict, seed: number) => boolean;
}

/** Returns the first seed that violates one of the claims. Yields the number of seeds tried. */
export function* findFailingSeed(
  scenario: Scenario,
  spec: RunSpec,
  claims: readonly string[],
  { seeds, counts = () => true }: SeedSearch,
): Computation<number | null, number> {
  const runSeed = createSeedRunner(scenario, spec, { skipFingerprint: true });
  for (let seed = 1; seed <= seeds && claims.length > 0; seed++) {
    const { verdicts } = runSeed(seed);
    if (verdicts.some((one) => isViolated([one], claims) && counts(one, seed))) return seed;
    const text = (): string => `Looking for a violation in ${spec.variant}: ${count(seed, 'seed')}`;
    yield { text, result: () => seed };
  }
  return null;
}

function isViolated(verdicts: readonly Verdict[], claims: readonly string[]): boolean {
  return verdicts.some(({ claim, outcome }) => outcome === 'violated' && claims.includes(claim));
}

export function* minimize(
  scenario: Scenario,
  spec: RunSpec,
  options: ProtocolShrinkOptions,
): Computation<Result<MinimizeReport>, MinimizeReport> {
  const seeds = options.seed === undefined ? {} : { seeds: 1 };
  const start =
    isLiveSpec(spec) && !findSteps(spec)
      ? yield* compactRun(scenario, spec, { ...options, ...seeds })
      : ok({ spec, options });
  if (!start.ok) return start;
  const given = { ...options, ...start.value.options, ...seeds };
  const task = startMinimizing(scenario, start.value.spec, given);
  if (!task.ok) return task;
  const result = (): MinimizeReport => task.value.report();
  while (task.value.advance()) yield { text: () => describeMinimizing(result()), result };
  return ok(result());
}

function describeMinimizing({ steps, progress, search }: MinimizeReport): string {
  const soFar = count(steps.length, 'step');
  if (search === null) return `Shrinking: ${soFar} so far, ${Math.floor(100 * progress)}%`;
  const { depth, states } = search;
  return `${soFar}. Searching for a shorter run: depth ${depth}, ${formatNumber(states)} states`;
}
