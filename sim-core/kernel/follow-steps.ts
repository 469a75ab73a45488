/**
 * Runs that follow an explicit list of steps. All nodes start, then exactly the listed steps
 * happen, in order. Times stay realistic: no timer fires early and no message arrives faster than
 * its latency. An action that is listed after a later-due action happens late.
 *
 *     due       vote 12 ms     timer 150 ms     ack 14 ms
 *     steps     vote ──────────timer────────────ack ── crash
 *     happens   12 ms          150 ms           150 ms  151 ms
 *
 * Every fault must be a step. The network does not drop or duplicate messages at random, and only
 * the mid-step crashes of the script are kept.
 */
import { START, later, ms } from '../base/time.ts';
import type { Fault } from '../network/faults.ts';
import type { Rule } from '../network/rules.ts';
import { giveDecisions, readDecisions } from './world/decisions.ts';
import type { QueueEntry } from './schedule/event-queue.ts';
import { exceededBound } from './world/emit.ts';
import { canAccompanySteps, type Step, type Steps } from './schedule/interventions.ts';
import { getActionName, perform, performWithOutcome, type PendingAction } from './world/perform.ts';
import { runWokenThreads } from './world/reactor.ts';
import { recordSystem } from './world/record-state.ts';
import { awaitsEarlierTimer } from './saved/timer-order.ts';
import { injectFault } from './world/inject-fault.ts';
import type { Bounds, FollowedSteps, TakenStep, World, WorldSpec } from './world/world.ts';

/** Delay between the previous step and a fault that has no explicit time. */
const FAULT_DELAY = ms(1);

/** Removes random loss and duplication, and all faults except mid-step crashes. */
export function withoutRandomFaults<
  Spec extends Pick<WorldSpec, 'network' | 'script' | 'interventions'>,
>(spec: Spec): Spec {
  return {
    ...spec,
    network: { ...spec.network, rules: withoutRandomRules(spec.network.rules) },
    script: spec.script.filter((one) => 'crashAfter' in one),
    drawFaults: undefined,
    interventions: spec.interventions.filter(canAccompanySteps),
  };
}

/**
 * Starts the nodes and takes the steps until a bound is reached. The spec must have passed through
 * `withoutRandomFaults`.
 */
export function followSteps(
  world: World,
  { steps }: Steps,
): FollowedSteps & { met: keyof Bounds | null } {
  const taken: (TakenStep | null)[] = [];
  const starts = startNodes(world, steps);
  let met: keyof Bounds | null = exceededBound(world);
  for (const step of steps) {
    if (met !== null) break;
    const one =
      starts.get(step) ?? ('fault' in step ? takeFaultStep(world, step) : takeStep(world, step));
    if (one !== 'time') taken.push(one);
    met = one === 'time' ? one : exceededBound(world);
  }
  const pending = world.queue.pending().filter(({ action }) => !isStale(action));
  return { taken, pending: pending.map(getEntryName), met };
}

