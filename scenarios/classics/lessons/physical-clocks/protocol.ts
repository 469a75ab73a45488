/**
 * Last write wins, with skewed clocks. R1 makes edit 1. R2 sees it and makes edit 2, and R3 sees
 * that and makes edit 3. Each replica keeps the edit with the highest timestamp.
 */
import { type Node, protocol } from '#lightcone';

/** A time in ms, and a counter that breaks ties. A wall clock leaves the counter at 0. */
type Stamp = readonly [l: number, c: number];
type Messages = { ask: object; time: { t: number }; write: { edit: number; ts: Stamp } };

const LAST_WINS = 'the last edit wins';
const LEAD = 'HLC minus local clock';
const ZERO: Stamp = [0, 0];

export default protocol<Messages>('Clock skew and hybrid logical clocks', (sim) => {
  sim.variant('wall clock', { breaks: { [LAST_WINS]: 0.33 } });
  const synchronises = sim.variant('synchronise first', { breaks: { [LAST_WINS]: 0.24 } });
  const isHybrid = sim.defaultVariant('hybrid logical clock');
  const skew = sim.parameter('skew', 40, { min: 0, max: 200, unit: 'ms' });

  const replicas = sim.role('replica', {
    count: 3,
    state: { edit: 0, ts: ZERO, hlc: ZERO, correction: 0, newest: 0, seen: new Set<string>() },
    show: ['edit'],
    symmetric: false,
  });
  type Replica = Node<typeof replicas>;

  /** Returns the timestamp of a local event, or of the receipt of a message. */
  function tick(me: Replica, received: Stamp = ZERO): Stamp {
    const physical = Math.floor(me.now()) + me.state.correction;
    me.draw.clock(physical);
    if (!isHybrid) return [physical, 0];
    // l is the highest physical time that the replica has heard of. c orders events with equal l.
    const l = Math.max(me.state.hlc[0], received[0], physical);
    const ties = [me.state.hlc, received].filter(([time]) => time === l);
    me.state.hlc = [l, Math.max(0, ...ties.map(([, c]) => c + 1))];
    me.mark(LEAD, l - physical);
    return me.state.hlc;
  }

  /** Last write wins. Edit n comes from replica n, so the writer breaks a tie. */
  function store(me: Replica, edit: number, ts: Stamp): void {
    const order = ts[0] - me.state.ts[0] || ts[1] - me.state.ts[1] || edit - me.state.edit;
    if (order > 0) Object.assign(me.state, { edit, ts });
    me.state.newest = Math.max(me.state.newest, edit);
    me.record(me.state.edit === me.state.newest ? 'keeps' : 'discards', me.state.newest);
    if (edit > me.state.edit) me.draw.flag(`edit ${edit} loses`);
  }

  function write(me: Replica, edit: number, ts: Stamp): void {
    me.draw.value(isHybrid ? ts : ts[0]);
    store(me, edit, ts);
    me.broadcast('write', { edit, ts });
  }

  if (synchronises) {
    const server = sim.role('server');
    server.on('ask', (me) => me.reply('time', { t: Math.floor(me.now()) }));
  }
  replicas.run((me) => {
    if (synchronises) {
      // Cristian's algorithm assumes that the reply took half of the round trip.
      const sentAt = me.now();
      const { t } = me.call('server', 'ask', {}, { reply: 'time' }).body;
      me.state.correction = Math.round(t + (me.now() - sentAt) / 2 - me.now());
    }
    if (me.index > 0) return;
    me.sleep(synchronises ? 70 : 5);
    write(me, 1, tick(me));
  });
  replicas.on('write', (me, { edit, ts }) => {
    // A duplicate must not cause a second edit.
    const id = `${edit} at ${ts.join()}`;
    if (me.state.seen.has(id)) return;
    me.state.seen.add(id);
    // The receipt and the next edit are one event, with one timestamp.
    const now = tick(me, ts);
    store(me, edit, ts);
    if (edit === me.index) write(me, edit + 1, now);
  });

  sim.skew(replicas, [0, skew]);
  sim.network({ latency: [2, 8], tailLatency: { probability: 0.3, latency: [20, 35] } });

  sim.atEnd('the replicas agree', () => {
    const edits = replicas.nodes.filter(({ isUp }) => isUp).map(({ state }) => state.edit);
    return edits.every((edit) => edit === edits[0]);
  });
  // Each replica keeps the last of the edits that have reached it.
  sim.atEnd<number>(LAST_WINS, (history) => {
    if (replicas.states.some(({ edit, newest }) => edit !== newest)) return false;
    // A crash erases the state, but not the record of a lost edit.
    const kept = history.marks.filter(({ label }) => label === 'keeps');
    const lost = history.marks.filter(({ label }) => label === 'discards');
    return lost.every((a) => kept.some((b) => b.node === a.node && b.data > a.data));
  });
  if (isHybrid) {
    sim.always<number>('the HLC leads by at most the skew', ({ marks }) =>
      marks.every(({ label, data }) => label !== LEAD || (data >= 0 && data <= skew)),
    );
  }

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Clock skew and last write wins',
    setting: `Replicas R1, R2 and R3 edit one value in turn, each after seeing the previous edit,
      and keep the edit with the highest timestamp. Their clocks differ by up to 40 ms.`,
    explanation: `If the skew between two clocks exceeds a message’s latency, an edit can get a
      lower timestamp than the edit that it replaces. Last write wins then discards the newer edit
      on every replica, and reports no error.`,
    fix: {
      variant: 'hybrid logical clock',
      text: `A hybrid logical clock takes the highest physical time that the replica has heard of,
        and breaks ties with a counter. An edit then has a higher timestamp than every edit that it
        has seen.`,
    },
    seed: 14,
    variants: {
      'wall clock': {
        kind: 'buggy',
        ends: 'the last edit is lost',
        rule: 'An edit’s timestamp is its replica’s clock reading.',
      },
      'synchronise first': {
        kind: 'tempting',
        ends: 'the last edit is still lost',
        rule: 'Each replica first corrects its clock by asking a time server.',
      },
      'hybrid logical clock': {
        kind: 'fixed',
        ends: 'the last edit wins',
        rule: 'An edit’s timestamp comes from a hybrid logical clock.',
      },
    },
  });

  sim.question(
    'R1 is about to make edit 1. Every edit reaches every replica.',
    {
      'The replicas end with different edits': {
        event: { violated: 'the replicas agree' },
        because: 'They receive the edits in different orders.',
        whyNot: 'Every replica keeps the highest timestamp, whatever the order of arrival.',
      },
      'An edit loses to an edit that it replaced': {
        event: { violated: LAST_WINS },
        because: 'Its replica’s clock is behind.',
        whyNot: 'A hybrid logical clock passes every timestamp that it receives.',
        often: 'In how many of 100 runs is the last edit lost?',
      },
      'The last edit wins': {
        because: 'It is made last, so its timestamp is highest.',
        why: 'Edit 3 got the highest timestamp in this run.',
      },
    },
    {
      variants: ['wall clock', 'synchronise first', 'hybrid logical clock'],
      stop: { send: 'write' },
      order: [1, 2, 0],
    },
  );

  sim.step('R1 makes the first edit, and sends it with its timestamp.', {
    send: 'write',
    node: 'R1',
    label: 'R1 makes edit 1',
  });
  sim.step('R2 has seen edit 1, and makes edit 2.', {
    send: 'write',
    node: 'R2',
    label: 'R2 edits it',
  });
  sim.step('R3 has seen edit 2, and makes edit 3.', {
    send: 'write',
    node: 'R3',
    label: 'R3 makes the last edit',
  });
  sim.step('An older edit has the highest timestamp, so the replicas discard edit 3.', {
    violated: LAST_WINS,
    label: 'An older edit wins',
    looksBeyond: true,
  });
});
