/**
 * The broker tree. Ranks start at 0, have `fanout` children each, and fill the tree level by level.
 *
 *              0
 *          1       2            fanout 2: the children of r are 2r + 1 and 2r + 2
 *        3   4   5   6
 */
import { assert } from '../../../../../sim-core/base/assert.ts';

export type Tree = { readonly size: number; readonly fanout: number };

/** Returns the parent's rank, or null for the root. */
export function parentOf({ fanout }: Tree, rank: number): number | null {
  return rank === 0 ? null : Math.floor((rank - 1) / fanout);
}

export function childrenOf({ size, fanout }: Tree, rank: number): readonly number[] {
  const first = rank * fanout + 1;
  return Array.from({ length: fanout }, (_, n) => first + n).filter((child) => child < size);
}

/** Returns the child whose subtree contains `other`, or null if `other` is not a descendant. */
export function childToward(tree: Tree, rank: number, other: number): number | null {
  assert(Number.isInteger(other) && other >= 0, 'a rank is a non-negative integer');
  if (other >= tree.size) return null;
  for (let below = other, above = parentOf(tree, below); above !== null;) {
    if (above === rank) return below;
    below = above;
    above = parentOf(tree, below);
  }
  return null;
}
