/** Single-decree Paxos. P1 proposes x and P2 proposes y to three acceptors. */
import { protocol } from '#lightcone';

type Proposal = { ballot: number; value: string };
type Messages = {
  prepare: { ballot: number };
  promise: { last: Proposal | null };
  accept: Proposal;
  accepted: Proposal;
  reject: { ballot: number };
};

const CHOSEN = 'a value is chosen in time';

export default protocol<Messages>('Paxos', (sim) => {
  const ownValue = sim.variant('proposes its own value', { breaks: { agreement: 0.45 } });
  const breaksPromise = sim.variant('breaks its promise', { breaks: { agreement: 0.45 } });
  const duels = sim.variant('retries at once', { breaks: { [CHOSEN]: 0.48 } });
  const hasLeader = sim.variant('distinguished proposer');
  sim.defaultVariant('random backoff');
  const lastBallot = sim.parameter('ballots', 100, { min: 2, max: 100, explore: 2, liveness: 1e6 });
  // The learner does not affect which value is chosen, so the model checker leaves it out.
  const learners = sim.parameter('learners', 1, { min: 0, max: 1, explore: 0 });
  sim.duration(sim.parameter('deadline', 170, { min: 150, max: 1000, unit: 'ms' }));

  const proposers = sim.role('proposer', { count: 2, state: { ballot: 0 } });
  const acceptors = sim.role('acceptor', {
    count: 3,
    state: { promised: 0, accepted: [] as Proposal[] },
    show: ['promised'],
  });
  const learner = sim.role('learner', { state: { votes: {} as Record<number, number> } });
  const count = acceptors.majority;

  proposers.repeat(
    (me) => {
      if (hasLeader) me.waitUntil(() => me.index === 0); // Only P1 proposes.
      // P1 uses the odd ballots, and P2 the even ones.
      const ballot = me.state.ballot === 0 ? me.index + 1 : me.state.ballot + proposers.count;
      if (me.state.ballot === 0) me.sleep([0, 50]);
      else if (!duels) me.sleep([30, 90]);
      me.state.ballot = ballot;

      // Phase 1: a majority must promise to accept no lower ballot.
      const answers = me.callMany(
        acceptors,
        'prepare',
        { ballot },
        { reply: ['promise', 'reject'], count },
      );
      const promises = answers.filter((answer) => answer.type === 'promise');
      if (promises.length < count) return;
      me.draw.quorum(`ballot ${ballot}`, promises);

      // Phase 2: the accepted value with the highest ballot may be chosen already, so adopt it.
      const [highest] = promises
        .flatMap(({ body }) => body.last ?? [])
        .sort((a, b) => b.ballot - a.ballot);
      const value = highest && !ownValue ? highest.value : me.index === 0 ? 'x' : 'y';
      me.sleep(20); // A slow proposer gives its rival time to interrupt.
      me.send(acceptors, 'accept', { ballot, value });
      me.receive('reject', { where: ({ body }) => body.ballot === ballot });
    },
    { until: ({ ballot }) => ballot > 0 && ballot + proposers.count > lastBallot },
  );
  proposers.on('reject', () => {});

  acceptors.on('prepare', (me, { ballot }) => {
    if (ballot < me.state.promised) return me.reply('reject', { ballot });
    me.state.promised = ballot;
    me.reply('promise', { last: me.state.accepted.at(-1) ?? null });
  });
  acceptors.on('accept', (me, proposal) => {
    const { ballot } = proposal;
    if (ballot < me.state.promised && !breaksPromise) return me.reply('reject', { ballot });
    me.state.promised = Math.max(me.state.promised, ballot);
    me.state.accepted.push(proposal);
    if (learners > 0) me.send(learner, 'accepted', proposal);
  });

  // No acceptor knows when a value is chosen. The learner's links have no delay, so it shows when.
  learner.on('accepted', (me, { ballot, value }) => {
    me.state.votes[ballot] = (me.state.votes[ballot] ?? 0) + 1;
    if (me.state.votes[ballot] === count) me.draw.flag(`${value} is chosen`);
  });
  sim.network({ latency: [8, 12] });
  sim.network({ to: learner, latency: 0 });

  // A value is chosen when a majority has accepted it in one ballot, even if nobody learns that.
  function chosen(): Set<string> {
    const votes = acceptors.states.flatMap(({ accepted }) => accepted);
    const won = votes.filter((a) => votes.filter((b) => a.ballot === b.ballot).length >= count);
    return new Set(won.map(({ value }) => value));
  }
  sim.always('agreement', () => chosen().size <= 1);
  // This claim relies on the latencies. By FLP, no protocol can guarantee it without them.
  sim.atEnd(CHOSEN, () => chosen().size > 0, { timed: true });
  sim.atEnd('every acceptor promises', () => acceptors.states.every((a) => a.promised > 0));
});
