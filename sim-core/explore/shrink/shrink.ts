/**
 * Shrinking. Reduces a run that violates a claim to a few steps that still do, by trying ordinary
 * runs with fewer steps. The result depends on the starting run, so the same spec is also shrunk
 * with other failing seeds, and the best result is kept. Work is measured in events and not in
 * time, so every machine finds the same result.
 *
 * The claim determines what may be removed: any step (`shrink/fewer-steps.ts`), or only faults
 * (`shrink/fewer-faults.ts`). A live run is compacted first (`shrink/fewer-actions.ts`).
 */
import { suggest } from '../../base/text/nearest.ts';
import type { Computation } from '../../base/computation.ts';
import { count, formatList } from '../../base/text/format.ts';
import { quoted } from '../../base/text/quoted.ts';
import { ok, err, type Result } from '../../base/result.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { DEFAULT_SETTINGS } from '../../lesson/live.ts';
import { isObservation } from '../../lesson/observation.ts';
import { DEFAULT_SEEDS, type ShrinkReport } from '../../reports/search.ts';
import { buildCluster, runCluster, type RunResult } from '../../run/run.ts';
import type { Cluster, Scenario } from '../../lesson/scenario.ts';
import { PROTOCOL_ID } from '../../spec/protocol-link.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { getStory } from '../../run/display/display-run.ts';
import { extractSteps } from '../../run/steps/extract-steps.ts';
import { findSteps } from '../../spec/steps.ts';
import { ActionShrinker } from './fewer-actions.ts';
import { FaultShrinker, followToEnd } from './fewer-faults.ts';
import { StepShrinker } from './fewer-steps.ts';
import { isMoreReadable } from './readability.ts';
import { findSafeVariants } from './safe-variants.ts';
import { keepCause } from './same-cause.ts';
import { getStep, getTrace, Trials, type Failure } from './trials.ts';

export interface ShrinkOptions {
  /**
   * Defaults to the first violated claim. An *eventually* claim is chosen only if no other is
   * violated.
   */
  readonly claim?: string;
  /**
   * Maximum number of failing seeds to shrink, including the run's own. Defaults to
   * `DEFAULT_SEEDS`. With 1, the result also keeps the run's own race (`same-race.ts`).
   */
  readonly seeds?: number;
  /** For a spec from `compactRun`: the size of the run that was compacted. */
  readonly compacted?: ShrinkReport['before'];
}

export interface ShrinkTask {
  /** Works for a few milliseconds. Returns false when done. */
  advance(): boolean;
  report(): ShrinkReport;
  /** False if the result must keep the run's race, and this run has another. */
  keepsRace(run: Pick<Failure, 'spec' | 'events'>): boolean;
}

/** Event budgets for the first seed and for the final polish, whatever the number of seeds. */
const FIRST_SEED_BUDGET = 200_000;
const POLISH_BUDGET = 50_000;
/** Event budget for finding and shrinking each further seed. */
const SEED_BUDGET = 27_000;
export const EVENTS_PER_ADVANCE = 5000;

/**
 * Starts shrinking the run of a validated spec. Returns an error if the run violates no claim, does
 * not violate the given claim, or no longer violates it as a step-driven run.
 */
export function startShrinking(
  scenario: Scenario,
  spec: RunSpec,
  { claim: requested, seeds = DEFAULT_SEEDS, compacted }: ShrinkOptions = {},
): Result<ShrinkTask> {
  const cluster = buildCluster(scenario, spec);
  const isLoose = compacted !== undefined;
  const result = runCluster(cluster, spec, { fuzzySteps: isLoose });
  const claim = findViolatedClaim(scenario, cluster, result, requested);
  if (!claim.ok) return claim;
  const trials = new Trials(
    cluster,
    claim.value,
    findSafeVariants(scenario, spec, claim.value.name),
    isLoose,
  );
  trials.keepDownLimitsOf(spec);
  if (seeds === 1 && !isLoose) trials.keepRaceOf(spec, getStory(scenario, spec.variant));
  const original = trials.run(spec, { record: true });
  const first =
    original &&
    ((trials.needsTime ? null : createStepShrinker(trials, original)) ??
      createFaultShrinker(trials, original));
  if (!original || !first)
    return err(describeUnshrinkable(claim.value.name), { code: 'not-shrinkable' });
  // A step-driven run has the same order with every seed.
  const maxSeeds = findSteps(spec) ? 1 : seeds;
  return ok(new Shrinker(trials, original, first, { maxSeeds, compacted }));
}

