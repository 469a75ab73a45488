/**
 * Connections. A connection carries the two ordered links between a pair of nodes and is created by
 * the first message. When it breaks, all messages in flight in both directions are lost and each
 * running end is notified. It reconnects after the connect time, once both ends are running and no
 * partition separates them.
 *
 *     up ------(fault, crash of an end, stall, intervention that drops)--> broken
 *        ^                                                                |
 *        +------ connect time <---- both ends running, no partition ------+
 */
import { uniformBetween } from '../../base/random/integers.ts';
import type { NodeId } from '../../base/names.ts';
import { later, type Instant } from '../../base/time.ts';
import { findConnectionSettings, type ConnectionSettings } from '../../network/link-behaviour.ts';
import { separates } from '../../network/partitions.ts';
import type { QueueEntry } from '../schedule/event-queue.ts';
import { recordLoss, recordLink, removeFlight, unblockAll } from './flights.ts';
import type { PendingAction } from './perform.ts';
import {
  isInHealedCore,
  findLink,
  listInFlight,
  type ConnectionState,
  type LinkState,
} from './links.ts';
import { ACTION_CLASS } from '../schedule/scheduler.ts';
import { deliverLinkInput } from './inbox.ts';
import type { NodeState, World } from './world.ts';

/** A timer for a reconnect or a stall timeout. */
export interface ConnectionTimer {
  readonly happens: 'connect' | 'stallTimeout';
  readonly connection: ConnectionState;
  readonly name: string;
  /** The event that started the timer. */
  readonly cause: number;
}

/**
 * True if the link's connection is up. The first message creates the connection. If either end has
 * crashed, the connection starts down and the sender is notified.
 *
 * @param cause the sending step
 */
export function isConnected(world: World, { from, to }: LinkState, cause: number): boolean {
  const [a, b] = sortPair(from, to);
  const index = a.index * world.nodes.length + b.index;
  const { connections } = world.transport;
  const existing = connections[index];
  if (existing?.up === false && world.spec.network.connectsOnSend && a.running && b.running) {
    cancel(existing, 'connecting');
    existing.up = true;
    for (const side of getSides(existing)) recordLink(world, 'linkUp', side, cause);
  }
  if (existing !== undefined) return existing.up;
  const created = (connections[index] = newConnection(a, b));
  if (!created.up) {
    const down = recordLink(world, 'linkDown', [from, to], cause);
    deliverLinkInput(world, from, 'link.down', { peer: to.name, cause: down });
  }
  return created.up;
}

/** Breaks the connection between two nodes for a fault. Returns false if none is up. */
export function breakConnection(
  world: World,
  [a, b]: readonly [NodeId, NodeId],
  cause: number,
): boolean {
  const one = world.byName.get(a);
  const other = world.byName.get(b);
  const connection = one && other ? findConnection(world, one, other) : undefined;
  if (!connection?.up) return false;
  sever(world, connection, cause);
  return true;
}

/** Breaks the connection that carries a link. */
export function severLink(world: World, { from, to }: LinkState, cause: number): void {
  const connection = findConnection(world, from, to);
  if (connection?.up) sever(world, connection, cause);
}

/** Breaks all connections of a crashed node. */
export function severAll(world: World, node: NodeState, cause: number): void {
  for (const connection of listConnections(world)) {
    if (!connection.ends.includes(node)) continue;
    cancel(connection, 'connecting');
    if (connection.up) sever(world, connection, cause);
  }
}

/** Retries all broken connections, for example after a restart or a heal. */
export function reconnect(world: World, cause: number): void {
  for (const connection of listConnections(world)) scheduleReconnect(world, connection, cause);
}

/** Immediately reconnects the nodes of the healed core when liveness mode starts. */
export function reconnectCore(world: World, cause: number): void {
  for (const connection of listConnections(world)) {
    if (!isInHealedCore(world, ...connection.ends)) continue;
    cancel(connection, 'connecting');
    cancel(connection, 'stallTimer');
    scheduleReconnect(world, connection, cause);
  }
}

/** Completes a reconnect after the connect time. */
export function connect(world: World, { connection, cause }: ConnectionTimer): void {
  connection.connecting = null;
  if (connection.up || !canConnect(world, connection)) return;
  connection.up = true;
  const ups = getSides(connection).map((side) => recordLink(world, 'linkUp', side, cause));
  getSides(connection).forEach(([node, peer], i) => {
    deliverLinkInput(world, node, 'link.up', { peer: peer.name, cause: ups[i] ?? cause });
  });
}

/** Starts the stall timeout when the first message of an ordered link is held. */
export function markStalled(world: World, link: LinkState, event: number): void {
  link.stalled ??= { since: world.now, event };
  const connection = findConnection(world, link.from, link.to);
  if (connection) armStallTimer(world, connection);
}

/** Clears the stall when traffic on the link resumes. */
export function clearStall(world: World, link: LinkState): void {
  link.stalled = null;
  const connection = findConnection(world, link.from, link.to);
  if (!connection || longestStall(world, connection)) return;
  cancel(connection, 'stallTimer');
}

/** Breaks the connection if it has been stalled for the whole timeout. */
export function onStallTimeout(world: World, { connection }: ConnectionTimer): void {
  connection.stallTimer = null;
  const stall = longestStall(world, connection);
  const { patience } = getSettings(world, connection);
  if (!stall || patience === null) return;
  if (stall.since + patience <= world.now) sever(world, connection, stall.event);
  else armStallTimer(world, connection);
}

