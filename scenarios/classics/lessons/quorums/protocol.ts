/** One writer and one reader share a register on N = 3 replicas. A write waits for W = 2. */
import { protocol, type ScriptNode } from '#lightcone';

/** The script writes 1, 2, 3, which are their own versions. A user’s word gets one: "4:tea". */
type Versioned = number | string;
type Copy = { value: Versioned };
type Messages = { store: Copy; stored: object; query: object; copy: Copy };

const FRESH = 'reads see completed writes';
const W = 2;

const versionOf = (value: Versioned): number => parseInt(String(value));
const contentOf = (value: Versioned) =>
  typeof value === 'number' ? value : value.replace(/^\d+:/, '');
const newer = (a: Versioned, b: Versioned): Versioned => (versionOf(b) > versionOf(a) ? b : a);

export default protocol<Messages>('Quorums and ABD', (sim) => {
  const readsOne = sim.variant('read one', { breaks: { [FRESH]: 0.17, linearizable: 0.37 } });
  sim.variant('read a majority', { breaks: { linearizable: 0.22 } });
  const repairs = sim.variant('background read repair', { breaks: { linearizable: 0.21 } });
  const writesBack = sim.defaultVariant('write back');
  const writes = sim.parameter('writes', 1, { min: 1, max: 10 });
  const reads = sim.parameter('reads', 4, { min: 2, max: 20, explore: 2 });
  const R = readsOne ? 1 : 2;

  const register = sim.linearizable('register', { initial: 0 });
  const writer = sim.role('writer', { state: { done: 0 }, show: [] });
  const replicas = sim.role('replica', { count: 3, state: { value: 0 } as Copy });
  const reader = sim.role('reader', { state: { done: 0 }, show: [] });

  // A replica keeps the newest value that it has seen.
  replicas.on('store', (me, { value }) => {
    me.state.value = newer(me.state.value, value);
    me.reply('stored');
  });
  replicas.on('query', (me) => me.reply('copy', me.state));

  function store(me: ScriptNode<typeof writer>, name: string, value: Versioned): void {
    me.draw.quorum(name, me.callMany(replicas, 'store', { value }, { reply: 'stored', count: W }));
  }

  function write(me: ScriptNode<typeof writer>, value: Versioned): void {
    me.invoke(register.write, { value: contentOf(value) });
    store(me, `write ${value}`, value);
    me.ok();
    me.state.done++;
  }
  writer.repeat((me) => write(me, me.state.done + 1), { until: ({ done }) => done === writes });
  writer.command('write', { value: 'v#' }, (me, { value }) =>
    write(me, `${me.state.done + 1}:${value}`),
  );

  function read(me: ScriptNode<typeof reader>): void {
    // If R + W > N, these replicas include one from the quorum of every completed write.
    me.invoke(register.read);
    const copies = me.callMany(replicas, 'query', {}, { reply: 'copy', count: R });
    const value = copies.map(({ body }) => body.value).reduce(newer);
    me.draw.quorum(`read ${value}`, copies);

    const stale = copies.filter(({ body }) => body.value !== value).map(({ from }) => from);
    // Read repair updates the stale replicas later, and the read does not wait for it.
    if (repairs)
      for (const replica of stale) me.setTimer('repair', [10, 60], `${replica} ${value}`);
    // ABD returns a value only when W replicas have it. If R = W copies agree, they already do.
    if (writesBack && stale.length > 0) store(me, `write back ${value}`, value);
    me.ok(contentOf(value));
    me.state.done++;
  }
  reader.repeat(read, { until: ({ done }) => done === reads });
  reader.command('read', read);
  reader.onTimer('repair', (me, key) => {
    const [replica = '', value = ''] = key.split(/ (.*)/s);
    me.send(replica, 'store', { value: Number(value) || value });
  });
  reader.on('stored', () => {});

  // Some of the writer's messages are slow, so that a write can overlap several reads.
  sim.network({ link: 'fifo', latency: [2, 12] });
  sim.network({ from: writer, tailLatency: { probability: 0.6, latency: [70, 120] } });
  sim.duration(5000);
  sim.explore({ maxTimeouts: 1 });

  // A user can repeat a word, so a read is fresh if any write that is late enough has its value.
  sim.always(FRESH, ({ operations }) => {
    const allWrites = operations.filter(({ name }) => name === 'write');
    const values = allWrites.map(({ args }) => args.value);
    const returned = operations.filter(({ name, outcome }) => name === 'read' && outcome === 'ok');
    return returned.every((result) => {
      const { value } = result;
      const seen = values.lastIndexOf(value);
      const isNewer = (other: unknown, index: number) =>
        typeof other === 'number' && typeof value === 'number' ? other > value : index > seen;
      return !allWrites.some(
        (w, index) => isNewer(values[index], index) && sim.precedes(w, result),
      );
    });
  });
  // The crash of a client ends its open operation, with an unknown outcome.
  sim.atEnd('all operations return', ({ operations }) =>
    operations.every(({ outcome }) => outcome !== 'pending'),
  );

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Read and write quorums',
    setting: `A writer and a reader share a register on replicas R1, R2 and R3. A write goes to all
      three and returns after two replies.`,
    explanation: `If R + W > N, every read quorum overlaps the quorum of every completed write. A
      write in progress may be on one replica only, though. One read can see it and the next can
      miss it, which is not linearizable.`,
    fix: {
      variant: 'write back',
      text: `Before it returns a value, the reader makes sure that a write quorum has it. Every
        later read quorum overlaps that quorum. This is the ABD algorithm.`,
    },
    seed: 32,
    variants: {
      'read a majority': {
        kind: 'tempting',
        ends: 'a read goes back in time',
        rule: 'A read returns the newest value among the first two replies.',
      },
      'read one': {
        kind: 'buggy',
        ends: 'a read misses a write',
        rule: 'A read returns the first reply.',
      },
      'background read repair': {
        kind: 'tempting',
        ends: 'a read goes back in time',
        rule: 'A read returns the newer of two replies, and repairs the stale replica later.',
      },
      'write back': {
        kind: 'fixed',
        ends: 'linearizable',
        rule: 'A read takes the newer of two replies, and returns once two replicas have it.',
      },
    },
  });

  sim.question(
    'The writer writes 1 over 0, and some of its messages are slow. The reader reads four times.',
    {
      'A read misses a write that had completed': {
        violates: FRESH,
        because: 'Its quorum may include the stale replica.',
        whyNot: 'Two of three replicas have the write, so any two replies include one of them.',
      },
      'A read returns 1, and a later read returns 0': {
        violates: 'linearizable',
        because: 'The two reads can use different quorums.',
        whyNot: 'A read returns 1 only when two replicas have it.',
        often: 'In how many of 100 runs does a read go back to the old value?',
      },
      'No read goes back to an older value': {
        because: 'The replicas keep only newer values.',
        why: 'Once a read had returned 1, every later quorum included a replica with that value.',
      },
    },
    {
      variants: ['read a majority', 'read one', 'background read repair', 'write back'],
      stop: { receive: 'query' },
      order: [2, 1, 0],
    },
  );

  sim.step('The write of {value} reaches its first replica, {node}, and is not yet complete.', {
    receive: 'store',
    label: '{node} has the write',
  });
  sim.step('The reader gets {value}, because its quorum includes a replica with the new value.', {
    ok: 'read',
    data: { value: 1 },
    label: 'A read returns 1',
  });
  sim.step('The reader sends the new value, {value}, to {peer} to store.', {
    send: 'store',
    node: 'reader',
    label: 'The reader stores it too',
  });
  sim.step('Two replicas have acknowledged the write.', {
    ok: 'write',
    label: 'The write completes',
  });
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
});