/** Removes actions and pauses from a timed live run. Returns what `startShrinking` needs next. */
export function* compactRun(
  scenario: Scenario,
  spec: RunSpec,
  { claim: requested, seeds = DEFAULT_SEEDS }: ShrinkOptions,
): Computation<Result<{ readonly spec: RunSpec; readonly options: ShrinkOptions }>, never> {
  const cluster = buildCluster(scenario, spec);
  const whole = runCluster(cluster, spec, { record: true });
  const claim = findViolatedClaim(scenario, cluster, whole, requested);
  if (!claim.ok) return claim;
  const trace = getTrace(whole);
  const { name } = claim.value;
  const last = whole.verdicts.find((one) => one.claim === name)?.witness.at(-1);
  const interventions = spec.interventions.filter((one) => !whole.notApplied.includes(one));
  const trials = new Trials(cluster, claim.value, [], true);
  trials.keepDownLimitsOf(spec);
  const shrinker = new ActionShrinker(
    trials,
    { ...spec, interventions, ends: whole.ends },
    { ...DEFAULT_SETTINGS, ...cluster.live },
  );
  const text = (): string =>
    `Shrinking: ${count(shrinker.spec.interventions.length, 'action')} so far`;
  const work = shrinker.shrink(last === undefined ? whole.ends : trace.at(last), seeds > 1);
  while (!work.next().done) yield { text };
  return ok({ spec: shrinker.spec, options: { claim: name, compacted: measureRun(whole) } });
}

function measureRun(run: RunResult): ShrinkReport['before'] {
  return { events: run.events, steps: extractSteps(getTrace(run)).length };
}

/** Runs the work to completion. */
export function shrink(
  scenario: Scenario,
  spec: RunSpec,
  options?: ShrinkOptions,
): Result<ShrinkReport> {
  const started = startShrinking(scenario, spec, options);
  if (!started.ok) return started;
  while (started.value.advance());
  return ok(started.value.report());
}

type SeedShrinker = StepShrinker | FaultShrinker;

interface ShrinkerOptions {
  readonly maxSeeds: number;
  readonly compacted: ShrinkOptions['compacted'];
}

class Shrinker implements ShrinkTask {
  private readonly maxSeeds: number;
  private readonly isCompacted: boolean;
  private readonly work = this.shrinkAll();
  private readonly before: ShrinkReport['before'];
  private best: Failure;
  /** The shrinker that found the best failure. */
  private leader: SeedShrinker;
  private seedsTried = 1;
  private isDone = false;

  constructor(
    private readonly trials: Trials,
    private readonly original: RunResult,
    first: SeedShrinker,
    { maxSeeds, compacted }: ShrinkerOptions,
  ) {
    this.maxSeeds = maxSeeds;
    this.isCompacted = compacted !== undefined;
    this.leader = first;
    this.best = first.best;
    this.before = compacted ?? measureRun(original);
  }

  advance(): boolean {
    const until = this.trials.spent + EVENTS_PER_ADVANCE;
    while (!this.isDone && this.trials.spent < until) this.isDone = this.work.next().done === true;
    return !this.isDone;
  }

  keepsRace(run: Pick<Failure, 'spec' | 'events'>): boolean {
    return this.trials.keepsRace(run);
  }

  report(): ShrinkReport {
    const { trials, original, best, before, seedsTried } = this;
    const { spec, pieces, events, verdict } = best;
    const origins = pieces.map(({ origin }) => origin).filter((origin) => origin >= 0);
    const budget = FIRST_SEED_BUDGET + POLISH_BUDGET + SEED_BUDGET * (this.maxSeeds - 1);
    const fraction = Math.max(trials.spent / budget, (seedsTried - 1) / this.maxSeeds);
    const isOwnRun = spec.seed === original.spec.seed && !this.isCompacted;
    return {
      claim: verdict.claim,
      spec,
      steps: pieces.map(getStep),
      events,
      before,
      seed: spec.seed,
      seedsTried,
      keptEvents: isOwnRun ? origins.sort((a, b) => a - b) : [],
      limit: this.leader instanceof FaultShrinker ? describeLimit(trials, best) : null,
      progress: this.isDone ? 1 : Math.min(0.99, fraction),
    };
  }

  private *shrinkAll(): Generator<void> {
    const { trials, original, maxSeeds } = this;
    const isGenuine = yield* this.upTo(FIRST_SEED_BUDGET, this.leader, 'shrink');
    const isLate =
      this.leader instanceof StepShrinker && isGenuine && trials.isMerelyLate(this.best);
    trials.needsTime ||= isLate;
    const ended = isGenuine && !isLate ? null : followToEnd(trials, original);
    if (ended) {
      // The claim turns out to depend on the end of the run or on time.
      this.leader = new FaultShrinker(trials, original, ended);
      this.best = ended;
      yield* this.upTo(trials.spent + POLISH_BUDGET, this.leader, 'shrink');
    }
    const until = Math.max(trials.spent, FIRST_SEED_BUDGET) + SEED_BUDGET * (maxSeeds - 1);
    for (let seed = 1; this.seedsTried < maxSeeds && trials.spent < until; seed++) {
      const shrinker =
        seed === original.spec.seed ? null : this.otherSeed({ ...original.spec, seed });
      yield;
      if (shrinker === null) continue;
      this.seedsTried++;
      yield* this.upTo(until, shrinker, 'shrink');
    }
    yield* this.upTo(trials.spent + POLISH_BUDGET, this.leader, 'polish');
  }

