/**
 * Assignment: quorums. Only the code of the role `gateway` is graded.
 * It may add fields to its state, but it may not use timers, clocks or choices.
 */
import { protocol, type ScriptNode } from '#lightcone';

type Copy = { version: number; value: number | null };
type Messages = {
  read: object;
  result: { value: number | null };
  query: object;
  copy: Copy;
  store: Copy;
  stored: object;
};

export default protocol<Messages>('The ABD read', (sim) => {
  const replica = sim.role('replica', { count: 3, state: { version: 0, value: null } as Copy });
  const gateway = sim.role('gateway', { count: 2 });

  // A replica answers `query` with its `copy`. It keeps a `store` that has a higher version than
  // its own, and always answers `stored`. A gateway serves many reads, one at a time.
  gateway.repeat((me) => {
    const request = me.receive('read');
    // BEGIN SOLUTION: this read trusts the first replica that answers.
    // SURVIVOR `a.version >= b.version`: Two copies of one version have the same value.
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
  const writes = sim.parameter('writes', 7, { min: 1, max: 20, explore: 1 });
  const reads = sim.parameter('reads', 6, { min: 1, max: 20, explore: 2 });
  // In a long run, G1 serves this many reads of interrupted writes before R3's replies arrive.
  const long = sim.parameter('long run', 0, { min: 0, max: 110 });
  // `known` is the latest write that has ended, or that a read must have seen.
  const state = { writes: 0, reads: 0, known: 0, isReading: false, problem: '' };
  const client = sim.role('client', { state, show: [] });

  /** A write that reaches only one replica is interrupted. */
  function write(me: ScriptNode<typeof client>, names: readonly string[]): void {
    const number = ++me.state.writes;
    const copy = { version: getVersion(number), value: getValue(number) };
    me.invoke(register.write, { value: copy.value });
    if (long > 0 ? names.length === 1 : me.chance(0.5, 'the write is interrupted')) {
      me.send(names.slice(0, 1), 'store', copy);
      return me.unknown();
    }
    me.callMany(names.slice(0, 2), 'store', copy, { reply: 'stored' });
    me.state.known = number;
    me.ok();
  }

  function read(me: ScriptNode<typeof client>, name: string): void {
    me.state.reads++;
    me.state.isReading = true;
    me.invoke(register.read);
    const { value = null } = me.call(name, 'read', {}, { reply: 'result' }).body;
    me.ok(value);
    me.state.isReading = false;
    const { known } = me.state;
    const seen = [known, known + 1, known + 2].find((one) => getValue(one) === value);
    const allowed =
      known === 0
        ? 'no write has that value'
        : `version ${getVersion(known)} had already set the value to ${getValue(known)}`;
    if (seen !== undefined && seen <= me.state.writes) me.state.known = seen;
    else me.state.problem = `Read ${me.state.reads} returned ${value}, but ${allowed}.`;
  }

  function takeStep(me: ScriptNode<typeof client>): void {
    me.sleep(1);
    if (me.state.writes === 0) return write(me, replica.names);
    if (me.state.writes < writes && me.choose(['write', 'read']) === 'write')
      return write(me, me.choose(ORDERS).split(' '));
    // The second read goes to the other gateway, and a later one to either.
    read(me, gateway.names[me.state.reads] ?? me.choose(gateway.names));
  }

  function takeLongStep(me: ScriptNode<typeof client>): void {
    const count = me.state.writes;
    if (count < long) write(me, [count % 2 === 0 ? 'R1' : 'R2']);
    else if (count === long) {
      // Many equal results do not show that the value is final.
      for (let n = 0; n < long / 4; n++) read(me, 'G1');
      write(me, ['R1', 'R3']);
    } else {
      // R3's replies arrive during the first sleep, and R1 crashes during the second.
      me.sleep((count === long + 1 ? 20 : 200) * long);
      write(me, ['R2', 'R3']);
    }
    read(me, 'G1');
  }

  client.repeat(long > 0 ? takeLongStep : takeStep, {
    until: (own) => (long > 0 ? own.writes === long + 3 : own.reads === reads),
  });
  client.on('stored', () => {});

  sim.network({ link: 'fifo', latency: [1, 5] });
  if (long > 0) {
    sim.network({ latency: 1 });
    sim.network({ from: 'R2', to: gateway, latency: 2 });
    sim.network({ from: 'R3', to: gateway, latency: 20 * long });
    sim.crash('R1', { at: 200 * long });
  } else {
    sim.network({ to: replica, tailLatency: { probability: 0.2, latency: [20, 60] } });
    sim.crash(replica, { count: 1, at: [10, 200], probability: 0.3 });
    sim.explore({ maxCrashes: writes > 1 ? 1 : 0 });
  }
  // The random runs also have slow replies.
  const listReplies = () => sim.inFlight.filter(({ from }) => replica.names.includes(from));
  sim.constraint('one reply at a time', () => listReplies().length <= 1);
  sim.duration(1500 + 20_000 * long);

  const explain = () => {
    const { known, problem } = client.state;
    const stale = replica.nodes.filter((one) => one.isUp && one.state.version < getVersion(known));
    if (problem || stale.length < 2) return problem;
    const names = `${stale[0]?.name} and ${stale[1]?.name}`;
    const returned = `Read ${client.state.reads} returned ${getValue(known)}`;
    const later = 'A later read from those two would return an older value.';
    return `${returned} while ${names} lack version ${getVersion(known)}. ${later}`;
  };
  sim.always('reads never go back', () => !explain(), { explain });
  sim.atEnd('every read returns', () => !client.state.isReading, {
    id: 'both-reads-return',
    explain() {
      const down = replica.nodes.find(({ isUp }) => !isUp);
      const although = down ? `only ${down.name} has crashed` : 'every replica is up';
      return `Read ${client.state.reads} never returns, although ${although}.`;
    },
  });
});

/** The replicas that a write reaches first. */
const ORDERS = ['R1 R2', 'R2 R3', 'R3 R1'];

/** The versions are 1, 9, 10 and so on, with one or two digits. After 14, their gaps grow. */
function getVersion(write: number): number {
  return write < 2 ? write : write < 8 ? write + 7 : write * write;
}

/** The values alternate, so a later one may be smaller than an earlier one, or equal to it. */
function getValue(write: number): number | null {
  return write === 0 ? null : 5 * (write % 2);
}
