/** Lifecycle of processes and part instances: start, crash, restart, pause, open and close. */
import type { Json } from '../../base/json.ts';
import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../base/names.ts';
import { later } from '../../base/time.ts';
import { applyCrashToDisk, keepGhostField, wipeDisk } from './disk.ts';
import type { Close, Open } from '../parts/effects.ts';
import { closeAsUnknown, draft, draftForStep, record, setData } from './emit.ts';
import { wake } from './inbox.ts';
import { newPart } from './nodes.ts';
import { ACTION_CLASS } from '../schedule/scheduler.ts';
import { recordBlocking, recordNodeOnly, recordSystem } from './record-state.ts';
import { dropTimers } from './timers.ts';
import { nodeCrashed, nodeRestarted } from './transport.ts';
import type { NodeState, PartState, StepContext, World } from './world.ts';

export function start(world: World, node: NodeState): void {
  node.running = true;
  const event = draft(world, 'start', '', -1);
  event.node = node.name;
  queuePartStarts(world, node, record(world, event));
}

/** Crashes a process, which loses its memory. Returns false if it is not running. */
export function crash(world: World, node: NodeState, details: CrashDetails): boolean {
  if (!node.running) return false;
  node.running = false;
  node.paused = false;
  node.lives++;
  const event = draft(world, 'crash', '', details.cause);
  event.node = node.name;
  const { after, crashPoint, skipped = [], exit, unsynced = 'lost' } = details;
  const data = {
    unsynced,
    ...(after && { after }),
    ...(crashPoint !== undefined && { crashPoint, skipped }),
    ...(exit !== undefined && { exit }),
  };
  const crashEvent = record(world, setData(event, data));
  for (const part of node.parts) {
    closeAsUnknown(world, part, 'crashed');
    applyCrashToDisk(world, part, unsynced);
    keepGhostField(part);
    dropTimers(part);
    part.snapshot = null;
  }
  const staticParts = node.parts.filter(({ spec }) => !spec.instances);
  world.instances -= node.parts.length - staticParts.length;
  node.parts = staticParts;
  node.late.length = 0;
  for (const thread of node.threads) {
    thread.starts.length = 0;
    thread.calls.length = 0;
    thread.inbox.length = 0;
    thread.blocking.length = 0;
    thread.busy = null;
    thread.waiting = null;
    thread.syncing = [];
  }
  recordNodeOnly(world, crashEvent, node);
  nodeCrashed(world, node, crashEvent);
  recordSystem(world, crashEvent);
  return true;
}

export interface CrashDetails {
  /** The causing event, or -1. */
  readonly cause: number;
  readonly unsynced?: 'lost' | 'torn' | undefined;
  /** The exit code, if the process exited by itself. */
  readonly exit?: number;
  /** For a mid-step crash, the part's n-th effect of this kind, after which it crashed. */
  readonly after?: { readonly part: string; readonly effect: string; readonly n: number };
  /** For a crash at a crash point, the point's number (`decisions.ts`). */
  readonly crashPoint?: number;
  /** The outputs of the step that come after the crash point. */
  readonly skipped?: readonly Json[];
}

/** Exits a process. If it has a supervisor, schedules its respawn. */
export function exit(world: World, { node, step }: StepContext, code: number): void {
  const crashEvent = world.events;
  crash(world, node, { cause: step, exit: code });
  const { respawns } = node.spec;
  if (respawns === undefined) return;
  world.queue.add({
    at: later(world.now, respawns),
    class: ACTION_CLASS.start,
    target: node.index,
    source: node.index,
    seq: node.lives,
    copy: 0,
    name: '',
    action: {
      happens: 'respawn',
      node,
      life: node.lives,
      cause: crashEvent,
      name: respawnName(node.name),
    },
    cancelled: false,
  });
}

/** Returns the name of a respawn in the event queue. Steps refer to it by this name. */
export function respawnName(node: NodeId): string {
  return `respawn ${node}`;
}

