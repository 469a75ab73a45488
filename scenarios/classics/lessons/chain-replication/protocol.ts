/** Updates enter a chain of servers at the head and commit at the tail. Servers may crash. */
import { protocol, type HistoryOperation, type Node, type ScriptNode } from '#lightcone';

type Reads = { read: { id: number; tail: string }; reply: { id: number; value: number } };
type Repair = Record<'failed' | 'stuck' | 'ping' | 'pong', object> & { chain: { chain: string[] } };
type Messages = Record<'update' | 'ack', { value: number }> & Reads & Repair;
const chain = ['S1', 'S2', 'S3'];
const isOk = (name: string) => (op: HistoryOperation) => op.name === name && op.outcome === 'ok';

export default protocol<Messages>('Chain replication', (sim) => {
  sim.variant('read anywhere', { breaks: { linearizable: 0.52 } });
  const readsAcked = sim.variant('read acknowledged values', { breaks: { linearizable: 0.31 } });
  const noResend = sim.variant('no resend', { breaks: { 'all writes return': 0.24 } });
  const craq = sim.variant('CRAQ');
  const atTail = sim.defaultVariant('read at the tail');
  const writes = sim.parameter('writes', 2, { min: 1, max: 10, explore: 1 });
  // The model checker tries one read with a crash, or two reads at any server without a crash.
  const spreads = !atTail && !noResend;
  const retries = atTail || craq;
  const reads = sim.parameter('reads', 6, { min: 1, max: 20, explore: spreads ? 2 : 1 });
  sim.explore({ maxCrashes: spreads ? 0 : 1, maxTimeouts: 0 });
  const register = sim.linearizable('register', { initial: 0 });
  const clients = sim.role('client', { names: ['writer', 'reader'], state: { chain }, show: [] });
  const state = { chain, history: [] as number[], acked: 0 };
  const servers = sim.role('server', { names: chain, state, show: [] });
  const master = sim.role('master', { state: { chain }, show: [] });
  const neighbour = (me: Node<typeof servers>, step: number) =>
    me.state.chain[me.state.chain.indexOf(me.name) + step];
  // A server passes an update to its successor. The tail commits it and answers the writer.
  function pass(me: Node<typeof servers>, value: number): void {
    const successor = neighbour(me, 1);
    if (successor) return me.send(successor, 'update', { value });
    me.send('writer', 'reply', { id: value, value });
    acknowledge(me, { value });
  }
  function acknowledge(me: Node<typeof servers>, { value }: { value: number }): void {
    while (me.state.acked < value) me.draw.endSpan(`${++me.state.acked} unacknowledged`);
    const predecessor = neighbour(me, -1);
    if (predecessor && value > 0) me.send(predecessor, 'ack', { value });
  }
  servers.on('update', (me, { value }) => {
    // The writer repeats a committed update if the tail's reply was lost.
    if (retries && value <= me.state.acked) me.send('writer', 'reply', { id: value, value });
    if (!me.state.chain.includes(me.name) || me.state.history.includes(value)) return;
    me.state.history.push(value);
    if (neighbour(me, 1)) me.draw.startSpan(`${value} unacknowledged`);
    pass(me, value);
  });
  servers.on('ack', acknowledge);
  servers.on('read', (me, { id, tail }) => {
    if (!me.state.chain.includes(me.name)) return;
    const newest = me.state.history.at(-1) ?? 0;
    // CRAQ, simplified: a server with an unacknowledged update leaves the read to the tail.
    if (craq && newest > me.state.acked && me.name !== tail) me.send(tail, 'read', { id, tail });
    else me.send('reader', 'reply', { id, value: readsAcked ? me.state.acked : newest });
  });

  // The master removes a server that reboots empty, or that is silent when a client is stuck.
  servers.onRestart((me) => {
    me.state.chain = [];
    me.send(master, 'failed');
  });
  servers.on('ping', (me) => me.state.chain.includes(me.name) && me.reply('pong'));
  master.repeat((me) => {
    const { type, from } = me.receive(['failed', 'stuck']);
    const ping = () => me.callMany(me.state.chain, 'ping', {}, { reply: 'pong', timeout: 300 });
    if (type === 'failed') me.state.chain = me.state.chain.filter((name) => name !== from);
    else me.state.chain = ping().map((pong) => pong.from);
    if (me.state.chain.length > 0) me.send([...me.state.chain, clients], 'chain', me.state);
  });
  // The crashed server may have lost updates, so its predecessor resends the unacknowledged ones.
  servers.on('chain', (me, body) => {
    if (me.state.chain.includes(me.name)) me.state.chain = body.chain;
    acknowledge(me, { value: me.state.acked });
    if (noResend && neighbour(me, 1)) return;
    for (const value of me.state.history.slice(me.state.acked)) pass(me, value);
  });

  // The writer writes 1, 2, 3 and so on. A client repeats its request when it gets the chain.
  function request(me: ScriptNode<typeof clients>, id: number): number {
    const tail = me.state.chain.at(-1) ?? '';
    if (me.name === 'writer') me.send(me.state.chain.slice(0, 1), 'update', { value: id });
    else me.send(spreads ? me.choose(me.state.chain) : tail, 'read', { id, tail });
    const where = (m: { body: object }) => !('id' in m.body) || m.body.id === id;
    const [m] = me.gather(1, ['reply', 'chain'], { where, ...(retries && { timeout: 200 }) });
    if (!m) me.send(master, 'stuck');
    if (m?.type === 'chain') me.state.chain = m.body.chain;
    return m?.type === 'reply' ? m.body.value : request(me, id);
  }
  clients.run((me) => {
    for (let id = 1; me.state.chain[0] && id <= (me.name === 'writer' ? writes : reads); id++) {
      if (me.name === 'writer') me.invoke(register.write, { value: id });
      else me.invoke(register.read);
      me.ok(request(me, id));
    }
  });
  clients.on('reply', () => {});
  clients.onRestart((me) => void (me.state.chain = [])); // A crashed client does not resume.

  sim.network({ link: 'fifo', latency: [2, 8] });
  sim.network({ from: servers, to: servers, latency: [10, 30] });
  sim.crash(servers, { count: 1, at: [10, 100], for: 20 });
  sim.always('a history is a prefix of the one before', () => {
    const live = servers.nodes.filter((s) => s.isUp && s.state.chain.length > 0);
    const histories = live.map((s) => s.state.history);
    return histories.slice(1).every((h, i) => h.every((value, j) => histories[i]?.[j] === value));
  });
  sim.atEnd('all writes return', (run) => run.operations.filter(isOk('write')).length === writes);
  sim.atEnd('all reads return', (run) => run.operations.filter(isOk('read')).length === reads);

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Chain replication',
    setting: `A writer’s updates pass from S1 through S2 to S3, which acknowledges them, while a
      reader reads. One server crashes, and the master then removes it from the chain.`,
    explanation: `Each server’s history is a prefix of its predecessor’s, and an update commits when
      it reaches the tail. A server nearer the head can return an update that has not committed. A
      later read further down then misses it.`,
    fix: {
      variant: 'read at the tail',
      text: `Only the tail answers reads. It commits the updates and serves the reads in one order,
        so the register is linearizable.`,
    },
    seed: 10,
    variants: {
      'read anywhere': {
        kind: 'buggy',
        ends: 'a read goes back in time',
        rule: 'Any server answers a read with its newest value.',
      },
      'read acknowledged values': {
        kind: 'tempting',
        ends: 'a read misses a write',
        rule: `Any server answers a read with the newest value that it knows the tail has
          acknowledged.`,
      },
      'no resend': {
        kind: 'buggy',
        ends: 'a write never returns',
        rule: 'The tail answers reads, and no server resends updates after the crash.',
      },
      'read at the tail': {
        kind: 'fixed',
        ends: 'linearizable',
        rule: 'The tail answers reads, and servers resend unacknowledged updates after the crash.',
      },
      CRAQ: {
        kind: 'fixed',
        ends: 'linearizable',
        rule: 'Any server answers a read, unless it has an unacknowledged update.',
      },
    },
  });

  sim.question(
    'The writer writes 1 and then 2. The reader reads six times.',
    {
      'The tail has an update that a live head lacks': {
        violates: 'a history is a prefix of the one before',
        because: 'Updates travel at different speeds.',
        whyNot: 'Every update passes through the head first, and links keep their order.',
      },
      'A read misses a write that had completed': {
        when: ({ operations }) => {
          const done = operations.filter(isOk('write'));
          // The n-th write writes n.
          const countBefore = (read: HistoryOperation) =>
            done.filter((one) => sim.precedes(one, read)).length;
          return operations
            .filter(isOk('read'))
            .some((read) => countBefore(read) > Number(read.value));
        },
        because: 'Its server may be behind.',
        whyNot: 'A write completes at the tail, after every other server has it.',
      },
      'A read returns a new value, and a later read an older one': {
        violates: 'linearizable',
        because: 'The reads can go to different servers.',
        whyNot: 'Only the tail answers, and a new tail has all that the old one had.',
        often: 'In how many of 100 runs does a read go back to an older value?',
      },
      'No read goes back to an older value': {
        because: 'Every server applies the updates in one order.',
        why: 'No read reached a server that was behind an earlier read’s result.',
      },
    },
    {
      variants: ['read anywhere', 'read at the tail'],
      stop: { receive: 'update' },
      order: [1, 3, 2, 0],
    },
  );

  sim.step('The update with value {value} reaches {node}, the head, but has not committed yet.', {
    receive: 'update',
    label: 'The head has the update',
  });
  sim.step('The reader sees the first update.', {
    ok: 'read',
    data: { value: 1 },
    label: 'A read returns 1',
  });
  sim.step('{node} crashes, and loses its history.', { crash: true, label: '{node} crashes' });
  sim.step(
    'This read returns the older value, 0, although it began after a read that returned 1.',
    {
      ok: 'read',
      data: { value: 0 },
      after: { ok: 'read', data: { value: 1 } },
      label: 'A later read returns 0',
    },
  );
  sim.step('No order of the operations both respects true time and explains their results.', {
    violated: 'linearizable',
    label: 'Not linearizable',
  });
  sim.step('The update or its reply never arrived, so the write does not return.', {
    violated: 'all writes return',
    label: 'The write is stuck',
    looksBeyond: true,
  });
});
