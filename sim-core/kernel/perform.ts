/** Performs what an agenda entry stands for when its time has come: the one switch on all kinds. */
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

/** A supervisor starts a process that has ended itself. */
interface PendingRespawn {
  readonly happens: 'respawn';
  readonly node: NodeState;
  /** The one that it ended. If another has begun since, there is nothing to do. */
  readonly life: number;
  /** The end that it answers to. */
  readonly cause: number;
  readonly name: string;
}

/** A thread has worked on its input for as long as that takes. */
export interface PendingService {
  readonly happens: 'served';
  readonly thread: ThreadState;
  readonly taken: number;
  readonly life: number;
  readonly name: string;
}

/** A fault's time has come: by the clock, or so long after the event it answers to. */
interface PendingFault {
  readonly happens: 'fault';
  readonly fault: Fault;
  readonly cause: number;
  /** The viewer's, if it was not the scenario's own. */
  readonly by: Intervention | null;
  readonly name: string;
}

/** An intervention at a moment, on a message or a timer. */
export interface TimedIntervention {
  readonly happens: 'intervention';
  readonly intervention: Extract<Intervention, { readonly do: 'deliver' | 'hurry' }>;
  readonly name: string;
}

/** A swarm is over. */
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
      if (strike(world, what.fault, what.cause) && what.by) world.steering.acted.add(what.by);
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
  if (world.steering.due.length > 0) planTriggered(world);
}

/** The same, where the fate of a message was chosen. */
export function performWithFate(world: World, what: PendingAction, fate: ChosenFate): void {
  if (what.happens !== 'deliver') return perform(world, what);
  arriveAs(world, what, fate);
  runWokenThreads(world);
  if (world.steering.due.length > 0) planTriggered(world);
}

/** What an entry is called, without a time in it. No two that are pending have one name. */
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

/** The work of a process: it does none while it stands still, and none after its death. */
function finish(world: World, what: PendingService | PendingSync): void {
  const { node } = what.happens === 'synced' ? what.part : what.thread;
  if (what.life !== node.lives) return;
  if (what.happens === 'synced') synced(world, what);
  else if (node.paused) node.late.push(what);
  else serviceDone(world, what.thread, what.taken);
}
