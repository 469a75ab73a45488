/**
 * Symmetry reduction. States that differ only in the names of symmetric nodes count as one (Ip and
 * Dill, "Better verification through symmetry", 1996). The canonical representative is the renaming
 * whose piece hashes have the smallest sum. It is used only for comparison. The search expands the
 * state as it was reached, so every path is a real run. `symmetry-check.ts` verifies that the nodes
 * really are symmetric.
 */
import { assert } from '../../base/assert.ts';
import { getInt, getItem } from '../../base/checked.ts';
import { compareNames, type NodeId } from '../../base/names.ts';
import { getMaxTimeouts, type Budgets } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { Row } from './rows.ts';
import type { StateSpace } from './space.ts';
import { mix32, type Rename } from './values.ts';

export interface Renaming {
  /** The new name of each node that is declared symmetric. */
  readonly names: ReadonlyMap<NodeId, NodeId>;
  readonly rename: Rename;
  /** For each node index, the index of the node whose name it gets. */
  readonly places: readonly number[];
  readonly done: Map<number, number>;
  /** The entries of `done` as an array, for speed. -1 means not yet computed. */
  values: Int32Array;
}

/** Every state is examined under every renaming. Six symmetric nodes have 720. */
const MAX_RENAMINGS = 720;

export class Symmetry {
  /** The whole permutation group. The first is the identity. */
  readonly renamings: readonly Renaming[];
  private readonly ranks: number[] = [];
  /** For each renaming, the sum of the renamed pieces' hashes in the last row. */
  private readonly sums: Int32Array;
  /** The hashes of a value's renamings lie side by side. */
  private hashes: Int32Array = new Int32Array(0);
  private hashCount = 0;
  /** By value: the offset of its hashes plus one, or 0. */
  private hashOffsets: Int32Array = new Int32Array(0);

  constructor(
    private readonly space: StateSpace,
    { nodes }: MinimalModel,
    symmetric: readonly (readonly NodeId[])[],
  ) {
    const names = nodes.map(({ name }) => name).sort(compareNames);
    const named = symmetric.flat();
    const areNodes = named.every((name) => names.includes(name));
    assert(
      areNodes && new Set(named).size === named.length,
      'a symmetric node must exist and be in only one group',
    );
    const alternatives = named.map((name) => name.replace(/\W/g, '\\$&')).join('|');
    const pattern = new RegExp(`(?<![A-Za-z0-9])(${alternatives})(?![A-Za-z0-9])`, 'g');
    this.renamings = listRenamings(symmetric).map((other) => ({
      names: other,
      rename: (text) => text.replace(pattern, (name) => other.get(name) ?? name),
      places: names.map((name) => names.indexOf(other.get(name) ?? name)),
      done: new Map(),
      values: new Int32Array(0),
    }));
    this.sums = new Int32Array(this.renamings.length);
  }

  /**
   * Writes the canonical representative of a row.
   * @param keys stand for the row's pieces, each in its place (`call-ids.ts`)
   */
  canonicalize(row: Row, into: Row, keys = row): void {
    const { sums } = this;
    this.sumHashes(row, keys);
    let best = 0;
    for (let i = 1; i < sums.length; i++) if ((sums[i] ?? 0) < (sums[best] ?? 0)) best = i;
    this.write(row, getItem(this.renamings, best), into, keys);
  }

  /** Computes `sums`. This is the search's hottest loop. */
  private sumHashes({ values, length }: Row, keys: Row): void {
    const { sums } = this;
    const { messages, isOrdered, stage } = this.space;
    const count = sums.length;
    for (let i = 0; i < count; i++) sums[i] = 0;
    let behind = 0;
    for (let position = 0; position < length; position++) {
      if (isOrdered && position > messages) {
        const a = stage.messages.get(values[position - 1] ?? 0);
        const b = stage.messages.get(values[position] ?? 0);
        behind = a.from === b.from && a.to === b.to ? behind + 1 : 0;
      }
      const key = keys.values[position] ?? 0;
      const from = (this.hashOffsets[key] || this.addHashes(key)) - 1;
      const { hashes } = this;
      for (let i = 0; i < count; i++) {
        const hash = hashes[from + i] ?? 0;
        sums[i] = (sums[i] ?? 0) + (behind === 0 ? hash : mix32(hash + behind));
      }
    }
  }

