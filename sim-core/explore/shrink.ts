/**
 * Shrinking. Reduces a run that violates a claim to a few steps that still do, by trying ordinary
 * runs with fewer steps. The result depends on the starting run, so the same spec is also shrunk
 * with other failing seeds, and the best result is kept. Work is measured in events and not in
 * time, so every machine finds the same result.
 *
 * The claim determines what may be removed: any step (`shrink/fewer-steps.ts`), or only faults
 * (`shrink/fewer-faults.ts`).
 */
import { suggest } from '../base/nearest.ts';
import { allOf } from '../base/numbers-in-words.ts';
import { quoted } from '../base/quoted.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import type { Claim, Verdict } from '../checkers/claim.ts';
import type { Step } from '../kernel/interventions.ts';
import { isObservation } from '../run/observation.ts';
import { builtOf, runBuilt, type RunResult } from '../run/run.ts';
import type { Scenario } from '../run/scenario.ts';
import type { RunSpec } from '../run/spec.ts';
import { stepsIn } from '../run/steps-in.ts';
import { stepsOf } from '../run/steps.ts';
import { FewerFaults, toItsEnd } from './shrink/fewer-faults.ts';
import { FewerSteps } from './shrink/fewer-steps.ts';
import { readsBetter } from './shrink/reading.ts';
import { sparedVariants } from './shrink/spared.ts';
import { stepOf, traceOf, Trials, type Failure, type Work } from './shrink/trials.ts';

export interface ShrinkOptions {
  /**
   * Defaults to the first violated claim. An *eventually* claim is chosen only if no other is
   * violated.
   */
  readonly claim?: string;
  /**
   * Maximum number of failing seeds to shrink, including the run's own. Defaults to
   * `DEFAULT_SEEDS`.
   */
  readonly seeds?: number;
}

export const USUAL_SEEDS = 10;

/** Plain data, so a worker can post it. */
export interface Shrunk {
  readonly claim: string;
  /** The best run so far. It is step-driven and violates the claim. */
  readonly spec: RunSpec;
  readonly steps: readonly Step[];
  readonly events: number;
  /** Size of the original run. */
  readonly before: { readonly events: number; readonly steps: number };
  readonly seed: number;
  /** Number of failing seeds that were shrunk. */
  readonly seedsTried: number;
  /** Events of the original run that the steps come from. Empty if the result has another seed. */
  readonly keptEvents: readonly number[];
  /** The reason why only faults could be removed, or null. */
  readonly limit: string | null;
  /** Fraction of the work budget that has been spent, from 0 to 1. */
  readonly progress: number;
}

export interface Shrinking {
  /** Works for a few milliseconds. Returns false when done. */
  advance(): boolean;
  report(): Shrunk;
}

/** Event budgets for the first seed and for the final polish, whatever the number of seeds. */
const FOR_THE_FIRST = 200_000;
const FOR_POLISH = 50_000;
/** Event budget for finding and shrinking each further seed. */
const FOR_A_SEED = 27_000;
const AT_A_TIME = 5000;

/**
 * Starts shrinking the run of a validated spec. Returns an error if the run violates no claim, does
 * not violate the given claim, or no longer violates it as a step-driven run.
 */
export function shrinking(
  scenario: Scenario,
  spec: RunSpec,
  { claim: asked, seeds = USUAL_SEEDS }: ShrinkOptions = {},
): Result<Shrinking> {
  const built = builtOf(scenario, spec);
  // A run that merely lacks an observation has not failed.
  const claims = built.claims.filter(({ name, kind }) => {
    const isAbsence = kind === 'eventually' && isObservation(scenario.lesson, spec.variant, name);
    return !isAbsence || asked !== undefined;
  });
  const claim = violatedClaim(claims, runBuilt(built, spec).verdicts, asked);
  if (!claim.ok) return claim;
  const trials = new Trials(built, claim.value, sparedVariants(scenario, spec, claim.value.name));
  const long = trials.run(spec, { record: true });
  const first =
    long && ((trials.needsTime ? null : fewerSteps(trials, long)) ?? fewerFaults(trials, long));
  if (!long || !first) return wrong(notBySteps(claim.value.name));
  // A step-driven run has the same order with every seed.
  return ok(new Shrinker(trials, long, first, stepsOf(spec) ? 1 : seeds));
}

/** Runs the work to completion. */
export function shrink(scenario: Scenario, spec: RunSpec, options?: ShrinkOptions): Result<Shrunk> {
  const begun = shrinking(scenario, spec, options);
  if (!begun.ok) return begun;
  while (begun.value.advance());
  return ok(begun.value.report());
}

type OneSeed = FewerSteps | FewerFaults;

class Shrinker implements Shrinking {
  private readonly work = this.shrinkAll();
  private readonly before: Shrunk['before'];
  private best: Failure;
  /** The shrinker that found the best failure. */
  private leader: OneSeed;
  private seedsTried = 1;
  private isDone = false;

  constructor(
    private readonly trials: Trials,
    private readonly long: RunResult,
    first: OneSeed,
    private readonly mostSeeds: number,
  ) {
    this.leader = first;
    this.best = first.best;
    this.before = { events: long.events, steps: stepsIn(traceOf(long)).length };
  }

  advance(): boolean {
    const until = this.trials.spent + AT_A_TIME;
    while (!this.isDone && this.trials.spent < until) this.isDone = this.work.next().done === true;
    return !this.isDone;
  }

