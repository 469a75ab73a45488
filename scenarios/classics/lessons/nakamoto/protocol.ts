/** Nakamoto consensus: the longest chain, and a double-spending attack on it. */
import { protocol, type Node, type ProtocolHistory } from '#lightcone';

// A chain lists its blocks by the round in which each was mined.
type Messages = { chain: { blocks: number[] }; shipped: object };

const FINAL = 'a confirmed payment stays';
const ROUND = 100;

// Every honest chain has the payment in its first block. The attacker mines a secret fork that
// spends the same coins. The merchant ships after z confirmations, counting the payment's block.
export default protocol<Messages>('Nakamoto consensus', (sim) => {
  const one = sim.defaultVariant('one confirmation', { breaks: { [FINAL]: 0.28 } });
  sim.variant('six confirmations', { breaks: { [FINAL]: 0.06 } });
  const majority = sim.variant('majority attacker', { breaks: { [FINAL]: 0.48 } });
  const honest = sim.variant('no attacker');
  const z = one || honest ? 1 : 6;
  const share = honest ? 0 : majority ? 60 : 30;
  const rounds = sim.parameter('blocks', 16, { min: 1, max: 40, explore: 3 });

  const chain: number[] = [];
  const miner = sim.role('miner', {
    state: { chain, round: 0 },
    durable: ['chain', 'round'],
    show: [],
  });
  const attacker = sim.role('attacker', {
    state: { chain, round: 0, rival: 0, hasGoods: false },
    durable: ['chain', 'round', 'rival', 'hasGoods'],
    show: [],
  });
  const merchant = sim.role('merchant', {
    state: { chain, paidIn: 0 },
    durable: ['chain', 'paidIn'],
    show: [],
  });

  // Proof of work is a lottery: each block goes to one miner, in proportion to hash power.
  function mine(me: Node<typeof miner> | Node<typeof attacker>): boolean {
    if (me.state.round === rounds) return false;
    const round = ++me.state.round;
    me.setTimer('mine', ROUND);
    const lottery = { weights: [100 - share, share], shared: `block ${round}` };
    if (me.choose(['miner', 'attacker'], lottery) !== me.name) return false;
    me.draw.vertex(`${round}`, { style: me.name === 'attacker' ? 'bad' : 'plain' });
    me.draw.edge(`${me.state.chain.at(-1) ?? 'genesis'}`, `${round}`);
    me.state.chain.push(round);
    return true;
  }
  miner.onStart((me) => me.setTimer('mine', ROUND));
  attacker.onStart((me) => me.setTimer('mine', ROUND));

  // One node stands for all honest miners. It announces each block, and extends the longest chain.
  miner.onTimer('mine', (me) => {
    // Real mining never ends, so a later block makes up for a lost one. The last is repeated here.
    const isOver = me.state.round === rounds;
    if (isOver) me.setTimer('mine', 2 * ROUND);
    if (isOver || mine(me)) me.send([attacker, merchant], 'chain', { blocks: me.state.chain });
  });
  miner.on('chain', (me, { blocks }) => {
    if (blocks.length > me.state.chain.length) me.state.chain = blocks;
  });

  // The attacker publishes the fork once the goods have shipped and the fork is strictly longer.
  function publishIfAhead(me: Node<typeof attacker>): void {
    if (!me.state.hasGoods || me.state.chain.length <= me.state.rival) return;
    me.send([miner, merchant], 'chain', { blocks: me.state.chain });
  }
  attacker.onTimer('mine', (me) => {
    if (mine(me)) publishIfAhead(me);
  });
  attacker.on('shipped', (me) => {
    me.state.hasGoods = true;
    publishIfAhead(me);
  });
  attacker.on('chain', (me, { blocks }) => {
    me.state.rival = Math.max(me.state.rival, blocks.length);
    // After a successful attack, the honest miners extend the fork too.
    if (blocks[0] === me.state.chain[0] && blocks.length > me.state.chain.length)
      me.state.chain = blocks;
  });

  merchant.on('chain', (me, { blocks }) => {
    if (blocks.length <= me.state.chain.length) return;
    if (me.state.paidIn === me.state.chain[0] && me.state.paidIn !== blocks[0])
      me.draw.flag(blocks.length > me.state.chain.length ? 'payment reversed' : 'needless switch');
    me.state.chain = blocks;
    if (me.state.paidIn > 0 || blocks.length < z) return;
    me.state.paidIn = blocks[0] ?? 0;
    me.mark('ships', me.state.paidIn);
    me.draw.flag('ships');
    me.send(attacker, 'shipped');
  });

  sim.network({ latency: [10, 30] });
  sim.duration(ROUND * (rounds + 2));
  sim.explore({ maxTimeouts: rounds });

  const isKept = (block: number) => [0, merchant.state.chain[0] ?? block].includes(block);
  const isPaid = ({ marks }: ProtocolHistory<number>) =>
    isKept(merchant.state.paidIn) && marks.every(({ data }) => isKept(data));
  // The search is too shallow for six confirmations: a reversal needs at least 13 blocks.
  sim.always(FINAL, isPaid, { timed: z > 1 });
  sim.atEnd(
    'every block is mined and the chain is shared',
    () => miner.state.round === rounds && merchant.state.chain.length === miner.state.chain.length,
  );

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Nakamoto consensus',
    setting: `A miner stands for all honest miners, and its first block pays a merchant. An attacker
      mines a secret fork without that payment, and publishes it if it is longer once the merchant
      has shipped.`,
    explanation: `Nodes follow the longest chain, and each block goes to a random miner in
      proportion to hash power. A minority attacker can be lucky. Each confirmation makes a reversal
      less likely, but none makes it impossible.`,
    fix: {
      text: `No number of confirmations is final. Waiting for more blocks only lowers the odds of a
        reversal, and only while honest miners have most of the hash power and hear of each other’s
        blocks quickly.`,
    },
    seed: 6,
    variants: {
      'one confirmation': {
        kind: 'buggy',
        ends: 'the payment is reversed',
        rule: 'The attacker has 30% of the hash power, and the merchant ships after one block.',
      },
      'six confirmations': {
        kind: 'tempting',
        ends: 'it is reversed less often',
        rule: 'The attacker has 30% of the hash power, and the merchant ships after six blocks.',
      },
      'majority attacker': {
        kind: 'buggy',
        ends: 'it is often reversed',
        rule: 'The attacker has 60% of the hash power, and the merchant ships after six blocks.',
      },
      'no attacker': {
        kind: 'correct',
        ends: 'the payment stays',
        rule: 'The attacker has no hash power.',
      },
    },
  });

  sim.question(
    'Sixteen blocks are mined in all.',
    {
      'The merchant switches to a chain that is no longer than its own': {
        event: { flag: 'needless switch' },
        because: 'The attacker’s chain arrives last.',
        whyNot: 'A node switches only to a strictly longer chain.',
      },
      'The payment is reversed after the merchant has shipped': {
        violates: FINAL,
        because: 'The attacker can be lucky.',
        often: 'In how many of 100 runs is the payment reversed?',
      },
      'No confirmed payment is reversed': {
        because: 'The honest miners stay ahead, or the run ends first.',
        why: 'The merchant never shipped, or the fork was not longer before the run ended.',
      },
    },
    {
      variants: ['one confirmation', 'six confirmations', 'majority attacker'],
      stop: { receive: 'chain' },
      order: [1, 2, 0],
    },
  );

  sim.step('The honest miners announce their first block, which contains the payment.', {
    send: 'chain',
    node: 'miner',
    after: { draw: 'vertex', node: 'miner' },
    label: 'The payment is in a block',
  });
  sim.step('The payment has enough confirmations, so the merchant ships the goods.', {
    flag: 'ships',
    label: 'The merchant ships',
  });
  sim.step(
    'The attacker publishes its secret fork, which is longer than any honest chain it has seen.',
    { send: 'chain', node: 'attacker', label: 'The fork is published' },
  );
  sim.step('The merchant switches to the longer chain, which lacks the payment.', {
    violated: FINAL,
    label: 'The payment is reversed',
  });
});
