/**
 * Node snapshots that can be restored into the same world. All mutable kernel objects are copied
 * generically, field by field. Machine states, disk images and mail are immutable and are shared.
 */
import type { QueueEntry } from '../schedule/event-queue.ts';
import { restoreConnection } from '../world/connections.ts';
import { listLinks, getLink } from '../world/links.ts';
import type { PendingAction } from '../world/perform.ts';
import { armedTimers, type TimerSlot } from '../world/timers.ts';
import type { NodeState, PartState, ThreadState, World } from '../world/world.ts';

export type Entry = QueueEntry<PendingAction>;

export interface SavedNode {
  readonly node: Copy<NodeState>;
  readonly threads: readonly Copy<ThreadState>[];
  /** Includes closed instances. */
  readonly parts: readonly Copy<PartState>[];
  readonly timers: readonly Copy<TimerSlot>[];
  /** The node's own pending actions. */
  readonly entries: readonly Entry[];
  readonly connected: readonly NodeState[];
}

/** A mutable object and a snapshot of its fields. */
interface Copy<T> {
  readonly of: T;
  readonly fields: T;
}

/** @param entries the node's entries in the event queue (see `getOwner`) */
export function saveNode(world: World, node: NodeState, entries: readonly Entry[]): SavedNode {
  const parts = listAllParts(node);
  return {
    node: snapshot(node),
    threads: node.threads.map(snapshot),
    parts: parts.map(snapshot),
    timers: parts.flatMap(armedTimers).map(snapshot),
    entries,
    connected: listConnectedPeers(world, node),
  };
}

/** Restores a node. Returns its entries in order without adding them to the event queue. */
export function loadNode({ node, threads, parts, timers, entries }: SavedNode): Entry[] {
  restore(node);
  threads.forEach(restore);
  parts.forEach(restore);
  timers.forEach(restore);
  for (const { of: part } of parts) part.timers.clear();
  for (const { of: slot } of timers) {
    const { timers: byName } = slot.part;
    byName.set(slot.name, (byName.get(slot.name) ?? new Map()).set(slot.key, slot));
  }
  return entries.map((saved) => {
    const entry = { ...saved, cancelled: false };
    if (entry.action.happens === 'timer') entry.action.entry = entry;
    return entry;
  });
}

/** Restores the node's connections as up. Broken connections are saved with the environment. */
export function loadConnections(world: World, { node, connected }: SavedNode): void {
  for (const peer of connected) {
    getLink(world, node.of, peer).sent = 1;
    restoreConnection(world, node.of, peer);
  }
}

/** Returns the node that an action belongs to, or null for messages and global actions. */
export function getOwner(action: PendingAction): NodeState | null {
  switch (action.happens) {
    case 'start':
    case 'respawn':
      return action.node;
    case 'timer':
    case 'synced':
      return action.part.node;
    case 'served':
      return action.thread.node;
    case 'threadCall':
      return action.mail.part.node;
    default:
      return null;
  }
}

/**
 * Returns the nodes that this one has sent to over an ordered link. Each end is notified if the
 * other crashes.
 */
export function listConnectedPeers(world: World, node: NodeState): NodeState[] {
  if (world.spec.network.links !== 'ordered') return [];
  return listLinks(world)
    .filter(({ from, sent }) => from === node && sent > 0)
    .map(({ to }) => to);
}

export function listAllParts({ parts, opened }: NodeState): PartState[] {
  return opened.size === 0 ? [...parts] : [...new Set([...parts, ...opened.values()])];
}

function snapshot<T extends object>(source: T): Copy<T> {
  return { of: source, fields: cloneFields(source) };
}

function restore<T extends object>({ of, fields }: Copy<T>): void {
  for (const field in fields) of[field] = cloneField(fields[field]);
}

/** Returns a shallow copy whose arrays and maps are also copied. */
function cloneFields<T extends object>(source: T): T {
  const copy = { ...source };
  for (const field in copy) copy[field] = cloneField(copy[field]);
  return copy;
}

function cloneField<T>(value: T): T {
  if (typeof value !== 'object') return value;
  // A copy has the type of its original.
  if (Array.isArray(value)) return value.slice() as T;
  return value instanceof Map ? (new Map(value) as T) : value;
}
