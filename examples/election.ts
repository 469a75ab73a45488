/** Leader election in the style of Raft, with an XState machine as the role. */
import { protocol } from 'lightcone';
import { assign, enqueueActions, sendTo, setup } from 'xstate';

// An ordinary XState machine. It also runs in an XState actor system, without Lightcone.
export const server = setup({
  types: {
    input: {} as { name: string; peers: readonly string[] },
    context: {} as { name: string; peers: readonly string[]; term: number; votes: number },
    events: {} as { type: 'requestVote' | 'vote'; from: string; term: number },
  },
  delays: { election: () => 150 + Math.random() * 150 },
  guards: {
    hasNewerTerm: ({ context, event }) => event.term > context.term,
    hasSameTerm: ({ context, event }) => event.term === context.term,
    hasMajority: ({ context }) => 2 * context.votes > context.peers.length + 1,
  },
  actions: {
    startElection: enqueueActions(({ context, enqueue, system }) => {
      const request = { type: 'requestVote', from: context.name, term: context.term + 1 };
      enqueue.assign({ term: request.term, votes: 1 });
      for (const peer of context.peers) enqueue.sendTo(system.get(peer), request);
    }),
    joinTerm: assign({ term: ({ event }) => event.term, votes: 0 }),
    vote: sendTo(
      ({ event, system }) => system.get(event.from),
      ({ context }) => ({ type: 'vote', from: context.name, term: context.term }),
    ),
    countVote: assign({ votes: ({ context }) => context.votes + 1 }),
  },
}).createMachine({
  context: ({ input }) => ({ name: input.name, peers: input.peers, term: 0, votes: 0 }),
  initial: 'follower',
  // A server votes only when it joins a term, so it votes once in each.
  on: {
    requestVote: { guard: 'hasNewerTerm', target: '.follower', actions: ['joinTerm', 'vote'] },
  },
  states: {
    follower: { after: { election: 'candidate' } },
    candidate: {
      entry: 'startElection',
      on: { vote: { guard: 'hasSameTerm', actions: 'countVote' } },
      always: { guard: 'hasMajority', target: 'leader' },
      after: { election: { target: 'candidate', reenter: true } },
    },
    leader: {},
  },
});

export default protocol('Leader election in XState', (sim) => {
  const countsOldVotes = sim.variant('counts old votes', { breaks: 'one leader per term' });
  const machine = countsOldVotes ? server.provide({ guards: { hasSameTerm: () => true } }) : server;

  const servers = sim.machine('server', machine, {
    count: 3,
    durable: ['term'],
    show: ['term'],
    delays: { election: [150, 300] },
  });
  sim.network({ latency: [10, 150] });
  sim.explore({ maxTimeouts: { S1: 1, S2: 1, S3: 0 } });

  sim.always('one leader per term', () => {
    const leaders = servers.states.filter(({ value }) => value === 'leader');
    return new Set(leaders.map(({ context }) => context.term)).size === leaders.length;
  });
  sim.possible('a leader is elected', () => servers.states.some(({ value }) => value === 'leader'));
});