/** Restarts a crashed process from its disk. Returns false if it is running or never started. */
export function restart(world: World, node: NodeState, cause: number, disk?: 'empty'): boolean {
  if (node.running || node.lives === 0) return false;
  node.running = true;
  const event = draft(world, 'restart', '', cause);
  event.node = node.name;
  if (disk) {
    wipeDisk(node);
    setData(event, { disk });
  }
  const restarted = record(world, event);
  queuePartStarts(world, node, restarted);
  nodeRestarted(world, node, restarted);
  return true;
}

/** Pauses a process. Returns false if it is not running or is already paused. */
export function pause(world: World, node: NodeState, cause: number): boolean {
  if (!node.running || node.paused) return false;
  node.paused = true;
  const event = draft(world, 'pause', '', cause);
  event.node = node.name;
  record(world, event);
  return true;
}

export function resume(world: World, node: NodeState, cause: number): boolean {
  if (!node.paused) return false;
  node.paused = false;
  const event = draft(world, 'resume', '', cause);
  event.node = node.name;
  record(world, event);
  for (const thread of node.threads) wake(world, thread);
  node.late.splice(0).forEach((action, seq) => {
    world.queue.add({
      at: world.now,
      class: ACTION_CLASS.timer,
      target: node.index,
      source: 0,
      seq,
      copy: 1,
      name: action.name,
      action,
      cancelled: false,
    });
  });
  return true;
}

export function openInstance(
  world: World,
  stepContext: StepContext,
  { part: partName, key, payload }: Open,
): void {
  const { node } = stepContext;
  const spec = node.spec.parts.find(({ name, instances }) => name === partName && instances);
  assert(spec !== undefined, `only a part with instances can be opened: ${node.name}/${partName}`);
  assert(key !== '', 'an instance must have a key');
  const name = `${partName}#${key}`;
  const open = node.parts.some((part) => part.name === name);
  assert(!open, `an instance must not be opened twice: ${node.name}/${name}`);
  const part = node.opened.get(name) ?? newPart(node, spec, key);
  node.opened.set(name, part);
  node.parts = [...node.parts, part].sort((a, b) => (a.name < b.name ? -1 : 1));
  world.instances++;
  const event = draftForStep(world, stepContext, 'open', partName);
  event.peer = node.name;
  event.peerPart = name;
  const opened = record(world, setData(event, payload ?? {}));
  part.thread.starts.push({ part, cause: opened, key, opened: payload ?? {} });
  wake(world, part.thread);
}

export function closeInstance(
  world: World,
  stepContext: StepContext,
  { part: partName, key }: Close,
): void {
  const { node } = stepContext;
  const name = `${partName}#${key}`;
  const part = node.parts.find((one) => one.name === name);
  if (!part) return;
  const event = draftForStep(world, stepContext, 'close', partName);
  event.peer = node.name;
  event.peerPart = name;
  const closed = record(world, event);
  closeAsUnknown(world, part, 'closed');
  dropTimers(part);
  part.snapshot = null;
  part.durable = null;
  part.unsynced = [];
  recordBlocking(world, part, closed);
  discardPendingWork(part);
  node.parts = node.parts.filter((one) => one !== part);
  world.instances--;
}

/** Discards the pending inputs and suspended steps of a closed instance. */
function discardPendingWork(part: PartState): void {
  const { thread } = part;
  for (const list of [thread.starts, thread.calls, thread.inbox] as { part: PartState }[][]) {
    const rest = list.filter((one) => one.part !== part);
    list.splice(0, list.length, ...rest);
  }
  if (thread.waiting?.stepContext.part === part)
    thread.waiting = { ...thread.waiting, effects: [] };
  thread.syncing = thread.syncing.filter(({ stepContext }) => stepContext.part !== part);
}

/**
 * Queues the start of every part, thread by thread. A part on a blocked thread starts when the
 * thread resumes.
 */
function queuePartStarts(world: World, node: NodeState, cause: number): void {
  for (const thread of node.threads) {
    const parts = node.parts.filter((part) => part.thread === thread);
    const starts = parts.map((part) => ({ part, cause, key: '', opened: part.spec.options ?? {} }));
    thread.starts.push(...starts);
    wake(world, thread);
  }
}
