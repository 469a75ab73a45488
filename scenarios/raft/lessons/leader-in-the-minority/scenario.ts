/**
 * Leader in the minority scenario. S1 has the shortest timeouts and becomes leader. A partition
 * then leaves S1, S2 and client A on one side, and the majority and client B on the other. The
 * variants differ in whether S1 steps down and whether it uses PreVote.
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { heal, partition } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import {
  committedInMinority,
  minorityEntryDeleted,
  minorityClientGetsNoReply,
  minorityClientNotAcked,
} from '../../protocol/claims/client-claims.ts';
import { aCommandCommits } from '../../protocol/claims/commit-claims.ts';
import { raftClient, raftServer, register, type RaftOptions } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { datagrams, FOREVER, serverNames, DEFAULT_TIMES, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { CHAIN, smallCluster, threeServers } from '../minimal-model.ts';

interface VariantConfig extends Pick<RaftOptions, 'stepsDownWithoutQuorum' | 'preVote'> {
  /**
   * S1's election timeout, short enough to make S1 the first candidate. With PreVote, S1 needs more
   * time to win and so starts earlier.
   */
  readonly first: Range;
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'keeps-on': { stepsDownWithoutQuorum: false, first: within(130, 140) },
  'steps-down': { stepsDownWithoutQuorum: true, first: within(130, 140) },
  'pre-vote': { stepsDownWithoutQuorum: true, preVote: 'full', first: within(100, 110) },
};

/** Start of the partition: after the reply to A's first command and before its second is sent. */
const PARTITION_AT = ms(390);

const ROUND_TRIP = ms(20);

const SIDES = [
  ['A', 'S1', 'S2'],
  ['B', 'S3', 'S4', 'S5'],
];

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel:
    'This claim depends on the fault script: it is about what happens during the lesson’s ' +
    'partition.',
};

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { first: electionTimeout, ...rules } = config;
  const servers = serverNames(5);
  const options = { ...DEFAULT_TIMES, servers, machine: register(), ...rules };
  const first = { ...options, electionTimeout };
  const healsAt = PARTITION_AT + ms(parameters['wall'] ?? 2000);
  const a = { commands: writes(['1', '2']), think: { low: ms(200), high: ms(210) } };
  const b = { commands: writes(['3']), think: { low: ms(900), high: ms(1000) } };
  return {
    nodes: [
      raftClient('A', { ...a, servers, patience: FOREVER }),
      ...servers.map((name) => raftServer(name, name === 'S1' ? first : options)),
      raftClient('B', { ...b, servers: ['S3', 'S4', 'S5'], patience: ms(100) }),
    ],
    network: datagrams(),
    script: [at(PARTITION_AT, partition(...SIDES)), at(healsAt, heal())],
    claims: selectClaims(lesson, variant, [
      // S1 checks its quorum once per timeout, and the first check may still succeed.
      minorityClientGetsNoReply('A', SIDES, 2 * electionTimeout.high + ROUND_TRIP),
      minorityClientNotAcked('A', SIDES),
      committedInMinority('S1', SIDES),
      minorityEntryDeleted('S1', SIDES),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: Math.max(healsAt, ms(1400)) + ms(1000),
  };
}

/**
 * Minimal model for the five safety properties: three servers in a chain. A leader's quorum timeout
 * and a follower's leader timeout may each fire once. The other claims need the partition, which
 * this model lacks.
 */
function buildMinimalModel(variant: string): MinimalModel {
  const { first: _, ...rules } = VARIANTS[variant] ?? {};
  const limits = {
    ...CHAIN,
    servers: threeServers(rules),
    timeouts: { 'raft/quorumTimeout': 1, 'raft/leaderTimeout': 1 },
  };
  return { ...smallCluster(build(variant, {}), limits), claims: safety() };
}
