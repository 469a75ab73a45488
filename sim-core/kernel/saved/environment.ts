/**
 * Environment snapshots: state that belongs to no node or message, such as partitions, broken
 * connections, shared choices and the progress of the fault script. Like a node, it can be saved,
 * restored and described as plain data.
 */
import { toMultiset, type LooseJson } from '../../base/json.ts';
import type { Partition } from '../../network/partitions.ts';
import { listConnections, isCrashed, restoreConnection } from '../world/connections.ts';
import {
  listLinks,
  type BlockedSender,
  type ConnectionState,
  type LinkState,
} from '../world/links.ts';
import type { PendingAction } from '../world/perform.ts';
import type { FaultSchedule } from '../world/fault-schedule.ts';
import type { World } from '../world/world.ts';
import type { Entry } from './node.ts';

export interface SavedEnvironment {
  readonly fields: Pick<
    World,
    'partitions' | 'clogs' | 'rules' | 'weather' | 'core' | 'sharedChoices'
  >;
  readonly broken: readonly ConnectionState['ends'][];
  readonly blocked: readonly (readonly [LinkState, readonly BlockedSender[]])[];
  readonly triggers: FaultSchedule['triggers'];
  readonly boundaries: FaultSchedule['boundaries'];
  readonly drawn: ReadonlyMap<string, number>;
  /** Pending faults and reconnects. */
  readonly entries: readonly Entry[];
}

/**
 * True if the action belongs to the environment. A stall timeout is excluded, because it depends
 * only on time.
 */
export function isEnvironmentAction({ happens }: PendingAction): boolean {
  return happens === 'fault' || happens === 'connect';
}

export function saveEnvironment(world: World, entries: readonly Entry[]): SavedEnvironment {
  const { partitions, clogs, rules, weather, core, sharedChoices, faultSchedule } = world;
  return {
    fields: { partitions, clogs, rules, weather, core, sharedChoices },
    broken: listBrokenConnections(world).map(({ ends }) => ends),
    blocked: listFullLinks(world).map((link) => [link, [...link.waiting]]),
    triggers: faultSchedule.triggers.map((trigger) => ({ ...trigger })),
    boundaries: faultSchedule.boundaries.map((boundary) => ({ ...boundary })),
    drawn: new Map(faultSchedule.drawn),
    entries,
  };
}

/** Restores the environment and returns its entries in order. Call it after `loadConnections`. */
export function loadEnvironment(world: World, saved: SavedEnvironment): Entry[] {
  const { triggers, boundaries, drawn } = world.faultSchedule;
  Object.assign(world, saved.fields);
  for (const [link, senders] of saved.blocked) link.waiting.push(...senders);
  triggers.forEach((trigger, index) => Object.assign(trigger, saved.triggers[index]));
  boundaries.forEach((boundary, index) => Object.assign(boundary, saved.boundaries[index]));
  drawn.clear();
  for (const [key, n] of saved.drawn) drawn.set(key, n);
  const broken = saved.broken.map((ends) => Object.assign(restoreConnection(world, ...ends), DOWN));
  return saved.entries.map((savedEntry) => {
    const { action } = savedEntry;
    const entry = { ...savedEntry, cancelled: false };
    if (action.happens !== 'connect') return entry;
    const connection =
      broken.find(({ name }) => name === action.connection.name) ?? action.connection;
    return (connection.connecting = { ...entry, action: { ...action, connection } });
  });
}

/**
 * A quick test after a step that began in the saved environment. If it passes, no node crashed or
 * restarted, and the pending actions are the same, then the environment has not changed.
 */
export function isStillSaved(world: World, saved: SavedEnvironment): boolean {
  const { triggers, boundaries, drawn } = world.faultSchedule;
  const broken = listBrokenConnections(world);
  const isSameEnds = ({ ends: [a, b] }: ConnectionState, index: number): boolean =>
    saved.broken[index]?.[0] === a && saved.broken[index][1] === b;
  // `saveEnvironment` wrote exactly these fields.
  const fields = Object.keys(saved.fields) as (keyof SavedEnvironment['fields'])[];
  return (
    triggers.length + boundaries.length + drawn.size + saved.blocked.length === 0 &&
    fields.every((field) => world[field] === saved.fields[field]) &&
    broken.length === saved.broken.length &&
    broken.every(isSameEnds) &&
    listFullLinks(world).length === 0
  );
}

const DOWN = { up: false };

export function describeEnvironment(
  world: World,
  entries: readonly Entry[],
): { readonly [field: string]: LooseJson } {
  const { partitions, clogs, weather, core, faultSchedule, spec, nodes } = world;
  // Crashed nodes are included because the first message on an ordered link detects that its
  // receiver has crashed.
  const crashed = spec.network.links === 'ordered' ? nodes.filter(isCrashed) : [];
  // Partitions, clogs and rules are plain data. Their interfaces just lack an index signature.
  const faults = [partitions.map(describePartition), clogs, weather, core] as unknown as LooseJson;
  return {
    faults,
    ...(Object.keys(world.sharedChoices).length > 0 && { shared: world.sharedChoices }),
    dead: toMultiset(crashed.map(({ name }) => name)),
    broken: toMultiset(listBrokenConnections(world).map(describeConnection)),
    blocked: toMultiset(
      listFullLinks(world).map(({ name, waiting }) => [name, ...waiting.map(senderAddress)]),
    ),
    triggers: faultSchedule.triggers.map(({ script, remaining, counted, draws }) => {
      return [remaining, counted, script.chance ? draws : 0];
    }),
    boundaries: faultSchedule.boundaries.map(({ script, seen }) => {
      return Math.min(seen, script.crashAfter.n + 1);
    }),
    drawn: Object.fromEntries(faultSchedule.drawn),
    entries: toMultiset(entries.map(({ action }) => describeEnvironmentAction(action))),
  };
}

/** Describes a pending fault or reconnect. */
export function describeEnvironmentAction(action: PendingAction): LooseJson {
  if (action.happens === 'connect') return describeConnection(action.connection);
  // Faults are plain data too.
  return action.happens === 'fault' ? (action.fault as unknown as LooseJson) : action.happens;
}

function describePartition(partition: Partition): Partition | LooseJson {
  return partition.type === 'groups' ? describeGroups(partition.groups) : partition;
}

/** Maps each node to its group, so that the order of the groups and their nodes does not matter. */
export function describeGroups(groups: readonly (readonly string[])[]): LooseJson {
  return Object.fromEntries(
    groups.flatMap((group) => group.map((node) => [node, toMultiset(group)])),
  );
}

function describeConnection({ ends: [a, b] }: ConnectionState): LooseJson {
  return toMultiset([a.name, b.name]);
}

function senderAddress({ part }: BlockedSender): string {
  return part.address;
}

function listBrokenConnections(world: World): ConnectionState[] {
  return listConnections(world).filter(({ up }) => !up);
}

function listFullLinks(world: World): LinkState[] {
  return listLinks(world).filter(({ waiting }) => waiting.length > 0);
}
