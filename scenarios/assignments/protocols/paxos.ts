/**
 * Assignment: paxos. Only the code of the role `acceptor` is graded.
 * It may add fields to its state, but it may not use timers, clocks or choices.
 */
import { protocol } from '#lightcone';

type Proposal = { ballot: number; value: number };
type Messages = {
  prepare: { ballot: number };
  promise: { accepted: Proposal | null };
  accept: Proposal;
  accepted: object;
};

export default protocol<Messages>('The Paxos acceptor', (sim) => {
  const acceptor = sim.role('acceptor', {
    count: 3,
    state: { promised: 0, accepted: null as Proposal | null },
    show: ['promised', 'accepted'],
  });

  // No acceptor crashes here. One that can restart must keep both fields on stable storage.
  // BEGIN SOLUTION: this acceptor agrees to everything. To refuse a request, do not reply.
  acceptor.on('prepare', (me, { ballot }) => {
    // SURVIVOR `ballot < me.state.promised`: Promising a ballot again breaks no earlier promise.
    if (ballot <= me.state.promised) return;
    me.state.promised = ballot;
    me.reply('promise', { accepted: me.state.accepted });
  });
  acceptor.on('accept', (me, proposal) => {
    if (proposal.ballot < me.state.promised) return;
    me.state.promised = proposal.ballot;
    me.state.accepted = proposal;
    me.reply('accepted');
  });
  // STARTER: acceptor.on('prepare', (me, _request) => {
  // STARTER:   me.reply('promise', { accepted: null });
  // STARTER: });
  // STARTER: acceptor.on('accept', (me, _proposal) => {
  // STARTER:   me.reply('accepted');
  // STARTER: });
  // END SOLUTION

  // The grader uses its own copy of everything below.
  sim.assignment({
    role: acceptor,
    task: `Write the acceptor’s two handlers. Two proposers must never decide different values, and
      the one with the highest ballot must decide. Messages can arrive in any order.`,
    source: 'Lamport (2001)',
    sends: ['promise', 'accepted'],
    forbids: ['timers', 'clocks', 'choices', 'marks', 'peers'],
  });
  const usual = sim.parameter('ballots', 5, { min: 2, max: VALUES.length, explore: 3 });
  // In a long run, this many ballots follow each other, while only A3 has heard of a higher one.
  const long = sim.parameter('long run', 0, { min: 0, max: 60 });
  const ballots = long > 0 ? long + 1 : usual;
  const contacts = sim.parameter('contacts', 3, { min: 2, max: 3, explore: 2 });
  const proposer = sim.role('proposer', {
    count: ballots,
    state: { reports: new Map(), value: null, votes: new Set() } as Ballot,
    show: ['value'],
  });

  // Each proposer has one ballot. With two contacts, it leaves out one acceptor.
  const listContacts = (index: number) =>
    acceptor.names.filter((_, i) => contacts === 3 || i !== index % 3);
  proposer.onStart((me) =>
    me.setTimer(
      'start',
      long > 0 ? 1 + 5 * ((me.index + 1) % ballots) : [20 * me.index, 20 * me.index + 60],
    ),
  );
  // The last proposer of a long run's sequence tries many ballots, and proposes in none.
  const givesUp = (index: number) => index === long - 1;
  proposer.onTimer('start', (me) => {
    const last = getBallot(me.index);
    const first = givesUp(me.index) ? Math.max(last - long, getBallot(me.index - 1)) + 1 : last;
    for (let ballot = first; ballot <= last; ballot++)
      me.send(listContacts(me.index), 'prepare', { ballot });
  });
  proposer.on('promise', (me, { accepted }, { from }) => {
    const { reports } = me.state;
    const { ballot = 0, value = null } = accepted ?? {};
    reports.set(from, value === null ? null : { ballot, value });
    if (me.state.value !== null || reports.size < acceptor.majority || givesUp(me.index)) return;
    const reported = [...reports.values()].flatMap((one) => one ?? []);
    const [latest] = reported.toSorted((a, b) => b.ballot - a.ballot);
    me.state.value = latest?.value ?? VALUES[me.index] ?? 10 * me.index + 10;
    me.send(listContacts(me.index), 'accept', {
      ballot: getBallot(me.index),
      value: me.state.value,
    });
  });
  proposer.on('accepted', (me, _, { from }) => {
    const { votes, value } = me.state;
    if (value === null || votes.has(from)) return;
    if (votes.add(from).size === acceptor.majority) me.draw.flag(`decides ${value}`);
  });

  if (long > 0) {
    sim.network({ latency: 1 });
    sim.network({ from: proposer.names.slice(-1), to: ['A1', 'A2'], latency: 5 * long + 10 });
  } else sim.network({ latency: [1, 10], tailLatency: { probability: 0.25, latency: [20, 120] } });

  for (const [claim, find] of Object.entries(RULES)) {
    const explain = () => find(proposer.states).at(0);
    sim.always(claim, () => !explain(), { explain });
  }
  sim.atEnd('the highest ballot decides', () => proposer.states.slice(-1).every(hasDecided), {
    explain: () => `No majority accepts the highest ballot, ${getBallot(ballots - 1)}.`,
  });
  sim.possible('two proposers decide', () => proposer.states.filter(hasDecided).length > 1, {
    id: 'both-proposers-decide',
  });
});

/** By proposer: its ballot, and its own value. */
const BALLOTS = [1, 2, 9, 10, 12, 100];
const VALUES = [30, 20, 50, 0, 40, 60];

const getBallot = (index: number) => BALLOTS[index] ?? (index < 0 ? 0 : 100 * index * index);

/** A proposer's state: the promises by acceptor, its proposal, and who has accepted that. */
type Ballot = { reports: Map<string, Proposal | null>; value: number | null; votes: Set<string> };

const hasDecided = ({ votes }: Ballot) => votes.size >= 2;

const listPromises = (all: readonly Ballot[]) =>
  all.flatMap(({ reports }, i) => [...reports].map(([by, report]) => ({ by, report, to: i })));

/** Each rule lists its violations. */
const RULES: Record<string, (all: readonly Ballot[]) => string[]> = {
  agreement(all) {
    const [a, b] = new Set(all.filter(hasDecided).map(({ value }) => value));
    return b === undefined ? [] : [`One proposer decided ${a}, and another decided ${b}.`];
  },
  validity: (all) =>
    listPromises(all).flatMap(({ by, report }) => {
      if (!report || all.find((_, i) => getBallot(i) === report.ballot)?.value === report.value)
        return [];
      return `${by} reported ${report.value} for ballot ${report.ballot}, which nobody proposed.`;
    }),
  'a promise reports the latest proposal': (all) =>
    listPromises(all).flatMap(({ by, report, to }) => {
      const latest = getBallot(all.slice(0, to).findLastIndex(({ votes }) => votes.has(by)));
      if (latest <= (report?.ballot ?? 0)) return [];
      const reported = report ? `only ballot ${report.ballot}` : 'no proposal';
      const promise = `its promise for ballot ${getBallot(to)} reported ${reported}`;
      return `${by} accepted ballot ${latest}, but ${promise}. Two values could be chosen.`;
    }),
};
