/**
 * Minimal counterexample of a run that reads a clock. The usual shrinker makes steps late, and can
 * so turn a real bug into one that needs an impossible reading. Its result is kept if it does not
 * depend on the clock. Otherwise the result is a timed run.
 */
import type { Claim } from '../../checkers/claims/claim.ts';
import type { Cluster, Scenario } from '../../lesson/scenario.ts';
import { isDeclaredRun, type TimedRun } from '../../lesson/timed-run.ts';
import type { MinimizeReport } from '../../reports/search.ts';
import { buildCluster, getModelOfRun, runCluster } from '../../run/run.ts';
import { findSteps } from '../../spec/steps.ts';
import { dependsOnClock, isClockReading } from '../../run/timed/clock-dependence.ts';
import { toTimedSteps } from '../../run/steps/timed-example.ts';
import { playTimed } from '../../run/timed/play.ts';
import { PROTOCOL_ID } from '../../spec/protocol-link.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { MinimizeTask } from './minimize.ts';
import { TimedShrinker } from '../timed/shrink.ts';

export const KEEPS_TIMES = 'There may be a shorter run. Every step of this one keeps its time.';

const SHRINKING_EVENTS = 100_000;
const RUNS_PER_ADVANCE = 20;

/** Returns the task itself unless the spec's run is a protocol's, and reads a clock. */
export function keepReadingsPossible(
  scenario: Scenario,
  spec: RunSpec,
  task: MinimizeTask,
): MinimizeTask {
  if (scenario.lesson.id !== PROTOCOL_ID) return task;
  const whole = buildCluster(scenario, spec);
  const claim = whole.claims.find(({ name }) => name === task.report().claim);
  let readsClock = false;
  const recorder = { event: (event: TraceEvent) => void (readsClock ||= isClockReading(event)) };
  runCluster({ ...whole, claims: [] }, spec, { skipFingerprint: true, recorder });
  return claim && readsClock ? new TimedMinimizer(scenario, spec, claim, task) : task;
}

type ShortRun = Pick<MinimizeReport, 'spec' | 'steps' | 'events' | 'seed' | 'keptEvents'>;

class TimedMinimizer implements MinimizeTask {
  private readonly work = this.minimize();
  private readonly cluster: Cluster;
  private readonly timed: Cluster;
  private readonly parameters: RunSpec['parameters'];
  /** The best run whose readings are possible, or else the given steps. */
  private best: ShortRun;
  private conclusion: Partial<MinimizeReport> | null = null;

  constructor(
    private readonly scenario: Scenario,
    private readonly spec: RunSpec,
    private readonly claim: Claim,
    private readonly untimed: MinimizeTask,
  ) {
    const model = findSteps(spec)?.smallest ? getModelOfRun(scenario, spec)?.derived : null;
    this.cluster = { ...buildCluster(scenario, spec), claims: [claim] };
    const timed = model?.timed ?? this.cluster;
    this.timed = spec.ends === undefined ? timed : { ...timed, ends: spec.ends };
    this.parameters = model?.parameters ?? spec.parameters;
    const { spec: first, steps, events, seed } = untimed.report();
    this.best = { spec: first, steps, events, seed, keptEvents: [] };
  }

  advance(): boolean {
    return !this.work.next().done;
  }

  report(): MinimizeReport {
    const report = this.untimed.report();
    if (this.conclusion) return { ...report, ...this.conclusion };
    return { ...report, ...this.best, stage: 'shrinking', isProven: false, shorter: '' };
  }

  private *minimize(): Generator<void> {
    const { untimed, spec } = this;
    const own = findSteps(spec) ? this.confirm(spec) : spec;
    const hasRun = own !== null && (yield* this.shrink(own, true));
    while (untimed.advance()) yield;
    const short = untimed.report();
    if (!dependsOnClock(this.cluster, short.spec)) return void (this.conclusion = {});
    const confirmed = this.confirm(short.spec);
    if (confirmed) yield* this.shrink(confirmed, !hasRun);
    this.conclusion = { ...this.best, isProven: false, isGivenUp: false, shorter: KEEPS_TIMES };
  }

  private confirm(spec: RunSpec): TimedRun | null {
    const timing = this.scenario.checkTiming?.(spec, this.claim.name);
    return timing?.isPossible && isDeclaredRun(timing.run) ? timing.run : null;
  }

  /** Returns true if the shrunk run is the new best one. */
  private *shrink(run: TimedRun, isFirst: boolean): Generator<void, boolean> {
    const { timed, claim, parameters } = this;
    const played = playTimed({ ...timed, claims: [claim] }, run);
    const shrinker = new TimedShrinker(timed, claim, played, SHRINKING_EVENTS);
    const work = shrinker.shrink();
    for (let runs = 1; !work.next().done; runs++) if (runs % RUNS_PER_ADVANCE === 0) yield;
    const found = toTimedSteps(timed, claim, shrinker.best, parameters);
    if (!found || (!isFirst && found.timed.length >= this.best.steps.length)) return false;
    const { seed, interventions } = found.timed;
    const spec = { ...this.spec, seed, parameters, interventions };
    const { events } = runCluster({ ...timed, claims: [] }, spec, { skipFingerprint: true });
    this.best = { spec, steps: found.steps, events, seed, keptEvents: [] };
    return true;
  }
}
