/**
 * Environment snapshots: state that belongs to no node or message, such as partitions, broken
 * connections and the progress of the fault script. Like a node, it can be saved, restored and
 * described as plain data.
 */
import { bag, type Loose } from '../../base/json.ts';
import { everyConnection, isDead, putConnection } from '../connections.ts';
import { everyLink, type BlockedSender, type ConnectionState, type LinkState } from '../links.ts';
import type { PendingAction } from '../perform.ts';
import type { Steering } from '../steering.ts';
import type { World } from '../world.ts';
import type { Entry } from './node.ts';

export interface SavedSurroundings {
  readonly fields: Pick<World, 'partitions' | 'clogs' | 'rules' | 'weather' | 'core'>;
  readonly broken: readonly ConnectionState['ends'][];
  readonly blocked: readonly (readonly [LinkState, readonly BlockedSender[]])[];
  readonly triggers: Steering['triggers'];
  readonly boundaries: Steering['boundaries'];
  readonly drawn: ReadonlyMap<string, number>;
  /** Pending faults and reconnects. */
  readonly entries: readonly Entry[];
}

/**
 * True if the action belongs to the environment. A stall timeout does not, because it depends only
 * on time.
 */
export function isOfSurroundings({ happens }: PendingAction): boolean {
  return happens === 'fault' || happens === 'connect';
}

export function saveSurroundings(world: World, entries: readonly Entry[]): SavedSurroundings {
  const { partitions, clogs, rules, weather, core, faultSchedule } = world;
  return {
    fields: { partitions, clogs, rules, weather, core },
    broken: brokenIn(world).map(({ ends }) => ends),
    blocked: fullIn(world).map((link) => [link, [...link.waiting]]),
    triggers: faultSchedule.triggers.map((trigger) => ({ ...trigger })),
    boundaries: faultSchedule.boundaries.map((boundary) => ({ ...boundary })),
    drawn: new Map(faultSchedule.drawn),
    entries,
  };
}

/** Restores the environment and returns its entries in order. Call it after `loadConnections`. */
export function loadSurroundings(world: World, saved: SavedSurroundings): Entry[] {
  const { triggers, boundaries, drawn } = world.faultSchedule;
  Object.assign(world, saved.fields);
  for (const [link, senders] of saved.blocked) link.waiting.push(...senders);
  triggers.forEach((trigger, place) => Object.assign(trigger, saved.triggers[place]));
  boundaries.forEach((boundary, place) => Object.assign(boundary, saved.boundaries[place]));
  drawn.clear();
  for (const [key, n] of saved.drawn) drawn.set(key, n);
  const broken = saved.broken.map((ends) => Object.assign(putConnection(world, ...ends), DOWN));
  return saved.entries.map((kept) => {
    const { action } = kept;
    const entry = { ...kept, cancelled: false };
    if (action.happens !== 'connect') return entry;
    const connection =
      broken.find(({ name }) => name === action.connection.name) ?? action.connection;
    return (connection.connecting = { ...entry, action: { ...action, connection } });
  });
}

const DOWN = { up: false };

export function describeSurroundings(world: World, entries: readonly Entry[]): Loose {
  const { partitions, clogs, weather, core, faultSchedule, spec, nodes } = world;
  // Crashed nodes matter because the first message on an ordered link detects them.
  const dead = spec.network.links === 'ordered' ? nodes.filter(isDead) : [];
  // Partitions, clogs and rules are plain data. Their interfaces just lack an index signature.
  const faults = [partitions, clogs, weather, core] as unknown as Loose;
  return {
    faults,
    dead: bag(dead.map(({ name }) => name)),
    broken: bag(brokenIn(world).map(describeConnection)),
    blocked: bag(fullIn(world).map(({ name, waiting }) => [name, ...waiting.map(addressOf)])),
    triggers: faultSchedule.triggers.map(({ script, remaining, counted, draws }) => {
      return [remaining, counted, script.chance ? draws : 0];
    }),
    boundaries: faultSchedule.boundaries.map(({ script, seen }) => {
      return Math.min(seen, script.crashAfter.n + 1);
    }),
    drawn: Object.fromEntries(faultSchedule.drawn),
    entries: bag(entries.map(({ action }) => describePlanned(action))),
  };
}

/** Describes a pending fault or reconnect. */
export function describePlanned(what: PendingAction): Loose {
  if (what.happens === 'connect') return describeConnection(what.connection);
  // Faults are plain data too.
  return what.happens === 'fault' ? (what.fault as unknown as Loose) : what.happens;
}

function describeConnection({ ends: [a, b] }: ConnectionState): Loose {
  return bag([a.name, b.name]);
}

function addressOf({ part }: BlockedSender): string {
  return part.address;
}

function brokenIn(world: World): ConnectionState[] {
  return everyConnection(world).filter(({ up }) => !up);
}

function fullIn(world: World): LinkState[] {
  return everyLink(world).filter(({ waiting }) => waiting.length > 0);
}
