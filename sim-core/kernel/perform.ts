/**
 * Dispatch of due event queue entries. This is the only switch that performs every kind of action.
 */
import { unreachable } from '../base/assert.ts';
import { messageKey } from '../network/interventions.ts';
import type { Fault } from '../network/faults.ts';
import type { Rule } from '../network/rules.ts';
import { synced, type PendingSync } from './disk.ts';
import { deliverThreadCall, type ThreadCall } from './thread-calls.ts';
import type { Intervention } from './interventions.ts';
import { restart, start } from './life.ts';
import type { ChosenFate } from './order.ts';
import { runWokenThreads, serviceDone } from './reactor.ts';
import { planTriggered } from './steering.ts';
import { endSwarm, intervene, strike } from './strike.ts';
import { fire, type TimerSlot } from './timers.ts';
import { connect, onStallTimeout, type ConnectionTimer } from './connections.ts';
import { messageName, type Flight } from './links.ts';
import { arrive, arriveAs } from './transport.ts';
import type { NodeState, ThreadState, World } from './world.ts';

export type PendingAction =
  | { readonly happens: 'start'; readonly node: NodeState }
  | PendingRespawn
  | Flight
  | TimerSlot
  | ThreadCall
  | PendingService
  | PendingSync
  | ConnectionTimer
  | PendingFault
  | TimedIntervention
  | SwarmEnd;

/** A supervisor's restart of a process that exited. */
interface PendingRespawn {
  readonly happens: 'respawn';
  readonly node: NodeState;
  /** The incarnation that exited. The respawn is ignored if a later one has started. */
  readonly life: number;
  /** The exit event. */
  readonly cause: number;
  readonly name: string;
}

/** The end of an input's service time. */
export interface PendingService {
  readonly happens: 'served';
  readonly thread: ThreadState;
  readonly taken: number;
  readonly life: number;
  readonly name: string;
}

/** A fault that is due at a fixed time or after a trigger event. */
interface PendingFault {
  readonly happens: 'fault';
  readonly fault: Fault;
  readonly cause: number;
  /** The user's intervention, or null if the fault is from the scenario. */
  readonly by: Intervention | null;
  readonly name: string;
}

/** An intervention on a message or a timer at a fixed time. */
export interface TimedIntervention {
  readonly happens: 'intervention';
  readonly intervention: Extract<Intervention, { readonly do: 'deliver' | 'hurry' }>;
  readonly name: string;
}

/** The end of a swarm. */
interface SwarmEnd {
  readonly happens: 'swarmEnd';
  readonly rules: readonly Rule[];
  readonly name: string;
}

export function perform(world: World, what: PendingAction): void {
  switch (what.happens) {
    case 'deliver':
      arrive(world, what);
      break;
    case 'timer':
      fire(world, what);
      break;
    case 'start':
      start(world, what.node);
      break;
    case 'respawn':
      if (what.life === what.node.lives) restart(world, what.node, what.cause);
      break;
    case 'threadCall':
      deliverThreadCall(world, what);
      break;
    case 'served':
    case 'synced':
      finish(world, what);
      break;
    case 'connect':
      connect(world, what);
      break;
    case 'stallTimeout':
      onStallTimeout(world, what);
      break;
    case 'fault':
      if (strike(world, what.fault, what.cause) && what.by) world.faultSchedule.acted.add(what.by);
      break;
    case 'intervention':
      intervene(world, what.intervention);
      break;
    case 'swarmEnd':
      endSwarm(world, what.rules);
      break;
    default:
      unreachable(what);
  }
  runWokenThreads(world);
  if (world.faultSchedule.due.length > 0) planTriggered(world);
}

/** Like `perform`, but with a chosen delivery outcome for a message. */
export function performWithFate(world: World, what: PendingAction, fate: ChosenFate): void {
  if (what.happens !== 'deliver') return perform(world, what);
  arriveAs(world, what, fate);
  runWokenThreads(world);
  if (world.faultSchedule.due.length > 0) planTriggered(world);
}

/** Returns an action's name. Names contain no time and are unique among pending actions. */
export function nameOf(what: PendingAction): string {
  switch (what.happens) {
    case 'start':
      return `start ${what.node.name}`;
    case 'deliver':
      return messageKey(messageName(what));
    case 'timer':
      return `${what.label} ${what.times - 1}`;
    default:
      return what.name;
  }
}

/**
 * Completes a service time or a disk sync, unless the process has crashed since. A pause defers the
 * end of a service time.
 */
function finish(world: World, what: PendingService | PendingSync): void {
  const { node } = what.happens === 'synced' ? what.part : what.thread;
  if (what.life !== node.lives) return;
  if (what.happens === 'synced') synced(world, what);
  else if (node.paused) node.late.push(what);
  else serviceDone(world, what.thread, what.taken);
}
