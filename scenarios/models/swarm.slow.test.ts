/** Diversity of a swarm. `npm run bench -- explore` measures more models. */
import { expect, test } from 'vitest';
import { countDistinctStates } from '../../sim-core/explore/swarm/distinct-states.ts';
import { SWARM_DEFAULTS } from '../../sim-core/reports/swarm.ts';
import { paxos } from './paxos.ts';

test('eight shards visit at least six times the distinct states of one', () => {
  const model = paxos.build(paxos.variants[0].id, 5);
  const options = { ...SWARM_DEFAULTS, seed: 1, claims: model.claims.map(({ name }) => name) };
  const effort = { shards: 8, searchesEach: 8 };
  const { ofOneShard, ofAllShards } = countDistinctStates(model, options, effort);
  expect(ofOneShard).toBeGreaterThan(10_000);
  expect(ofAllShards).toBeGreaterThanOrEqual(6 * ofOneShard);
});