  /** Returns null if the run with this seed does not fail in the same way. */
  private otherSeed(spec: RunSpec): SeedShrinker | null {
    const { trials, leader } = this;
    const original = trials.run(spec) && trials.run(spec, { record: true });
    if (original === null) return null;
    return leader instanceof FaultShrinker
      ? createFaultShrinker(trials, original)
      : createStepShrinker(trials, original);
  }

  /**
   * Runs a shrinker until the total work reaches `spent` events, keeping any better failure. Ties
   * go to the earlier failure, which has the run's own seed. Returns false if the steps fail only
   * because the run was stopped.
   */
  private *upTo(
    spent: number,
    shrinker: SeedShrinker,
    task: 'shrink' | 'polish',
  ): Generator<void, boolean> {
    const work = shrinker[task]();
    for (let isOver = false; !isOver; yield) {
      isOver = this.trials.spent >= spent || work.next().done === true;
      if (shrinker.best === this.best || !isMoreReadable(shrinker.best, this.best)) continue;
      if (this.leader.spared.some((variant) => !shrinker.spared.includes(variant))) continue;
      if (shrinker instanceof StepShrinker && !this.trials.isPermanent(shrinker.best)) return false;
      this.best = shrinker.best;
      this.leader = shrinker;
    }
    return true;
  }
}

/** Returns null if the run's steps do not violate the claim. */
function createFaultShrinker(trials: Trials, original: RunResult): FaultShrinker | null {
  const failure = followToEnd(trials, original);
  return failure && new FaultShrinker(trials, original, failure);
}

/**
 * Returns null if the run's steps do not violate the claim, or do so only at the end of the run.
 */
function createStepShrinker(trials: Trials, original: RunResult): StepShrinker | null {
  const trace = getTrace(original);
  const pieces = extractSteps(trace).map(({ step, event }) => ({ step, origin: event }));
  // Fallback with explicit times and delivery outcomes. A swarm's slow links and a manual delivery
  // across a partition leave no event, so the plain steps cannot reproduce them.
  const exactSteps = pieces.map(({ step, origin }) => {
    const isPassed = 'take' in step && trace.kind(origin) === 'deliver';
    const fate = isPassed ? ({ fate: 'deliver' } as const) : {};
    return { origin, step: { ...fate, ...step, at: trace.at(origin) } };
  });
  const failure = trials.follow(original.spec, pieces) ?? trials.follow(original.spec, exactSteps);
  return failure && new StepShrinker(trials, failure);
}

function findViolatedClaim(
  scenario: Scenario,
  cluster: Cluster,
  { spec, verdicts }: RunResult,
  requested: string | undefined,
): Result<Claim> {
  const getVerdict = (name: string) => verdicts.find(({ claim }) => claim === name);
  // A protocol's observations, and a lesson's *eventually* observations, do not count as failures,
  // unless they were requested.
  const claims = cluster.claims.filter(({ name, kind }) => {
    const mayBeIgnored = kind === 'eventually' || scenario.lesson.id === PROTOCOL_ID;
    const { code } = getVerdict(name) ?? {};
    const isIgnored = mayBeIgnored && isObservation(scenario.lesson, spec.variant, name, code);
    return !isIgnored || requested !== undefined;
  });
  const violated = claims.filter(({ name }) => getVerdict(name)?.outcome === 'violated');
  const claim =
    requested === undefined
      ? (violated.find(({ kind }) => kind !== 'eventually') ?? violated[0])
      : violated.find(({ name }) => name === requested);
  if (claim) return ok(keepCause(claim, getVerdict(claim.name) ?? {}));
  const names = claims.map(({ name }) => name);
  if (requested !== undefined && !names.includes(requested)) {
    const hint = suggest(requested, names);
    return err(`This run has no claim ${quoted(requested)}. ${hint}`);
  }
  const isPending = verdicts.some(({ code }) => code === 'pending');
  if (violated.length === 0)
    return err(`${NOTHING_FAILS}${isPending ? PENDING : ''}`, { code: 'no-violation' });
  const others = formatList(violated.map(({ name }) => name));
  return err(`This run does not violate ${requested}. It violates ${others}.`, {
    code: 'other-violation',
  });
}

const NOTHING_FAILS = 'This run violates no claim, so there is nothing to shrink.';
const PENDING = ' Finish the run to decide its pending claims.';

function describeUnshrinkable(claim: string): string {
  const why = 'timers never fire early and messages never beat their latency';
  return (
    `This run cannot be shrunk. It does not violate ${claim} when replayed as steps, where ` +
    `${why}.`
  );
}

function describeLimit({ needsTime }: Trials, { spec }: Failure): string {
  const why = needsTime
    ? 'This claim depends on elapsed time, and delaying messages makes any run slow'
    : 'This claim depends on how the run ends, and any run that is stopped early violates it';
  const then = findSteps(spec)?.goesOn
    ? ' After the last step, the run continues normally to its end.'
    : '';
  return `${why}. So only faults were removed, and everything else happens on time.${then}`;
}
