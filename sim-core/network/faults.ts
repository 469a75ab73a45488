/**
 * What an operator, or bad luck, can do to a run at a moment: faults, as data. The network's
 * lasting behaviour (latency, loss ...) is in its rules; `weather` changes them for a while.
 */
import type { Range } from '../base/integers.ts';
import type { NodeId } from '../base/names.ts';
import type { Micros } from '../base/time.ts';
import type { Between, Rule } from './rules.ts';
import type { DrawnWall, Wall } from './walls.ts';

export type Fault =
  /** A wall rises, and stands until all walls fall. */
  | { readonly type: 'partition'; readonly wall: Wall | DrawnWall }
  /** All walls fall. */
  | { readonly type: 'heal' }
  /** Messages of these links are held, none is lost. */
  | ({ readonly type: 'clog' } & Between)
  /** What was held by clogs of just these links arrives; without ends, everything. */
  | ({ readonly type: 'unclog' } & Between)
  /**
   * Swizzle-clogging (FoundationDB): one node after the other is clogged, both ways, in a drawn
   * order, and unclogged in another, the whole within this time.
   */
  | { readonly type: 'swizzle'; readonly nodes: readonly NodeId[]; readonly over: Micros }
  /** The connection between two nodes breaks: what was in flight on it is lost, both ways. */
  | { readonly type: 'reset'; readonly between: readonly [NodeId, NodeId] }
  /** These rules come before the network's own, in the place of any earlier weather. */
  | { readonly type: 'weather'; readonly rules: readonly Rule[] }
  /**
   * A process dies, with all its parts and threads. Of a write that the disk had not yet synced the
   * old image stays (`lost`), or a beginning of the changed fields is on it (`torn`).
   */
  | { readonly type: 'crash'; readonly node: NodeId; readonly unsynced?: 'lost' | 'torn' }
  /**
   * A crashed process starts again, with what its disk has. With `disk: 'empty'` that is nothing:
   * the disk was replaced, or wiped.
   */
  | { readonly type: 'restart'; readonly node: NodeId; readonly disk?: 'empty' }
  /** A process stands still without noticing: its timers are late, its inbox fills. */
  | { readonly type: 'pause'; readonly node: NodeId }
  | { readonly type: 'resume'; readonly node: NodeId }
  /** The node's clock jumps; timers do not notice. Before the start of a run: its offset. */
  | { readonly type: 'clockStep'; readonly node: NodeId; readonly by: Micros }
  /** The node's clock and timers gain this many microseconds a second, from now on. */
  | { readonly type: 'clockDrift'; readonly node: NodeId; readonly ppm: number }
  /** From now on the node's disk takes this long to sync; 0 to 0 is at once. */
  | { readonly type: 'slowSync'; readonly node: NodeId; readonly range: Range }
  /**
   * Liveness mode (TigerBeetle): these nodes are healed, every other fault is permanent, and
   * nothing more is done to the run, which must converge.
   */
  | { readonly type: 'liveness'; readonly core: readonly NodeId[] };

/**
 * The `ppm` of a clock that stands still, as a virtual machine’s does while it is moved: at a
 * thousandth of its speed no timer runs out.
 */
export const STANDING_STILL = -999_000;

/** Of the event that a `when` waited for: its node, and its peer. */
export const THAT_NODE = '$node';
export const THAT_PEER = '$peer';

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

/** @public */
export function crash(node: NodeId, unsynced?: 'lost' | 'torn'): Fault {
  return { type: 'crash', node, ...(unsynced ? { unsynced } : {}) };
}

/** @public */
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
