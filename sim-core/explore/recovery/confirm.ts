/**
 * Confirmation of lasting damage by real runs. A calm run that leaves a claim false is only a
 * suspicion, because it ignores clocks and ends after a few hundred steps. A violation needs one
 * of:
 *
 * - a timed run that comes to rest with the claim false;
 * - a fair loop in which no field grows, unless a counter gets ahead in a timed run;
 * - a long timed run in which the claim stays false, and nothing suggests a slow recovery.
 *
 * In the last two cases, neither extreme timing nor a rare order may make the claim true.
 */
import { keyedRng } from '../../base/random/rng.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { getLivenessModel, type MinimalModel } from '../../lesson/scenario.ts';
import type { Continuation } from '../../reports/search.ts';
import { verifyLasso } from '../../run/lasso/judge-lasso.ts';
import { runLong, type LongRun, type LongRunOptions } from '../../run/open-end/long-run.ts';
import {
  createQuietTiming,
  listExtremeTimings,
  EXTREME_EVENTS,
} from '../../run/open-end/extreme-timing.ts';
import { LONG_PAUSE } from '../../run/open-end/slow-work.ts';
import { runCluster } from '../../run/run.ts';
import { withSteps } from '../../spec/steps.ts';
import { MAX_STEPS } from '../../spec/intervention-schema.ts';
import type { Move } from '../states/moves.ts';
import { replayPath } from '../states/replay-path.ts';
import { PATIENCE } from './calm-run.ts';
import { listLoops, type RecordedStep } from './loops.ts';

/** A run whose last steps have no fault, and show that the damage lasts. */
export interface LastingRun {
  readonly steps: readonly Step[];
  readonly continuation: Continuation;
}

/**
 * `recovers` means that a timed run makes the claim true after all steps of the calm run. `waits`
 * means that it is false for as long as that run goes, but that a long timer has yet to fire.
 */
export type Confirmation = LastingRun | 'recovers' | 'waits' | 'undecided';

/** A calm run in which a claim stays false, and the moves that lead to its first state. */
export interface Suspicion {
  readonly claim: Claim;
  readonly stem: readonly Move[];
  readonly calm: readonly RecordedStep[];
  readonly isAtRest: boolean;
  /** Impatient continuations, in which to look for a fair loop. */
  readonly hurried: readonly (readonly RecordedStep[])[];
  readonly readsClock: boolean;
}

interface FoundLasso {
  readonly run: LastingRun;
  /** True if no field grows. */
  readonly isExact: boolean;
  /** True if a timer may have fired early in it. */
  readonly isHurried: boolean;
}

/** The lengths of the timed runs. A seeded run is cut off at the longer one. */
const EVENTS = { short: 2000, afterPause: 10_000, long: 100_000 };

const MAX_LOOPS_TRIED = 8;

export class Confirmer {
  /** The events of all timed runs so far. */
  events = 0;
  private readonly stepper = memoizeStepper(standardStepper());

  constructor(
    private readonly config: MinimalModel,
    private readonly seed: number,
  ) {}

  /** Takes only a short timed run, which clears most suspicions. Returns null if it does not. */
  screen(suspicion: Suspicion): 'recovers' | 'undecided' | null {
    const { claim, calm } = suspicion;
    const { result } = this.runLong(claim, this.toSteps(suspicion, calm.length), EVENTS.short);
    return result === 'recovers' ? result : result === 'invalid' ? 'undecided' : null;
  }

  confirm(suspicion: Suspicion): Confirmation {
    const { claim, calm, isAtRest } = suspicion;
    const steps = this.toSteps(suspicion, calm.length);
    const from = this.toSteps(suspicion, 0).length;
    if (isAtRest && this.isViolated(claim, steps, {})) return { steps, continuation: { from } };
    for (const choices of listExtremeTimings(keyedRng(this.seed)))
      if (this.runLong(claim, steps, EXTREME_EVENTS.long, { choices }).result === 'recovers')
        return 'recovers';
    const found = this.confirmBusy(suspicion, steps, from);
    return typeof found === 'object' && this.recoversInRareOrder(claim, steps)
      ? 'undecided'
      : found;
  }

