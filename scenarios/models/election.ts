/**
 * Leader election in the Raft implementation that the lessons use. Only votes are modelled, and
 * each server times out at most once.
 */
import { ok } from '../../sim-core/base/result.ts';
import type { MinimalModel } from '../../sim-core/lesson/scenario.ts';
import { oneLeader, twoLeadersInATerm } from '../raft/protocol/claims/election-claims.ts';
import { raftServer, register } from '../raft/protocol/index.ts';
import { serverNames, DEFAULT_TIMES } from '../raft/lessons/cluster.ts';
import { MODEL_DEFAULTS, type Model } from './define/model.ts';

export const election: Model = {
  id: 'models/election',
  title: 'Raft leader election',
  about: "Raft's election, with one timeout per server. The search delivers no AppendEntries.",
  source: 'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), 5.2',
  variants: [
    { id: 'as-in-the-paper', about: 'A server votes once per term.' },
    {
      id: 'forgets-its-vote',
      about: 'Votes are not written to disk, and one server may crash.',
      violates: twoLeadersInATerm().name,
    },
  ],
  size: { of: 'servers', usual: 3 },
  published: null,
  build(variant, size = 3) {
    const servers = serverNames(size);
    const persistsVotes = variant !== 'forgets-its-vote';
    const options = { ...DEFAULT_TIMES, servers, machine: register(), appendsNoOp: false };
    const model: MinimalModel = {
      ...MODEL_DEFAULTS,
      nodes: servers.map((name) => raftServer(name, { ...options, persistsVotes })),
      claims: [twoLeadersInATerm()],
      disabled: ['raft/heartbeat', '>:AppendEntries'],
      budgets: { timeouts: { 'raft/electionTimeout': 1 }, crashes: persistsVotes ? 0 : 1 },
      symmetric: [servers],
    };
    // A leader need not be elected within one timeout per server, so only this search asks for it.
    return { ...model, forLiveness: () => ok({ ...model, claims: [oneLeader()] }) };
  },
};
