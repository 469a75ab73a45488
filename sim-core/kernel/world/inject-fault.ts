/**
 * Fault injection. A fault that does not apply, such as crashing a crashed node, changes nothing
 * and is reported as not applied.
 */
import { unreachable } from '../../base/assert.ts';
import { canonical, type LooseJson } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { later, type Micros } from '../../base/time.ts';
import { isUncloggedBy, type Command, type Fault, type FaultOfType } from '../../network/faults.ts';
import type { LinkFilter, Rule } from '../../network/rules.ts';
import type { Partition } from '../../network/partitions.ts';
import { drawPartition } from '../../network/random-partition.ts';
import { drawSwizzle } from '../../network/swizzle.ts';
import { withDrift, stepBothClocks, stepClock } from './clock.ts';
import { draft, record, setData, type DraftEvent } from './emit.ts';
import type { EventKind } from '../events/event.ts';
import { deliverCommand } from './inbox.ts';
import type { TimedIntervention } from './perform.ts';
import { crash, pause, restart, resume } from './lifecycle.ts';
import { scheduleFault, type PendingCrash } from './fault-schedule.ts';
import { fireEarly, rescheduleAfterJump, rescheduleTimers } from './timers.ts';
import { breakConnection } from './connections.ts';
import { clogsChanged, editFlight, healCore, rulesChanged, partitionsHealed } from './transport.ts';
import type { NodeState, PartState, World } from './world.ts';

/**
 * Rebuilds the active rules from the network conditions, the random faults and the network's own
 * rules.
 */
export function rebuildRules(world: World): void {
  world.rules = [...world.weather, ...world.profileRules.flat(), ...world.spec.network.rules];
  rulesChanged(world);
}

/** Removes a fault profile's network rules. Does nothing in liveness mode. */
export function endRandomFaults(world: World, rules: readonly Rule[]): void {
  if (world.core !== null) return;
  world.profileRules = world.profileRules.filter((one) => one !== rules);
  emit(world, 'weather', { cause: -1, data: { rules: world.weather as unknown as LooseJson } });
  rebuildRules(world);
}

/** Counts an effect of a part, and returns the mid-step crash that is due after it. */
export function countEffect(world: World, part: PartState, effect: string): PendingCrash | null {
  let due: PendingCrash | null = null;
  for (const boundary of world.faultSchedule.boundaries) {
    const { node, part: partName, effect: kind, n } = boundary.script.crashAfter;
    if (node !== part.node.name || partName !== part.name || kind !== effect) continue;
    if (boundary.seen++ === n) due ??= boundary;
  }
  return world.core === null ? due : null;
}

export function crashInStep(world: World, part: PartState, due: PendingCrash): void {
  const { crashAfter, unsynced } = due.script;
  const after = { part: part.name, effect: crashAfter.effect, n: crashAfter.n };
  const crashed = crash(world, part.node, { cause: -1, unsynced, after });
  if (crashed && due.by) world.faultSchedule.acted.add(due.by);
}

/** Applies a timed intervention, and marks it as applied if its target exists. */
export function intervene(world: World, intervention: TimedIntervention['intervention']): void {
  if (world.core !== null) return;
  const found =
    intervention.do === 'hurry' ? fireEarly(world, intervention) : editFlight(world, intervention);
  if (found) world.faultSchedule.acted.add(intervention);
}

/** Injects a fault. Returns false if it does not apply, or in liveness mode. */
export function injectFault(world: World, fault: Fault, cause = -1): boolean {
  if (world.core !== null) return false;
  switch (fault.type) {
    case 'partition':
      return startPartition(world, resolvePartition(world, fault.wall), cause);
    case 'heal':
      return healAll(world, cause);
    case 'clog':
      return clog(world, fault, cause);
    case 'unclog':
      return unclog(world, fault, cause);
    case 'swizzle':
      return swizzle(world, fault, cause);
    case 'reset':
      return breakConnection(world, fault.between, cause);
    case 'weather':
      world.weather = fault.rules;
      emit(world, 'weather', { cause, data: { rules: fault.rules as unknown as LooseJson } });
      rebuildRules(world);
      return true;
    case 'liveness':
      return enterLivenessMode(world, fault.core, cause);
    default:
      return injectNodeFault(world, findNode(world, fault.node), fault, cause);
  }
}

type NodeFault = Extract<Fault, { readonly node: NodeId }>;

