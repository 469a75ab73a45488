/** Hive ring: the positions of nodes and entries, and the owner of each range. */
import { idOf, type Arc } from '../../../sim-core/base/circle.ts';
import { chartChanges } from '../../../sim-core/trace/states.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { chartWords } from '../../survey/changes.ts';
import { once } from '../../page/once.ts';
import { rangeOf, type EntryRow } from './entries.ts';
import type { Keeper, Turn } from './turn.ts';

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

export interface Ringed {
  readonly trace: Trace;
  /** Name of the part that holds a node's ring position. */
  readonly ring: string;
}

/** Returns null for a single server, which has no ring. */
export function ringAt(
  { trace, ring }: Ringed,
  turn: Turn,
  entries: readonly EntryRow[],
): HiveRing | null {
  const ids = idsOf(trace, ring);
  const nodes = turn.keepers.flatMap((keeper): RingNode[] => {
    const id = ids.get(keeper.lane);
    return id === undefined ? [] : [nodeOf(keeper, id, ring)];
  });
  if (nodes.length === 0) return null;
  const held = entries.filter(({ content }) => content !== null);
  return {
    nodes,
    entries: held.map(({ alias, node, strayFrom }) => {
      return { alias, node, id: idOf(alias), isStray: strayFrom !== null };
    }),
  };
}

function nodeOf(keeper: Keeper, id: number, ring: string): RingNode {
  const { name, state, down, paused } = keeper.now;
  const chart = state?.parts.find((part) => part.name === ring);
  const words = down ? 'down' : paused ? 'paused' : chartWords(chart?.value ?? 'waiting');
  return { name, id, owns: down ? null : (rangeOf(keeper) ?? null), state: words };
}

/**
 * Returns ring ids by lane. A node keeps its id for the whole run, and is still drawn when it is
 * down.
 */
function idsOf(trace: Trace, ring: string): ReadonlyMap<number, number> {
  return once(known, trace, () => {
    const ids = new Map<number, number>();
    for (const { part, field, lane, value } of chartChanges(trace.data, new Set(['id']))) {
      // A crash clears the id, so null values are ignored.
      if (part === ring && field === 'id' && value !== null) ids.set(lane, Number(value));
    }
    return ids;
  });
}

const known = new WeakMap<Trace, ReadonlyMap<number, number>>();
