/** Measurement of a swarm's diversity: the distinct states that its shards visit. */
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { SwarmOptions } from '../../reports/swarm.ts';
import { HashSet, type Row } from '../states/rows.ts';
import type { StateSpace } from '../states/space.ts';
import { combineHashes, type Hash } from '../states/values.ts';
import { Swarm } from './swarm.ts';

export interface DistinctStates {
  /** The mean over the shards. */
  readonly ofOneShard: number;
  readonly ofAllShards: number;
}

/** Counts states by hash. States that differ only in the budgets that they have spent are equal. */
export function countDistinctStates(
  config: MinimalModel,
  options: SwarmOptions,
  { shards, searchesEach }: { readonly shards: number; readonly searchesEach: number },
): DistinctStates {
  const swarm = new Swarm(config, options);
  const all = new HashSet();
  const each = Array.from({ length: shards }, () => new HashSet());
  for (let index = 0; index < shards * searchesEach; index++) {
    swarm.search(index + 1, (row, space) => {
      const hash = hashState(row, space);
      all.add(hash);
      each[index % shards]?.add(hash);
    });
  }
  const sum = each.reduce((total, { count }) => total + count, 0);
  return { ofOneShard: Math.round(sum / shards), ofAllShards: all.count };
}

function hashState({ values, length }: Row, space: StateSpace): Hash {
  const spentAt = space.surroundings + 1;
  const pieces = [...values.subarray(0, length)].toSpliced(spentAt, 1);
  return combineHashes(pieces.map((value) => space.values.hash64(value)));
}
