/**
 * Runs that follow an explicit list of steps. All nodes start, then exactly the listed steps
 * happen, in order. Times stay realistic: no timer fires early and no message arrives faster than
 * its latency. An action that the steps pass over happens late.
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
import type { AgendaEntry } from './agenda.ts';
import { exceededBound } from './emit.ts';
import type { Step, Steps } from './interventions.ts';
import { nameOf, perform, performWithFate, type PendingAction } from './perform.ts';
import { runWokenThreads } from './reactor.ts';
import { strike } from './strike.ts';
import type { Bounds, Followed, TakenStep, World, WorldSpec } from './world.ts';

/** Delay between the previous step and a fault that has no explicit time. */
const BEFORE_A_FAULT = ms(1);

/** Removes random loss and duplication, and all faults except mid-step crashes. */
export function calmed<Spec extends Pick<WorldSpec, 'network' | 'script' | 'interventions'>>(
  spec: Spec,
): Spec {
  return {
    ...spec,
    network: { ...spec.network, rules: withoutChance(spec.network.rules) },
    script: spec.script.filter((one) => 'crashAfter' in one),
    interventions: spec.interventions.filter((one) => one.do === 'crashAfter'),
  };
}

/**
 * Starts the nodes and takes the steps until a bound is reached. The spec must have passed through
 * `withoutRandomFaults`.
 */
export function follow(world: World, { steps }: Steps): Followed & { met: keyof Bounds | null } {
  const taken: (TakenStep | null)[] = [];
  for (const entry of world.queue.pending()) happen(world, entry);
  let met: keyof Bounds | null = exceededBound(world);
  for (const step of steps) {
    if (met !== null) break;
    const one = 'fault' in step ? strikeAsStep(world, step) : take(world, step);
    if (one !== 'time') taken.push(one);
    met = one === 'time' ? one : exceededBound(world);
  }
  const pending = world.queue.pending().filter(({ action }) => !isVoid(action));
  return { taken, pending: pending.map(calledOf), met };
}

/** Strips the numbers from an action name: `S1>S2:vote`, `S1/raft/electionTimeout@follower`. */
export function kindOf(name: string): string {
  return name.replace(/#\d+~\d+$| \d+$/, '');
}

type Entry = AgendaEntry<PendingAction>;

function take(world: World, step: Extract<Step, { take: string }>): TakenStep | 'time' | null {
  const entry = world.spec.fuzzySteps ? likeliest(world, step.take) : named(world, step.take);
  if (entry === null) return null;
  const at = Math.max(world.now, entry.at, step.at ?? 0);
  if (at > world.spec.bounds.time) return 'time';
  const late = Math.max(0, at - Math.max(entry.at, step.at ?? 0));
  const exact = { ...step, take: calledOf(entry) };
  const event = world.events;
  world.now = later(START, at);
  happen(world, entry, step.fate);
  return { step: exact, event, at, late };
}

function happen(world: World, entry: Entry, fate?: Extract<Step, { take: string }>['fate']): void {
  entry.cancelled = true;
  world.happened++;
  if (fate) performWithFate(world, entry.action, fate);
  else perform(world, entry.action);
}

function strikeAsStep(
  world: World,
  step: Extract<Step, { fault: Fault }>,
): TakenStep | 'time' | null {
  const { now: before, events: event } = world;
  const at = Math.max(before, step.at ?? before + BEFORE_A_FAULT);
  if (at > world.spec.bounds.time) return 'time';
  const { fault } = step;
  world.now = later(START, at);
  const calm = fault.type === 'weather' ? { ...fault, rules: withoutChance(fault.rules) } : fault;
  if (!strike(world, calm)) {
    world.now = before;
    return null;
  }
  world.happened++;
  runWokenThreads(world);
  return { step, event, at, late: 0 };
}

function named({ queue }: World, name: string): Entry | null {
  return queue.first((entry) => calledOf(entry) === name);
}

/**
 * Finds an entry by name, or else the earliest entry of the same kind, because numbers shift when
 * an earlier step is removed. Calls between threads and disk writes always resolve to the earliest,
 * because they must keep their order.
 */
function likeliest(world: World, name: string): Entry | null {
  const exact = named(world, name);
  const isInLine = exact?.action.happens === 'threadCall' || exact?.action.happens === 'synced';
  if (exact !== null && !isInLine && !isVoid(exact.action)) return exact;
  const kind = kindOf(name);
  return world.queue.first((entry) => {
    const called = calledOf(entry);
    return called.startsWith(kind) && kindOf(called) === kind && !isVoid(entry.action);
  });
}

function calledOf(entry: Entry): string {
  return (entry.cachedName ??= nameOf(entry.action));
}

/** True for an action from before a crash. It stays in the queue but has no effect. */
function isVoid(what: PendingAction): boolean {
  switch (what.happens) {
    case 'served':
      return what.life !== what.thread.node.lives;
    case 'synced':
      return what.life !== what.part.node.lives;
    case 'threadCall':
      return what.life !== what.mail.part.node.lives;
    case 'respawn':
      return what.life !== what.node.lives || what.node.running;
    default:
      return false;
  }
}

function withoutChance(rules: readonly Rule[]): Rule[] {
  return rules.filter(({ type }) => type !== 'loss' && type !== 'duplication');
}
