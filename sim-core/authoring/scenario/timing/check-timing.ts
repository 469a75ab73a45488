/**
 * Decides whether the steps of a counterexample can occur within the declared timing.
 *
 * A short counterexample leaves out whatever its violation does not need, so it often has an
 * overdue message or timer that does not matter. Such a step is added at its deadline. It gets the
 * blame only if the claim then holds.
 */
import { getItem } from '../../../base/checked.ts';
import type { Claim } from '../../../checkers/claim.ts';
import type { Step } from '../../../kernel/interventions.ts';
import type { Timing } from '../../../lesson/check-row.ts';
import { isLiveSpec } from '../../../lesson/live.ts';
import type { Cluster } from '../../../lesson/scenario.ts';
import { restart } from '../../../network/faults.ts';
import { runCluster } from '../../../run/run.ts';
import { findSteps, withSteps } from '../../../run/steps.ts';
import type { RunSpec } from '../../../spec/spec.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Declaration, FaultDeclaration } from '../../program/declaration.ts';
import type { StepReply } from '../../program/program.ts';
import type { LineTracer } from '../cluster.ts';
import { assess, type AssessedClaim, type Overdue } from './assess.ts';
import { listCrashes } from './crashes.ts';
import { Solver } from './solve.ts';
import { Timeline, type TimerSetting } from './timeline.ts';
import { describePossible } from './wording.ts';

/** Limits on the length of a counterexample, on the added steps and on the solver's work. */
const [MAX_STEPS, MAX_ADDED_STEPS, MAX_WORK] = [500, 60, 20_000_000];

/** A run that continues to its end may never get there. */
const MAX_EVENTS = 10_000;

const LOOSELY = { skipFingerprint: true, fuzzySteps: true };

interface Attempt {
  readonly steps: readonly Step[];
  readonly timeline: Timeline;
}

/** Returns null if the run is not a list of steps, or if it is too long to decide. */
export function checkTiming(
  declaration: Declaration,
  build: (tracer: LineTracer) => Cluster,
  example: { readonly spec: RunSpec; readonly claim: string },
): Timing | null {
  const given = findSteps(example.spec);
  if (!given || isLiveSpec(example.spec)) return null;
  const isEndless = given.goesOn || given.loop !== undefined;
  if (isEndless && !given.smallest) return null;
  if (given.steps.length > MAX_STEPS) return null;
  const runner = new Runner(declaration, build, example);
  const timing = assessSteps(declaration, runner, given.steps);
  if (!isEndless || timing?.isPossible !== false) return timing;
  // The last steps only show that the damage lasts, and may be in an order that it does not need.
  const damaging = assessSteps(declaration, runner, cutToDamage(runner, given.steps));
  return damaging?.isPossible === false ? damaging : null;
}

/** Removes as many of the last steps as a run that goes on does not need for its violation. */
function cutToDamage(runner: Runner, steps: readonly Step[]): readonly Step[] {
  let [enough, tooFew] = [steps.length, -1];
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
): Timing | null {
  const faults = declaration.faults.flatMap(listRounds);
  const solver = new Solver(MAX_WORK);
  const claim = { declaration: { ...declaration, faults }, solver, reads: runner.reads };
  const first = runner.follow(steps);
  const ownNames = new Set(first?.timeline.waits.map(({ take }) => take));
  let blame: Timing | null = null;
  for (let attempt = first, added = 0; attempt && added <= MAX_ADDED_STEPS; added++) {
    const result = assess(attempt.timeline, claim);
    if (result === null) return null;
    if (result.fits) return describePossible(added, result.needsTie);
    const { timing, overdue } = result;
    if (!overdue) return blame ?? timing;
    // The user sees only the given steps, so the blame must fall on something that they leave out.
    const isOwn = overdue.omission.steps.every((one) => 'fault' in one || ownNames.has(one.take));
    if (isOwn || blame === null) blame = timing;
    attempt = addStep(runner, attempt.steps, overdue);
  }
  return blame;
}

/** Returns each round of a recurring fault as a fault of its own. */
function listRounds(fault: FaultDeclaration): FaultDeclaration[] {
  const { at, repeats } = fault;
  if (!at || !repeats) return [fault];
  const { low, high } = repeats.every;
  return Array.from({ length: repeats.times }, (_, round) => ({
    ...fault,
    at: { low: at.low + round * low, high: at.high + round * high },
  }));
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
  private readonly cluster: Cluster;
  private readonly claim: Claim | undefined;
  private readonly spec: RunSpec;
  private reply: StepReply | null = null;

  constructor(
    private readonly declaration: Declaration,
    build: (tracer: LineTracer) => Cluster,
    { spec, claim: name }: { readonly spec: RunSpec; readonly claim: string },
  ) {
    const cluster = build((reply) => void (this.reply = reply));
    const claims = cluster.claims.filter((claim) => claim.name === name);
    this.cluster = { ...cluster, claims, bounds: { ...cluster.bounds, events: MAX_EVENTS } };
    this.claim = claims[0];
    this.spec = spec;
    const usesHistory = declaration.claims.some((one) => one.id === name && one.usesHistory);
    this.reads = usesHistory ? 'marks' : this.claim?.historyModel ? 'operations' : 'states';
  }

  /** Returns null if these steps do not violate the claim. */
  follow(wanted: readonly Step[]): Attempt | null {
    const events: TraceEvent[] = [];
    const settings = new Map<number, TimerSetting>();
    const ofSteps = new Map<number, TimerSetting[]>();
    const event = (one: TraceEvent): void => {
      events.push({ ...one });
      // The kernel records a step just after its state machine has taken it.
      if (one.kind === 'step') ofSteps.set(one.index, this.takeSettings());
      const setting = one.kind === 'timerSet' && ofSteps.get(one.cause)?.shift();
      if (setting) settings.set(one.index, setting);
    };
    const options = { ...LOOSELY, recorder: { event } };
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

  private takeSettings(): TimerSetting[] {
    const { effects = [], lines = [] } = this.reply ?? {};
    this.reply = null;
    return effects.flatMap((effect, index) => {
      const range = effect.type === 'setTimer' && effect.params.range;
      return range ? [{ range, line: lines[index + 1] || (lines[0] ?? 0) }] : [];
    });
  }
}
