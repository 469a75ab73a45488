/**
 * Election scenario. Servers without clients, to show how long it takes to elect a leader, if ever.
 */
import { ok } from '../../../../sim-core/base/result.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { electionSafety, safety } from '../../protocol/claims/claims.ts';
import {
  electionsAreHeld,
  noLeader,
  oneLeader,
  splitVote,
} from '../../protocol/claims/election-claims.ts';
import { raftServer, register } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, prose } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames } from '../cluster.ts';
import { getClusterConfig } from './clusters.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { smallCluster } from '../minimal-model.ts';

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel,
};

function build(variant: string, parameters: Parameters): Cluster {
  const cluster = getClusterConfig(variant, parameters);
  const { travel = 20, longer = 0 } = parameters;
  const { low, high } = cluster.timeouts;
  const servers = serverNames(cluster.servers);
  const options = {
    servers,
    electionTimeout: { low: ms(low), high: ms(high) },
    heartbeat: ms(100),
    machine: register(),
  };
  return {
    nodes: servers.map((name) => raftServer(name, options)),
    network: datagrams([], { low: ms(1), high: ms(travel) }),
    script: [],
    claims: selectClaims(lesson, variant, [
      splitVote(),
      oneLeader(),
      noLeader(),
      electionsAreHeld(),
      ...safety(),
    ]),
    // Leaves time for ten election timeouts of any length.
    ends: ms(1500 + 10 * longer),
  };
}

/**
 * Minimal model: two candidates, one election each. With more than three servers only the votes are
 * modelled: no entry is delivered, so the claims about logs are not checked.
 */
function buildMinimalModel(variant: string): MinimalModel | null {
  if (variant === 'equal') return null;
  const cluster = build(variant, {});
  const names = cluster.nodes.map(({ name }) => name);
  const limits = { stands: { S1: 1, S2: 1 }, symmetric: [names.slice(0, 2), names.slice(2)] };
  const votesOnly = smallCluster(cluster, { ...limits, disabled: ['>:AppendEntries'] });
  const forLiveness = () => ok({ ...votesOnly, claims: [oneLeader()] });
  if (names.length > 3) return { ...votesOnly, claims: [electionSafety()], forLiveness };
  return { ...smallCluster(cluster, { ...limits, but: ['split-vote'] }), forLiveness };
}

function whyNoModel(variant: string): string {
  if (variant === 'equal') {
    return (
      'This claim depends on elapsed time: no candidate wins only because all timers fire at ' +
      'the same moment.'
    );
  }
  return prose`With more than three servers, replicating entries produces too many states, so only
    the votes are model-checked.`;
}