  report(): Shrunk {
    const { trials, long, best, before, seedsTried } = this;
    const { spec, pieces, events, verdict } = best;
    const origins = pieces.map(({ origin }) => origin).filter((origin) => origin >= 0);
    const most = FOR_THE_FIRST + FOR_POLISH + FOR_A_SEED * (this.mostSeeds - 1);
    const share = Math.max(trials.spent / most, (seedsTried - 1) / this.mostSeeds);
    return {
      claim: verdict.claim,
      spec,
      steps: pieces.map(stepOf),
      events,
      before,
      seed: spec.seed,
      seedsTried,
      keptEvents: spec.seed === long.spec.seed ? origins.sort((a, b) => a - b) : [],
      limit: this.leader instanceof FewerFaults ? limitOf(trials, best) : null,
      progress: this.isDone ? 1 : Math.min(0.99, share),
    };
  }

  private *shrinkAll(): Work {
    const { trials, long, mostSeeds } = this;
    const isTrue = yield* this.upTo(FOR_THE_FIRST, this.leader, 'shrink');
    const isLate = this.leader instanceof FewerSteps && isTrue && trials.isMerelyLate(this.best);
    trials.needsTime ||= isLate;
    const ended = isTrue && !isLate ? null : toItsEnd(trials, long);
    if (ended) {
      // The claim turns out to depend on the end of the run or on time.
      this.leader = new FewerFaults(trials, long, ended);
      this.best = ended;
      yield* this.upTo(trials.spent + FOR_POLISH, this.leader, 'shrink');
    }
    const until = Math.max(trials.spent, FOR_THE_FIRST) + FOR_A_SEED * (mostSeeds - 1);
    for (let seed = 1; this.seedsTried < mostSeeds && trials.spent < until; seed++) {
      const one = seed === long.spec.seed ? null : this.otherSeed({ ...long.spec, seed });
      yield;
      if (one === null) continue;
      this.seedsTried++;
      yield* this.upTo(until, one, 'shrink');
    }
    yield* this.upTo(trials.spent + FOR_POLISH, this.leader, 'polish');
  }

  /** Returns null if the run with this seed does not fail in the same way. */
  private otherSeed(spec: RunSpec): OneSeed | null {
    const { trials, leader } = this;
    const long = trials.run(spec) && trials.run(spec, { record: true });
    if (long === null) return null;
    return leader instanceof FewerFaults ? fewerFaults(trials, long) : fewerSteps(trials, long);
  }

  /**
   * Works until `spent` events have been spent in total, keeping any better failure. Ties go to the
   * earlier failure, which has the run's own seed. Returns false if the steps fail only because the
   * run was stopped.
   */
  private *upTo(spent: number, one: OneSeed, task: 'shrink' | 'polish'): Work<boolean> {
    const work = one[task]();
    for (let isOver = false; !isOver; yield) {
      isOver = this.trials.spent >= spent || work.next().done === true;
      if (one.best === this.best || !readsBetter(one.best, this.best)) continue;
      if (this.leader.spared.some((variant) => !one.spared.includes(variant))) continue;
      if (one instanceof FewerSteps && !this.trials.isPermanent(one.best)) return false;
      this.best = one.best;
      this.leader = one;
    }
    return true;
  }
}

/** Returns null if the run's steps do not violate the claim. */
function fewerFaults(trials: Trials, long: RunResult): FewerFaults | null {
  const failure = toItsEnd(trials, long);
  return failure && new FewerFaults(trials, long, failure);
}

/**
 * Returns null if the run's steps do not violate the claim, or do so only at the end of the run.
 */
function fewerSteps(trials: Trials, long: RunResult): FewerSteps | null {
  const trace = traceOf(long);
  const pieces = stepsIn(trace).map(({ step, event }) => ({ step, origin: event }));
  // A swarm's slow links and a manual delivery across a partition leave no event of their own.
  const toTheLetter = pieces.map(({ step, origin }) => {
    const isPassed = 'take' in step && trace.kind(origin) === 'deliver';
    const fate = isPassed ? ({ fate: 'deliver' } as const) : {};
    return { origin, step: { ...fate, ...step, at: trace.at(origin) } };
  });
  const failure = trials.follow(long.spec, pieces) ?? trials.follow(long.spec, toTheLetter);
  return failure && new FewerSteps(trials, failure);
}

function violatedClaim(
  claims: readonly Claim[],
  verdicts: readonly Verdict[],
  asked: string | undefined,
): Result<Claim> {
  const broken = claims.filter(({ name }) =>
    verdicts.some(({ claim, outcome }) => claim === name && outcome === 'violated'),
  );
  const claim =
    asked === undefined
      ? (broken.find(({ kind }) => kind !== 'eventually') ?? broken[0])
      : broken.find(({ name }) => name === asked);
  if (claim) return ok(claim);
  const names = claims.map(({ name }) => name);
  if (asked !== undefined && !names.includes(asked)) {
    const hint = suggest(asked, names);
    return wrong(`This run has no claim ${quoted(asked)}. ${hint}`);
  }
  if (broken.length === 0) return wrong(NOTHING_FAILS);
  const others = allOf(broken.map(({ name }) => name));
  return wrong(`This run does not violate ${asked}. It violates ${others}.`);
}

export const NOTHING_FAILS = 'This run violates no claim, so there is nothing to shrink.';

function notBySteps(claim: string): string {
  const why = 'timers never fire early and messages never beat their latency';
  return (
    `This run cannot be shrunk. It does not violate ${claim} when replayed as steps, where ` +
    `${why}.`
  );
}

function limitOf({ needsTime }: Trials, { spec }: Failure): string {
  const why = needsTime
    ? 'This claim depends on elapsed time, and delaying messages makes any run slow'
    : 'This claim depends on how the run ends, and any run that is stopped early violates it';
  const then = stepsOf(spec)?.goesOn
    ? ' After the last step, the run continues normally to its end.'
    : '';
  return `${why}. So only faults were removed, and everything else happens on time.${then}`;
}
