/**
 * Trial runs for shrinking. Each checks whether one claim is still violated, and counts against the
 * budget.
 */
import { assert } from '../../base/assert.ts';
import { isExceeded, type DownLimit } from '../../conventions/down-limits.ts';
import type { Claim, Verdict } from '../../checkers/claims/claim.ts';
import { isViolationFinal, NEEDS_TIME } from '../../checkers/claims/memory.ts';
import type { Step, Steps } from '../../kernel/schedule/interventions.ts';
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { TakenStep } from '../../kernel/world/world.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { runCluster, type RunOptions, type RunResult } from '../../run/run.ts';
import type { Beat } from '../../lesson/lesson.ts';
import { isCommandStep } from '../../lesson/live.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import type { Fault, RunSpec } from '../../spec/spec.ts';
import { findSteps, withSteps } from '../../spec/steps.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import type { SafeVariant } from './safe-variants.ts';
import { createRaceTest, type RaceTest } from './same-race.ts';

/** A step, and the index of the original run's event that it comes from, or -1. */
export interface TracedStep {
  readonly step: Step;
  readonly origin: number;
}

/** Steps that violate the claim. Every step applies. */
export interface Failure {
  readonly spec: RunSpec;
  readonly pieces: readonly TracedStep[];
  readonly taken: readonly TakenStep[];
  readonly events: number;
  readonly verdict: Verdict;
}

/** The approximate cost of setting up a world, in events. */
const RUN_SETUP_COST = 30;

/** A minimal model that continues after its steps may never terminate. */
const MODEL_BOUNDS = { events: 5000 };

export class Trials {
  /** Work done so far. It is counted in events, so it is the same on every machine. */
  spent = 0;
  /** Memoized, because trial runs share long prefixes. */
  private readonly stepper = memoizeStepper(standardStepper());
  /** The cluster with only the claim being shrunk. */
  readonly whole: Cluster;
  /**
   * Like `whole`, but checked as if the run could continue, so only irreversible violations count.
   */
  private readonly soFar: Cluster;

  /** True if the claim declares that it depends on time, or has turned out to. */
  needsTime: boolean;
  /** True if the claim declares that a violation is irreversible. */
  private readonly isSettled: boolean;
  private downLimits: readonly DownLimit[] = [];
  private raceTest: RaceTest | null = null;

  /** @param isLoose true if the timed interventions are matched by kind (`fewer-actions.ts`) */
  constructor(
    cluster: Cluster,
    claim: Claim,
    private readonly safeVariants: readonly SafeVariant[],
    private readonly isLoose = false,
  ) {
    const { memory } = claim;
    this.needsTime = memory === NEEDS_TIME;
    this.isSettled = isViolationFinal(claim);
    const { measures: _, ...rest } = cluster;
    this.whole = {
      ...rest,
      claims: [claim],
      bounds: 'disabled' in cluster ? MODEL_BOUNDS : (cluster.bounds ?? {}),
    };
    this.soFar = { ...rest, claims: [withoutEnd(claim)] };
  }

  /** Makes every trial keep those limits on crashed nodes that this run keeps. */
  keepDownLimitsOf(spec: RunSpec): void {
    const { downLimits } = this.whole;
    if (!downLimits) return;
    const recorder = watchDownLimits(downLimits);
    this.run(spec, { recorder });
    this.downLimits = downLimits.filter((limit) => !recorder.exceeded.has(limit));
  }

  /** Makes `keepsRace` accept only the race of this run. */
  keepRaceOf(spec: RunSpec, story: readonly Beat[]): void {
    this.raceTest = createRaceTest(this.whole, story, spec);
  }

  keepsRace({ spec, events }: Pick<Failure, 'spec' | 'events'>): boolean {
    if (!this.raceTest) return true;
    this.spent += events + RUN_SETUP_COST;
    return this.raceTest(spec);
  }

  /** Returns null if the claim is not violated, or if too many nodes are down. */
  run(spec: RunSpec, options: RunOptions = {}, cluster = this.whole): RunResult | null {
    const usual = { skipFingerprint: true, fuzzySteps: this.isLoose };
    const recorder = this.downLimits.length > 0 ? watchDownLimits(this.downLimits) : null;
    const result = runCluster(cluster, spec, {
      ...usual,
      ...(recorder && { recorder }),
      ...options,
    });
    this.spent += result.events + RUN_SETUP_COST;
    if (recorder && recorder.exceeded.size > 0) return null;
    return result.verdicts[0]?.outcome === 'violated' ? result : null;
  }

