/**
 * Request ID reuse scenario. Leader S1 has just replied to A's read when a partition leaves it
 * alone with A and B. One follower's confirmation is still in flight, and the connection delays it
 * until the partition heals. Meanwhile a new leader is elected, C writes, B reads, and A retries
 * because its replies are slow.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import { heal, partition } from '../../../../sim-core/network/faults.ts';
import type { Network } from '../../../../sim-core/network/rules.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits } from '../../protocol/claims/commit-claims.ts';
import { raftClient, raftServer, register, type RaftOptions } from '../../protocol/index.ts';
import { readOlderThanAcknowledged } from '../../protocol/claims/read-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { serverNames, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { CHAIN, readsOnce, smallCluster, writesOnce } from '../minimal-model.ts';

const ROUNDS: Readonly<Record<string, Pick<RaftOptions, 'mistake'>>> = {
  'named-by-the-caller': { mistake: 'names rounds after reads' },
  'numbered-by-the-leader': {},
};

const network: Network = {
  ...reliableNetwork,
  rules: [
    {
      type: 'latency',
      from: 'S1',
      to: 'A',
      latency: { shape: 'uniform', ...within(360, 400) },
    },
    ...reliableNetwork.rules,
  ],
};

const REPLY_TO_A: Pattern = { kind: 'send', node: 'S1', peer: 'A', type: 'ClientReply' };

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, { patience = 320 }: Parameters): Cluster {
  const rounds = lookUp(ROUNDS, variant);
  const servers = serverNames(3);
  const options: RaftOptions = {
    servers,
    machine: register(),
    reads: 'readIndex',
    ...rounds,
    electionTimeout: within(75, 150),
    heartbeat: ms(35),
  };
  const s1Options = { ...options, electionTimeout: within(60, 65) };
  const reader = { servers: ['S1'], commands: [{ op: 'read' }], queries: true };
  const c = { commands: writes(['1', '2']), think: within(200, 230), patience: ms(20) };
  return {
    nodes: [
      raftClient('A', { ...reader, think: within(270, 280), patience: ms(patience) }),
      raftClient('B', { ...reader, think: within(510, 590), patience: ms(300) }),
      ...servers.map((name) => raftServer(name, name === 'S1' ? s1Options : options)),
      raftClient('C', { ...c, servers }),
    ],
    network,
    script: [
      when(REPLY_TO_A, partition(['A', 'B', 'S1'], ['S2', 'S3', 'C'])),
      when({ kind: 'partition' }, heal(), { after: ms(340) }),
    ],
    claims: selectClaims(lesson, variant, [
      readOlderThanAcknowledged(),
      aCommandCommits(),
      ...safety(),
    ]),
    ties: true,
    ends: ms(1000),
  };
}

/**
 * Minimal model. A and B read at the old leader, and C writes at the new one. A gets no reply and
 * retries once. A heartbeat makes a follower confirm the round of A's first attempt a second time.
 * No client follows a leader hint.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, {}), {
    ...CHAIN,
    clients: [readsOnce('A', 'S1'), readsOnce('B', 'S1'), writesOnce('C', 'S2')],
    timeouts: { 'A/client/patience': 1, 'S1/raft/heartbeat': 1 },
    disabled: [...CHAIN.disabled, 'S1>A', 'B>S2', 'C>S1'],
  });
}
