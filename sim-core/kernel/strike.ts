/**
 * Fault injection. A fault that does not apply, such as crashing a crashed node, changes nothing
 * and is reported as not applied.
 */
import { unreachable } from '../base/assert.ts';
import { canonical, type Loose } from '../base/json.ts';
import type { NodeId } from '../base/names.ts';
import { later, type Micros } from '../base/time.ts';
import type { Fault } from '../network/faults.ts';
import type { Between, Rule } from '../network/rules.ts';
import type { Wall } from '../network/walls.ts';
import { drawnWall } from '../network/drawn-wall.ts';
import { swizzleOf } from '../network/swizzle.ts';
import { drifting, stepped } from './clock.ts';
import { draft, record, setData, type Draft } from './emit.ts';
import type { EventKind } from './event.ts';
import type { TimedIntervention } from './perform.ts';
import { crash, pause, restart, resume } from './life.ts';
import { planFault, type PendingCrash } from './steering.ts';
import { hurry, replan } from './timers.ts';
import { breakConnection } from './connections.ts';
import { clogsChanged, deliverNow, healCore, rulesChanged, wallsFell } from './transport.ts';
import type { NodeState, PartState, World } from './world.ts';

/**
 * Rebuilds the active rules from the network conditions, the swarms and the network's own rules.
 */
export function changeRules(world: World): void {
  world.rules = [...world.weather, ...world.swarms.flat(), ...world.spec.network.rules];
  rulesChanged(world);
}

/** Removes a swarm's network rules. Does nothing in liveness mode. */
export function endSwarm(world: World, rules: readonly Rule[]): void {
  if (world.core !== null) return;
  world.swarms = world.swarms.filter((one) => one !== rules);
  tell(world, 'weather', { cause: -1, data: { rules: world.weather as unknown as Loose } });
  changeRules(world);
}

/** Crashes the part's node if a mid-step crash is due after this effect. Returns true if it did. */
export function crashesAfter(world: World, part: PartState, effect: string): boolean {
  let deadly: PendingCrash | null = null;
  for (const boundary of world.faultSchedule.boundaries) {
    const { node, part: of, effect: kind, n } = boundary.script.crashAfter;
    if (node !== part.node.name || of !== part.name || kind !== effect) continue;
    if (boundary.seen++ === n) deadly ??= boundary;
  }
  if (deadly === null || world.core !== null) return false;
  const { crashAfter, unsynced } = deadly.script;
  const after = { part: part.name, effect, n: crashAfter.n };
  const died = crash(world, part.node, { cause: -1, unsynced, after });
  if (died && deadly.by) world.faultSchedule.acted.add(deadly.by);
  return died;
}

/** Applies a timed intervention, and marks it as applied if its target exists. */
export function intervene(world: World, intervention: TimedIntervention['intervention']): void {
  if (world.core !== null) return;
  const found =
    intervention.do === 'hurry' ? hurry(world, intervention) : deliverNow(world, intervention);
  if (found) world.faultSchedule.acted.add(intervention);
}

/** Injects a fault. Returns false if it does not apply, or in liveness mode. */
export function strike(world: World, fault: Fault, cause = -1): boolean {
  if (world.core !== null) return false;
  switch (fault.type) {
    case 'partition':
      return raise(world, wallOf(world, fault.wall), cause);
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
      tell(world, 'weather', { cause, data: { rules: fault.rules as unknown as Loose } });
      changeRules(world);
      return true;
    case 'liveness':
      return converge(world, fault.core, cause);
    default:
      return strikeNode(world, nodeNamed(world, fault.node), fault, cause);
  }
}

type NodeFault = Extract<Fault, { readonly node: NodeId }>;

function strikeNode(world: World, node: NodeState | undefined, fault: NodeFault, cause: number) {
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
      node.clock = stepped(node.clock, fault.by);
      tell(world, 'clock', { cause, data: { by: fault.by }, node: node.name });
      return true;
    case 'clockDrift':
      node.clock = drifting(node.clock, fault.ppm, world.now);
      tell(world, 'clock', { cause, data: { ppm: fault.ppm }, node: node.name });
      replan(world, node);
      return true;
    case 'slowSync':
      node.sync = fault.range;
      tell(world, 'slowSync', { cause, data: { ...fault.range }, node: node.name });
      return true;
    default:
      return unreachable(fault);
  }
}

function nodeNamed(world: World, name: NodeId): NodeState | undefined {
  return world.byName.get(name);
}

interface Told {
  readonly cause: number;
  readonly data?: Loose;
  readonly node?: NodeId;
}

function tell(world: World, kind: EventKind, { cause, data = null, node = '' }: Told): number {
  const event: Draft = draft(world, kind, '', cause);
  event.node = node;
  if (data !== null) setData(event, data as Draft['data']);
  return record(world, event);
}

// Partitions and clogs.

function wallOf(world: World, wall: Extract<Fault, { type: 'partition' }>['wall']): Wall {
  if (wall.type !== 'drawn') return wall;
  const key = canonical(wall as unknown as Loose);
  return drawnWall(wall, world.choices, key, countDrawn(world, key));
}

function countDrawn({ faultSchedule }: World, key: string): number {
  const n = faultSchedule.drawn.get(key) ?? 0;
  faultSchedule.drawn.set(key, n + 1);
  return n;
}

function raise(world: World, wall: Wall, cause: number): boolean {
  tell(world, 'partition', { cause, data: { ...wall } });
  world.partitions = [...world.partitions, wall];
  return true;
}

function healAll(world: World, cause: number): boolean {
  if (world.partitions.length === 0) return false;
  const healed = tell(world, 'heal', { cause });
  world.partitions = [];
  wallsFell(world, healed);
  return true;
}

function clog(world: World, { from, to }: Between, cause: number): boolean {
  const which = between(from, to);
  tell(world, 'clog', { cause, data: which });
  world.clogs = [...world.clogs, which];
  clogsChanged(world);
  return true;
}

function unclog(world: World, { from, to }: Between, cause: number): boolean {
  const all = from === undefined && to === undefined;
  const rest = all ? [] : world.clogs.filter((one) => one.from !== from || one.to !== to);
  if (rest.length === world.clogs.length) return false;
  tell(world, 'unclog', { cause, data: between(from, to) });
  world.clogs = rest;
  clogsChanged(world);
  return true;
}

function between(from: NodeId | undefined, to: NodeId | undefined): { from?: NodeId; to?: NodeId } {
  return { ...(from === undefined ? {} : { from }), ...(to === undefined ? {} : { to }) };
}

function swizzle(
  world: World,
  fault: Extract<Fault, { readonly type: 'swizzle' }>,
  cause: number,
): boolean {
  const key = canonical(fault as unknown as Loose);
  const nth = countDrawn(world, key);
  swizzleOf(fault, world.choices, nth).forEach(({ at, fault: one }, n) => {
    const name = `${key} ${nth}.${n}`;
    planFault(world, { fault: one, by: null, cause, at: later(world.now, at as Micros), n, name });
  });
  return true;
}

/** Enters liveness mode. The core is healed, and all other faults become permanent. */
function converge(world: World, core: readonly NodeId[], cause: number): boolean {
  const event = tell(world, 'liveness', { cause, data: { core } });
  world.core = core;
  for (const name of core) {
    const node = nodeNamed(world, name);
    if (!node) continue;
    restart(world, node, event);
    resume(world, node, event);
    node.sync = world.spec.disks ?? { low: 0, high: 0 };
    node.clock = drifting(node.clock, 0, world.now);
    replan(world, node);
  }
  healCore(world, event);
  return true;
}
