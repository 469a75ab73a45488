/**
 * Node snapshots that can be restored into the same world. All mutable kernel objects are copied
 * generically, field by field. Machine states, disk images and mail are immutable and are shared.
 */
import type { AgendaEntry } from '../agenda.ts';
import { putConnection } from '../connections.ts';
import { everyLink, linkBetween } from '../links.ts';
import type { PendingAction } from '../perform.ts';
import { armedTimers, type TimerSlot } from '../timers.ts';
import type { NodeState, PartState, ThreadState, World } from '../world.ts';

export type Entry = AgendaEntry<PendingAction>;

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
interface Copy<Thing> {
  readonly of: Thing;
  readonly fields: Thing;
}

/** @param entries the node's entries in the event queue (see `getOwner`) */
export function saveNode(world: World, node: NodeState, entries: readonly Entry[]): SavedNode {
  const parts = partsOf(node);
  return {
    node: copyOf(node),
    threads: node.threads.map(copyOf),
    parts: parts.map(copyOf),
    timers: parts.flatMap(armedTimers).map(copyOf),
    entries,
    connected: connectedBy(world, node),
  };
}

/** Restores a node. Returns its entries in order without adding them to the event queue. */
export function loadNode({ node, threads, parts, timers, entries }: SavedNode): Entry[] {
  for (const copy of [node, ...threads, ...parts, ...timers]) restore<object>(copy);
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
    linkBetween(world, node.of, peer).sent = 1;
    putConnection(world, node.of, peer);
  }
}

/** Returns the node that an action belongs to, or null for messages and global actions. */
export function ownerOf(what: PendingAction): NodeState | null {
  switch (what.happens) {
    case 'start':
    case 'respawn':
      return what.node;
    case 'timer':
    case 'synced':
      return what.part.node;
    case 'served':
      return what.thread.node;
    case 'threadCall':
      return what.mail.part.node;
    default:
      return null;
  }
}

/**
 * Returns the nodes that this one has sent to over an ordered link. Each end is notified if the
 * other crashes.
 */
export function connectedBy(world: World, node: NodeState): NodeState[] {
  if (world.spec.network.links !== 'ordered') return [];
  return everyLink(world)
    .filter(({ from, sent }) => from === node && sent > 0)
    .map(({ to }) => to);
}

export function partsOf({ parts, opened }: NodeState): PartState[] {
  return [...new Set([...parts, ...opened.values()])];
}

function copyOf<Thing extends object>(thing: Thing): Copy<Thing> {
  return { of: thing, fields: withOwnLists(thing) };
}

function restore<Thing extends object>({ of, fields }: Copy<Thing>): void {
  Object.assign(of, withOwnLists(fields));
}

/** Returns a shallow copy whose arrays and maps are also copied. */
function withOwnLists<Thing extends object>(thing: Thing): Thing {
  const copy = { ...thing } as Record<string, unknown>;
  for (const field in copy) {
    const value = copy[field];
    if (Array.isArray(value)) copy[field] = value.slice();
    else if (value instanceof Map) copy[field] = new Map(value);
  }
  // The copy has the same fields and field types as the original.
  return copy as Thing;
}
