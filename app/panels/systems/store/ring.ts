/**
 * Hash ring of a cluster of store nodes (a hive): the positions of nodes and entries, and the owner
 * of each range.
 */
import { hashToId, type Arc } from '../../../../scenarios/shared/circle.ts';
import { listMachineChanges } from '../../../../sim-core/trace/states.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { StoreRing } from '../../../../scenarios/store/protocol/shown-data.ts';
import { formatState } from '../../../model/trace-index/changes.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getRange, type EntryRow } from './entries.ts';
import type { StoreNode, StoreStep } from '../shared/store-step.ts';

export interface HiveRing {
  readonly nodes: readonly RingNode[];
  readonly entries: readonly RingEntry[];
}

export interface RingNode {
  readonly name: string;
  readonly id: number;
  /** The range that the node believes it owns, or null until it has joined. */
  readonly owns: Arc | null;
  /** The state machine's state (`stable` when healthy), `down` or `paused`. */
  readonly state: string;
}

export interface RingEntry {
  readonly alias: string;
  readonly id: number;
  /** The node that stores the entry. */
  readonly node: string;
  /** True if that node is not the owner. The entry is migrating or was left behind. */
  readonly isStray: boolean;
}

export interface RingSource {
  readonly trace: Trace;
  /** Name of the part that holds a node's ring position. */
  readonly ring: string;
}

/** Returns null for a single server, which has no ring. */
export function computeRing(
  { trace, ring }: RingSource,
  step: StoreStep,
  entries: readonly EntryRow[],
): HiveRing | null {
  const ids = findIds(trace, ring);
  const nodes = step.stores.flatMap((store): RingNode[] => {
    const id = ids.get(store.lane);
    return id === undefined ? [] : [toRingNode(store, id, ring)];
  });
  if (nodes.length === 0) return null;
  const held = entries.filter(({ content }) => content !== null);
  return {
    nodes,
    entries: held.map(({ alias, node, strayFrom }) => {
      return { alias, node, id: hashToId(alias), isStray: strayFrom !== null };
    }),
  };
}

function toRingNode(store: StoreNode, id: number, ring: string): RingNode {
  const { name, state, down, paused } = store.now;
  const machine = state?.parts.find((part) => part.name === ring);
  const words = down ? 'down' : paused ? 'paused' : formatState(machine?.value ?? 'waiting');
  return { name, id, owns: down ? null : (getRange(store) ?? null), state: words };
}

/**
 * Returns ring ids by lane. A node keeps its id for the whole run, and is still drawn when it is
 * down.
 */
function findIds(trace: Trace, ring: string): ReadonlyMap<number, number> {
  return memoize(cache, trace, () => {
    const ids = new Map<number, number>();
    for (const { part, field, lane, value } of listMachineChanges(
      trace.data,
      new Set<keyof StoreRing>(['id']),
    )) {
      // A crash clears the id, so null values are ignored.
      if (part === ring && field === 'id' && typeof value === 'number') ids.set(lane, value);
    }
    return ids;
  });
}

const cache = new WeakMap<Trace, ReadonlyMap<number, number>>();
