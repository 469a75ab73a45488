// Cassandra, CASSANDRA-12126: a serial read does not settle a write that has timed out.
//
// The bug. A lightweight transaction runs Paxos, and first finishes any proposal that it finds in
// progress. A serial read, or a compare-and-set whose condition failed, then returned without
// proposing. If a failed write had reached only a minority, one read could miss it, and a later
// read could find and commit it. The value changed although nobody was writing any more.
//
// The fix. These operations propose an empty update, which outranks the abandoned proposal.
//
// Simplified. One cell on three replicas that never crash. Clients are their own coordinators.
// The promise carries the cell's value, in place of a separate quorum read. Ballots are counters
// instead of timestamps. Any refusal of an operation's own proposal has an unknown outcome.
//
// Source. In Apache Cassandra's code: testIncompleteWriteSupersededByRead in CASTest, which
// cites the ticket, and doPaxos and beginAndRepairPaxos in StorageProxy, which have the fix.
import { protocol, type ScriptNode } from 'lightcone';

type Value = string | null;
/** A proposal with the value null is an empty update. */
type Proposal = { ballot: number; value: Value };
type Messages = {
  prepare: { ballot: number };
  promise: { promised: number; accepted: Proposal; committed: Proposal };
  propose: Proposal;
  accepted: { isAccepted: boolean };
  commit: Proposal;
  committed: object;
};

const NONE: Proposal = { ballot: 0, value: null };
const ATTEMPTS = 3;
const latest = (all: Proposal[]) => all.reduce((a, b) => (b.ballot > a.ballot ? b : a));

export default protocol<Messages>('Cassandra lightweight transactions', (sim) => {
  sim.defaultVariant('reads propose');
  const readsOnlyPrepare = sim.variant('reads only prepare', {
    breaks: 'a read settles earlier writes',
  });
  const perClient = sim.parameter('operations', 4, { min: 1, max: 10, explore: 2 });

  const clients = sim.role('client', {
    count: 2,
    state: { ballot: 0, seen: null as Value, done: 0 },
  });
  const replicas = sim.role('replica', {
    count: 3,
    state: { promised: 0, accepted: NONE, committed: NONE },
    show: ['promised'],
  });
  type Client = ScriptNode<typeof clients>;
  const register = sim.linearizable('cas-register', { initial: null });
  const quorum = { count: replicas.majority, timeout: 100 };

  replicas.on('prepare', (me, { ballot }) => {
    me.state.promised = Math.max(me.state.promised, ballot);
    me.reply('promise', { ...me.state });
  });
  replicas.on('propose', (me, proposal) => {
    const isAccepted = proposal.ballot >= me.state.promised;
    if (isAccepted) Object.assign(me.state, { promised: proposal.ballot, accepted: proposal });
    me.reply('accepted', { isAccepted });
  });
  replicas.on('commit', (me, proposal) => {
    me.state.committed = latest([me.state.committed, proposal]);
    me.reply('committed');
  });

  function propose(me: Client, proposal: Proposal): boolean {
    const votes = me.callMany(replicas, 'propose', proposal, { reply: 'accepted', ...quorum });
    return votes.filter(({ body }) => body.isAccepted).length >= quorum.count;
  }
  function commit(me: Client, proposal: Proposal): boolean {
    const acks = me.callMany(replicas, 'commit', proposal, { reply: 'committed', ...quorum });
    return acks.length >= quorum.count;
  }

  /** Wins a ballot and finishes earlier rounds. Returns the ballot and the cell's value. */
  function begin(me: Client): Proposal | undefined {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const round = Math.floor(me.state.ballot / clients.count) + 1;
      const ballot = round * clients.count + me.index;
      const promises = me
        .callMany(replicas, 'prepare', { ballot }, { reply: 'promise', ...quorum })
        .map(({ body }) => body);
      me.state.ballot = Math.max(ballot, ...promises.map(({ promised }) => promised));
      if (promises.length < quorum.count) return undefined;
      if (me.state.ballot > ballot) continue;

      const inProgress = latest(promises.map(({ accepted }) => accepted));
      const current = latest(promises.map(({ committed }) => committed));
      if (inProgress.value !== null && inProgress.ballot > current.ballot) {
        const again = { ballot, value: inProgress.value };
        if (propose(me, again)) commit(me, again);
        continue;
      }
      const isEverywhere = promises.every(({ committed }) => committed.ballot === current.ballot);
      if (isEverywhere || commit(me, current)) return { ballot, value: current.value };
    }
    return undefined;
  }

  /** A serial read, or a compare-and-set from the value that this client saw last. */
  function operate(me: Client) {
    const isRead = me.choose(['read', 'cas']) === 'read';
    const from = me.state.seen;
    const to = `${me.name}.${me.state.done}`;
    if (isRead) me.invoke(register.read);
    else me.invoke(register.cas, { from, to });
    if (isRead) me.mark('asks', null);

    const begun = begin(me);
    if (!begun) return me.fail('timeout');
    const { ballot, value } = begun;
    if (!isRead && value === from) {
      const update = { ballot, value: to };
      if (!propose(me, update) || !commit(me, update)) {
        me.mark('abandons', to);
        return me.unknown();
      }
      me.state.seen = to;
      return me.ok();
    }
    if (!readsOnlyPrepare && !propose(me, { ballot, value: null })) return me.fail('timeout');
    me.state.seen = value;
    if (!isRead) return me.fail('mismatch');
    me.mark('reads', value);
    me.ok(value);
  }

  clients.repeat(
    (me) => {
      me.sleep([0, 100]);
      operate(me);
      me.state.done++;
    },
    { until: ({ done }) => done >= perClient },
  );

  sim.network({ latency: [1, 10], lossRate: 0.05 });

  // Linearizability lets a write with an unknown outcome take effect at any later time. Cassandra
  // promises more: if a read starts after the write has ended and misses it, so do later reads.
  sim.always<Value>('a read settles earlier writes', ({ marks }) => {
    const reads = marks.flatMap(({ node, label, data }, end) => {
      if (label !== 'reads') return [];
      const start = marks.findLastIndex((mark, i) => i < end && mark.node === node);
      return [{ start, end, value: data }];
    });
    return marks.every(({ label, data }, abandonedAt) => {
      if (label !== 'abandons') return true;
      const misses = reads.filter(({ start, value }) => start > abandonedAt && value !== data);
      return !reads.some((hit) => hit.value === data && misses.some(({ end }) => end < hit.start));
    });
  });
});
