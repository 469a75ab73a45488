/**
 * Session expiry scenario. A’s command is executed, but A is partitioned before the reply arrives
 * and retries when the partition heals. Meanwhile B’s reads advance the log's clock, and S3
 * restarts. The variants differ in how the servers expire A's session.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, isolate, restart } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { appliedTwice } from '../../protocol/claims/client-claims.ts';
import { aCommandCommits } from '../../protocol/claims/commit-claims.ts';
import { counter, raftClient, raftServer, type RaftOptions } from '../../protocol/index.ts';
import { sameLogOtherState } from '../../protocol/claims/state-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, DEFAULT_TIMES } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { submitsOnce, CHAIN, smallCluster } from '../minimal-model.ts';

const MISTAKES: Readonly<Record<string, Pick<RaftOptions, 'mistake'>>> = {
  'own-clocks': { mistake: 'expires sessions by its own clock' },
  'a-new-session': { mistake: 'makes sessions anew' },
  'by-the-log': {},
};

const EXECUTED: Pattern = { kind: 'fact', type: 'executed', data: { request: 'A#1' } };

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel:
    'This claim depends on elapsed time: sessions expire by a clock, and clocks do not ' +
    'advance in model checking.',
};

function build(variant: string, parameters: Parameters): Cluster {
  const mistake = lookUp(MISTAKES, variant);
  const { away = 700, timeout = 500 } = parameters;
  const servers = serverNames(3);
  const options: RaftOptions = {
    ...DEFAULT_TIMES,
    ...mistake,
    servers,
    machine: counter(),
    sessionTimeout: ms(timeout),
  };
  const s1Options = { ...options, electionTimeout: within(130, 140) };
  const a = { commands: [{ op: 'add', by: 1 }], think: within(100, 200) };
  const b = { commands: [{ op: 'read' }], repeat: true, think: within(100, 700) };
  return {
    nodes: [
      raftClient('A', { ...a, servers, patience: ms(150), registers: true }),
      ...servers.map((name) => raftServer(name, name === 'S1' ? s1Options : options)),
      raftClient('B', { ...b, servers, patience: ms(100), registers: true }),
    ],
    network: datagrams(),
    script: [
      when(EXECUTED, isolate('A')),
      when(EXECUTED, heal(), { after: ms(away) }),
      when(EXECUTED, crash('S3'), { after: ms(400) }),
      when(EXECUTED, restart('S3'), { after: ms(450) }),
    ],
    claims: selectClaims(lesson, variant, [
      sameLogOtherState(),
      appliedTwice(),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: ms(1300 + away),
  };
}

/**
 * Minimal model for the five safety properties. A registers and adds, and a second leader is
 * elected. No session expires.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, {}), {
    ...CHAIN,
    clients: [submitsOnce('A', ['S1'], { op: 'add', by: 1 }, { registers: true })],
    disabled: [...CHAIN.disabled, 'A>S2'],
    but: ['same-log-other-state', 'applied-twice'],
  });
}
