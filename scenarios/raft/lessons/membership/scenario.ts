/**
 * Membership change scenario with four servers and two operators. O asks S1 to remove S2, and P
 * asks S2 to remove S1. Two partitions keep each leader from learning of the other's change:
 *
 *     S1 | S2 S3 S4      S1 leads, and removes S2. S2 is elected, by S3 and S4.
 *     S1 S4 | S2 S3      S2 removes S1. S4 has not heard from S2 yet, and votes for S1.
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { at, when } from '../../../../sim-core/kernel/schedule/script.ts';
import { heal, partition } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits, committedEntryOverwritten } from '../../protocol/claims/commit-claims.ts';
import { raftClient, raftServer, register, type RaftOptions } from '../../protocol/index.ts';
import { committedOnBothSides } from '../../protocol/claims/membership-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, prose, within } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { disconnected, submitsOnce, smallCluster } from '../minimal-model.ts';

const CHANGES: Readonly<Record<string, NonNullable<RaftOptions['changes']>>> = {
  'as-published': 'published',
  repaired: 'repaired',
  'joint-consensus': 'joint',
};

/** S1 and S2 have the shortest timeouts, so S1 is the first leader and S2 the second. */
const ELECTION_TIMEOUTS: Readonly<Record<string, Range>> = {
  S1: within(100, 110),
  S2: within(150, 160),
};
const DEFAULT_ELECTION_TIMEOUT = within(250, 300);

/** Leaves time for another election and a reply. */
const ENDS = ms(1800);

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel,
};

function build(variant: string, parameters: Parameters): Cluster {
  const changes = lookUp(CHANGES, variant);
  const servers = serverNames(4);
  const options = { servers, heartbeat: ms(50), machine: register(), changes };
  const client = { patience: ms(150) };
  const remove = (oldServer: string) => [{ op: 'RemoveServer', oldServer }];
  const elected: Pattern = { kind: 'fact', type: 'leads', node: 'S2' };
  const after = ms(parameters['wall'] ?? 5);
  return {
    nodes: [
      raftClient('O', {
        ...client,
        servers: ['S1'],
        commands: remove('S2'),
        think: within(210, 230),
      }),
      raftClient('A', {
        ...client,
        servers: ['S1', 'S4'],
        commands: writes(['1', '2', '3']),
        think: within(130, 140),
      }),
      ...servers.map((name) => {
        const electionTimeout = ELECTION_TIMEOUTS[name] ?? DEFAULT_ELECTION_TIMEOUT;
        return raftServer(name, { ...options, electionTimeout });
      }),
      raftClient('B', {
        ...client,
        servers: ['S2', 'S3'],
        commands: writes(['4', '5']),
        think: within(450, 480),
      }),
      raftClient('P', {
        ...client,
        servers: ['S2'],
        commands: remove('S1'),
        think: within(390, 410),
      }),
    ],
    network: datagrams(),
    script: [
      at(ms(200), partition(['O', 'A', 'S1'], ['S2', 'S3', 'S4', 'B', 'P'])),
      when(elected, heal(), { after }),
      when(elected, partition(['O', 'A', 'S1', 'S4'], ['S2', 'S3', 'B', 'P']), { after }),
      at(ms(1000), heal()),
      // A user's fault can delay the election beyond that heal. This one follows the run's end.
      when(elected, heal(), { after: ENDS }),
    ],
    claims: selectClaims(lesson, variant, [
      committedOnBothSides(),
      committedEntryOverwritten(),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: ENDS,
  };
}

/**
 * Minimal model: the two operators, no client and no partition. S1 leads, then S2, and then S1
 * campaigns again. The model omits messages between S1 and S3, entries sent between S1 and S2, and
 * replies to operators.
 */
function buildMinimalModel(variant: string): MinimalModel {
  const removes = (name: string, leader: string, oldServer: string) =>
    submitsOnce(name, [leader], { op: 'RemoveServer', oldServer });
  return smallCluster(build(variant, {}), {
    clients: [removes('O', 'S1', 'S2'), removes('P', 'S2', 'S1')],
    stands: { S1: 2, S2: 1 },
    disabled: [
      ...disconnected('S1', 'S3'),
      'S2>S1:RequestVote',
      'S2>S1:AppendEntries',
      'S1>S2:AppendEntries',
      '>:ClientReply',
    ],
    but: ['committed-on-both-sides', 'committed-entry-overwritten'],
  });
}

function whyNoModel(_variant: string, claim: string): string {
  if (claim === 'committed-on-both-sides') {
    return (
      'This claim depends on the fault script: it is about the two sides of the lesson’s ' +
      'partitions.'
    );
  }
  return prose`This claim needs four servers, three elections and entries between the leaders, which
    is over a million states.`;
}
