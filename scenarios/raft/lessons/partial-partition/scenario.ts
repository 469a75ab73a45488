/**
 * Partial partition scenario. Any of four servers may become leader, and then some links between
 * them break permanently. The variants differ in whether a server with a leader grants votes, and
 * whether a leader without a majority steps down.
 */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { partition } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits } from '../../protocol/claims/commit-claims.ts';
import {
  commitsWithBrokenConnections,
  leadsForeverWithoutAMajority,
  newLeaders,
  noLeaderLasts,
} from '../../protocol/claims/disruption-claims.ts';
import { raftClient, raftServer, register } from '../../protocol/index.ts';
import type { RaftOptions } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, DEFAULT_TIMES, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { CHAIN, smallCluster, threeServers } from '../minimal-model.ts';

type Rules = Pick<RaftOptions, 'refusesVotesWhileLed' | 'stepsDownWithoutQuorum'>;

const RULES: Readonly<Record<string, Rules>> = {
  plain: {},
  'votes-refused': { refusesVotesWhileLed: true },
  'steps-down': { refusesVotesWhileLed: true, stepsDownWithoutQuorum: true },
};

/** Groups of servers that can no longer reach each other, indexed by the parameter `left`. */
const BROKEN_LINKS: readonly (readonly (readonly (readonly string[])[])[])[] = [
  // S1 - S2 - S3 - S4
  [
    [['S1'], ['S3', 'S4']],
    [['S2'], ['S4']],
  ],
  // The same chain, plus S4 - S1
  [
    [['S1'], ['S3']],
    [['S2'], ['S4']],
  ],
  // A star around S2
  [[['S1'], ['S3'], ['S4']]],
];

const BREAKS_AT = seconds(1);

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, parameters: Parameters): Cluster {
  const rules = lookUp(RULES, variant);
  const servers = serverNames(4);
  const options = { ...DEFAULT_TIMES, servers, machine: register(), ...rules };
  const client = {
    servers,
    commands: writes(['1', '2', '3', '4', '5', '6', '7', '8', '9']),
    think: within(100, 300),
    patience: ms(100),
    repeat: true,
  };
  const broken = BROKEN_LINKS[parameters['left'] ?? 0] ?? [];
  return {
    nodes: [raftClient('A', client), ...servers.map((name) => raftServer(name, options))],
    network: datagrams(),
    script: broken.map((groups) => at(BREAKS_AT, partition(...groups))),
    claims: selectClaims(lesson, variant, [
      noLeaderLasts(seconds(2)),
      leadsForeverWithoutAMajority(seconds(1)),
      commitsWithBrokenConnections(),
      aCommandCommits(),
      ...safety(),
    ]),
    measures: [newLeaders(BREAKS_AT)],
    ends: BREAKS_AT + seconds(10),
  };
}

/**
 * Minimal model for the five safety properties: three servers in a chain. A leader's quorum timeout
 * and a follower's leader timeout may each fire once.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, {}), {
    ...CHAIN,
    servers: threeServers(RULES[variant] ?? {}),
    timeouts: { 'raft/quorumTimeout': 1, 'raft/leaderTimeout': 1 },
  });
}