  /**
   * True if the violation persists when the run continues, even with all faults repaired. A call
   * that is merely still open does not count as waiting forever.
   */
  isPermanent({ spec, pieces }: Failure): boolean {
    if (this.isSettled) return true;
    const nodes = this.whole.nodes.map(({ name }) => name);
    const repairs = nodes.flatMap((node): Fault[] => [
      { type: 'restart', node },
      { type: 'resume', node },
    ]);
    const faults: Fault[] = [...repairs, { type: 'heal' }, { type: 'unclog' }];
    const repairSteps = faults.map((fault) => ({ step: { fault }, origin: -1 }));
    return [pieces, [...pieces, ...repairSteps]].every((all) => this.follow(spec, all, 'goes on'));
  }

  /** True if the steps contain only delays, and violate the claim in every safe variant too. */
  isMerelyLate(failure: Failure): boolean {
    const isFaultFree = failure.pieces.every(({ step }) => {
      return isCommandStep(step) || !('fault' in step || 'fate' in step);
    });
    return (
      isFaultFree && this.safeVariants.length > 0 && this.findPassingVariants(failure).length === 0
    );
  }

  /** Returns the safe variants in which the same steps do not violate the claim. */
  findPassingVariants({ spec, events }: Failure): string[] {
    this.spent += this.safeVariants.length * (events + RUN_SETUP_COST);
    return this.safeVariants.filter(({ passes }) => passes(spec)).map(({ variant }) => variant);
  }

  /**
   * Follows steps loosely. Keeps the steps that applied, under the names that they matched.
   * @param spec supplies the seed, the configuration and any mid-step crashes
   * @param end `stopped` needs an irreversible violation; the others check the claim at that end
   */
  follow(spec: RunSpec, pieces: readonly TracedStep[], end: TrialEnd = 'stopped'): Failure | null {
    if (!keepsClocks(this.whole, spec, pieces.map(getStep))) return null;
    const flags: Pick<Steps, 'smallest' | 'goesOn'> = {
      ...(findSteps(spec)?.smallest && { smallest: true }),
      ...(end === 'goes on' && { goesOn: true }),
    };
    const toSpec = (tracedSteps: readonly TracedStep[]) =>
      withSteps(spec, tracedSteps.map(getStep), flags);
    const cluster = end === 'stopped' ? this.soFar : this.whole;
    const result = this.run(toSpec(pieces), { fuzzySteps: true, stepper: this.stepper }, cluster);
    const [verdict] = result?.verdicts ?? [];
    if (!result?.followed || !verdict) return null;
    if (end === 'quiet' && result.ended !== 'quiet') return null;
    const { taken } = result.followed;
    const appliedSteps = pieces.flatMap(({ origin }, index) => {
      const one = taken[index];
      return one ? [{ step: one.step, origin }] : [];
    });
    const { events } = result;
    const all = taken.filter((one) => one !== null);
    return { spec: toSpec(appliedSteps), pieces: appliedSteps, taken: all, events, verdict };
  }
}

export type TrialEnd = 'stopped' | 'goes on' | 'quiet';

/** False if the spec's run has a protocol's declared clocks, and these steps do not. */
export function keepsClocks(
  { hasDeclaredClocks }: Cluster,
  spec: RunSpec,
  steps: readonly Step[],
): boolean {
  if (!hasDeclaredClocks || hasDeclaredClocks(steps)) return true;
  const original = findSteps(spec);
  return original !== null && !hasDeclaredClocks(original.steps);
}

function watchDownLimits(
  limits: readonly DownLimit[],
): Recorder & { readonly exceeded: ReadonlySet<DownLimit> } {
  const down = new Set<string>();
  const exceeded = new Set<DownLimit>();
  return {
    exceeded,
    eventKinds: ['crash', 'restart'],
    event({ kind, node }) {
      if (kind === 'restart') down.delete(node);
      if (kind !== 'crash') return;
      down.add(node);
      for (const limit of limits)
        if (isExceeded(limit, (one) => down.has(one))) exceeded.add(limit);
    },
  };
}

export function getStep({ step }: TracedStep): Step {
  return step;
}

export function getTrace({ trace }: RunResult): Trace {
  assert(trace !== null, 'a run must be recorded before it is split into steps');
  return openTrace(trace);
}

function withoutEnd(claim: Claim): Claim {
  return {
    ...claim,
    monitor() {
      const monitor = claim.monitor();
      return {
        see: (event) => monitor.see(event),
        ...(monitor.seeSystem && { seeSystem: monitor.seeSystem.bind(monitor) }),
        verdict: (run) => monitor.verdict({ ...run, cut: true }),
      };
    },
  };
}
