/**
 * New voter scenario. A fourth server joins over a slow connection, so it needs a while to receive
 * the log. Meanwhile one of the original servers crashes. The variants differ in when the new
 * server may vote.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits, stillAnswers } from '../../protocol/claims/commit-claims.ts';
import { raftClient, raftServer, register } from '../../protocol/index.ts';
import { nothingCommitsMeanwhile } from '../../protocol/claims/membership-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { submitsOnce, smallCluster } from '../minimal-model.ts';

const CATCHES_UP: Readonly<Record<string, boolean>> = {
  'a-voter-at-once': false,
  'a-learner-first': true,
};

/** Bandwidth of the link to S4. An entry is about a hundred bytes. */
const BYTES_PER_SECOND = 9000;

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: 'This claim depends on elapsed time: how long the log takes to reach the new server.',
};

function build(variant: string, parameters: Parameters): Cluster {
  const catchesUp = lookUp(CATCHES_UP, variant);
  const members = serverNames(3);
  const servers = serverNames(4);
  const options = {
    servers,
    members,
    catchesUp,
    changes: 'repaired' as const,
    machine: register(),
    heartbeat: ms(200),
  };
  const added: Pattern = { kind: 'deliver', node: 'S1', type: 'AddServer' };
  const nextWrite: Pattern = { kind: 'deliver', node: 'S1', type: 'ClientRequest', after: added };
  return {
    nodes: [
      raftClient('O', {
        servers: ['S1'],
        commands: [{ op: 'AddServer', newServer: 'S4' }],
        think: within(1600, 1650),
        patience: ms(5000),
      }),
      raftClient('A', {
        servers: members,
        commands: writes([...'123456789']),
        repeat: true,
        think: within(80, 110),
        patience: ms(500),
      }),
      ...servers.map((name) => {
        const electionTimeout = name === 'S1' ? within(400, 410) : within(600, 900);
        return raftServer(name, { ...options, electionTimeout });
      }),
    ],
    network: datagrams([{ type: 'bandwidth', to: 'S4', bytesPerSecond: BYTES_PER_SECOND }]),
    script: [when(nextWrite, crash('S3'), { after: ms(parameters['dies'] ?? 0) })],
    claims: selectClaims(lesson, variant, [
      nothingCommitsMeanwhile(),
      stillAnswers(['A', 'O']),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: ms(2800),
  };
}

/**
 * Minimal model for the five safety properties. S3 is down from the start, S4 is added, and S2 may
 * campaign.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, {}), {
    clients: [submitsOnce('O', ['S1'], { op: 'AddServer', newServer: 'S4' })],
    stands: { S1: 1, S2: 1 },
    disabled: ['S1>S3', 'S2>S3', 'S1>O'],
    but: ['nothing-commits-meanwhile'],
  });
}
