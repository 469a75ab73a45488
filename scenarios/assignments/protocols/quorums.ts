/**
 * Assignment: quorums. Only the code of the role `gateway` is graded. It may add fields to
 * its state, but it may not use timers, clocks or choices.
 */
import { protocol } from '#lightcone';

type Copy = { version: number; value: number | null };
type Messages = {
  read: object;
  result: { value: number | null };
  query: object;
  copy: Copy;
  store: Copy;
  stored: object;
  start: object;
};

export default protocol<Messages>('The ABD read', (sim) => {
  const replica = sim.role('replica', { count: 3, state: { version: 0, value: null } as Copy });
  const gateway = sim.role('gateway', { count: 2 });

  // A replica answers `query` with its `copy`. It keeps a `store` that has a higher version than
  // its own, and always answers `stored`. A gateway serves many reads, one at a time.
  gateway.repeat((me) => {
    const request = me.receive('read');
    // BEGIN SOLUTION: this read trusts the first replica that answers.
    const latest = me
      .callMany(replica, 'query', {}, { reply: 'copy', count: 2 })
      .map(({ body }) => body)
      .reduce((a, b) => (a.version > b.version ? a : b));
    me.callMany(replica, 'store', latest, { reply: 'stored', count: 2 });
    me.replyTo(request, 'result', { value: latest.value });
    // STARTER: const copies = me.callMany(replica, 'query', {}, { reply: 'copy', count: 1 });
    // STARTER: me.replyTo(request, 'result', { value: copies[0]?.body.value ?? null });
    // END SOLUTION
  });

  // The grader uses its own copy of everything below.
  sim.assignment({
    role: gateway,
    task: `Write the read of a register with three replicas. It must be linearizable even after an
      interrupted write, and it must return even if one replica has crashed.`,
    source: 'Attiya, Bar-Noy and Dolev (1995)',
    sends: ['query', 'store', 'result'],
    forbids: ['timers', 'clocks', 'choices', 'marks', 'peers'],
  });
  replica.on('query', (me) => me.reply('copy', me.state));
  replica.on('store', (me, { version, value }) => {
    if (version > me.state.version) Object.assign(me.state, { version, value });
    me.reply('stored');
  });

  const register = sim.linearizable('register');
  const writes = sim.parameter('writes', 4, { min: 1, max: 9, explore: 1 });
  const reads = sim.parameter('reads', 8, { min: 1, max: 20, explore: 2 });
  const client = sim.role('client', { state: { writes: 0 }, show: [] });
  const reader = sim.role('reader', { state: { reads: 0, isReading: false }, show: [] });

  client.repeat(
    (me) => {
      const version = ++me.state.writes;
      // Values repeat, and a later one may be smaller.
      const value = version === 1 ? 5 : me.choose([0, 5, 7]);
      me.invoke(register.write, { value });
      if (me.chance(0.5, 'the write is interrupted')) {
        me.send(version === 1 ? 'R1' : me.choose(replica.names), 'store', { version, value });
        me.unknown();
      } else {
        const reached = version === 1 ? ['R1', 'R2'] : replica;
        me.callMany(reached, 'store', { version, value }, { reply: 'stored', count: 2 });
        me.ok();
      }
      if (version === 1) me.send(reader, 'start');
      if (version < writes) me.sleep([0, 120]);
    },
    { until: (state) => state.writes === writes },
  );
  client.on('stored', () => {});

  reader.repeat(
    (me) => {
      if (me.state.reads === 0) me.receive('start');
      // The second read goes to the other gateway, and a later one to either.
      const name = gateway.names[me.state.reads] ?? me.choose(gateway.names);
      me.state.isReading = true;
      me.invoke(register.read);
      me.ok(me.call(name, 'read', {}, { reply: 'result' }).body.value);
      me.state = { reads: me.state.reads + 1, isReading: false };
    },
    { until: (state) => state.reads === reads },
  );

  sim.network({ link: 'fifo', latency: [1, 5] });
  sim.network({ to: replica, tailLatency: { probability: 0.2, latency: [20, 100] } });
  sim.crash(replica, { count: 1, at: [10, 200], probability: 0.3 });
  sim.explore({ maxCrashes: sim.parameter('crashes', 1, { min: 0, max: 1, explore: 0 }) });
  // The random runs also have slow replies.
  const listReplies = () => sim.inFlight.filter(({ from }) => replica.names.includes(from));
  sim.constraint('one reply at a time', () => listReplies().length <= 1);
  sim.duration(10_000);
  sim.atEnd('every read returns', () => !reader.state.isReading, {
    id: 'both-reads-return',
    explain() {
      const down = replica.nodes.find(({ isUp }) => !isUp);
      const although = down ? `only ${down.name} has crashed` : 'every replica is up';
      return `Read ${reader.state.reads + 1} never returns, although ${although}.`;
    },
  });
});