  /** Returns the value's entry in `hashOffsets`. */
  private addHashes(value: number): number {
    const { renamings, hashCount: from } = this;
    this.hashCount += renamings.length;
    this.hashes = this.enlarge(this.hashes, this.hashCount);
    this.hashOffsets = this.enlarge(this.hashOffsets, value + 1);
    for (const [i, renaming] of renamings.entries()) {
      const renamed = this.renamed(value, renaming);
      this.hashes[from + i] = getItem(this.space.values.high, renamed);
    }
    return (this.hashOffsets[value] = from + 1);
  }

  private enlarge(list: Int32Array, length: number): Int32Array {
    if (length <= list.length) return list;
    const more = new Int32Array(2 * length);
    more.set(list);
    this.space.values.bytes += more.byteLength - list.byteLength;
    return more;
  }

  /** Writes the renamed row. */
  write(row: Row, renaming: Renaming, into: Row, keys = row): void {
    const { values, length } = row;
    const { surroundings, messages, isOrdered, stage } = this.space;
    const { places } = renaming;
    const { ranks } = this;
    into.length = length;
    for (let position = 0; position < length; position++) {
      const value = this.renamed(keys.values[position] ?? 0, renaming);
      if (position < messages) {
        into.values[position < surroundings ? (places[position] ?? 0) : position] = value;
        continue;
      }
      const { from, to } = stage.messages.get(values[position] ?? 0);
      const rank = isOrdered ? (places[from] ?? 0) * surroundings + (places[to] ?? 0) : value;
      let at = position - messages;
      for (; at > 0 && (ranks[at - 1] ?? 0) > rank; at--) {
        ranks[at] = ranks[at - 1] ?? 0;
        into.values[messages + at] = into.values[messages + at - 1] ?? 0;
      }
      ranks[at] = rank;
      into.values[messages + at] = value;
    }
  }

  renamed(value: number, renaming: Renaming): number {
    const known = value < renaming.values.length ? getInt(renaming.values, value) : -1;
    if (known >= 0) return known;
    if (value >= renaming.values.length) {
      const more = new Int32Array(2 * value + 2).fill(-1);
      more.set(renaming.values);
      this.space.values.bytes += more.byteLength - renaming.values.byteLength;
      renaming.values = more;
    }
    const other = this.space.values.renamed(value, renaming.rename, renaming.done);
    return (renaming.values[value] = other);
  }
}

/**
 * Splits the symmetric nodes into groups with equal budgets. Returns no groups if there would be
 * too many renamings.
 */
export function findSymmetricGroups(
  { nodes, symmetric = [] }: MinimalModel,
  budgets: Budgets,
): NodeId[][] {
  const getBudgetKey = (node: NodeId): string => {
    const parts = nodes.find(({ name }) => name === node)?.parts ?? [];
    const timers = parts.flatMap(({ name, timers: partTimers }) => {
      return Object.keys(partTimers).map((timer) =>
        getMaxTimeouts(budgets, node, `${name}/${timer}`),
      );
    });
    return [budgets.crashes > 0 && (budgets.mortal?.includes(node) ?? true), ...timers].join();
  };
  const groups = symmetric
    .flatMap((group) => {
      const kinds = [...new Set(group.map(getBudgetKey))];
      return kinds.map((kind) => group.filter((node) => getBudgetKey(node) === kind));
    })
    .filter((group) => group.length > 1);
  let renamings = 1;
  for (const group of groups) for (let n = 2; n <= group.length; n++) renamings *= n;
  return renamings <= MAX_RENAMINGS ? groups : [];
}

function listRenamings(groups: readonly (readonly NodeId[])[]): Map<NodeId, NodeId>[] {
  const [group, ...others] = groups;
  if (!group) return [new Map()];
  return listRenamings(others).flatMap((rest) =>
    permutations(group).map((order) => {
      return new Map([...rest, ...order.map((name, i) => [group[i] ?? name, name] as const)]);
    }),
  );
}

function permutations(names: readonly NodeId[]): NodeId[][] {
  if (names.length === 0) return [[]];
  return names.flatMap((name) => {
    return permutations(names.filter((other) => other !== name)).map((rest) => [name, ...rest]);
  });
}
