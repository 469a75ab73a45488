/**
 * Disruptive server scenario. S1 has the shortest timeouts and becomes leader. S3 loses contact
 * with S1, through a temporary partition or because an operator removes S3. Either way, S3's log
 * may be up to date or behind, so there are four cases. The other servers suffer no faults.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { at, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { heal, isolate } from '../../../../sim-core/network/faults.ts';
import { safety } from '../../protocol/claims/claims.ts';
import { aCommandCommits } from '../../protocol/claims/commit-claims.ts';
import { healthyLeaderDeposed } from '../../protocol/claims/disruption-claims.ts';
import { raftClient, raftServer, register } from '../../protocol/index.ts';
import type { RaftOptions } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, prose, within } from '../../../shared/vocabulary.ts';
import { datagrams, FOREVER, serverNames, DEFAULT_TIMES, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { smallCluster, SUCCESSION } from '../minimal-model.ts';

const RULES: Readonly<Record<string, Pick<RaftOptions, 'refusesVotesWhileLed' | 'preVote'>>> = {
  plain: {},
  'votes-refused': { refusesVotesWhileLed: true },
  'pre-vote-by-logs': { preVote: 'logs' },
  'pre-vote': { preVote: 'full' },
};

interface Story {
  /** True if S3 is partitioned and rejoins, false if it is removed. */
  readonly rejoins: boolean;
  /** True if S3 has every entry that the others have. */
  readonly isUpToDate: boolean;
}

/** Indexed by the parameter `story`. */
const STORIES: readonly Story[] = [
  { rejoins: true, isUpToDate: true },
  { rejoins: true, isUpToDate: false },
  { rejoins: false, isUpToDate: true },
  { rejoins: false, isUpToDate: false },
];

/** Time at which S3 loses contact. All servers have A's first command by then. */
const CONTACT_LOST_AT = ms(400);

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`This claim depends on elapsed time: the others reject S3 only while
    heartbeats reach them within their timeout.`,
};

function build(variant: string, parameters: Parameters): Cluster {
  const rules = RULES[variant];
  const story = STORIES[parameters['story'] ?? 0];
  assert(rules !== undefined && story !== undefined, `unknown variant ${variant}`);
  const { rejoins, isUpToDate } = story;
  const servers = serverNames(rejoins ? 3 : 4);
  const options: RaftOptions = {
    ...DEFAULT_TIMES,
    servers,
    machine: register(),
    ...rules,
    ...(rejoins ? {} : { changes: 'repaired', tellsRemoved: isUpToDate }),
  };
  const s1Options = { ...options, electionTimeout: { low: ms(100), high: ms(110) } };
  const healsAt = CONTACT_LOST_AT + ms(parameters['away'] ?? 600);
  // A sends its second command while S3 is isolated.
  const commands = writes(rejoins && !isUpToDate ? ['1', '2'] : ['1']);
  const client = { commands, think: within(200, 250), patience: ms(100) };
  const operator = {
    commands: [{ op: 'RemoveServer', oldServer: 'S3' }],
    think: { low: CONTACT_LOST_AT, high: CONTACT_LOST_AT },
    patience: FOREVER,
  };
  const isolation: readonly ScriptedFault[] = [
    at(CONTACT_LOST_AT, isolate('S3')),
    at(healsAt, heal()),
  ];
  return {
    nodes: [
      raftClient('A', { ...client, servers }),
      ...servers.map((name) => raftServer(name, name === 'S1' ? s1Options : options)),
      ...(rejoins ? [] : [raftClient('O', { ...operator, servers })]),
    ],
    network: datagrams(),
    script: rejoins ? isolation : [],
    claims: selectClaims(lesson, variant, [
      healthyLeaderDeposed('S3'),
      aCommandCommits(),
      ...safety(),
    ]),
    ends: healsAt + ms(800),
  };
}

/**
 * Minimal model for the five safety properties. Each follower's leader timeout may fire once, at
 * any point.
 */
function buildMinimalModel(variant: string): MinimalModel {
  const timeouts = { 'raft/leaderTimeout': 1 };
  return smallCluster(build(variant, {}), {
    ...SUCCESSION,
    timeouts,
    but: ['healthy-leader-deposed'],
  });
}
