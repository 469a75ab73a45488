/**
 * Decides whether the steps of a counterexample can occur within the declared timing.
 *
 * A short counterexample leaves out whatever its violation does not need, so it often has an
 * overdue message or timer that does not matter. Such a step is added at its deadline. It gets the
 * blame only if the claim then holds. A heartbeat may have too many rounds to add, and is then left
 * to the timed run. Steps that fit count only if such a run confirms them.
 */
import { getItem } from '../../../base/checked.ts';
import { canonical, type LooseJson } from '../../../base/json.ts';
import type { Claim } from '../../../checkers/claims/claim.ts';
import type { Step } from '../../../kernel/schedule/interventions.ts';
import { isLiveSpec } from '../../../lesson/live.ts';
import type { Cluster } from '../../../lesson/scenario.ts';
import type { TimedRun, TimingResult } from '../../../lesson/timed-run.ts';
import { restart } from '../../../network/faults.ts';
import { extractSteps } from '../../../run/steps/extract-steps.ts';
import { runCluster } from '../../../run/run.ts';
import { findSteps, withSteps } from '../../../spec/steps.ts';
import { playTimed } from '../../../run/timed/play.ts';
import type { RunSpec } from '../../../spec/spec.ts';
import { openTrace } from '../../../trace/trace.ts';
import type { Declaration } from '../../program/declaration.ts';
import type { Build } from '../../program/program.ts';
import { createCluster, type LineTracer } from '../cluster/cluster.ts';
import { drawFaults } from '../cluster/draw-faults.ts';
import { assess, type AssessedClaim, type Fit, type Overdue } from './assess.ts';
import { confirmSchedule, type Target } from './confirm.ts';
import { listCrashes } from './crashes.ts';
import { listRounds, Schedule } from './schedule.ts';
import { Solver } from './solve.ts';
import { Timeline } from './timeline.ts';
import { TimerSettings } from './timer-settings.ts';

/** The limit on the length of a counterexample. */
const MAX_STEPS = 500;
const MAX_ADDED_STEPS = 60;
/** The limit on the solver's work. */
const MAX_WORK = 20_000_000;

/** A run that continues to its end may never get there. */
const MAX_EVENTS = 10_000;

const LOOSELY = { skipFingerprint: true, fuzzySteps: true };

interface Example {
  readonly spec: RunSpec;
  readonly claim: string;
  /** True if the timed run may lose only the messages that the steps lose. */
  readonly keepsLosses?: boolean;
}

interface Attempt {
  readonly steps: readonly Step[];
  readonly timeline: Timeline;
}

/** Returns null if there are too many steps, or if they fit and no timed run confirms them. */
export function checkTiming(
  declaration: Declaration,
  build: (tracer: LineTracer) => Cluster,
  example: Example,
): TimingResult | null {
  const given = findSteps(example.spec);
  if (isLiveSpec(example.spec) || example.spec.interventions.length === 0) return null;
  const runner = new Runner(declaration, build, example);
  const own = runner.findOwnRun();
  if (own || !given) return own && { isPossible: true, run: own };
  const isEndless = given.goesOn || given.loop !== undefined;
  if (isEndless && !given.smallest) return null;
  if (given.steps.length > MAX_STEPS) return null;
  const timing = assessSteps(declaration, runner, given.steps);
  if (!isEndless || timing?.isPossible) return timing;
  // The last steps only show that the damage lasts, and may be in an order that it does not need.
  return assessSteps(declaration, runner, cutToDamage(runner, given.steps));
}

export function findTimedRun(
  build: Build,
  claim: Claim,
  spec: RunSpec,
  keepsLosses = false,
): TimedRun | null {
  const toCluster = (tracer: LineTracer) => ({ ...createCluster(build, tracer), claims: [claim] });
  const example = { spec, claim: claim.name, keepsLosses };
  const timing = checkTiming(build.declaration, toCluster, example);
  return timing?.isPossible ? timing.run : null;
}

/** Removes as many of the last steps as a run that goes on does not need for its violation. */
function cutToDamage(runner: Runner, steps: readonly Step[]): readonly Step[] {
  let enough = steps.length;
  let tooFew = -1;
  while (enough - tooFew > 1) {
    const length = (enough + tooFew) >> 1;
    if (runner.follow(steps.slice(0, length))) enough = length;
    else tooFew = length;
  }
  return steps.slice(0, enough);
}

function assessSteps(
  declaration: Declaration,
  runner: Runner,
  steps: readonly Step[],
): TimingResult | null {
  const faults = listRounds(declaration);
  const network = declaration.network.map((one) => {
    const { lossRate: _, ...lossless } = one;
    return runner.keepsLosses ? lossless : one;
  });
  const claim: AssessedClaim = {
    declaration: { ...declaration, faults, network },
    solver: new Solver(MAX_WORK),
    reads: runner.reads,
  };
  const confirm = (timeline: Timeline, fit: Fit): TimingResult | null => {
    const schedule = new Schedule(declaration, faults, timeline, fit);
    const run = runner.target && confirmSchedule(runner.target, timeline, schedule);
    return run && { isPossible: true, run };
  };
  const first = runner.follow(steps);
  if (!first) return null;
  const ownNames = new Set(first.timeline.waits.map(({ take }) => take));
  let blame: TimingResult | null = null;
  for (let attempt: Attempt | null = first, added = 0; added <= MAX_ADDED_STEPS; added++) {
    const result = assess(attempt.timeline, claim);
    if (result === null) {
      blame = null;
      break;
    }
    if (result.fits) return confirm(attempt.timeline, result);
    const { timing, overdue } = result;
    if (!overdue) return blame ?? timing;
    // The user sees only the given steps, so the blame must fall on something that they leave out.
    const isOwn = overdue.omission.steps.every((one) => 'fault' in one || ownNames.has(one.take));
    if (isOwn || blame === null) blame = timing;
    attempt = addStep(runner, attempt.steps, overdue);
    if (!attempt) return blame;
  }
  if (!first.timeline.dropNextRounds()) return blame;
  const result = assess(first.timeline, { ...claim, solver: new Solver(MAX_WORK) });
  return (result?.fits ? confirm(first.timeline, result) : null) ?? blame;
}

