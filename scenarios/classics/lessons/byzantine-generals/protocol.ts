/** The Byzantine generals problem: agreement although some nodes lie. */
import { protocol, type Mark, type Node } from '#lightcone';

type Order = 'attack' | 'retreat';
type Messages = { order: { v: Order }; relay: { v: Order } };

const AGREE = 'loyal lieutenants agree';
const OBEY = 'a loyal commander is obeyed';
const ORDERS = ['attack', 'retreat'] as const;
/** The rounds are synchronous: a loyal general's message arrives within this many ms. */
const ROUND = 50;

// Without a majority, the default is to retreat.
function majority(orders: readonly Order[]): Order {
  const attacks = orders.filter((order) => order === 'attack').length;
  return 2 * attacks > orders.length ? 'attack' : 'retreat';
}

// The oral-messages algorithm OM(1) of Lamport, Shostak and Pease (1982).
export default protocol<Messages>('The Byzantine generals problem', (sim) => {
  sim.defaultVariant('four generals');
  const noRelay = sim.variant('no relay', { breaks: { [AGREE]: 0.19 } });
  const three = sim.variant('three generals', { breaks: { [OBEY]: 0.17 } });
  const two = sim.variant('two traitors', { breaks: { [AGREE]: 0.13, [OBEY]: 0.12 } });

  const commander = sim.role('commander', {
    names: ['C'],
    state: { order: null as Order | null },
    durable: ['order'],
  });
  const lieutenants = sim.role('lieutenant', {
    count: three ? 2 : 3,
    state: { heard: new Map<string, Order>(), decision: null as Order | null },
    durable: ['heard', 'decision'],
    show: [],
  });

  // Step 1: the commander sends his order to every lieutenant.
  commander.onStart((me) => {
    me.state.order ??= me.choose(ORDERS);
    me.record(me.state.order);
    me.send(lieutenants, 'order', { v: me.state.order });
  });

  function hear(me: Node<typeof lieutenants>, from: string, v: Order): void {
    if (me.state.heard.has(from)) return;
    me.state.heard.set(from, v);
    // Step 2: each lieutenant relays the order that he received to the others. OM(0) does not.
    if (from === 'C' && !noRelay) me.broadcast('relay', { v });

    // Step 3: with a value from every other general, a lieutenant obeys the majority.
    if (me.state.heard.size < (noRelay ? 1 : lieutenants.count)) return;
    me.state.decision = majority([...me.state.heard.values()]);
    me.record(me.state.decision);
    me.draw.flag(`${me.state.decision}s`);
    for (const round of ['1', '2']) me.cancelTimer('round ends', round);
  }
  lieutenants.on('order', (me, { v }, { from }) => hear(me, from, v));
  lieutenants.on('relay', (me, { v }, { from }) => hear(me, from, v));

  // A message that is missing at the end of its round counts as "retreat".
  lieutenants.onStart((me) => {
    if (me.state.decision === null) me.setTimer('round ends', ROUND, '1');
    else me.record(me.state.decision); // He may have crashed just after writing it.
  });
  lieutenants.onTimer('round ends', (me, round) => {
    if (round === '1') me.setTimer('round ends', ROUND, '2');
    for (const from of round === '1' ? ['C'] : me.peers) hear(me, from, 'retreat');
  });
  sim.explore({ longTimers: ['round ends'] });

  // A traitor may tell each recipient either order. His silence would be the same as "retreat".
  const either = ORDERS.map((v) => ({ v }));
  sim.byzantine([commander, lieutenants], {
    count: two ? 2 : 1,
    lies: { order: either, relay: either },
  });

  const loyal = () => lieutenants.nodes.filter(({ isTraitor }) => !isTraitor);
  const by = (marks: readonly Mark[], name: string) => marks.filter(({ node }) => node === name);
  const decisions = (marks: readonly Mark[]) => loyal().flatMap(({ name }) => by(marks, name));
  const areAlike = (marks: readonly Mark[]) => new Set(marks.map(({ label }) => label)).size <= 1;
  // These are the paper's conditions IC1 and IC2.
  sim.always(AGREE, ({ marks }) => areAlike(decisions(marks)));
  sim.always(OBEY, ({ marks }) => {
    if (commander.nodes.some(({ isTraitor }) => isTraitor)) return true;
    return decisions(marks).every((decision) => areAlike([decision, ...by(marks, 'C')]));
  });
  sim.atEnd('every loyal lieutenant decides', ({ marks }) =>
    loyal().every(({ name }) => by(marks, name).length > 0),
  );

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Byzantine agreement',
    setting: `Commander C orders his lieutenants (L1, L2 and so on) to attack or retreat. A
      lieutenant obeys the majority of the orders that he hears, and retreats after a tie.`,
    explanation: `With three generals, a lieutenant who hears two different orders cannot tell
      whether the commander or the other lieutenant lied. Even in synchronous rounds, tolerating f
      traitors without signatures takes at least 3f + 1 generals.`,
    fix: {
      variant: 'four generals',
      text: `With four generals, each lieutenant hears three values. A traitorous lieutenant is
        outvoted. If the commander is the traitor, all lieutenants hear the same three values.`,
    },
    seed: 6,
    variants: {
      'three generals': {
        kind: 'tempting',
        ends: 'a loyal order is disobeyed',
        rule: `Two lieutenants relay the order to each other, and one of the three generals is a
          traitor.`,
      },
      'no relay': {
        kind: 'buggy',
        ends: 'the lieutenants disagree',
        rule: `Three lieutenants hear only the commander, and one of the four generals is a
          traitor.`,
      },
      'two traitors': {
        kind: 'tempting',
        ends: 'both conditions fail',
        rule: 'Three lieutenants relay the order, and two of the four generals are traitors.',
      },
      'four generals': {
        kind: 'fixed',
        ends: 'both conditions hold',
        rule: 'Three lieutenants relay the order, and one of the four generals is a traitor.',
      },
    },
  });

  sim.question(
    'The traitor may tell each recipient either order.',
    {
      'Two loyal lieutenants disagree': {
        violates: AGREE,
        because: 'The commander gives them different orders.',
        whyNot: 'If both are loyal, they relay truthfully and hear the same two values.',
      },
      'A loyal lieutenant attacks against a loyal order': {
        event: { violated: OBEY },
        when: () => commander.state.order === 'retreat',
        because: 'The traitor relays “attack”.',
        whyNot: 'One “attack” against one “retreat” is a tie, and a tie means retreat.',
      },
      'A loyal lieutenant retreats against a loyal order': {
        violates: OBEY,
        because: 'The traitor relays “retreat”, which makes a tie.',
        often: 'In how many of 100 runs is a loyal commander disobeyed?',
      },
      'The traitor does no harm': {
        because: 'He may be the commander, or his lie may not matter.',
      },
    },
    { variants: ['three generals'], stop: { receive: 'order' }, order: [2, 1, 0, 3] },
  );

  sim.step('Commander C sends an order to each lieutenant, and tells {peer} to {v}.', {
    send: 'order',
    label: 'The commander orders',
  });
  sim.step('{node} is a traitor, and sends a different order than a loyal general would.', {
    draw: 'lie',
    label: '{node} lies',
  });
  sim.step(
    `{node} {text}, by the rule to obey the majority of the orders that he hears, and to retreat
      after a tie.`,
    { flag: true, label: '{node} decides' },
  );
  sim.step('{node} is loyal and decides to {label}, unlike a loyal lieutenant before him.', {
    violated: AGREE,
    label: 'They disagree',
  });
  sim.step('{node}, a loyal lieutenant, acts against the order of a loyal commander.', {
    violated: OBEY,
    label: 'A loyal order is disobeyed',
  });
});