  private confirmBusy(suspicion: Suspicion, steps: readonly Step[], from: number): Confirmation {
    const { claim, hurried } = suspicion;
    let lasso: FoundLasso | null = null;
    for (const one of hurried) lasso ??= this.findLasso({ ...suspicion, calm: one }, from);
    const isRepeated = lasso?.isExact && !lasso.isHurried;
    if (lasso && isRepeated && !this.runLong(claim, steps, EVENTS.short).mayProgress())
      return lasso.run;
    const { result: long, mayProgress } = this.runLong(claim, steps, EVENTS.long);
    if (long === 'recovers') return long;
    // A loop of the model may undo each step of a job that gets ahead in real time.
    if (mayProgress()) return long === 'waits' ? long : 'undecided';
    if (lasso?.isExact) return lasso.run;
    if (long !== 'stays false') return long === 'waits' ? long : 'undecided';
    if (suspicion.readsClock && !this.outlastsPause(claim, steps)) return 'undecided';
    return lasso?.run ?? this.findBusyRun(suspicion, from) ?? 'undecided';
  }

  private recoversInRareOrder(claim: Claim, steps: readonly Step[]): boolean {
    const run = (length: number, timing = {}) =>
      this.runLong(claim, steps, length, { ...timing, hasRareOrders: true });
    const usual = run(EVENTS.short);
    const quiet = run(EVENTS.short, { choices: createQuietTiming(keyedRng(this.seed)) });
    if (usual.result === 'recovers' || quiet.result === 'recovers') return true;
    return usual.hasSlowTimer && run(EVENTS.long).result === 'recovers';
  }

  /** True if the claim also stays false when every lease and deadline has passed. */
  private outlastsPause(claim: Claim, steps: readonly Step[]): boolean {
    const paused = steps.map((step, i) =>
      i === steps.length - 1 ? { ...step, at: Math.max(LONG_PAUSE, this.config.ends ?? 0) } : step,
    );
    return this.runLong(claim, paused, EVENTS.afterPause).result !== 'recovers';
  }

  /** Verifies each loop in the model in which its link would run. */
  private findLasso(suspicion: Suspicion, from: number): FoundLasso | null {
    const model = getLivenessModel(this.config);
    if (!model.ok) return null;
    const claims = model.value.claims.filter(({ name }) => name === suspicion.claim.name);
    let tried = 0;
    for (const part of listLoops(suspicion.calm)) {
      const steps = this.toSteps(suspicion, part.to);
      const loop = this.toSteps(suspicion, part.from).length;
      if (++tried > MAX_LOOPS_TRIED || steps.length > MAX_STEPS) break;
      const verified = verifyLasso({ ...model.value, claims }, this.seed, { steps, loop });
      const [livelock] = verified.ok ? verified.value : [];
      if (!livelock) continue;
      if (livelock.escapes) break;
      const run = { steps, continuation: { from, loop } };
      const isHurried = part.to >= PATIENCE / 2;
      return { run, isExact: livelock.counters.length === 0, isHurried };
    }
    return null;
  }

  /** Returns the stem, if it goes on to fail as a seeded run does. Otherwise all steps. */
  private findBusyRun(suspicion: Suspicion, from: number): LastingRun | null {
    const { claim, calm } = suspicion;
    const repairs = calm.findLastIndex(({ move }) => 'fault' in move.does) + 1;
    const quiet = calm.findIndex(({ move }, index) => index >= repairs && move.duration);
    for (const length of new Set([Math.max(repairs, quiet), calm.length])) {
      const steps = this.toSteps(suspicion, length);
      if (!this.isViolated(claim, steps, { goesOn: true })) continue;
      if (
        length === calm.length ||
        this.runLong(claim, steps, EVENTS.long).result === 'stays false'
      )
        return { steps, continuation: { from, goesOn: true } };
    }
    return null;
  }

  private isViolated(claim: Claim, steps: readonly Step[], end: { goesOn?: true }): boolean {
    const spec = { scenario: '', variant: '', parameters: {}, seed: this.seed, interventions: [] };
    const cluster = { ...this.config, claims: [claim] };
    const run = runCluster(cluster, withSteps(spec, steps, end), { skipFingerprint: true });
    const { outcome, code } = run.verdicts[0] ?? {};
    const isValid = steps.length <= MAX_STEPS && run.notApplied.length === 0;
    this.events += run.events;
    return isValid && outcome === 'violated' && code !== 'claim-error';
  }

  private runLong(
    claim: Claim,
    steps: readonly Step[],
    length: number,
    timing: Omit<LongRunOptions, 'length'> = {},
  ): LongRun {
    const run = runLong({ ...this.config, claims: [claim] }, this.seed, steps, {
      length,
      ...timing,
    });
    this.events += run.events;
    return run;
  }

  /** @param length the number of calm steps to include */
  private toSteps({ stem, calm }: Suspicion, length: number): readonly Step[] {
    const { config, seed, stepper } = this;
    const path = [...stem, ...calm.slice(0, length).map(({ move }) => move)];
    return replayPath(config, path, { seed, stepper }).steps;
  }
}