/** Sorts the steps by time, and adds the overdue one. Returns null if the claim then holds. */
function addStep(runner: Runner, steps: readonly Step[], overdue: Overdue): Attempt | null {
  const { omission, times } = overdue;
  const sorted = steps
    .map((step, index) => ({ step, moment: index + 1, time: getItem(times, index + 1) }))
    .sort((a, b) => a.time - b.time);
  const deadline = getItem(times, omission.from) + omission.within;
  const next = sorted.findIndex(({ moment, time }) => time > deadline || moment === omission.until);
  const position = next < 0 ? sorted.length - 1 : next;
  for (const step of omission.steps) {
    const attempt = runner.follow(sorted.map((one) => one.step).toSpliced(position, 0, step));
    if (attempt && attempt.steps.length > steps.length) return attempt;
  }
  return null;
}

class Runner {
  readonly reads: AssessedClaim['reads'];
  readonly keepsLosses: boolean;
  /** Null if the cluster lacks the claim. */
  readonly target: Target | null;
  private readonly cluster: Cluster;
  private readonly claim: Claim | undefined;
  private readonly spec: RunSpec;
  private readonly timers = new TimerSettings();

  constructor(
    private readonly declaration: Declaration,
    build: (tracer: LineTracer) => Cluster,
    { spec, claim: name, keepsLosses = false }: Example,
  ) {
    const cluster = build(this.timers.tracer);
    const claims = cluster.claims.filter((claim) => claim.name === name);
    this.cluster = { ...cluster, claims, bounds: { ...cluster.bounds, events: MAX_EVENTS } };
    this.claim = claims[0];
    this.spec = spec;
    this.keepsLosses = keepsLosses;
    const usesHistory = declaration.claims.some((one) => one.id === name && one.usesHistory);
    this.reads = usesHistory ? 'marks' : this.claim?.historyModel ? 'operations' : 'states';
    this.target = this.claim ? this.createTarget({ ...cluster, claims }, this.claim) : null;
  }

  /** Returns the run of the spec's seed and draws, if it begins with the steps and fails alike. */
  findOwnRun(): TimedRun | null {
    const { spec, target } = this;
    const interventions = spec.interventions.filter((one) => one.do !== 'steps');
    if (!target || interventions.some((one) => one.do !== 'draws')) return null;
    const run = { seed: spec.seed, interventions };
    const { verdicts, trace } = playTimed(target.cluster, run, { record: true }).result;
    if (!trace || !verdicts[0] || !target.isSame(verdicts[0])) return null;
    const taken = extractSteps(openTrace(trace));
    const steps = findSteps(spec)?.steps ?? [];
    // A step is plain data.
    const toText = (step?: Step): string => canonical({ ...step, at: 0 } as LooseJson);
    return steps.every((step, index) => toText(step) === toText(taken[index]?.step)) ? run : null;
  }

  private createTarget(cluster: Cluster, claim: Claim): Target {
    const { spec, declaration } = this;
    const [own] = runCluster(this.cluster, spec, { skipFingerprint: true }).verdicts;
    const steps = findSteps(spec);
    const mayBeBusy = !steps || steps.goesOn || steps.loop !== undefined;
    return {
      cluster: {
        ...(claim.kind === 'eventually' || cluster.openEnd ? cluster : this.cluster),
        drawFaults: (choices) => drawFaults(declaration, choices),
      },
      claim,
      seed: spec.seed,
      isSame: ({ outcome, code }) =>
        outcome === 'violated' && (code === own?.code || (!!mayBeBusy && code !== 'claim-error')),
    };
  }

  /** Returns null if these steps do not violate the claim. */
  follow(wanted: readonly Step[]): Attempt | null {
    const { events, settings, recorder } = this.timers.record();
    const options = { ...LOOSELY, recorder };
    const { followed, verdicts } = runCluster(this.cluster, withSteps(this.spec, wanted), options);
    const taken = followed?.taken.filter((one) => one !== null) ?? [];
    const attempt = {
      steps: taken.map(({ step }) => step),
      timeline: new Timeline(events, taken, settings),
    };
    const isViolated =
      verdicts[0]?.outcome === 'violated' ||
      (this.claim?.kind === 'eventually' && this.endsViolated(attempt));
    return this.claim && isViolated ? attempt : null;
  }

  /** An added step may leave work to do, so the run continues, with the restarts that are due. */
  private endsViolated({ steps, timeline }: Attempt): boolean {
    const crashes = listCrashes(this.declaration);
    const restarts = timeline.outages
      .filter(({ node }) => crashes.some(({ nodes, lasts }) => lasts && nodes.includes(node)))
      .flatMap((outage) => (outage.restart === null ? [{ fault: restart(outage.node) }] : []));
    const spec = withSteps(this.spec, [...steps, ...restarts], { goesOn: true });
    return runCluster(this.cluster, spec, LOOSELY).verdicts[0]?.outcome === 'violated';
  }
}
