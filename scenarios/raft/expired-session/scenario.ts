/**
 * Session expiry scenario. A’s command is executed, but A is partitioned before the reply arrives
 * and retries when the partition heals. Meanwhile B’s reads advance the log's clock, and S3
 * restarts. The variants differ in how the servers expire A's session.
 */
import { ms } from '../../../sim-core/base/time.ts';
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import { when } from '../../../sim-core/kernel/script.ts';
import { crash, heal, isolate, restart } from '../../../sim-core/network/faults.ts';
import { safety } from '../../../sim-core/protocols/raft/claims/claims.ts';
import { appliedTwice } from '../../../sim-core/protocols/raft/claims/client-claims.ts';
import { aCommandCommits } from '../../../sim-core/protocols/raft/claims/commit-claims.ts';
import {
  counter,
  raftClient,
  raftServer,
  type RaftOptions,
} from '../../../sim-core/protocols/raft/index.ts';
import { sameLogOtherState } from '../../../sim-core/protocols/raft/claims/state-claims.ts';
import type { Built, Parameters, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import { claimsOf, lookUp, within } from '../../vocabulary.ts';
import { datagrams, serversNamed, USUAL_TIMES } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { asksOnce, IN_A_ROW, smallCluster } from '../small-cluster.ts';

const MISTAKES: Readonly<Record<string, Pick<RaftOptions, 'mistake'>>> = {
  'own-clocks': { mistake: 'expires sessions by its own clock' },
  'a-new-session': { mistake: 'recreates expired sessions' },
  'by-the-log': {},
};

const CARRIED_OUT: Pattern = { kind: 'fact', type: 'executed', data: { request: 'A#1' } };

export const scenario: Scenario = {
  lesson,
  question,
  build,
  smallest,
  whyNoSmallest:
    'This claim depends on elapsed time: sessions expire by a clock, and clocks do not ' +
    'advance in model checking.',
};

function build(variant: string, parameters: Parameters): Built {
  const mistake = lookUp(MISTAKES, variant);
  const { away = 700, timeout = 500 } = parameters;
  const servers = serversNamed(3);
  const options: RaftOptions = {
    ...USUAL_TIMES,
    ...mistake,
    servers,
    machine: counter(),
    sessionTimeout: ms(timeout),
  };
  const first = { ...options, electionTimeout: within(130, 140) };
  const a = { commands: [{ op: 'add', by: 1 }], think: within(100, 200) };
  const b = { commands: [{ op: 'read' }], repeat: true, think: within(100, 700) };
  return {
    nodes: [
      raftClient('A', { ...a, servers, patience: ms(150), registers: true }),
      ...servers.map((name) => raftServer(name, name === 'S1' ? first : options)),
      raftClient('B', { ...b, servers, patience: ms(100), registers: true }),
    ],
    network: datagrams(),
    script: [
      when(CARRIED_OUT, isolate('A')),
      when(CARRIED_OUT, heal(), { after: ms(away) }),
      when(CARRIED_OUT, crash('S3'), { after: ms(400) }),
      when(CARRIED_OUT, restart('S3'), { after: ms(450) }),
    ],
    claims: claimsOf(lesson, variant, [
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
function smallest(variant: string): Smallest {
  return smallCluster(build(variant, {}), {
    ...IN_A_ROW,
    clients: [asksOnce('A', ['S1'], { op: 'add', by: 1 }, { registers: true })],
    disabled: [...IN_A_ROW.disabled, 'A>S2'],
    but: ['same-log-other-state', 'applied-twice'],
  });
}
