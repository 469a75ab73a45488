/**
 * Diversity of a swarm: the distinct states that eight shards visit, against the mean of one shard.
 * Every shard runs the same number of searches. The figures are the same on every machine.
 */
import { lamportMutex } from '../../../scenarios/models/lamport-mutex.ts';
import { paxos } from '../../../scenarios/models/paxos.ts';
import { SCENARIOS as RAFT } from '../../../scenarios/raft/scenarios.ts';
import { SCENARIOS as RING } from '../../../scenarios/ring/scenarios.ts';
import { countDistinctStates } from '../../../sim-core/explore/swarm/distinct-states.ts';
import type { MinimalModel, Scenario } from '../../../sim-core/lesson/scenario.ts';
import { SWARM_DEFAULTS, type SwarmOptions } from '../../../sim-core/reports/swarm.ts';
import { cpuStopwatch, printFigures } from '../measure/figure.ts';
import { pickSize } from '../measure/workload.ts';

const SHARDS = 8;

benchSwarm('lamportMutex', lamportMutex.build(lamportMutex.variants[0].id));
benchSwarm('paxos2x3', paxos.build(paxos.variants[0].id, 3));
benchSwarm('paxos2x5', paxos.build(paxos.variants[0].id, 5));
benchSwarm('forgottenVote', getFixedModel(RAFT, 'raft/forgotten-vote'));
// These faults violate the ring's claims, and a violation would end a search.
benchSwarm('ringWithFaults', getFixedModel(RING, 'ring/resize'), {
  claims: [],
  budgets: { crashes: 1, losses: 1 },
});

function benchSwarm(name: string, model: MinimalModel, more: Partial<SwarmOptions> = {}): void {
  const claims = model.claims.map((claim) => claim.name);
  const options = {
    ...SWARM_DEFAULTS,
    seed: 1,
    steps: pickSize(SWARM_DEFAULTS.steps, 50),
    claims,
    ...more,
  };
  const effort = { shards: SHARDS, searchesEach: pickSize(SWARM_DEFAULTS.searches / SHARDS, 1) };
  const elapsed = cpuStopwatch();
  const { ofOneShard, ofAllShards } = countDistinctStates(model, options, effort);
  printFigures({
    [`swarm.${name}.statesOfOneShard`]: ofOneShard,
    [`swarm.${name}.statesOfEightShards`]: ofAllShards,
    [`swarm.${name}.ratio`]: ofAllShards / ofOneShard,
    [`swarm.${name}.seconds`]: elapsed(),
  });
}

function getFixedModel(scenarios: readonly Scenario[], id: string): MinimalModel {
  const scenario = scenarios.find(({ lesson }) => lesson.id === id);
  const model = scenario?.minimalModel?.(scenario.lesson.fix?.variant ?? '');
  if (!model) throw new Error(`The fixed variant of ${id} should have a minimal model.`);
  return model;
}
