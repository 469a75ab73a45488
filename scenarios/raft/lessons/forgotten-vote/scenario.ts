/**
 * Forgotten vote scenario. Three servers have similar timeouts, and each voter crashes right after
 * sending its vote.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart, THAT_NODE } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits } from '../../protocol/claims/commit-claims.ts';
import { oneLeader, twoLeadersInATerm } from '../../protocol/claims/election-claims.ts';
import { raftClient, raftServer, register } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { smallCluster } from '../minimal-model.ts';

const PERSISTS: Readonly<Record<string, boolean>> = { 'in-memory': false, 'on-the-disk': true };

const CRASHES = 20;

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, parameters: Parameters): Cluster {
  const persistsVotes = lookUp(PERSISTS, variant);
  const servers = serverNames(3);
  const electionTimeout = { low: ms(150), high: ms(160) };
  const options = {
    servers,
    electionTimeout,
    heartbeat: ms(100),
    machine: register(),
    persistsVotes,
  };
  const think = { low: ms(200), high: ms(400) };
  const client = { servers, commands: writes(['1', '2', '3']), think, patience: ms(100) };
  const granted: Pattern = {
    kind: 'send',
    type: 'RequestVoteReply',
    data: { voteGranted: true },
  };
  const downtime = ms(parameters['down'] ?? 2);
  return {
    nodes: [raftClient('A', client), ...servers.map((name) => raftServer(name, options))],
    network: datagrams([], { low: ms(1), high: ms(20) }),
    script: [
      when(granted, crash(THAT_NODE), { times: CRASHES }),
      when({ kind: 'crash' }, restart(THAT_NODE), { after: downtime, times: CRASHES }),
    ],
    claims: selectClaims(lesson, variant, [
      twoLeadersInATerm(),
      oneLeader(),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: ms(3000),
  };
}

/**
 * Minimal model: two candidates and a voter that may crash once. There is no client, so the logs
 * hold only the leaders' no-ops.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, {}), {
    stands: { S1: 1, S3: 1 },
    crashes: 1,
    mortal: ['S2'],
    symmetric: [['S1', 'S3']],
  });
}
