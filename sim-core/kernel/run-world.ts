/**
 * The simulator's main loop. It performs the earliest entry of the event queue, or the one that a
 * scheduler chooses.
 */
import { assert } from '../base/assert.ts';
import type { Choices } from '../base/random/choices.ts';
import { sortedByName } from '../base/names.ts';
import { START, at, later } from '../base/time.ts';
import { drawFaultProfile } from '../network/random-faults.ts';
import { replaceDraws } from './schedule/chosen-draws.ts';
import { EventQueue, type QueueEntry } from './schedule/event-queue.ts';
import { withoutRandomFaults, followSteps } from './follow-steps.ts';
import { closeOperations, draft, exceededBound, findNeededEvents, record } from './world/emit.ts';
import type { Steps } from './schedule/interventions.ts';
import { getActionName, perform, performWithOutcome, type PendingAction } from './world/perform.ts';
import { newTransport } from './world/links.ts';
import { newNode } from './world/nodes.ts';
import { ACTION_CLASS, type Scheduler } from './schedule/scheduler.ts';
import { needsPayloadText } from './events/recorder.ts';
import { newRepeatDetector } from './world/repeats.ts';
import {
  newFaultSchedule,
  scheduleScript,
  scheduleRandomFaultsEnd,
} from './world/fault-schedule.ts';
import { rebuildRules } from './world/inject-fault.ts';
import type { Bounds, EndReason, NodeState, RunOutcome, World, WorldSpec } from './world/world.ts';

/** Runs a world to its end. */
export function runWorld(spec: WorldSpec): RunOutcome {
  const steps = spec.interventions.find((one) => one.do === 'steps');
  if (steps) return runBySteps(newWorld(withoutRandomFaults(spec)), steps);
  const world = newWorld(spec);
  return finish(world, loop(world));
}

function runBySteps(world: World, steps: Steps): RunOutcome {
  const { met, ...followed } = followSteps(world, steps);
  if (!followed.taken.includes(null)) world.faultSchedule.acted.add(steps);
  const stopped = followed.pending.length > 0 ? 'steps' : 'quiet';
  return { ...finish(world, met ?? (steps.goesOn ? catchUp(world) : stopped)), followed };
}

/**
 * Performs the overdue entries that the steps skipped, in order, then continues the normal loop.
 */
function catchUp(world: World): EndReason {
  for (;;) {
    const earliest = world.queue.earliest();
    if (earliest === null || earliest >= world.now || exceededBound(world)) return loop(world);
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
  const bound = isBound(ended) ? recordBound(world, ended) : -1;
  if (!spec.isOpen) closeOperations(world);
  const { now, lastEventAt, events, happened, faultSchedule } = world;
  return { ended, bound, at: now, lastEventAt, events, happened, acted: faultSchedule.acted };
}

/** True if a bound ended the run. */
export function isBound(ended: EndReason): ended is keyof Bounds {
  return ended !== 'quiet' && ended !== 'planned' && ended !== 'order' && ended !== 'steps';
}

function recordBound(world: World, why: keyof Bounds): number {
  const event = draft(world, 'bound', '', -1);
  event.why = why;
  return record(world, event);
}

/** Runs up to and including `ends`. A call with a later time continues the run. */
export function loop(world: World, ends = world.spec.ends): EndReason {
  const { order, bounds, afterStep, postponeEnd } = world.spec;
  const { time } = bounds;
  for (;;) {
    const earliest = world.queue.earliest();
    const reachedBound = exceededBound(world);
    if (earliest === null && !order)
      return reachedBound !== null && hasMail(world) ? reachedBound : 'quiet';
    if (reachedBound !== null) return reachedBound;
    if (order) {
      // A scheduler may inject a fault even when nothing is pending.
      if (!stepWithScheduler(world, order)) return earliest === null ? 'quiet' : 'order';
    } else if (earliest !== null) {
      if (ends !== undefined && earliest > ends) {
        if (!postponeEnd) return 'planned';
        const next = postponeEnd(world, ends);
        if (next <= ends) world.now = at(Math.max(world.now, ends));
        if (next <= ends) return 'planned';
        ends = next;
        continue;
      }
      if (earliest > time) return 'time';
      step(world);
      if (afterStep?.(world) === false) return 'order';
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
function stepWithScheduler(world: World, order: Scheduler): boolean {
  const pending = world.queue.pending();
  const chosen = order.next(
    pending.map((entry) => {
      const { at, class: kind, action } = entry;
      return { at, class: kind, name: (entry.cachedName ??= getActionName(action)) };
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
  else performWithOutcome(world, next.action, chosen.fate);
  return true;
}

/** Creates the initial world, with the node starts in the event queue. */
export function newWorld(spec: WorldSpec): World {
  const choices = recordDraws(replaceDraws(spec.choices, spec.interventions), spec);
  const names = spec.nodes.map(({ name }) => name);
  const profiles = spec.interventions.flatMap((one) =>
    one.do === 'swarm' ? [{ ...drawFaultProfile(one, choices, names), until: one.until }] : [],
  );
  const nodes = sortedByName(spec.nodes).map((node, index) => newNode(node, index, spec));
  const faultSchedule = newFaultSchedule(spec, [
    ...(spec.drawFaults?.(choices) ?? []),
    ...profiles.flatMap(({ faults }) => faults),
  ]);
  const recorder = faultSchedule.wrapRecorder(spec.recorder);
  const world: World = {
    spec,
    nodes,
    byName: new Map(nodes.map((node) => [node.name, node])),
    peers: nodes.map(({ name }) => name),
    addresses: new Map(),
    queue: new EventQueue(spec.ties ? createTieBreaker(choices, nodes) : null),
    awake: [],
    transport: newTransport(),
    faultSchedule,
    partitions: [],
    clogs: [],
    rules: [],
    weather: [],
    profileRules: profiles.map(({ rules }) => rules),
    core: null,
    now: START,
    events: 0,
    lastEventAt: START,
    bytes: 0,
    instances: 0,
    happened: 0,
    repeats: newRepeatDetector(),
    recorder,
    needs: findNeededEvents(recorder),
    needsPayloadText: !spec.skipPayloadText && needsPayloadText(recorder),
    choices,
    decisions: { action: -1, given: null, takesFirst: false, choices: [], crashPoints: 0 },
    sharedChoices: {},
    view: null,
  };
  assert(world.byName.size === nodes.length, 'node names must be unique');
  rebuildRules(world);
  scheduleStarts(world);
  scheduleScript(world);
  profiles.forEach((profile, n) => scheduleRandomFaultsEnd(world, profile, n));
  return world;
}

function scheduleStarts(world: World): void {
  for (const node of world.nodes) {
    world.queue.add({
      at: START,
      class: ACTION_CLASS.start,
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
 * draw nothing, so a fault that does not apply cannot change the run.
 */
function createTieBreaker(choices: Choices, nodes: readonly NodeState[]) {
  return ({ at, target, source, class: kind }: QueueEntry<PendingAction>): number => {
    if (kind === ACTION_CLASS.fault) return 0;
    const from = kind === ACTION_CLASS.delivery ? (nodes[source]?.name ?? '') : String(source);
    return choices.u32('tie', `${nodes[target]?.name ?? ''}<${from}`, at);
  };
}

/** Wraps the RNG to report every draw to the recorder. */
function recordDraws(choices: Choices, { recorder }: WorldSpec): Choices {
  if (!recorder?.draw) return choices;
  return {
    u32(domain, key, counter) {
      const value = choices.u32(domain, key, counter);
      recorder.draw?.(domain, key, counter, value);
      return value;
    },
  };
}