function injectNodeFault(
  world: World,
  node: NodeState | undefined,
  fault: NodeFault,
  cause: number,
) {
  if (!node) return false;
  switch (fault.type) {
    case 'crash':
      return crash(world, node, { cause, unsynced: fault.unsynced });
    case 'restart':
      return restart(world, node, cause, fault.disk);
    case 'pause':
      return pause(world, node, cause);
    case 'resume':
      return resume(world, node, cause);
    case 'clockStep':
      return jumpClock(world, node, fault, cause);
    case 'clockDrift':
      node.clock = withDrift(node.clock, fault.ppm, world.now);
      emit(world, 'clock', { cause, data: { ppm: fault.ppm }, node: node.name });
      rescheduleTimers(world, node);
      return true;
    case 'slowSync':
      node.sync = fault.range;
      emit(world, 'slowSync', { cause, data: { ...fault.range }, node: node.name });
      return true;
    case 'command':
      return giveCommand(world, node, fault, cause);
    default:
      return unreachable(fault);
  }
}

function jumpClock(world: World, node: NodeState, fault: FaultOfType<'clockStep'>, cause: number) {
  const { by, timers } = fault;
  node.clock = (timers ? stepBothClocks : stepClock)(node.clock, by);
  emit(world, 'clock', { cause, data: { by, ...(timers && { timers }) }, node: node.name });
  if (timers) rescheduleAfterJump(world, node);
  return true;
}

/** A node that is down receives no command. A paused node handles it when it resumes. */
function giveCommand(world: World, node: NodeState, { name, args }: Command, cause: number) {
  const part = node.parts.find(({ spec }) => Object.hasOwn(spec.commands ?? {}, name));
  if (!part || !node.running) return false;
  const event = emit(world, 'command', { cause, data: { name, args }, node: node.name });
  deliverCommand(world, part, { type: 'command', name, args }, event);
  return true;
}

function findNode(world: World, name: NodeId): NodeState | undefined {
  return world.byName.get(name);
}

interface EventFields {
  readonly cause: number;
  readonly data?: LooseJson;
  readonly node?: NodeId;
}

function emit(
  world: World,
  kind: EventKind,
  { cause, data = null, node = '' }: EventFields,
): number {
  const event: DraftEvent = draft(world, kind, '', cause);
  event.node = node;
  if (data !== null) setData(event, data as DraftEvent['data']);
  return record(world, event);
}

// Partitions and clogs.

function resolvePartition(world: World, partition: FaultOfType<'partition'>['wall']): Partition {
  if (partition.type !== 'drawn') return partition;
  const key = canonical(partition as unknown as LooseJson);
  return drawPartition(partition, world.choices, key, countDrawn(world, key));
}

function countDrawn({ faultSchedule }: World, key: string): number {
  const n = faultSchedule.drawn.get(key) ?? 0;
  faultSchedule.drawn.set(key, n + 1);
  return n;
}

function startPartition(world: World, partition: Partition, cause: number): boolean {
  emit(world, 'partition', { cause, data: { ...partition } });
  world.partitions = [...world.partitions, partition];
  return true;
}

function healAll(world: World, cause: number): boolean {
  if (world.partitions.length === 0) return false;
  const healed = emit(world, 'heal', { cause });
  world.partitions = [];
  partitionsHealed(world, healed);
  return true;
}

function clog(world: World, links: LinkFilter, cause: number): boolean {
  const linkFilter = createLinkFilter(links);
  emit(world, 'clog', { cause, data: linkFilter });
  world.clogs = [...world.clogs, linkFilter];
  clogsChanged(world);
  return true;
}

function unclog(world: World, links: LinkFilter, cause: number): boolean {
  const rest = world.clogs.filter((one) => !isUncloggedBy(one, links));
  if (rest.length === world.clogs.length) return false;
  emit(world, 'unclog', { cause, data: createLinkFilter(links) });
  world.clogs = rest;
  clogsChanged(world);
  return true;
}

function createLinkFilter({ from, to }: LinkFilter): { from?: NodeId; to?: NodeId } {
  return { ...(from === undefined ? {} : { from }), ...(to === undefined ? {} : { to }) };
}

function swizzle(world: World, fault: FaultOfType<'swizzle'>, cause: number): boolean {
  const key = canonical(fault as unknown as LooseJson);
  const nth = countDrawn(world, key);
  drawSwizzle(fault, world.choices, nth).forEach(({ at, fault: one }, n) => {
    const name = `${key} ${nth}.${n}`;
    scheduleFault(world, {
      fault: one,
      by: null,
      cause,
      at: later(world.now, at as Micros),
      n,
      name,
    });
  });
  return true;
}

/**
 * Enters liveness mode. The nodes in `core` and the links between them are healed, and all other
 * faults become permanent.
 */
function enterLivenessMode(world: World, core: readonly NodeId[], cause: number): boolean {
  const event = emit(world, 'liveness', { cause, data: { core } });
  world.core = core;
  for (const name of core) {
    const node = findNode(world, name);
    if (!node) continue;
    restart(world, node, event);
    resume(world, node, event);
    node.sync = world.spec.disks ?? { low: 0, high: 0 };
    node.clock = withDrift(node.clock, 0, world.now);
    rescheduleTimers(world, node);
  }
  healCore(world, event);
  return true;
}
