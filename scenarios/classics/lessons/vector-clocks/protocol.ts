/** Vector clocks. Three processes exchange messages, and each keeps one counter per process. */
import { type Node, protocol } from '#lightcone';

type Vector = readonly number[];
type Messages = { m: { V: Vector } };

const CONDITION = 'a → b implies V(a) < V(b)';
const CONVERSE = 'V(a) < V(b) implies a → b';

/** u < v if no entry of u is larger, and at least one is smaller. */
function isLess(u: Vector, v: Vector): boolean {
  return u.every((n, i) => n <= v[i]!) && u.some((n, i) => n < v[i]!);
}

export default protocol<Messages>('Vector clocks', (sim) => {
  const oneEntry = sim.variant('one entry', { breaks: { [CONVERSE]: 0.9999 } });
  const twoEntries = sim.variant('two entries', { breaks: { [CONVERSE]: 0.998 } });
  const senderOnly = sim.variant('merge only the sender', { breaks: { [CONDITION]: 0.7 } });
  sim.defaultVariant('entrywise max');
  const sends = sim.parameter('sends', 2, { min: 1, max: 6, explore: 1 });

  // With fewer entries than processes, some processes share one. One entry is a Lamport clock.
  const size = oneEntry ? 1 : twoEntries ? 2 : 3;
  const processes = sim.role('process', {
    count: 3,
    state: { clock: Array.from({ length: size }, () => 0), sent: 0 },
    show: [],
    symmetric: false,
  });
  const entryOf = (name: string): number => processes.names.indexOf(name) % size;

  /** At each event, a process increments its own entry. The result is the event's timestamp V. */
  function tick(me: Node<typeof processes>, event: string): void {
    me.state.clock = me.state.clock.map((n, i) => (i === entryOf(me.name) ? n + 1 : n));
    me.mark(event, me.state.clock);
    me.draw.value(me.state.clock);
  }

  processes.repeat(
    (me) => {
      me.sleep([2, 25]);
      tick(me, 'send');
      // A message carries the timestamp of its send.
      me.send(me.choose(me.peers, { label: 'recipient' }), 'm', { V: me.state.clock });
      me.state.sent += 1;
    },
    { until: (state) => state.sent === sends },
  );

  // The receiver takes the maximum of each entry, and so learns all that the sender knew.
  // Entry i then counts the events of process i in the past light cone of this event.
  processes.on('m', (me, { V }, { from }) => {
    me.state.clock = me.state.clock.map((n, i) =>
      senderOnly && i !== entryOf(from) ? n : Math.max(n, V[i]!),
    );
    tick(me, 'receive');
  });

  sim.network({ latency: [4, 16] });

  sim.forAllPairs<Vector>(CONDITION, (a, b) => !sim.happensBefore(a, b) || isLess(a.data, b.data));
  sim.forAllPairs<Vector>(CONVERSE, (a, b) => !isLess(a.data, b.data) || sim.happensBefore(a, b));
  // Each event advances its process's own entry.
  sim.atEnd<Vector>('the clocks count every event', ({ marks }) =>
    processes.names.every((name) =>
      marks.filter(({ node }) => node === name).every(({ data }, i) => data[entryOf(name)]! > i),
    ),
  );

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Vector clocks',
    setting: `Processes P1, P2 and P3 exchange messages, and give each send and receive a vector V
      of counters. One vector is less than another if no entry is larger and at least one is
      smaller.`,
    explanation: `Entry i of a vector counts the events of process i that happen before or at this
      event. The vector therefore describes the whole past light cone, and V(a) < V(b) exactly when
      a → b. Incomparable vectors mean concurrent events.`,
    fix: {
      variant: 'entrywise max',
      text: `Each process has its own entry, and a receiver takes the maximum of every entry. It
        then learns all that the sender knew, including what the sender heard from others.`,
    },
    seed: 2,
    variants: {
      'merge only the sender': {
        kind: 'buggy',
        ends: 'indirect causes are missed',
        rule: 'A receiver merges only the sender’s own entry, and ignores the others.',
      },
      'one entry': {
        kind: 'buggy',
        ends: 'concurrent events look ordered',
        rule: 'All three processes share one entry, as in a Lamport clock.',
      },
      'two entries': {
        kind: 'tempting',
        ends: 'concurrent events look ordered',
        rule: 'To save space, P1 and P3 share one of two entries.',
      },
      'entrywise max': {
        kind: 'fixed',
        ends: 'vectors match causality',
        rule: 'A receiver takes the maximum of all three entries.',
      },
    },
  });

  const areIncomparable = (u: Vector, v: Vector) =>
    u.some((n, i) => n > v[i]!) && u.some((n, i) => n < v[i]!);
  sim.question<Vector>(
    'Each process sends two messages, and increments its own entry at each event.',
    {
      'V(a) < V(b) although a and b are concurrent': {
        violates: CONVERSE,
        because: 'This happens with Lamport clocks.',
        whyNot: 'An entry reaches another process only through a chain of messages.',
      },
      'Two events have equal vectors': {
        when: ({ marks }) =>
          marks.find((b, i) => marks.slice(0, i).some((a) => String(a.data) === String(b.data))),
        because: 'Two processes can count alike.',
        whyNot: `Each event increments its own entry to a value that no earlier or concurrent event
          knows.`,
      },
      'a happens before b, but V(a) < V(b) is false': {
        violates: CONDITION,
        because: 'News can travel through a third process.',
        whyNot: 'A receiver takes the maximum of every entry, so vectors only grow along a chain.',
        often: 'In how many of 100 runs does a vector omit a cause?',
      },
      'Two concurrent events have incomparable vectors': {
        when: ({ marks }) =>
          marks.find((b, i) => marks.slice(0, i).some((a) => areIncomparable(a.data, b.data))),
        because: 'Each knows something that the other does not.',
      },
    },
    {
      variants: ['merge only the sender', 'entrywise max'],
      stop: { mark: 'send', nth: 2 },
      order: [3, 0, 2, 1],
    },
  );

  sim.step('{node} increments its entry, and puts the vector [{data}] in its message.', {
    mark: 'send',
    label: 'A send increments an entry',
  });
  sim.step(
    `{node} merges the vector [{m.V}] from {m.peer} into its own and increments its entry, which
      gives [{data}].`,
    { mark: 'receive', label: 'A receive merges', earlier: { m: { receive: 'm' } } },
  );
  sim.step(
    `{node}’s vector [{data}] omits an event that the sender knew about, so a cause looks
      concurrent.`,
    { violated: CONDITION, label: 'A cause is missing' },
  );
  sim.step('{node}’s vector [{data}] is comparable with that of a concurrent event.', {
    violated: CONVERSE,
    label: 'Ordered, but concurrent',
  });
});
