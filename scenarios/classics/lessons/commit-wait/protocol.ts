/**
 * Spanner's commit wait. A client commits T1 at shard S1, and only then starts T2 at S2.
 * If T2 gets the smaller timestamp, a snapshot between the two contains T2 but not T1.
 */
import { type Node, protocol } from '#lightcone';

type Messages = { commit: { tx: string }; committed: { s: number } };

const EXTERNAL = 'external consistency';

export default protocol<Messages>('TrueTime and commit wait', (sim) => {
  const noWait = sim.variant('no wait', { breaks: { [EXTERNAL]: 0.64 } });
  const halfWait = sim.variant('wait for the local clock', { breaks: { [EXTERNAL]: 0.09 } });
  const badClock = sim.variant('clock outside its bound', { breaks: { [EXTERNAL]: 0.35 } });
  const isCorrect = sim.defaultVariant('commit wait');
  const epsilon = sim.parameter('epsilon', 7, { min: 1, max: 50, unit: 'ms' });

  const client = sim.role('client', {
    state: { timestamps: [] as number[] },
    durable: ['timestamps'],
    show: [],
  });
  // Each shard commits one transaction, and logs its timestamp s.
  const shards = sim.role('shard', {
    count: 2,
    state: { s: null as number | null },
    durable: ['s'],
    show: [],
  });

  /** TT.now(): an interval that contains true time, if the clock's error is at most ε. */
  function ttNow(me: Node<typeof shards>): { earliest: number; latest: number } {
    me.draw.clock(me.now(), { uncertainty: epsilon });
    return { earliest: me.now() - epsilon, latest: me.now() + epsilon };
  }

  shards.repeat((me) => {
    const request = me.receive('commit');
    // The start rule: the timestamp s is at least TT.now().latest, so it is not in the past.
    // A repeated request keeps its timestamp.
    const s = me.state.s ?? Math.ceil(ttNow(me).latest);
    if (me.state.s === null) {
      me.mark('choose', s);
      me.state.s = s;
      me.sync();
    }
    me.draw.value(`s = ${s}`);
    if (!noWait) {
      // The commit wait rule: tell nobody until s < TT.now().earliest, so that s is in the past.
      // The bug: the local clock has passed s, but true time may be up to ε behind it.
      me.draw.startSpan('commit wait');
      if (halfWait) me.sleepUntil(s + 1);
      else while (ttNow(me).earliest <= s) me.sleepUntil(s + epsilon + 1);
      me.draw.endSpan('commit wait');
    }
    me.mark('reply', s);
    me.replyTo(request, 'committed', { s });
  });

  client.run((me) => {
    // The pause keeps the readings of slow clocks positive.
    me.sleep(badClock ? 3 * epsilon : epsilon);
    for (const [i, shard] of shards.names.entries()) {
      if (i < me.state.timestamps.length) continue;
      let reply;
      for (let timeout = 2 * epsilon + 50; !reply; timeout += 50) {
        reply = me.call(shard, 'commit', { tx: `T${i + 1}` }, { reply: 'committed', timeout });
      }
      const { s } = reply.body;
      me.state.timestamps.push(s);
      me.draw.flag(`T${i + 1} has s = ${s}`);
    }
  });

  // The clock of S1 is always ahead of true time, which is the dangerous case.
  const error = badClock ? 3 * epsilon : epsilon;
  sim.skew('S1', [0, error]);
  sim.skew('S2', [-error, error]);
  sim.network({ latency: 1 });
  sim.explore({ longTimers: ['wait timeout'] });

  // T1 commits before T2 starts, so T1 must have the smaller timestamp.
  sim.always(
    EXTERNAL,
    () => client.state.timestamps.every((s, i, all) => i === 0 || all[i - 1]! < s),
    { timed: true },
  );
  sim.atEnd('both transactions commit', () => client.state.timestamps.length === 2, {
    timed: true,
  });
  if (isCorrect) {
    // A mark's time is true time, which no shard knows.
    sim.always<number>('s lies within the wait', ({ marks }) =>
      marks.every(({ label, time, data: s }) => (label === 'choose' ? time <= s : s < time)),
    );
    sim.forAllPairs('the wait is at least twice epsilon', (a, b) => {
      const isWait = a.node === b.node && a.label === 'choose' && b.label === 'reply';
      return !isWait || a.data !== b.data || b.time - a.time >= 2 * epsilon;
    });
  }

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'TrueTime and commit wait',
    setting: `A client commits T1 at shard S1, and only then starts T2 at S2. Each shard takes its
      clock plus ε = 7 ms as the timestamp, and assumes that its clock is within ε of true time.`,
    explanation: `A timestamp from a fast clock lies in the future. If the client learns of the
      commit before that time, its next transaction can get a smaller timestamp from a slow clock. A
      snapshot between the two then contains T2 but not T1.`,
    fix: {
      variant: 'commit wait',
      text: `The shard replies only when its timestamp is certainly in the past, which takes at
        least 2ε. Any later transaction then gets a larger timestamp, provided that every clock is
        within ε of true time.`,
    },
    seed: 2,
    variants: {
      'no wait': { kind: 'buggy', ends: 'T2 is ordered first', rule: 'A shard replies at once.' },
      'wait for the local clock': {
        kind: 'tempting',
        ends: 'T2 is sometimes ordered first',
        rule: 'A shard replies when its own clock has passed the timestamp.',
      },
      'clock outside its bound': {
        kind: 'tempting',
        ends: 'the wait is too short',
        rule: `A shard waits until its clock minus ε has passed the timestamp, but clocks are up to
          3ε off.`,
      },
      'commit wait': {
        kind: 'fixed',
        ends: 'T1 is ordered first',
        rule: 'A shard replies when its clock minus ε has passed the timestamp.',
      },
    },
  });

  sim.question<number>(
    'Both clocks are within ε of true time, and a message takes 1 ms.',
    {
      'A shard chooses a timestamp below true time': {
        when: ({ marks }) =>
          marks.find(({ label, data, time }) => label === 'choose' && data < time),
        because: 'Its clock may be slow.',
        whyNot: 'The clock is at most ε behind, and the shard adds ε.',
      },
      'T2 gets a timestamp no larger than T1’s': {
        violates: EXTERNAL,
        because: 'S1’s clock may be ahead of S2’s.',
        whyNot: 'S1 replies only when true time has passed the timestamp of T1.',
        often: 'In how many of 100 runs is T2 not ordered after T1?',
      },
      'T2 gets the larger timestamp': {
        because: 'T2 starts later.',
        why: 'The time between the two choices exceeded the difference between the clocks.',
      },
    },
    {
      variants: ['no wait', 'wait for the local clock', 'commit wait'],
      stop: { receive: 'commit' },
      order: [1, 2, 0],
    },
  );

  sim.step('S1 takes the latest end of its interval, {data}, as the timestamp of T1.', {
    mark: 'choose',
    node: 'S1',
    label: 'S1 timestamps T1',
  });
  sim.step('S1 tells the client that T1 has committed.', {
    mark: 'reply',
    node: 'S1',
    label: 'S1 reveals the commit',
  });
  sim.step(
    'T2 has started after T1 committed, and S2 takes its timestamp, {data}, from its own clock.',
    { mark: 'choose', node: 'S2', label: 'S2 timestamps T2' },
  );
  sim.step('The timestamp of T2 is no larger than that of T1.', {
    violated: EXTERNAL,
    label: 'T2 is not ordered later',
  });
});
