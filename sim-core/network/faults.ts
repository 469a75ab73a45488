/**
 * Faults as data: things that an operator or a failure does to a run at one instant. Lasting
 * network behaviour, such as latency and loss, is set by rules, which a `weather` fault overrides
 * temporarily. A fault comes from a scenario's script or a spec's interventions. Each has a
 * descriptor in `trace/faults/descriptors.ts`.
 */
import type { Range } from '../base/random/integers.ts';
import type { NodeId } from '../base/names.ts';
import type { Micros } from '../base/time.ts';
import type { LinkFilter, Rule } from './rules.ts';
import type { RandomPartition, Partition } from './partitions.ts';

/** A user's input to the part of a node that declares it (`Part.commands`). */
export interface Command {
  readonly node: NodeId;
  readonly name: string;
  readonly args: readonly string[];
}

export type Fault =
  /** Starts a partition, which lasts until the next heal. */
  | { readonly type: 'partition'; readonly wall: Partition | RandomPartition }
  /** Heals all partitions. */
  | { readonly type: 'heal' }
  /** Holds the messages on these links without losing any. */
  | ({ readonly type: 'clog' } & LinkFilter)
  /** Removes the clogs with exactly these ends, or all clogs if no end is given. */
  | ({ readonly type: 'unclog' } & LinkFilter)
  /**
   * Swizzle-clogging (FoundationDB). Nodes are clogged one by one, in both directions and in random
   * order, then unclogged in another order. The whole sequence takes `over`.
   */
  | { readonly type: 'swizzle'; readonly nodes: readonly NodeId[]; readonly over: Micros }
  /** Breaks the connection between two nodes. In-flight messages in both directions are lost. */
  | { readonly type: 'reset'; readonly between: readonly [NodeId, NodeId] }
  /**
   * Sets the network conditions. These rules take priority over the network's own, and replace
   * those of any earlier `weather` fault.
   */
  | { readonly type: 'weather'; readonly rules: readonly Rule[] }
  /**
   * Crashes a process with all its parts and threads. An unsynced write leaves the old image
   * (`lost`) or a prefix of the changed fields (`torn`).
   */
  | { readonly type: 'crash'; readonly node: NodeId; readonly unsynced?: 'lost' | 'torn' }
  /**
   * Restarts a crashed process from its disk. With `disk: 'empty'`, the disk was replaced or wiped.
   */
  | { readonly type: 'restart'; readonly node: NodeId; readonly disk?: 'empty' }
  /** Pauses a process without its knowledge. Its timers are late and its inbox fills. */
  | { readonly type: 'pause'; readonly node: NodeId }
  | { readonly type: 'resume'; readonly node: NodeId }
  /**
   * Steps the node's wall clock. Before the run starts, it sets the offset. With `timers`, the
   * clock of the node's timers jumps too.
   */
  | {
      readonly type: 'clockStep';
      readonly node: NodeId;
      readonly by: Micros;
      readonly timers?: true;
    }
  /** Makes the node's clock and timers gain this many microseconds per second. */
  | { readonly type: 'clockDrift'; readonly node: NodeId; readonly ppm: number }
  /** Sets the node's disk sync latency. A range of 0 to 0 means instant syncs. */
  | { readonly type: 'slowSync'; readonly node: NodeId; readonly range: Range }
  /**
   * Liveness mode (TigerBeetle). These nodes are healed, all other faults become permanent, and no
   * more faults are injected. The run must then converge.
   */
  | { readonly type: 'liveness'; readonly core: readonly NodeId[] }
  /** A command harms nothing. It is listed here so that steps and shrinking can carry it. */
  | ({ readonly type: 'command' } & Command);

export type FaultOfType<Type> = Extract<Fault, { readonly type: Type }>;

/**
 * The `ppm` of a frozen clock, as in a virtual machine during migration. At a thousandth of normal
 * speed, no timer fires.
 */
export const FROZEN_CLOCK_PPM = -999_000;

/** Placeholders for the node and peer of the event that triggered a `when`. */
export const THAT_NODE = '$node';
export const THAT_PEER = '$peer';

/** True if an `unclog` with the second filter removes a clog with the first. */
export function isUncloggedBy(links: LinkFilter, { from, to }: LinkFilter): boolean {
  return (from === undefined && to === undefined) || (links.from === from && links.to === to);
}

export function toCommandFault({ node, name, args }: Command): FaultOfType<'command'> {
  return { type: 'command', node, name, args };
}

export function partition(...groups: readonly (readonly NodeId[])[]): Fault {
  return { type: 'partition', wall: { type: 'groups', groups } };
}

export function oneWay(from: readonly NodeId[], to: readonly NodeId[]): Fault {
  return { type: 'partition', wall: { type: 'oneWay', from, to } };
}

export function isolate(node: NodeId): Fault {
  return { type: 'partition', wall: { type: 'isolate', node } };
}

export function heal(): Fault {
  return { type: 'heal' };
}

export function crash(node: NodeId, unsynced?: 'lost' | 'torn'): Fault {
  return { type: 'crash', node, ...(unsynced ? { unsynced } : {}) };
}

export function restart(node: NodeId, disk?: 'empty'): Fault {
  return { type: 'restart', node, ...(disk ? { disk } : {}) };
}

export function pause(node: NodeId): Fault {
  return { type: 'pause', node };
}

export function resume(node: NodeId): Fault {
  return { type: 'resume', node };
}

export function clockDrift(node: NodeId, ppm: number): Fault {
  return { type: 'clockDrift', node, ppm };
}
