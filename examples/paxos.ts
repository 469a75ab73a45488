/**
 * Two proposers compete to have their value chosen by a majority of the acceptors. Agreement
 * assumes that all nodes keep their disks. A proposer decides if it and a majority keep running.
 */
import { protocol } from 'lightcone';

type Proposal = { ballot: number; value: string };
type Messages = {
  prepare: { ballot: number };
  promise: { accepted: Proposal | null };
  accept: Proposal;
  accepted: object;
};

export default protocol<Messages>('Paxos', (sim) => {
  const breaksPromise = sim.variant('ignores its promise', { breaks: 'agreement' });

  const proposers = sim.role('proposer', {
    count: 2,
    state: { round: 0, decided: null as string | null, requests: [] as string[] },
    durable: ['round'], // A proposer must never use a ballot twice.
  });
  const acceptors = sim.role('acceptor', {
    count: sim.parameter('acceptors', 3, { min: 1, max: 7 }),
    state: { promised: 0, accepted: null as Proposal | null },
    durable: ['promised', 'accepted'],
  });

  proposers.repeat((me) => {
    if (me.state.decided !== null) me.waitUntil(() => me.state.requests.length > 0);
    const ballot = me.state.round++ * proposers.count + me.index + 1;
    const quorum = { count: acceptors.majority, timeout: [80, 150 + 10 * ballot] } as const;
    const promises = me.callMany(acceptors, 'prepare', { ballot }, { reply: 'promise', ...quorum });
    if (promises.length < quorum.count) return;

    const earlier = promises.flatMap(({ body }) => body.accepted ?? []);
    const own = me.state.requests[0] ?? `value of ${me.name}`;
    const value = earlier.sort((a, b) => b.ballot - a.ballot)[0]?.value ?? own;
    const proposal = { ballot, value };
    const votes = me.callMany(acceptors, 'accept', proposal, { reply: 'accepted', ...quorum });
    if (votes.length < quorum.count) return;
    me.state.decided = value;
    me.record('decides', value);
    if (me.state.requests.shift()) me.ok(value);
    if (me.state.requests[0]) me.invoke('propose', { value: me.state.requests[0] });
  });
  // In a live run, a request returns the chosen value, which may be another.
  proposers.command('propose', { value: 'v#' }, (me, { value }) => {
    if (me.state.requests.push(value) === 1) me.invoke('propose', { value });
  });

  acceptors.on('prepare', (me, { ballot }) => {
    if (ballot <= me.state.promised) return;
    me.state.promised = ballot;
    me.reply('promise', { accepted: me.state.accepted });
  });
  acceptors.on('accept', (me, proposal) => {
    if (proposal.ballot < me.state.promised && !breaksPromise) return;
    me.state.promised = Math.max(me.state.promised, proposal.ballot);
    me.state.accepted = proposal;
    me.reply('accepted');
  });

  sim.network({ latency: [1, 40], lossRate: 0.1 });
  sim.duration(10_000);
  sim.explore({ maxTimeouts: 0, maxLosses: 0 });

  sim.always('agreement', ({ marks }) => new Set(marks.map(({ data }) => data)).size <= 1);
  sim.atEnd('both decide', ({ marks }) => new Set(marks.map(({ node }) => node)).size === 2);
});
