/** The two generals problem: agreement over a link that loses messages. */
import { protocol, type Node } from '#lightcone';

type Messages = { attack: { n: number } };

const AGREE = 'both attack or neither';
const DAWN = 100;

// A proposes an attack at dawn, and the generals confirm it back and forth. The enemy captures 30%
// of the messengers. If B must hear from A first, no protocol that attacks guarantees agreement.
export default protocol<Messages>('The two generals problem', (sim) => {
  const acknowledged = sim.defaultVariant('acknowledgement', { breaks: { [AGREE]: 0.23 } });
  sim.variant('one message', { breaks: { [AGREE]: 0.29 } });
  const confirmed = sim.variant('chain of confirmations', { breaks: { [AGREE]: 0.07 } });
  const repeated = sim.variant('two messengers at once', { breaks: { [AGREE]: 0.08 } });
  const reliable = sim.variant('no messenger is captured');
  const confirmations = sim.parameter('confirmations', 4, { min: 1, max: 8 });
  const messages = confirmed ? 1 + confirmations : acknowledged || reliable ? 2 : 1;
  const copies = repeated ? 2 : 1;

  const generals = sim.role('general', {
    names: ['A', 'B'],
    state: { heard: 0, decision: null as 'attack' | 'wait' | null },
    show: ['heard'],
  });

  function send(me: Node<typeof generals>, n: number): void {
    for (let copy = 0; copy < copies; copy++) me.broadcast('attack', { n });
  }

  function start(me: Node<typeof generals>, now: number): void {
    if (now >= DAWN) return; // Dawn comes only once, also for a general who restarts.
    me.setTimer('dawn', DAWN - now);
    if (me.name === 'A') send(me, 1);
  }
  generals.onStart((me) => start(me, 0));
  generals.onRestart((me) => start(me, me.trueTime()));

  // Message n + 1 confirms message n. Nobody confirms the last one.
  generals.on('attack', (me, { n }) => {
    if (n <= me.state.heard) return;
    me.state.heard = n;
    if (n < messages) send(me, n + 1);
  });

  // A general attacks if every message that he expects has arrived. The sender of the last message
  // cannot know whether it did, so he decides the same either way.
  generals.onTimer('dawn', (me) => {
    const sendsLast = (me.name === 'A') === (messages % 2 === 1);
    const expected = sendsLast ? messages - 1 : messages;
    me.state.decision = me.state.heard === expected ? 'attack' : 'wait';
    me.record(me.state.decision);
    me.draw.cut('dawn');
    me.draw.flag(`${me.state.decision}s`);
  });

  sim.network({ latency: [5, Math.floor((0.8 * DAWN) / messages)], lossRate: reliable ? 0 : 0.3 });
  // Every messenger that is not captured arrives before dawn.
  sim.explore({ longTimers: ['dawn'], maxLosses: reliable ? 0 : copies });

  sim.always(AGREE, ({ marks }) => {
    const some = (decision: string) => marks.some(({ label }) => label === decision);
    const undecided = generals.nodes.filter(({ name }) => marks.every(({ node }) => node !== name));
    // A general who is down at dawn does not attack either.
    return !some('attack') || (!some('wait') && undecided.every(({ isUp }) => isUp));
  });
  sim.atEnd('both decide', ({ marks }) => new Set(marks.map(({ node }) => node)).size === 2, {
    explain({ marks }) {
      const [one, other] = generals.names.filter((name) =>
        marks.every(({ node }) => node !== name),
      );
      return other ? 'Neither general decides' : `${one} never decides`;
    },
  });

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'The two generals problem',
    setting: `Generals A and B must both attack at dawn, or neither. A proposes the attack, and each
      general attacks if every message that he expects has arrived.`,
    explanation: `The sender of the last message cannot know whether it arrived, so he acts the same
      either way. If the receiver needs that message, its loss splits them. If he does not, the
      message is useless, and the one before it is the last.`,
    fix: {
      text: `No fix exists. If any message can be lost, and B attacks only after hearing from A, no
        protocol that ever attacks can guarantee agreement. More messengers only make a disagreement
        less likely.`,
    },
    seed: 3,
    variants: {
      acknowledgement: {
        kind: 'tempting',
        ends: 'B attacks alone',
        rule: 'B acknowledges the proposal, and the enemy captures 30% of the messengers.',
      },
      'one message': {
        kind: 'buggy',
        ends: 'A attacks alone',
        rule: 'A expects no reply, and the enemy captures 30% of the messengers.',
      },
      'chain of confirmations': {
        kind: 'tempting',
        ends: 'the last loss splits them',
        rule: 'They confirm back and forth, and the enemy captures 30% of the messengers.',
      },
      'two messengers at once': {
        kind: 'tempting',
        ends: 'A attacks alone less often',
        rule: `A sends two messengers and expects no reply, and the enemy captures 30% of the
          messengers.`,
      },
      'no messenger is captured': {
        kind: 'correct',
        ends: 'both attack',
        rule: 'B acknowledges the proposal, and every messenger arrives.',
      },
    },
  });

  sim.question(
    'A expects the acknowledgement, and B expects only the proposal.',
    {
      'Only A attacks': {
        event: { flag: 'attacks', node: 'A' },
        when: () => generals.states[1]?.decision !== 'attack',
        because: 'A proposed the attack.',
        whyNot: 'A attacks only after the acknowledgement, which shows that B has the proposal.',
      },
      'Only B attacks': {
        event: { flag: 'attacks', node: 'B' },
        when: () => generals.states[0]?.decision !== 'attack',
        because: 'The acknowledgement is lost.',
        often: 'In how many of 100 runs does B attack alone?',
      },
      'Both attack': { event: { flag: 'attacks' }, because: 'Both messengers arrive.' },
      'Neither attacks': { because: 'The proposal is lost.' },
    },
    { variants: ['acknowledgement'], stop: { send: 'attack' }, order: [2, 3, 0, 1] },
  );

  sim.step('A sends a messenger to propose an attack at dawn.', {
    send: 'attack',
    label: 'A proposes the attack',
  });
  sim.step('B now knows the plan, but A does not know that B knows.', {
    receive: 'attack',
    label: 'B learns of the plan',
  });
  sim.step('The enemy captures a messenger from {peer} to {node}, and {peer} cannot tell.', {
    lose: true,
    label: 'A messenger is captured',
  });
  sim.step('At dawn, each general decides from the messages that he has received.', {
    draw: 'cut',
    label: 'Dawn',
    looksBeyond: true,
  });
  sim.step('{attack.node} attacks, but {wait.node} waits.', {
    violated: AGREE,
    label: 'One attacks alone',
    earlier: { attack: { mark: 'attack' }, wait: { mark: 'wait' } },
    looksBeyond: true,
  });
});
