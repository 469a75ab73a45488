/**
 * The simulator's main loop. It performs the earliest entry of the event queue, or the one that a
 * scheduler chooses.
 */
import { assert } from '../base/assert.ts';
import type { Choices } from '../base/choices.ts';
import { sortedByName } from '../base/names.ts';
import { START, at, later } from '../base/time.ts';
import { swarmOf } from '../network/swarm.ts';
import { Agenda, type AgendaEntry } from './agenda.ts';
import { calmed, follow } from './by-steps.ts';
import { closeOperations, draft, exceededBound, record } from './emit.ts';
import type { Steps } from './interventions.ts';
import { nameOf, perform, performWithFate, type PendingAction } from './perform.ts';
import { newTransport } from './links.ts';
import { newNode } from './nodes.ts';
import { CLASS, type Order } from './order.ts';
import { newRepeats } from './repeats.ts';
import { newSteering, planScript, planSwarmEnd } from './steering.ts';
import { changeRules } from './strike.ts';
import type { Bounds, EndReason, NodeState, RunOutcome, World, WorldSpec } from './world.ts';

/** Runs a world to its end. */
export function runWorld(spec: WorldSpec): RunOutcome {
  const steps = spec.interventions.find((one) => one.do === 'steps');
  if (steps) return runBySteps(newWorld(calmed(spec)), steps);
  const world = newWorld(spec);
  return finish(world, loop(world));
}

function runBySteps(world: World, steps: Steps): RunOutcome {
  const { met, ...followed } = follow(world, steps);
  if (!followed.taken.includes(null)) world.faultSchedule.acted.add(steps);
  const stopped = followed.pending.length > 0 ? 'steps' : 'quiet';
  return { ...finish(world, met ?? (steps.goesOn ? catchUp(world) : stopped)), followed };
}

/**
 * Performs the overdue entries that the steps skipped, in order, then continues the normal loop.
 */
function catchUp(world: World): EndReason {
  for (;;) {
    const soonest = world.queue.earliest();
    if (soonest === null || soonest >= world.now || exceededBound(world)) return loop(world);
    const next = world.queue.take();
    assert(next !== null, 'the event queue is not empty');
    world.happened++;
    perform(world, next.action);
  }
}

function finish(world: World, ended: EndReason): RunOutcome {
  const { spec } = world;
  if (ended === 'planned') world.now = at(Math.max(world.now, spec.ends ?? 0));
  if (ended === 'quiet' && !spec.order) world.now = at(Math.max(world.now, spec.lasts ?? 0));
  const bound = isBound(ended) ? cut(world, ended) : -1;
  closeOperations(world);
  const { now, events, happened, faultSchedule } = world;
  return { ended, bound, at: now, events, happened, acted: faultSchedule.acted };
}

/** True if a bound ended the run. */
export function isBound(ended: EndReason): ended is keyof Bounds {
  return ended !== 'quiet' && ended !== 'planned' && ended !== 'order' && ended !== 'steps';
}

function cut(world: World, why: keyof Bounds): number {
  const event = draft(world, 'bound', '', -1);
  event.why = why;
  return record(world, event);
}

function loop(world: World): EndReason {
  const { order, bounds, ends } = world.spec;
  for (;;) {
    const soonest = world.queue.earliest();
    const met = exceededBound(world);
    if (soonest === null && !order) return met !== null && hasMail(world) ? met : 'quiet';
    if (met !== null) return met;
    if (order) {
      // A scheduler may inject a fault even when nothing is pending.
      if (!stepInOrder(world, order)) return soonest === null ? 'quiet' : 'order';
    } else if (soonest !== null) {
      if (ends !== undefined && soonest > ends) return 'planned';
      if (soonest > bounds.time) return 'time';
      step(world);
      if (world.spec.afterStep?.(world) === false) return 'order';
    }
  }
}

/**
 * True if a thread has unhandled inputs. A bound can stop a node between inputs, and such a run is
 * not quiet.
 */
function hasMail({ nodes }: World): boolean {
  return nodes.some(({ threads }) =>
    threads.some(({ starts, calls, inbox }) => starts.length + calls.length + inbox.length > 0),
  );
}

