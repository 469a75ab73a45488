/**
 * Snapshot scenario. One of three servers is unavailable at a time: first S3, then S2, and then
 * leader S1, which crashes. The variants differ in how S3 catches up.
 *
 *     S1  ━━━━━━━━━━━━━━━━━━━━━━━━━✕
 *     S2  ━━━━━━━━━━━━━━━┈┈┈┈┈┈┈┈┈┈━━━━━━━
 *     S3  ━━━━┈┈┈┈┈┈┈┈┈┈┈━━━━━━━━━━━━━━━━━
 */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, isolate } from '../../../../sim-core/network/faults.ts';
import type { Rule } from '../../../../sim-core/network/rules.ts';
import { safety } from '../../protocol/claims/claims.ts';
import {
  aCommandCommits,
  committedEntryLost,
  stillAnswers,
} from '../../protocol/claims/commit-claims.ts';
import { counter, raftClient, raftServer, type RaftOptions } from '../../protocol/index.ts';
import { sameLogOtherState } from '../../protocol/claims/state-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, prose, within } from '../../../shared/vocabulary.ts';
import { datagrams, serverNames, DEFAULT_TIMES } from '../cluster.ts';
import { smallCluster, SUCCESSION, threeServers } from '../minimal-model.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const MISTAKES: Readonly<Record<string, Pick<RaftOptions, 'mistake'>>> = {
  'log-only': { mistake: 'sends no snapshots' },
  'takes-every-snapshot': { mistake: 'installs every snapshot' },
  'without-sessions': { mistake: 'snapshots without sessions' },
  'state-and-sessions': {},
};

/** S3 leaves with three entries and rejoins when S1 has eight, all of them in a snapshot. */
const S3_LEAVES: Pattern = { kind: 'end', node: 'A', why: 'ok', nth: 2 };
const S2_LEAVES: Pattern = { kind: 'fact', node: 'S1', type: 'applied', data: { index: 8 } };
const S1_CRASH = { after: ms(450) };

/** Half of S1's messages to B are lost, and a snapshot for S3 may be overtaken by the next one. */
const NETWORK_FAULTS: readonly Rule[] = [
  { type: 'loss', from: 'S1', to: 'B', chance: ratio(1, 2) },
  { type: 'reordering', from: 'S1', to: 'S3', chance: ratio(1, 3), by: within(50, 250) },
];

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`This claim needs a retried command, a late snapshot and a second leader,
    which is millions of states.`,
};

function build(variant: string, parameters: Parameters): Cluster {
  const mistake = lookUp(MISTAKES, variant);
  const servers = serverNames(3);
  const options: RaftOptions = {
    ...DEFAULT_TIMES,
    ...mistake,
    servers,
    machine: counter(),
    snapshotAfter: parameters['after'] ?? 4,
    // Without PreVote, each server that rejoins would first depose the leader.
    preVote: 'full',
  };
  const s1Options = { ...options, electionTimeout: within(130, 140) };
  const busy = { commands: [{ op: 'add', by: 1 }], repeat: true, think: within(80, 200) };
  const b = { commands: [{ op: 'add', by: 100 }], think: within(550, 700) };
  return {
    nodes: [
      raftClient('A', { ...busy, servers, patience: ms(100), attempts: 6 }),
      ...servers.map((name) => raftServer(name, name === 'S1' ? s1Options : options)),
      raftClient('B', { ...b, servers: ['S1', 'S3', 'S2'], patience: ms(1200) }),
    ],
    network: datagrams(NETWORK_FAULTS),
    script: [
      when(S3_LEAVES, isolate('S3')),
      ...[heal(), isolate('S2')].map((fault) => when(S2_LEAVES, fault)),
      ...[heal(), crash('S1')].map((fault) => when(S2_LEAVES, fault, S1_CRASH)),
    ],
    claims: selectClaims(lesson, variant, [
      stillAnswers(['A', 'B']),
      committedEntryLost(),
      sameLogOtherState(),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: ms(2600),
  };
}

/**
 * Minimal model. The servers take a snapshot after each entry. A heartbeat sends the snapshot to
 * S3, where it may arrive after the next entry. No server rejoins, so PreVote is off. No command is
 * retried, so sessions are not checked.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return smallCluster(build(variant, {}), {
    ...SUCCESSION,
    servers: threeServers({ ...MISTAKES[variant], snapshotAfter: 1 }),
    timeouts: { 'S1/raft/heartbeat': 1 },
    but: ['same-log-other-state'],
  });
}
