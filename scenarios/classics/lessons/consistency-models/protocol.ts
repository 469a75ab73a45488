// One program runs on four stores, and three checkers judge each history.
// Every key starts as 0, and one process writes 1 to it. A replica is the set of keys that hold 1.
import { protocol, type ScriptNode } from '#lightcone';

type Messages = {
  read: { key: string };
  write: { key: string };
  value: { value: number };
  update: { keys: string[] };
};

const LIN = 'linearizable';
const SEQ = 'sequentially-consistent';
const CAUSAL = 'causally-consistent';
const AVAILABLE = 'every process finishes';

export default protocol<Messages>('Consistency models and CAP', (sim) => {
  sim.defaultVariant('linearizable');
  const sequential = sim.variant('sequential', { breaks: { [LIN]: 0.06 } });
  const causal = sim.variant('causal', { breaks: { [LIN]: 0.89, [SEQ]: 0.24 } });
  const eventual = sim.variant('eventual', { breaks: { [LIN]: 0.93, [SEQ]: 0.34, [CAUSAL]: 0.1 } });
  const cutLeader = sim.variant('linearizable, P2 cut off', { breaks: { [AVAILABLE]: 1 } });
  const cutCausal = sim.variant('causal, P2 cut off', { breaks: { [LIN]: 1, [SEQ]: 1 } });
  const writesLocally = causal || cutCausal || eventual;

  const register = sim.linearizable('register', { initial: 0 });
  sim.sequentiallyConsistent('register', { initial: 0 });
  sim.causallyConsistent('register', { initial: 0 });

  const state = { keys: new Set<string>(), hasRestarted: false };
  const processes = sim.role('process', { count: 3, state, show: [] });
  const leader = sim.role('leader', { state: { keys: new Set<string>() } });
  sim.network({ link: 'fifo', latency: [1, 10], tailLatency: { probability: 0.3, latency: 60 } });
  if (cutLeader || cutCausal) sim.partition('P2', { at: 0 });

  // The leader puts all writes in one order. The sequential store's replicas follow that order.
  leader.on('write', (me, { key }) => {
    me.state.keys.add(key);
    if (sequential) me.send(processes, 'update', { keys: [key] });
    me.reply('value', { value: 1 });
  });
  leader.on('read', (me, { key }) => me.reply('value', { value: Number(me.state.keys.has(key)) }));
  processes.on('update', (me, { keys }) => keys.forEach((key) => me.state.keys.add(key)));

  function write(me: ScriptNode<typeof processes>, key: string): void {
    me.invoke(register.write, { key, value: 1 });
    if (writesLocally) {
      me.state.keys.add(key);
      // A causal update carries every write that precedes it. An eventual update travels alone.
      me.broadcast('update', { keys: eventual ? [key] : [...me.state.keys].toSorted() });
    } else me.call(leader, 'write', { key }, { reply: 'value' });
    me.ok();
  }

  // Only the linearizable store asks the leader. The others read the local replica.
  function read(me: ScriptNode<typeof processes>, key: string): number {
    me.invoke(register.read, { key });
    const value =
      sequential || writesLocally
        ? Number(me.state.keys.has(key))
        : me.call(leader, 'read', { key }, { reply: 'value' }).body.value;
    me.ok(value);
    return value;
  }

  // A session that reads its own replica ends with that replica. Any other session starts again.
  processes.onRestart((me) => void (me.state.hasRestarted = true));
  processes.run((me) => {
    if (me.state.hasRestarted && (sequential || writesLocally)) return;
    if (me.name === 'P1') {
      write(me, 'x');
      me.sleep([1, 10]);
      read(me, 'y');
    } else if (me.name === 'P2') {
      write(me, 'y');
      me.sleep([5, 20]);
      if (read(me, 'x') === 1) write(me, 'z');
    } else {
      me.sleep([25, 40]);
      if (read(me, 'z') === 1) read(me, 'x');
    }
    me.mark('finished');
  });

  sim.atEnd(AVAILABLE, ({ marks }) => new Set(marks.map(({ node }) => node)).size === 3);
  sim.atEnd('a majority finishes', ({ marks }) => new Set(marks.map(({ node }) => node)).size >= 2);

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Consistency models and CAP',
    setting: `P1 writes x and reads y; P2 writes y, reads x and, if it saw x, writes z; P3 reads z
      and, if it saw z, reads x. Each has a replica, and some stores also use a leader.`,
    explanation: `Linearizability respects true time. Sequential consistency needs only one order
      for all. Causal consistency orders only dependent operations. Of the three, it alone stays
      available in a partition, and only for a client that keeps its replica.`,
    fix: {
      variant: 'linearizable',
      text: `Every read and write goes through the leader, so all three checkers pass. The price is
        a round trip per operation, and a process that is cut off gets no answer.`,
    },
    seed: 6,
    variants: {
      causal: {
        kind: 'correct',
        ends: 'two processes miss each other',
        rule: `Operations use the local replica, and an update carries all writes that its writer
          had seen.`,
      },
      eventual: {
        kind: 'correct',
        ends: 'an effect precedes its cause',
        rule: 'Operations use the local replica, and each update travels alone.',
      },
      sequential: {
        kind: 'correct',
        ends: 'a stale read',
        rule: 'The leader orders all writes, and reads use the local replica.',
      },
      linearizable: {
        kind: 'fixed',
        ends: 'no anomaly',
        rule: 'All reads and writes go to the leader.',
      },
      'linearizable, P2 cut off': {
        kind: 'correct',
        ends: 'P2 gets no answer',
        rule: 'All operations go to the leader, and a partition cuts P2 off.',
      },
      'causal, P2 cut off': {
        kind: 'correct',
        ends: 'available, but stale',
        rule: 'Operations use the local replica of a causal store, and a partition cuts P2 off.',
      },
    },
  });

  sim.question(
    'Every key starts as 0, and each write sets its key to 1. Some messages are slow.',
    {
      'P3 sees z, but not x': {
        violates: 'causally-consistent',
        because: 'The update of x can be slow.',
        whyNot: 'A replica gets z only together with x, or after it.',
      },
      'P1 misses y, and P2 also misses x': {
        violates: 'sequentially-consistent',
        because: 'Both updates can still be in flight.',
        whyNot: `The leader orders the two writes, and the second writer gets the first update
          before its reply.`,
        often: 'In how many of 100 runs do P1 and P2 miss each other’s writes?',
      },
      'A read misses a write that had completed': {
        violates: 'linearizable',
        because: 'The reader’s replica can be behind.',
      },
      'Every read sees all completed writes': { because: 'The updates arrive before the reads.' },
    },
    {
      variants: ['causal', 'eventual', 'sequential'],
      stop: { invoke: 'read' },
      order: [2, 1, 3, 0],
    },
  );

  sim.step('P1’s write of x has completed.', {
    ok: 'write',
    node: 'P1',
    label: 'P1’s write returns',
  });
  sim.step('The leader gives every write its place in one order, and sends it to all replicas.', {
    send: 'update',
    node: 'leader',
    label: 'One order for all replicas',
  });
  sim.step('P2 has written y, and now reads x = {value}.', {
    ok: 'read',
    node: 'P2',
    label: 'P2 reads x = {value}',
  });
  sim.step('P1 has written x, and now reads y = {value}.', {
    ok: 'read',
    node: 'P1',
    label: 'P1 reads y = {value}',
  });
  sim.step('P3 checks whether P2 has written z, and reads {value}.', {
    ok: 'read',
    node: 'P3',
    label: 'P3 reads z',
  });
  sim.step('No order of the operations both respects true time and explains their results.', {
    violated: 'linearizable',
    label: 'Not linearizable',
  });
  sim.step(
    'No single order of all operations keeps each process’s own order and explains the results.',
    { violated: 'sequentially-consistent', label: 'Not sequentially consistent' },
  );
  sim.step('P3 has seen z, but it misses x, on which z depends.', {
    violated: 'causally-consistent',
    label: 'Not causally consistent',
  });
  sim.step('P2 does not finish, because the partition cuts it off from the leader.', {
    violated: AVAILABLE,
    label: 'A process does not finish',
    looksBeyond: true,
  });
});