/** Performs the earliest entry of the event queue. */
function step(world: World): void {
  const next = world.queue.take();
  assert(next !== null, 'the event queue is not empty');
  assert(world.now <= next.at, 'time never runs backwards');
  world.now = next.at;
  world.happened++;
  perform(world, next.action);
}

/** Performs the scheduler's choice. Time advances by a nominal microsecond per step. */
function stepInOrder(world: World, order: Order): boolean {
  const pending = world.queue.pending();
  const chosen = order.next(
    pending.map((entry) => {
      const { at, class: kind, action } = entry;
      return { at, class: kind, name: (entry.cachedName ??= nameOf(action)) };
    }),
  );
  if (chosen === null) return false;
  world.now = later(world.now, 1);
  world.happened++;
  if (typeof chosen === 'object' && 'fault' in chosen) {
    perform(world, { happens: 'fault', fault: chosen.fault, cause: -1, by: null, name: '' });
    return true;
  }
  const next = pending[typeof chosen === 'number' ? chosen : chosen.entry];
  assert(next !== undefined, 'a scheduler must choose a pending entry');
  world.queue.remove(next);
  if (typeof chosen === 'number') perform(world, next.action);
  else performWithFate(world, next.action, chosen.fate);
  return true;
}

/** Creates the initial world, with the node starts in the event queue. */
export function newWorld(spec: WorldSpec): World {
  const choices = recorded(spec);
  const names = spec.nodes.map(({ name }) => name);
  const swarms = spec.interventions.flatMap((one) =>
    one.do === 'swarm' ? [{ ...swarmOf(one, choices, names), until: one.until }] : [],
  );
  const nodes = sortedByName(spec.nodes).map((node, place) => newNode(node, place, spec));
  const steering = newSteering(
    spec,
    swarms.flatMap(({ faults }) => faults),
  );
  const world: World = {
    spec,
    nodes,
    byName: new Map(nodes.map((node) => [node.name, node])),
    peers: nodes.map(({ name }) => name),
    addresses: new Map(),
    queue: new Agenda(spec.ties ? drawnTies(choices, nodes) : null),
    awake: [],
    transport: newTransport(),
    faultSchedule: steering,
    partitions: [],
    clogs: [],
    rules: [],
    weather: [],
    swarms: swarms.map(({ rules }) => rules),
    core: null,
    now: START,
    events: 0,
    bytes: 0,
    instances: 0,
    happened: 0,
    repeats: newRepeats(),
    recorder: steering.wrapRecorder(spec.recorder),
    choices,
  };
  assert(world.byName.size === nodes.length, 'node names must be unique');
  changeRules(world);
  planStarts(world);
  planScript(world);
  swarms.forEach((swarm, n) => planSwarmEnd(world, swarm, n));
  return world;
}

function planStarts(world: World): void {
  for (const node of world.nodes) {
    world.queue.add({
      at: START,
      class: CLASS.start,
      target: node.index,
      source: 0,
      seq: 0,
      copy: 0,
      name: '',
      action: { happens: 'start', node },
      cancelled: false,
    });
  }
}

/**
 * Draws tie-breaks keyed only by node names and the instant. Faults keep their script order and
 * draw nothing, so a fault that does not apply leaves no trace.
 */
function drawnTies(choices: Choices, nodes: readonly NodeState[]) {
  return ({ at, target, source, class: kind }: AgendaEntry<PendingAction>): number => {
    if (kind === CLASS.fault) return 0;
    const from = kind === CLASS.delivery ? (nodes[source]?.name ?? '') : String(source);
    return choices.u32('tie', `${nodes[target]?.name ?? ''}<${from}`, at);
  };
}

/** Wraps the RNG to report every draw to the recorder. */
function recorded({ choices, recorder }: WorldSpec): Choices {
  if (!recorder?.draw) return choices;
  return {
    u32(domain, key, counter) {
      const value = choices.u32(domain, key, counter);
      recorder.draw?.(domain, key, counter, value);
      return value;
    },
  };
}