/** Strips the numbers from an action name: `S1>S2:vote`, `S1/raft/electionTimeout@follower`. */
export function getActionKind(name: string): string {
  return name.replace(/#\d+~\d+$| \d+$/, '');
}

type Entry = QueueEntry<PendingAction>;

/** Starts all nodes. A step names a start only to give its decisions. Returns those steps. */
function startNodes(world: World, steps: readonly Step[]): Map<Step, TakenStep> {
  const starts = new Map<Step, TakenStep>();
  // As in a timed run, a user's protocol starts with the clocks that it has declared.
  const isDeclared = world.nodes.some(({ parts }) => parts[0]?.spec.crashPoints);
  for (const step of isDeclared ? steps : []) {
    if (!('fault' in step) || step.at !== 0 || !step.fault.type.startsWith('clock')) break;
    const taken = takeFaultStep(world, step);
    if (taken !== null && taken !== 'time') starts.set(step, taken);
  }
  for (const entry of world.queue.pending()) {
    const take = getEntryName(entry);
    const step = steps.find((one) => 'take' in one && one.take === take);
    const event = world.events;
    performEntry(world, entry, step ?? { take });
    if (step) starts.set(step, { step: withDecisionsMade(world, step), event, at: 0, late: 0 });
  }
  return starts;
}

/** Returns the step with the decisions that its action has just made. */
function withDecisionsMade(world: World, { choices: _, crashAt: __, ...step }: Step): Step {
  return { ...step, ...readDecisions(world) };
}

/** Returns null if the step matches nothing, and 'time' if it is due after the time limit. */
export function takeStep(
  world: World,
  step: Extract<Step, { take: string }>,
): TakenStep | 'time' | null {
  const entry = world.spec.fuzzySteps
    ? findClosest(world, step.take)
    : findByName(world, step.take);
  if (entry === null) return null;
  const at = Math.max(world.now, entry.at, step.at ?? 0);
  if (at > world.spec.bounds.time) return 'time';
  const late = Math.max(0, at - Math.max(entry.at, step.at ?? 0));
  const exact = { ...step, take: getEntryName(entry) };
  const event = world.events;
  const overtakes = entry.action.happens === 'timer' && awaitsEarlierTimer(entry.action);
  world.now = later(START, at);
  performEntry(world, entry, step);
  const taken = { step: withDecisionsMade(world, exact), event, at, late };
  return overtakes ? { ...taken, overtakes } : taken;
}

function performEntry(world: World, entry: Entry, step: Step): void {
  entry.cancelled = true;
  world.happened++;
  giveDecisions(world, step);
  if ('fate' in step && step.fate) performWithOutcome(world, entry.action, step.fate);
  else perform(world, entry.action);
}

function takeFaultStep(
  world: World,
  step: Extract<Step, { fault: Fault }>,
): TakenStep | 'time' | null {
  const { now: before, events: event } = world;
  const at = Math.max(before, step.at ?? before + FAULT_DELAY);
  if (at > world.spec.bounds.time) return 'time';
  const { fault } = step;
  world.now = later(START, at);
  const deterministicFault =
    fault.type === 'weather' ? { ...fault, rules: withoutRandomRules(fault.rules) } : fault;
  if (!injectFault(world, deterministicFault)) {
    world.now = before;
    return null;
  }
  world.happened++;
  giveDecisions(world, step);
  runWokenThreads(world);
  recordSystem(world, world.events - 1);
  return { step: withDecisionsMade(world, step), event, at, late: 0 };
}

function findByName({ queue }: World, name: string): Entry | null {
  return queue.first((entry) => getEntryName(entry) === name);
}

/**
 * Finds an entry by name, or else the earliest entry of the same kind, because numbers shift when
 * an earlier step is removed. Calls between threads and disk writes always resolve to the earliest,
 * because they must keep their order.
 */
function findClosest(world: World, name: string): Entry | null {
  const exact = findByName(world, name);
  const isFifo = exact?.action.happens === 'threadCall' || exact?.action.happens === 'synced';
  if (exact !== null && !isFifo && !isStale(exact.action)) return exact;
  const kind = getActionKind(name);
  return world.queue.first((entry) => {
    const entryName = getEntryName(entry);
    return (
      entryName.startsWith(kind) && getActionKind(entryName) === kind && !isStale(entry.action)
    );
  });
}

function getEntryName(entry: Entry): string {
  return (entry.cachedName ??= getActionName(entry.action));
}

/** True for an action from before a crash. It stays in the queue but has no effect. */
function isStale(action: PendingAction): boolean {
  switch (action.happens) {
    case 'served':
      return action.life !== action.thread.node.lives;
    case 'synced':
      return action.life !== action.part.node.lives;
    case 'threadCall':
      return action.life !== action.mail.part.node.lives;
    case 'respawn':
      return action.life !== action.node.lives || action.node.running;
    default:
      return false;
  }
}

export function withoutRandomRules(rules: readonly Rule[]): Rule[] {
  return rules.filter(({ type }) => type !== 'loss' && type !== 'duplication');
}
