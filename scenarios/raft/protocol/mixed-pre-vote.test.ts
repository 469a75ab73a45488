/** Clusters in which only some servers use PreVote, as during a rolling upgrade. */
import { expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, isolate, restart } from '../../../sim-core/network/faults.ts';
import { playNodes } from '../../shared/zeromq/testing/puppet.ts';
import { raftServer, register } from './index.ts';
import { startLeader, sentBy } from './testing/one-server.ts';

it.each(['logs', 'full'] as const)(
  'a server with PreVote (%s) wins with the vote of a server without it',
  (preVote) => {
    const servers = ['S1', 'S2', 'S3'];
    const times = { electionTimeout: { low: ms(150), high: ms(300) }, heartbeat: ms(50) };
    const baseOptions = { ...times, servers, machine: register() };
    const nodes = servers.map((name) =>
      raftServer(name, name === 'S3' ? baseOptions : { ...baseOptions, preVote }),
    );
    // S3 misses the first leader's entry, so only S1 can win once S2 is down.
    const script = [
      at(0, isolate('S3')),
      ...[crash('S1'), crash('S2'), heal()].map((fault) => at(ms(1000), fault)),
      at(ms(1010), restart('S1')),
    ];
    const elected = playNodes(nodes, script, 5000).filter(
      (event) => event.type === 'leads' && event.at > ms(1000),
    );
    expect(elected.map(({ node }) => node)).toEqual(['S1']);
  },
);

it.each([
  [false, true],
  [true, false],
])(
  'replies as it would vote: with refusesVotesWhileLed %s, it grants: %s',
  (refusesVotesWhileLed, voteGranted) => {
    const leader = startLeader({ refusesVotesWhileLed });
    const request = { nextTerm: 2, candidateId: 'S2', lastLogIndex: 1, lastLogTerm: 1 };
    expect(sentBy(leader.take({ type: 'PreVote', from: 'S2', ...request }))).toMatchObject([
      { type: 'PreVoteReply', payload: { term: 1, voteGranted } },
    ]);
    expect(leader.state).toBe('leader');
  },
);