function sever(world: World, connection: ConnectionState, cause: number): void {
  connection.up = false;
  cancel(connection, 'stallTimer');
  const sides = getSides(connection).filter(([node]) => node.running);
  const downs = sides.map((side) => recordLink(world, 'linkDown', side, cause));
  for (const link of getLinks(world, connection)) {
    for (const flight of listInFlight(link)) {
      removeFlight(world, flight);
      recordLoss(world, flight, 'reset');
    }
    link.stalled = null;
    link.freeAt = world.now;
    unblockAll(world, link);
  }
  scheduleReconnect(world, connection, cause < 0 ? (downs[0] ?? -1) : cause);
  sides.forEach(([node, peer], i) => {
    deliverLinkInput(world, node, 'link.down', { peer: peer.name, cause: downs[i] ?? cause });
  });
}

function scheduleReconnect(world: World, connection: ConnectionState, cause: number): void {
  if (connection.up || connection.connecting !== null || !canConnect(world, connection)) return;
  const { connect: range } = getSettings(world, connection);
  const n = connection.tries++;
  const length =
    range.low === range.high
      ? range.low
      : uniformBetween(range, world.choices.u32('connect', connection.name, n));
  connection.connecting = scheduleTimer(world, later(world.now, length), {
    happens: 'connect',
    connection,
    name: `connect ${connection.name}`,
    cause,
  });
}

function armStallTimer(world: World, connection: ConnectionState): void {
  const stall = longestStall(world, connection);
  const { patience } = getSettings(world, connection);
  if (!stall || patience === null || connection.stallTimer !== null) return;
  const end = later(stall.since, patience);
  connection.stallTimer = scheduleTimer(world, end > world.now ? end : world.now, {
    happens: 'stallTimeout',
    connection,
    name: `stall timeout ${connection.name} ${connection.stallTimers++}`,
    cause: stall.event,
  });
}

function scheduleTimer(
  world: World,
  at: Instant,
  timer: ConnectionTimer,
): QueueEntry<PendingAction> {
  const [a, b] = timer.connection.ends;
  const entry: QueueEntry<PendingAction> = {
    at,
    class: ACTION_CLASS.delivery,
    target: a.index,
    source: b.index,
    // Connection changes are ordered before deliveries at the same instant.
    seq: timer.happens === 'connect' ? -2 : -1,
    copy: 0,
    name: '',
    action: timer,
    cancelled: false,
  };
  world.queue.add(entry);
  return entry;
}

function cancel(connection: ConnectionState, timer: 'connecting' | 'stallTimer'): void {
  const entry = connection[timer];
  if (entry !== null) entry.cancelled = true;
  connection[timer] = null;
}

function canConnect(world: World, { ends: [a, b] }: ConnectionState): boolean {
  if (!a.running || !b.running) return false;
  if (isInHealedCore(world, a, b)) return true;
  return !world.partitions.some(
    (partition) => separates(partition, a.name, b.name) || separates(partition, b.name, a.name),
  );
}

/** Returns the stall of the direction that has been held longer. */
function longestStall(world: World, connection: ConnectionState): LinkState['stalled'] {
  const [one = null, other = null] = getLinks(world, connection).map(({ stalled }) => stalled);
  if (one === null || other === null) return one ?? other;
  return one.since <= other.since ? one : other;
}

function getSettings(world: World, { ends: [a, b] }: ConnectionState): ConnectionSettings {
  const rules = isInHealedCore(world, a, b) ? [] : world.rules;
  return findConnectionSettings(rules, a.name, b.name);
}

function getLinks(world: World, { ends: [a, b] }: ConnectionState): LinkState[] {
  const both = a === b ? [findLink(world, a, a)] : [findLink(world, a, b), findLink(world, b, a)];
  return both.filter((link) => link !== undefined);
}

/**
 * Returns each end paired with its peer. A loopback connection returns none, so no node is
 * notified.
 */
function getSides({ ends: [a, b] }: ConnectionState): (readonly [NodeState, NodeState])[] {
  if (a === b) return [];
  return [
    [a, b],
    [b, a],
  ];
}

/** Replaces the connection between two nodes with a new one. Used to restore a saved world. */
export function restoreConnection(world: World, one: NodeState, other: NodeState): ConnectionState {
  const [a, b] = sortPair(one, other);
  const connection = { ...newConnection(a, b), up: true };
  world.transport.connections[a.index * world.nodes.length + b.index] = connection;
  return connection;
}

function findConnection(
  world: World,
  one: NodeState,
  other: NodeState,
): ConnectionState | undefined {
  const [a, b] = sortPair(one, other);
  return world.transport.connections[a.index * world.nodes.length + b.index];
}

export function listConnections({ transport }: World): ConnectionState[] {
  return transport.connections.filter((connection) => connection !== undefined);
}

function sortPair(one: NodeState, other: NodeState): [NodeState, NodeState] {
  return one.index <= other.index ? [one, other] : [other, one];
}

function newConnection(a: NodeState, b: NodeState): ConnectionState {
  return {
    name: `${a.name}<>${b.name}`,
    ends: [a, b],
    up: !isCrashed(a) && !isCrashed(b),
    tries: 0,
    stallTimers: 0,
    connecting: null,
    stallTimer: null,
  };
}

/**
 * True if the node has crashed. A node that has not started yet does not count, because it starts
 * before any message arrives.
 */
export function isCrashed({ running, lives }: NodeState): boolean {
  return !running && lives > 0;
}
