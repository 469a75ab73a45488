/** Lamport's logical clocks. Three processes exchange messages and number their events. */
import { type Node, protocol } from '#lightcone';

type Messages = { m: { L: number } };

const CONDITION = 'a → b implies L(a) < L(b)';
const CONVERSE = 'L(a) < L(b) implies a → b';

export default protocol<Messages>('Lamport clocks and happens-before', (sim) => {
  const countsAlone = sim.variant('each counts alone', { breaks: { [CONDITION]: 0.85 } });
  const noIncrement = sim.variant('max without increment', { breaks: { [CONDITION]: 0.85 } });
  // The clocks of this variant are correct. It claims more than they promise.
  const claimsConverse = sim.variant('the converse', { breaks: { [CONVERSE]: 0.9999 } });
  sim.defaultVariant('max plus one');
  const sends = sim.parameter('sends', 2, { min: 1, max: 6, explore: 1 });

  const processes = sim.role('process', { count: 3, state: { clock: 0, sent: 0 }, show: [] });

  /** Gives the current event its timestamp L. */
  function stamp(me: Node<typeof processes>, event: string, clock: number): void {
    me.state.clock = clock;
    me.mark(event, clock);
    me.draw.value(clock);
  }

  processes.repeat(
    (me) => {
      me.sleep([2, 25]);
      // Rule IR1: a process increments its clock between any two events.
      stamp(me, 'send', me.state.clock + 1);
      // Rule IR2 (a): a message carries the timestamp of its send.
      me.send(me.choose(me.peers, { label: 'recipient' }), 'm', { L: me.state.clock });
      me.state.sent += 1;
    },
    { until: (state) => state.sent === sends },
  );

  processes.on('m', (me, { L }) => {
    const { clock } = me.state;
    if (countsAlone) stamp(me, 'receive', clock + 1);
    // The bug: the clock catches up with the message, but does not pass it.
    else if (noIncrement) stamp(me, 'receive', Math.max(clock + 1, L));
    // Rule IR2 (b): the receiver moves its clock past the message's timestamp.
    else stamp(me, 'receive', Math.max(clock, L) + 1);
  });

  sim.network({ latency: [4, 16] });

  // The clock condition. a → b means that a chain of local steps and messages leads from a to b:
  // a lies in the past light cone of b. The simulator knows this relation without any clock.
  sim.forAllPairs<number>(CONDITION, (a, b) => !sim.happensBefore(a, b) || a.data < b.data);
  if (claimsConverse) {
    sim.forAllPairs<number>(CONVERSE, (a, b) => a.data >= b.data || sim.happensBefore(a, b));
  }
  // Each event advances its process's clock by at least 1.
  sim.atEnd<number>('the clocks count every event', ({ marks }) =>
    processes.names.every((name) =>
      marks.filter(({ node }) => node === name).every(({ data }, i) => data > i),
    ),
  );

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Lamport clocks',
    setting: `Processes P1, P2 and P3 send messages to each other, and give each send and receive a
      timestamp L. We write a → b if a chain of local steps and messages leads from event a to event
      b.`,
    explanation: `Happens-before is a partial order: two events with no chain between them are
      concurrent. Lamport timestamps respect that order, but numbers are totally ordered. A smaller
      timestamp therefore does not show that one event influenced another.`,
    fix: {
      variant: 'max plus one',
      text: `The clocks stay the same, and the claim changes. Rely only on the clock condition: a →
        b implies L(a) < L(b). To detect concurrency, use vector clocks.`,
    },
    seed: 1,
    variants: {
      'the converse': {
        kind: 'tempting',
        ends: 'concurrent events look ordered',
        rule: `A receiver sets its clock to one more than the larger of its own value and the
          message’s.`,
      },
      'each counts alone': {
        kind: 'buggy',
        ends: 'an effect precedes its cause',
        rule: 'Each process counts its own events, and ignores the timestamps of messages.',
      },
      'max without increment': {
        kind: 'tempting',
        ends: 'a receive ties with its send',
        rule: 'A receiver catches up with the timestamp of a message, but does not pass it.',
      },
      'max plus one': {
        kind: 'fixed',
        ends: 'causes have smaller timestamps',
        rule: 'A receiver takes the maximum plus one, and only the clock condition is claimed.',
      },
    },
  });

  sim.question<number>(
    'Each process sends two messages to random peers.',
    {
      'A receive has a timestamp no larger than its send': {
        violates: CONDITION,
        because: 'The receiver may have had fewer events.',
        whyNot: 'The receiver moves its clock past the timestamp of the message.',
      },
      'An event has a smaller timestamp than one that occurred earlier': {
        when: ({ marks }) => marks.find((b, i) => marks.slice(0, i).some((a) => b.data < a.data)),
        because: 'Clocks count events, not time.',
        why: `The two events are concurrent, and their processes have seen different numbers of
          events.`,
      },
      'Two events have equal timestamps': {
        when: ({ marks }) => marks.find((b, i) => marks.slice(0, i).some((a) => b.data === a.data)),
        because: 'Processes count independently.',
        why: 'The two events are concurrent, so no message made either clock pass the other.',
      },
    },
    { variants: ['the converse', 'max plus one'], stop: { mark: 'send' }, order: [2, 0, 1] },
  );

  sim.step('{node} increments its clock to {data}, and puts that timestamp in its message.', {
    mark: 'send',
    label: 'A send gets timestamp {data}',
  });
  sim.step(
    `{node} gives its receive timestamp {data}, which should be larger than that of the send,
      because the send happened before it.`,
    { mark: 'receive', label: 'The first receive' },
  );
  sim.step(
    `{node}’s {label} gets timestamp {data}, which is no larger than that of an event that happened
      before it.`,
    { violated: CONDITION, label: 'No larger than its cause' },
  );
  sim.step(
    `{node}’s {label} gets timestamp {data}, which orders it against an event that no chain connects
      it to.`,
    { violated: CONVERSE, label: 'Ordered, but concurrent' },
  );
});
