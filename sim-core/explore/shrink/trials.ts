/**
 * Trial runs for shrinking. Each checks whether one claim is still violated, and counts against the
 * budget.
 */
import { assert } from '../../base/assert.ts';
import type { Claim, Verdict } from '../../checkers/claim.ts';
import { isSettledOnTheWay, NEEDS_TIME } from '../../checkers/memory.ts';
import type { Step, Steps } from '../../kernel/interventions.ts';
import { remembered } from '../../kernel/remembered.ts';
import { standardStepper } from '../../kernel/stepper.ts';
import type { TakenStep } from '../../kernel/world.ts';
import { runBuilt, type RunOptions, type RunResult } from '../../run/run.ts';
import type { Built } from '../../run/scenario.ts';
import type { Fault, RunSpec } from '../../run/spec.ts';
import { stepsOf, stepsRun } from '../../run/steps.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import type { Spared } from './spared.ts';

/** A step, and the index of the original run's event that it comes from, or -1. */
export interface Piece {
  readonly step: Step;
  readonly origin: number;
}

/** Steps that violate the claim. Every step applies. */
export interface Failure {
  readonly spec: RunSpec;
  readonly pieces: readonly Piece[];
  readonly taken: readonly TakenStep[];
  readonly events: number;
  readonly verdict: Verdict;
}

/** Work that yields after every run, so that it can be done incrementally and cancelled. */
export type Work<Result = void> = Generator<void, Result>;

/** The approximate cost of setting up a world, in events. */
const EVENTS_OF_A_RUN = 30;

/** A minimal model that continues after its steps may never terminate. */
const SHORT = { events: 5000 };

export class Trials {
  /** Work done so far. It is counted in events, so it is the same on every machine. */
  spent = 0;
  /** Memoized, because trial runs share long prefixes. */
  private readonly stepper = remembered(standardStepper());
  /** The cluster with only the claim being shrunk. */
  readonly whole: Built;
  /** Like `whole`, but checked as if the run could continue, so a violation is irreversible. */
  private readonly soFar: Built;

  /** True if the claim declares that it depends on time, or has turned out to. */
  needsTime: boolean;
  /** True if the claim declares that a violation is irreversible. */
  private readonly isSettled: boolean;

  constructor(
    built: Built,
    claim: Claim,
    private readonly mended: readonly Spared[],
  ) {
    const { memory } = claim;
    this.needsTime = memory === NEEDS_TIME;
    this.isSettled = isSettledOnTheWay(claim);
    const { measures: _, ...rest } = built;
    this.whole = {
      ...rest,
      claims: [claim],
      bounds: 'disabled' in built ? SHORT : (built.bounds ?? {}),
    };
    this.soFar = { ...rest, claims: [withoutEnd(claim)] };
  }

  /** Returns null if the claim is not violated. */
  run(spec: RunSpec, options: RunOptions = {}, built = this.whole): RunResult | null {
    const result = runBuilt(built, spec, { skipFingerprint: true, ...options });
    this.spent += result.events + EVENTS_OF_A_RUN;
    return result.verdicts[0]?.outcome === 'violated' ? result : null;
  }

  /**
   * True if the violation persists when the run continues, even with all faults repaired. A call
   * that is merely still open does not count as waiting forever.
   */
  isPermanent({ spec, pieces }: Failure): boolean {
    if (this.isSettled) return true;
    const nodes = this.whole.nodes.map(({ name }) => name);
    const mends = nodes.flatMap((node): Fault[] => [
      { type: 'restart', node },
      { type: 'resume', node },
    ]);
    const faults: Fault[] = [...mends, { type: 'heal' }, { type: 'unclog' }];
    const repairSteps = faults.map((fault) => ({ step: { fault }, origin: -1 }));
    return [pieces, [...pieces, ...repairSteps]].every((all) => this.follow(spec, all, 'goes on'));
  }

  /** True if the steps contain only delays, and violate the claim in every fixed variant too. */
  isMerelyLate(failure: Failure): boolean {
    const isCalm = failure.pieces.every(({ step }) => !('fault' in step || 'fate' in step));
    return isCalm && this.mended.length > 0 && this.findPassingVariants(failure).length === 0;
  }

  /** Returns the fixed variants in which the same steps do not violate the claim. */
  findPassingVariants({ spec, events }: Failure): string[] {
    this.spent += this.mended.length * (events + EVENTS_OF_A_RUN);
    return this.mended.filter(({ passes }) => passes(spec)).map(({ variant }) => variant);
  }

  /**
   * Follows steps loosely. Keeps the steps that applied, under the names that they matched.
   * @param spec supplies the seed, the configuration and any mid-step crashes
   * @param end `stopped` needs an irreversible violation; the others check the claim at that end
   */
  follow(spec: RunSpec, pieces: readonly Piece[], end: End = 'stopped'): Failure | null {
    const how: Pick<Steps, 'smallest' | 'goesOn'> = {
      ...(stepsOf(spec)?.smallest && { smallest: true }),
      ...(end === 'goes on' && { goesOn: true }),
    };
    const specOf = (some: readonly Piece[]) => stepsRun(spec, some.map(stepOf), how);
    const built = end === 'stopped' ? this.soFar : this.whole;
    const result = this.run(specOf(pieces), { fuzzySteps: true, stepper: this.stepper }, built);
    const [verdict] = result?.verdicts ?? [];
    if (!result?.followed || !verdict) return null;
    if (end === 'quiet' && result.ended !== 'quiet') return null;
    const { taken } = result.followed;
    const found = pieces.flatMap(({ origin }, place) => {
      const one = taken[place];
      return one ? [{ step: one.step, origin }] : [];
    });
    const { events } = result;
    const all = taken.filter((one) => one !== null);
    return { spec: specOf(found), pieces: found, taken: all, events, verdict };
  }
}

export type End = 'stopped' | 'goes on' | 'quiet';

export function stepOf({ step }: Piece): Step {
  return step;
}

export function traceOf({ trace }: RunResult): Trace {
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
        verdict: (run) => monitor.verdict({ ...run, cut: true }),
      };
    },
  };
}
