/**
 * S1 leads: its timers are the shortest. S3 loses touch with it, in one of four ways: by a wall
 * that falls again, or because an operator removes it. Nothing ever befalls the others.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { at, type ScriptedFault } from '../../../sim-core/kernel/script.ts';
import { heal, isolate } from '../../../sim-core/network/faults.ts';
import { safety } from '../../../sim-core/protocols/raft/claims/claims.ts';
import { aCommandCommits } from '../../../sim-core/protocols/raft/claims/commit-claims.ts';
import { healthyLeaderDeposed } from '../../../sim-core/protocols/raft/claims/disruption-claims.ts';
import { raftClient, raftServer, register } from '../../../sim-core/protocols/raft/index.ts';
import type { RaftOptions } from '../../../sim-core/protocols/raft/index.ts';
import type { Built, Parameters, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import { claimsOf, prose, within } from '../../vocabulary.ts';
import { datagrams, FOR_EVER, serversNamed, USUAL_TIMES, writes } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { smallCluster, SUCCESSION } from '../small-cluster.ts';

const RULES: Readonly<Record<string, Pick<RaftOptions, 'refusesVotesWhileLed' | 'preVote'>>> = {
  plain: {},
  'votes-refused': { refusesVotesWhileLed: true },
  'pre-vote-by-logs': { preVote: 'logs' },
  'pre-vote': { preVote: 'full' },
};

interface Story {
  /** Else it is removed. */
  readonly comesBack: boolean;
  /** S3 has all that the others have. */
  readonly isUpToDate: boolean;
}

/** By the parameter `story`. */
const STORIES: readonly Story[] = [
  { comesBack: true, isUpToDate: true },
  { comesBack: true, isUpToDate: false },
  { comesBack: false, isUpToDate: true },
  { comesBack: false, isUpToDate: false },
];

/** A's first command is on all servers by then. */
const LOST = ms(400);

export const scenario: Scenario = {
  lesson,
  question,
  build,
  smallest,
  whyNoSmallest: prose`It rests on time: the others refuse S3 only as long as heartbeats reach them
    within their time-out.`,
};

function build(variant: string, parameters: Parameters): Built {
  const rules = RULES[variant];
  const story = STORIES[parameters['story'] ?? 0];
  assert(rules !== undefined && story !== undefined, `a way to build ${variant}`);
  const { comesBack, isUpToDate } = story;
  const servers = serversNamed(comesBack ? 3 : 4);
  const options: RaftOptions = {
    ...USUAL_TIMES,
    servers,
    machine: register(),
    ...rules,
    ...(comesBack ? {} : { changes: 'repaired', tellsRemoved: isUpToDate }),
  };
  const first = { ...options, electionTimeout: { low: ms(100), high: ms(110) } };
  const returns = LOST + ms(parameters['away'] ?? 600);
  // Its second command comes while S3 is away.
  const commands = writes(comesBack && !isUpToDate ? ['1', '2'] : ['1']);
  const client = { commands, think: within(200, 250), patience: ms(100) };
  const operator = {
    commands: [{ op: 'RemoveServer', oldServer: 'S3' }],
    think: { low: LOST, high: LOST },
    patience: FOR_EVER,
  };
  const wall: readonly ScriptedFault[] = [at(LOST, isolate('S3')), at(returns, heal())];
  return {
    nodes: [
      raftClient('A', { ...client, servers }),
      ...servers.map((name) => raftServer(name, name === 'S1' ? first : options)),
      ...(comesBack ? [] : [raftClient('O', { ...operator, servers })]),
    ],
    network: datagrams(),
    script: comesBack ? wall : [],
    claims: claimsOf(lesson, variant, [healthyLeaderDeposed('S3'), aCommandCommits(), ...safety()]),
    ends: returns + ms(800),
  };
}

/** For the five properties. Each follower may miss its leader once, whenever that is. */
function smallest(variant: string): Smallest {
  const timeouts = { 'raft/leaderTimeout': 1 };
  return smallCluster(build(variant, {}), {
    ...SUCCESSION,
    timeouts,
    but: ['healthy-leader-deposed'],
  });
}
