/** The Chandy–Lamport snapshot. Banks with $100 each transfer money while B1 starts an audit. */
import { type Mark, type Node, protocol } from '#lightcone';

type Messages = { pay: { amount: number }; marker: object };

const TOTAL = 'the snapshot has all the money';

export default protocol<Messages>('Chandy–Lamport snapshots', (sim) => {
  const noChannels = sim.variant('no channel state', { breaks: { [TOTAL]: 0.93 } });
  const overtaking = sim.variant('markers without FIFO links', { breaks: { [TOTAL]: 0.56 } });
  sim.defaultVariant('markers and channel state');
  const count = sim.parameter('banks', 3, { min: 2, max: 5, explore: 2 });
  const transfers = sim.parameter('transfers', 2, { min: 1, max: 3, explore: 1 });

  const banks = sim.role('bank', {
    count,
    state: {
      balance: 100,
      sent: 0,
      recorded: null as number | null,
      /** The incoming channels on which the bank still waits for a marker. */
      recording: new Set<string>(),
      /** The recorded state of the incoming channels, as a sum. */
      inTransit: 0,
    },
    show: ['balance'],
    symmetric: false,
  });

  /** The marker-sending rule: record the state, then send a marker before any other message. */
  function record(me: Node<typeof banks>): void {
    me.state.recorded = me.state.balance;
    me.state.recording = new Set(me.peers);
    me.broadcast('marker');
    me.draw.cut('snapshot');
    me.draw.value(`$${me.state.balance}`);
  }

  banks.onStart((me) => {
    if (me.index === 0) me.setTimer('audit', [10, 30]);
  });
  banks.onTimer('audit', record);

  // The marker-receiving rule: record on the first marker, and stop recording its channel.
  banks.on('marker', (me, _body, { from }) => {
    if (me.state.recorded === null) record(me);
    if (!me.state.recording.delete(from) || me.state.recording.size > 0) return;
    me.mark('report', me.state.recorded! + me.state.inTransit);
  });

  banks.repeat(
    (me) => {
      me.sleep([3, 28]);
      const amount = 10 * (me.index + 1);
      // A bank makes no transfer that it cannot cover.
      if (me.state.balance >= amount) {
        me.state.balance -= amount;
        me.mark('balance', me.state.balance);
        me.send(me.choose(me.peers, { label: 'payee' }), 'pay', { amount });
      }
      me.state.sent += 1;
    },
    { until: (state) => state.sent === transfers },
  );
  banks.on('pay', (me, { amount }, { from }) => {
    me.state.balance += amount;
    me.mark('balance', me.state.balance);
    // Money that arrives after the bank recorded, but before the sender's marker, crosses the cut.
    if (noChannels || !me.state.recording.has(from)) return;
    me.state.inTransit += amount;
    me.draw.value(`+$${amount}`);
  });

  sim.network({ link: overtaking ? 'unordered' : 'fifo', latency: [3, 20] });
  sim.explore({ maxTimeouts: transfers });

  // A crash erases a bank's part of the snapshot, but cannot take back its report.
  const reports = (marks: readonly Mark<number>[]): number[] =>
    banks.nodes.flatMap(({ name, state: { recorded, inTransit, recording } }) => {
      if (recorded !== null && recording.size === 0) return recorded + inTransit;
      return marks.find(({ label, node }) => label === 'report' && node === name)?.data ?? [];
    });
  const isComplete = (marks: readonly Mark<number>[]) => reports(marks).length === count;
  const total = (marks: readonly Mark<number>[]) => reports(marks).reduce((a, b) => a + b, 0);
  sim.always<number>(TOTAL, ({ marks }) => !isComplete(marks) || total(marks) === 100 * count);
  sim.atEnd<number>('the snapshot completes', ({ marks }) => isComplete(marks));

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Consistent global snapshots',
    setting: `Banks B1, B2 and B3 have $100 each, and transfer money while B1 starts an audit. A
      bank records its balance when its first marker arrives, and then sends markers to the
      others.`,
    explanation: `The banks record at different moments, so some transfers are in flight across the
      cut. A snapshot must include them as channel state. Markers on reliable FIFO links ensure that
      no transfer is received before the cut and sent after it.`,
    fix: {
      variant: 'markers and channel state',
      text: `After it records its balance, a bank also records each transfer that arrives ahead of
        the sender’s marker. Those are exactly the transfers that cross the cut.`,
    },
    seed: 1,
    variants: {
      'no channel state': {
        kind: 'buggy',
        ends: 'money is missing',
        rule: 'Links are FIFO, and the snapshot has only the balances.',
      },
      'markers without FIFO links': {
        kind: 'tempting',
        ends: 'the total is wrong',
        rule: 'Banks also record incoming transfers, but messages can overtake each other.',
      },
      'markers and channel state': {
        kind: 'fixed',
        ends: 'the total is $300',
        rule: 'Links are FIFO, and banks also record transfers that arrive ahead of a marker.',
      },
    },
  });

  const sumBalances = () => banks.states.reduce((sum, { recorded }) => sum + (recorded ?? 0), 0);
  sim.question(
    'B1 is about to record its balance. Consider only the three recorded balances.',
    {
      'The balances total more than $300': {
        event: { draw: 'cut', nth: count },
        when: () => sumBalances() > 300,
        because: 'A transfer is counted at both banks.',
        whyNot: `A transfer that is sent after the cut follows the marker, so it also arrives after
          the cut.`,
      },
      'The balances total less than $300': {
        event: { draw: 'cut', nth: count },
        when: () => sumBalances() < 300,
        because: 'A transfer is in flight across the cut.',
      },
      'The balances total exactly $300': {
        because: 'Transfers create no money.',
        why: 'In total, no money crosses the cut in this run.',
      },
    },
    {
      variants: ['no channel state', 'markers and channel state', 'markers without FIFO links'],
      stop: { draw: 'cut' },
      order: [0, 2, 1],
    },
  );

  sim.step('B1 records its balance, and sends a marker on each link.', {
    draw: 'cut',
    node: 'B1',
    label: 'B1 starts the audit',
  });
  sim.step('{node} gets its first marker, so it records its balance and sends markers too.', {
    draw: 'cut',
    nth: 2,
    label: 'A marker arrives',
  });
  sim.step('{node} is the third bank to record its balance.', {
    draw: 'cut',
    nth: 3,
    label: '{node} records too',
  });
  sim.step(
    `{node}’s report of {data} completes the snapshot, but the total misses a transfer or counts one
      twice.`,
    { violated: TOTAL, label: 'The total is wrong' },
  );
});
