/**
 * Assignment: vector-clocks. Only the code of the role `clock` is graded.
 * It may add fields to its state, but it may not use timers, clocks or choices.
 */
import { protocol, type ScriptNode } from '#lightcone';

type Stamp = number[];
type Event = { id: string; stamp: Stamp; cause: string | null };
type Messages = {
  sending: object;
  receiving: { stamp: Stamp };
  stamp: { stamp: Stamp };
  hello: { id: string; stamp: Stamp };
};

export default protocol<Messages>('Vector clocks', (sim) => {
  // Each process asks its own clock to stamp each event. Entry `me.index` is the clock's own.
  const clock = sim.role('clock', { count: 3, state: { vector: [0, 0, 0] }, show: ['vector'] });

  clock.on('sending', (me) => {
    me.state.vector = me.state.vector.map((count, i) => (i === me.index ? count + 1 : count));
    me.reply('stamp', { stamp: me.state.vector });
  });

  clock.on('receiving', (me, _message) => {
    // BEGIN SOLUTION: the process has received a message with the stamp `_message.stamp`.
    me.state.vector = me.state.vector.map((own, i) => {
      const latest = Math.max(own, Number(_message.stamp[i]));
      // SURVIVOR `2`: A clock may advance its own entry by any positive amount.
      return i === me.index ? latest + 1 : latest;
    });
    // END SOLUTION
    me.reply('stamp', { stamp: me.state.vector });
  });

  // The grader uses its own copy of everything below.
  sim.assignment({
    role: clock,
    task: `Write the handler that stamps a receive event. One stamp must be less than another
      exactly when its event happens before the other.`,
    source: 'Fidge (1988) and Mattern (1989)',
    sends: ['stamp'],
    forbids: ['timers', 'clocks', 'choices', 'marks', 'peers'],
  });
  const sends = sim.parameter('sends', 10, { min: 1, max: 20, explore: 1 });
  // In a long run, P1 broadcasts this many messages. P3 hears of them from P2 before they arrive.
  const long = sim.parameter('long run', 0, { min: 0, max: 110 });
  // One process is much busier than another, so that the entries differ in size.
  const quotas = long > 0 ? [long, 1, 0] : [1, 2, 4].map((share) => Math.ceil(sends / share));
  const member = sim.role('process', {
    count: 3,
    mayWaitForever: true,
    state: { events: [] as Event[] },
  });

  /** Returns a message that has arrived, or nothing if it is time to send one. */
  function wait(me: ScriptNode<typeof member>) {
    const { events } = me.state;
    const isDone = events.filter(({ cause }) => cause === null).length === quotas[me.index];
    if (isDone || (long > 0 && me.index === 1 && events.length < long)) return me.receive('hello');
    return long > 0 ? undefined : me.receive('hello', { timeout: [1, 20 + 15 * me.index] });
  }

  member.repeat((me) => {
    const hello = wait(me);
    const own = `C${me.index + 1}`;
    const { stamp } = hello
      ? me.call(own, 'receiving', { stamp: hello.body.stamp }, { reply: 'stamp' }).body
      : me.call(own, 'sending', {}, { reply: 'stamp' }).body;
    const id = `${me.name}.${me.state.events.length + 1}`;
    me.state.events.push({ id, stamp, cause: hello?.body.id ?? null });
    me.draw.flag(`${id} [${stamp}]`);
    const later = member.names.slice(me.index + 1);
    if (!hello) me.send(long > 0 ? later : me.choose(me.peers), 'hello', { id, stamp });
  });

  sim.network({ latency: 1 });
  const tailLatency = { probability: 0.3, latency: [30, 150] } as const;
  if (long > 0) sim.network({ from: 'P1', to: 'P3', latency: 3 * long + 10 });
  else sim.network({ from: member, to: member, latency: [1, 15], tailLatency });
  sim.explore({ maxTimeouts: sends });

  const listHistories = () => member.states.map(({ events }) => events);
  const explain = () => findWrongStamps(listHistories());
  sim.always('stamps match happens-before', () => !explain(), { explain });
  const total = long > 0 ? 3 * long + 2 : quotas.reduce((sum, quota) => sum + 2 * quota, 0);
  sim.atEnd('every event has a stamp', () => listHistories().flat().length === total, {
    explain: () => 'A process waits forever, because its clock does not reply.',
  });
});

/** Compares the latest event of each process with all events. */
function findWrongStamps(histories: Event[][]): string | undefined {
  const causes = new Map(
    histories.flatMap((events) => events.map((one, i) => [one.id, [events[i - 1]?.id, one.cause]])),
  );
  const findPast = ({ id }: Event) => {
    const past = new Set(causes.get(id));
    for (const one of past) for (const cause of causes.get(one ?? '') ?? []) past.add(cause);
    return past;
  };
  for (const last of histories.flatMap((events) => events.slice(-1))) {
    const past = findPast(last);
    for (const events of histories) {
      // If this event happens after `last`, so do the later ones of its process.
      const first = events.find(({ stamp }) => isLess(last.stamp, stamp));
      for (const other of events) {
        if (past.has(other.id) !== isLess(other.stamp, last.stamp))
          return describe(other, last, past.has(other.id));
        if (other === first && !findPast(other).has(last.id)) return describe(last, other, false);
      }
    }
  }
  return undefined;
}

function isLess(a: Stamp, b: Stamp): boolean {
  const gaps = [0, 1, 2].map((i) => Number(b[i]) - Number(a[i]));
  return gaps.every((gap) => gap >= 0) && gaps.some((gap) => gap > 0);
}

function describe(a: Event, b: Event, isBefore: boolean): string {
  return isBefore
    ? `${a.id} happened before ${b.id}, but [${a.stamp}] is not less than [${b.stamp}].`
    : `${a.id} did not happen before ${b.id}, but [${a.stamp}] is less than [${b.stamp}].`;
}
