/**
 * Dispatch of due event queue entries. This is the only switch that performs every kind of action.
 */
import { unreachable } from '../../base/assert.ts';
import { messageKey, type FlightEdit } from '../../network/interventions.ts';
import type { Fault } from '../../network/faults.ts';
import type { Rule } from '../../network/rules.ts';
import { completeSync, type PendingSync } from './disk.ts';
import { deliverThreadCall, type ThreadCall } from './thread-calls.ts';
import type { Intervention } from '../schedule/interventions.ts';
import { restart, start } from './lifecycle.ts';
import type { ChosenOutcome } from '../schedule/scheduler.ts';
import { runWokenThreads, completeService } from './reactor.ts';
import { recordSystem } from './record-state.ts';
import { isCrashAllowed, scheduleTriggered } from './fault-schedule.ts';
import { endRandomFaults, intervene, injectFault } from './inject-fault.ts';
import { fireTimer, type TimerSlot } from './timers.ts';
import { connect, onStallTimeout, type ConnectionTimer } from './connections.ts';
import { messageName, type Flight } from './links.ts';
import { arrive, arriveWithOutcome } from './transport.ts';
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
  | RandomFaultsEnd;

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
  readonly intervention: FlightEdit | Extract<Intervention, { readonly do: 'hurry' }>;
  readonly name: string;
}

/** The end of random faults. */
interface RandomFaultsEnd {
  readonly happens: 'randomFaultsEnd';
  readonly rules: readonly Rule[];
  readonly name: string;
}

export function perform(world: World, action: PendingAction): void {
  switch (action.happens) {
    case 'deliver':
      arrive(world, action);
      break;
    case 'timer':
      fireTimer(world, action);
      break;
    case 'start':
      start(world, action.node);
      break;
    case 'respawn':
      if (action.life === action.node.lives) restart(world, action.node, action.cause);
      break;
    case 'threadCall':
      deliverThreadCall(world, action);
      break;
    case 'served':
    case 'synced':
      completeWork(world, action);
      break;
    case 'connect':
      connect(world, action);
      break;
    case 'stallTimeout':
      onStallTimeout(world, action);
      break;
    case 'fault':
      if (action.fault.type === 'crash' && !action.by && !isCrashAllowed(world, action.fault.node))
        break;
      if (injectFault(world, action.fault, action.cause) && action.by)
        world.faultSchedule.acted.add(action.by);
      break;
    case 'intervention':
      intervene(world, action.intervention);
      break;
    case 'randomFaultsEnd':
      endRandomFaults(world, action.rules);
      break;
    default:
      unreachable(action);
  }
  finishAction(world);
}

/** Like `perform`, but with a chosen delivery outcome for a message. */
export function performWithOutcome(
  world: World,
  action: PendingAction,
  outcome: ChosenOutcome,
): void {
  if (action.happens !== 'deliver') return perform(world, action);
  arriveWithOutcome(world, action, outcome);
  finishAction(world);
}

/** Runs the threads that an action woke, and schedules the faults that it triggered. */
export function finishAction(world: World): void {
  runWokenThreads(world);
  recordSystem(world, world.events - 1);
  if (world.faultSchedule.due.length > 0) scheduleTriggered(world);
}

/** Returns an action's name. Names contain no time and are unique among pending actions. */
export function getActionName(action: PendingAction): string {
  switch (action.happens) {
    case 'start':
      return `start ${action.node.name}`;
    case 'deliver':
      return messageKey(messageName(action));
    case 'timer':
      return `${action.label} ${action.times - 1}`;
    default:
      return action.name;
  }
}

/**
 * Completes a service time or a disk sync, unless the process has crashed since. A pause defers the
 * end of a service time.
 */
function completeWork(world: World, action: PendingService | PendingSync): void {
  const { node } = action.happens === 'synced' ? action.part : action.thread;
  if (action.life !== node.lives) return;
  if (action.happens === 'synced') completeSync(world, action);
  else if (node.paused) node.late.push(action);
  else completeService(world, action.thread, action.taken);
}
