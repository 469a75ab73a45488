/**
 * Crash recovery scenario. S2 crashes and restarts with its own disk or another, and then leader S1
 * crashes. The link from S1 to S3 is lossy, so an acknowledged write may be on S1 and S2 alone.
 */
import { ratio, type Range } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { at, when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import {
  aCommandCommits,
  committedEntryLost,
  stillAnswers,
} from '../../protocol/claims/commit-claims.ts';
import { raftClient, raftServer, register, type RaftOptions } from '../../protocol/index.ts';
import { appliedAgain, logRecoveryTime } from '../../protocol/claims/recovery-measures.ts';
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
import { disconnected, smallCluster, threeServers, writesOnce } from '../minimal-model.ts';

interface VariantConfig {
  /** The disk that S2 restarts with, or null if it never returns under its old name. */
  readonly disk: 'its own' | 'empty' | null;
  readonly options?: Partial<RaftOptions>;
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'an-empty-disk': { disk: 'empty' },
  'its-log': { disk: 'its own' },
  'snapshot-and-log': { disk: 'its own', options: { snapshotAfter: 4 } },
  'as-a-new-member': { disk: null, options: { changes: 'joint' } },
};

const MEMBERS = serverNames(3);

/** S1 is the first leader. S3 has a long timeout because it misses some heartbeats. */
const ELECTION_TIMEOUTS: Readonly<Record<string, Range>> = {
  S1: within(130, 140),
  S3: within(300, 400),
};

/** Delays of S2's crash and restart after A’s tenth write is acknowledged. */
const CRASH_DELAY = ms(1);
const RESTART_DELAY = ms(11);

/** Changes that add S2's machine as the learner S4, with a new disk, and then swap it for S2. */
const REPLACEMENT = [
  { op: 'AddLearner', newServer: 'S4' },
  {
    op: 'ChangeConfiguration',
    changes: [
      { do: 'voter', server: 'S4' },
      { do: 'remove', server: 'S2' },
    ],
  },
];

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`This claim depends on elapsed time: an empty disk also loses the vote, so a
    late candidate of that term would get it again.`,
};

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { disk } = config;
  const isReplaced = disk === null;
  const servers = isReplaced ? serverNames(4) : MEMBERS;
  const options = {
    servers,
    members: MEMBERS,
    heartbeat: ms(50),
    machine: register(),
    ...config.options,
  };
  const uptime = ms(parameters['lives'] ?? 15);
  const restartFault = restart('S2', disk === 'empty' ? disk : undefined);
  const tenthOk: Pattern = { kind: 'send', type: 'ClientReply', data: { status: 'OK' }, nth: 10 };
  const operator = raftClient('O', {
    servers: ['S1', 'S3'],
    commands: REPLACEMENT,
    think: within(1250, 1300),
    patience: ms(100),
  });
  return {
    nodes: [
      ...(isReplaced ? [operator] : []),
      raftClient('A', {
        servers: MEMBERS,
        commands: writes([...'abcdefghijklmnopqrstuvwxyz']),
        think: within(40, 60),
        patience: ms(100),
      }),
      ...servers.map((name) => {
        const electionTimeout = ELECTION_TIMEOUTS[name] ?? within(150, 300);
        return raftServer(name, { ...options, electionTimeout });
      }),
    ],
    network: datagrams([{ type: 'loss', from: 'S1', to: 'S3', chance: ratio(1, 3) }]),
    script: [
      when(tenthOk, crash('S2'), { after: CRASH_DELAY }),
      ...(isReplaced ? [] : [when(tenthOk, restartFault, { after: RESTART_DELAY })]),
      when(tenthOk, crash('S1'), { after: RESTART_DELAY + uptime }),
      when(tenthOk, restart('S1'), { after: RESTART_DELAY + uptime + ms(400) }),
    ],
    claims: selectClaims(lesson, variant, [
      committedEntryLost(),
      stillAnswers(['A', 'O']),
      aCommandCommits(),
      ...safety(),
    ]),
    measures: [logRecoveryTime('S2', ['S2', 'S4']), appliedAgain('S2', ['S2', 'S4'])],
    // Leaves time for the change that replaces S2.
    ends: isReplaced ? ms(3500) : ms(2800),
  };
}

/**
 * Minimal model. One write reaches only S1 and S2. S2 crashes at any point and restarts, and S3
 * campaigns twice. With an empty disk, S2 also forgets its vote, and only timing prevents a second
 * vote in that term. So that variant omits Election Safety and Log Matching.
 */
function buildMinimalModel(variant: string): MinimalModel {
  const { disk = null, options = {} } = VARIANTS[variant] ?? {};
  const cluster = build(variant, {});
  if (disk === null) return replacementModel(cluster);
  const isEmpty = disk === 'empty';
  return smallCluster(cluster, {
    servers: threeServers(options.snapshotAfter ? { snapshotAfter: 1 } : {}),
    clients: [writesOnce('A', 'S1')],
    stands: { S1: 1, S3: 2 },
    script: [
      at(0, crash('S2')),
      when({ kind: 'crash' }, restart('S2', isEmpty ? disk : undefined)),
    ],
    disabled: disconnected('S1', 'S3'),
    but: isEmpty ? ['election-safety', 'log-matching'] : [],
  });
}

/** Minimal model in which S2 is down from the start. S4 replaces it and may campaign. */
function replacementModel(cluster: Cluster): MinimalModel {
  const operators = cluster.nodes.filter(({ name }) => name === 'O');
  return smallCluster(cluster, {
    clients: operators,
    stands: { S1: 1, S4: 1 },
    timeouts: { 'client/think': REPLACEMENT.length },
    disabled: ['S1>S2', 'S4>S2', 'S4>S1:RequestVote', 'S4>S1:AppendEntries', 'O>S4'],
  });
}
