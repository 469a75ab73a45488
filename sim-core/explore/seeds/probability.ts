/**
 * Violation probability along a run. For a given event, keep all random draws up to that event and
 * redraw the rest many times. The probability is the fraction of these runs that violate the claim.
 *
 *     100%                      ┌────────      at the start: the rate over all seeds
 *                     ┌─────────┘              at the end: 0 or 1, this run's outcome
 *       0   ──────────┘                        a jump: a draw that mattered
 *
 * Draws happen early: a message's latency is drawn when it is sent, and a timer's duration when it
 * is set. Messages and timers that are pending at an event therefore stay unchanged. The curve
 * jumps where the outcome is determined, which may be well before any node knows it.
 *
 * Every event uses the same seeds for the remaining draws (common random numbers), so two points
 * differ only in the runs whose outcome changes. An interval is bisected, down to one event, if
 * significantly more runs change in one direction (McNemar's test, Psychometrika 12, 1947). A rise
 * and a fall that cancel out within one interval can be missed.
 */
import type { Choices } from '../../base/random/choices.ts';
import type { Computation } from '../../base/computation.ts';
import { keyedRng } from '../../base/random/rng.ts';
import { ok, type Result } from '../../base/result.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { ProbabilityCurve } from '../../reports/sample.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { recordDraws, type Draws } from './draws.ts';
import { createClaimRunner, type ClaimRunner } from './claim-runner.ts';

/** Runs per point. A rough curve comes first, and each refinement doubles the number. */
const RUNS = { first: 25, most: 1600 } as const;

/**
 * Returns an error if the spec's variant has no such claim.
 * @param maxEvents event budget for all runs; a refinement that would far exceed it is not started
 */
export function* estimateProbabilities(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
  maxEvents = Infinity,
): Computation<Result<ProbabilityCurve>, ProbabilityCurve> {
  const runner = createClaimRunner(scenario, spec, claim);
  if (!runner.ok) return runner;
  const curve = new CurveSampler(runner.value, spec.seed);
  const report = (isOver: boolean): ProbabilityCurve => {
    const { known, events, isExercised } = curve;
    return { ...known, events, isOver, isExercised, isFinest: known.runs === RUNS.most };
  };
  for (const _ of curve.refine(maxEvents)) yield { result: () => report(false) };
  return ok(report(true));
}

/**
 * True if two points differ by more than sampling noise.
 * @param rose runs that hold at the first point, and are violated at the second
 * @param fell runs that are violated at the first point, and hold at the second
 */
export function isBeyondNoise(rose: number, fell: number, runs: number): boolean {
  const net = Math.abs(rose - fell);
  return net >= MIN_JUMP * runs && net * net >= CHI_SQUARED * (rose + fell) && net > 0;
}

/** Critical value for p = 0.001 with one degree of freedom. */
const CHI_SQUARED = 10.83;
/** Smaller changes are not reported. */
const MIN_JUMP = 0.05;
/** Number of intervals that are always sampled. */
const MIN_INTERVALS = 4;

/** A *moment* is the number of events whose draws are kept, from 0 to all of them. */
class CurveSampler {
  events = 0;
  isExercised: boolean;
  known: Pick<ProbabilityCurve, 'runs' | 'points' | 'jumps'> = { runs: 0, points: [], jumps: [] };
  private readonly draws: Draws;
  /** For each moment, whether each sampled run violated the claim. */
  private readonly samples = new Map<number, boolean[]>();
  private readonly last: number;
  /** If the original run violates the claim, the number of events needed to see the violation. */
  private readonly seenWithin: number | null;
  private readonly ownEvents: number;

  constructor(
    private readonly runner: ClaimRunner,
    private readonly seed: number,
  ) {
    const { draws, judged } = recordDraws((recorder) => runner.run(seed, { recorder }));
    const isViolated = judged.ending === 'violated';
    this.isExercised = judged.ending !== 'untested';
    this.draws = draws;
    this.last = draws.events.length;
    this.ownEvents = judged.events;
    this.seenWithin = isViolated && judged.lastWitness >= 0 ? judged.lastWitness + 1 : null;
    // With all draws kept, every run equals the original.
    this.samples.set(this.last, new Array<boolean>(RUNS.most).fill(isViolated));
  }

