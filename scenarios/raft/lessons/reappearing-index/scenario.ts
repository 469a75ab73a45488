/**
 * Re-appearing index scenario. S1 has the shortest timeouts and becomes leader. A partition then
 * leaves it alone with client A, and the others with client B. As in Figure 8, leaders append no
 * no-op, so both leaders put their next entry at the same index.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { heal, partition } from '../../../../sim-core/network/faults.ts';
import { answeredForAnotherCommand } from '../../protocol/claims/reply-claims.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits } from '../../protocol/claims/commit-claims.ts';
import { raftClient, raftServer, register, type RaftOptions } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, DEFAULT_TIMES, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { disconnected, smallCluster, writesOnce } from '../minimal-model.ts';

const MATCHES: Readonly<Record<string, Pick<RaftOptions, 'mistake'>>> = {
  'by-index': { mistake: 'answers by index' },
  'by-index-and-term': {},
};

/** Start of the partition: after the reply to A's first write and before its second is sent. */
const PARTITION_AT = ms(390);

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, { wall = 400 }: Parameters): Cluster {
  const matches = lookUp(MATCHES, variant);
  const servers = serverNames(3);
  const options = {
    ...DEFAULT_TIMES,
    servers,
    machine: register(),
    appendsNoOp: false,
    ...matches,
  };
  const s1Options = { ...options, electionTimeout: { low: ms(130), high: ms(140) } };
  const a = { commands: writes(['1', '2']), think: { low: ms(200), high: ms(210) } };
  const b = { commands: writes(['3']), think: { low: ms(500), high: ms(850) } };
  const healsAt = PARTITION_AT + ms(wall);
  return {
    nodes: [
      raftClient('A', { ...a, servers, patience: ms(400) }),
      ...servers.map((name) => raftServer(name, name === 'S1' ? s1Options : options)),
      raftClient('B', { ...b, servers: ['S2', 'S3'], patience: ms(50) }),
    ],
    network: datagrams(),
    script: [at(PARTITION_AT, partition(['A', 'S1'], ['B', 'S2', 'S3'])), at(healsAt, heal())],
    claims: selectClaims(lesson, variant, [
      answeredForAnotherCommand(),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: Math.max(healsAt, ms(900)) + ms(600),
  };
}

/**
 * Minimal model. A writes at the old leader, whose entry is not replicated. B writes at the new
 * leader, which then sends its commit index to the old one. Only A gets a reply, and it follows no
 * leader hint.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, {}), {
    clients: [writesOnce('A', 'S1'), writesOnce('B', 'S2')],
    stands: { S1: 1, S2: 1 },
    timeouts: { 'S2/raft/heartbeat': 1 },
    disabled: [
      ...disconnected('S1', 'S3'),
      'S2>S1:RequestVote',
      'S1>S2:AppendEntries',
      'A>S2',
      'S2>B',
    ],
  });
}