  *refine(maxEvents: number): Generator<void> {
    const relevantEvents = this.draws.events.filter(
      (event) => event < (this.seenWithin ?? Infinity),
    );
    const evenMoments = Array.from({ length: MIN_INTERVALS + 1 }, (_, index) => {
      return Math.round((relevantEvents.length * index) / MIN_INTERVALS);
    });
    const moments = [...new Set([...evenMoments, this.last])];
    for (let runs: number = RUNS.first; runs <= RUNS.most; runs *= 2) {
      for (const moment of moments) yield* this.sample(moment, runs);
      for (let index = 1; index < moments.length;) {
        const [from = 0, until = 0] = moments.slice(index - 1);
        if (until - from > 1 && this.differ(from, until, runs)) {
          const middle = (from + until) >> 1;
          yield* this.sample(middle, runs);
          moments.splice(index, 0, middle);
        } else index++;
        // The first curve is published as it grows. Finer curves are published when complete.
        if (runs === RUNS.first) this.publish(moments, runs);
      }
      this.publish(moments, runs);
      if (2 * this.events > maxEvents) return;
    }
  }

  private *sample(moment: number, runs: number): Generator<void> {
    const sampled = this.samples.get(moment) ?? [];
    this.samples.set(moment, sampled);
    while (sampled.length < runs) {
      // The samples use seeds 1, 2, 3 and so on, skipping the original run's seed.
      const seed = sampled.length + (this.seed > 0 && sampled.length + 1 >= this.seed ? 2 : 1);
      const recent = sampled.slice(-RUNS.first);
      const isLikely = 3 * recent.filter(Boolean).length >= recent.length;
      sampled.push(this.isViolated(this.draws.keeping(moment, keyedRng(seed)), isLikely));
      yield;
    }
  }

  /**
   * True if the run with this RNG violates the claim. An early, irreversible violation does not
   * need the full run, so a prefix is tried first.
   */
  private isViolated(rng: Choices, isLikely: boolean): boolean {
    const prefix = Math.ceil(1.5 * (this.seenWithin ?? Infinity));
    const isPrefixUseful = isLikely && this.runner.isFinal && 3 * prefix <= this.ownEvents;
    return (isPrefixUseful ? [prefix, undefined] : [undefined]).some((maxEvents) => {
      const { ending, events } = this.runner.run(this.seed, { rng }, maxEvents);
      this.events += events;
      if (ending !== 'untested') this.isExercised = true;
      return ending === 'violated';
    });
  }

  private differ(from: number, until: number, runs: number): boolean {
    const before = this.sampledAt(from, runs);
    const after = this.sampledAt(until, runs);
    const rose = after.filter((is, run) => is && !before[run]).length;
    const fell = before.filter((was, run) => was && !after[run]).length;
    return isBeyondNoise(rose, fell, runs);
  }

  private publish(moments: readonly number[], runs: number): void {
    const { events, domains } = this.draws;
    const probabilityAt = (moment: number): number =>
      this.sampledAt(moment, runs).filter(Boolean).length / runs;
    const points = moments.map((moment) => {
      const event = events[moment - 1] ?? -1;
      const until = events[moment] ?? null;
      return { event, until, chance: probabilityAt(moment) };
    });
    const jumps = moments
      .filter((moment) => moments.includes(moment - 1) && this.differ(moment - 1, moment, runs))
      .map((moment) => ({
        event: events[moment - 1] ?? -1,
        drawn: [...(domains[moment - 1] ?? [])],
        from: probabilityAt(moment - 1),
        to: probabilityAt(moment),
      }));
    this.known = { runs, points, jumps };
  }

  private sampledAt(moment: number, runs: number): readonly boolean[] {
    return this.samples.get(moment)?.slice(0, runs) ?? [];
  }
}
