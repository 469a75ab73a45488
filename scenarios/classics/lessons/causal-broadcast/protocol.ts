/** Ordered broadcast. Alice posts Q1 and Q2. Bob answers Q1 with A1. Carol only reads. */
import { type Node, protocol } from '#lightcone';

/** `after` counts, for each author, the posts that must come first. `n` is from the sequencer. */
type Post = { text: string; after?: number[]; n?: number };
type Messages = { submit: { text: string }; post: Post };

const FIFO = 'FIFO: Q1 before Q2';
const CAUSAL = 'causal: Q1 before Q2 and A1';
const TOTAL = 'total: one order for all';

export default protocol<Messages>('FIFO, causal and total-order broadcast', (sim) => {
  const onArrival = sim.variant('deliver on arrival', {
    breaks: { [FIFO]: 0.57, [CAUSAL]: 0.61, [TOTAL]: 1 },
  });
  const fifo = sim.variant('FIFO', { breaks: { [CAUSAL]: 0.17, [TOTAL]: 0.71 } });
  const causal = sim.variant('causal', { breaks: { [TOTAL]: 0.69 } });
  const totalOnly = sim.variant('sequencer without FIFO links', {
    breaks: { [FIFO]: 0.34, [CAUSAL]: 0.34 },
  });
  const totalAndFifo = sim.defaultVariant('sequencer with FIFO links');
  const isSequenced = totalOnly || totalAndFifo;

  const users = sim.role('user', {
    names: ['Alice', 'Bob', 'Carol'],
    state: { delivered: [0, 0, 0], held: [] as (Post & { by: number })[], screen: [] as string[] },
    show: ['screen'],
    symmetric: false,
  });
  type User = Node<typeof users>;

  function isDeliverable({ state }: User, { after = [], n, by }: Post & { by: number }): boolean {
    if (onArrival) return true;
    // Total order: the post is next in the sequencer's order.
    if (isSequenced) return n === state.screen.length + 1;
    // Causal order: this user has delivered all that the author had delivered.
    if (causal) return after.every((count, i) => count <= state.delivered[i]!);
    // FIFO order: this user has delivered the author's earlier posts.
    return after[by] === state.delivered[by];
  }

  function broadcast(me: User, text: string): void {
    const post = fifo || causal ? { text, after: [...me.state.delivered] } : { text };
    if (isSequenced) me.send('sequencer', 'submit', post);
    else me.broadcast('post', post);
    if (text !== 'Q1') me.mark('posted', [text]);
    if (!isSequenced) receive(me, post, me.name);
  }

  /** Arrival is not delivery: a post waits in the hold-back queue until it is deliverable. */
  function receive(me: User, post: Post, from: string): void {
    if (me.state.screen.includes(post.text)) return;
    const arrived = { ...post, by: users.names.indexOf(from) };
    if (!isDeliverable(me, arrived)) me.draw.startSpan(`${post.text} held back`);
    me.state.held.push(arrived);
    for (;;) {
      const next = me.state.held.find((held) => isDeliverable(me, held));
      if (next === undefined) return;
      me.state.held = me.state.held.filter(({ text }) => text !== next.text);
      me.state.delivered = me.state.delivered.map((n, i) => (i === next.by ? n + 1 : n));
      me.state.screen.push(next.text);
      if (next.text !== post.text) me.draw.endSpan(`${next.text} held back`);
      if (me.name === 'Bob' && next.text === 'Q1') broadcast(me, 'A1');
      if (me.state.screen.length > 1) me.mark('screen', me.state.screen);
    }
  }

  users.run((me) => {
    if (me.name !== 'Alice') return;
    broadcast(me, 'Q1');
    me.sleep(3);
    broadcast(me, 'Q2');
  });
  users.on('post', (me, post, { from }) => receive(me, post, from));
  if (isSequenced) {
    const sequencer = sim.role('sequencer', { state: { seen: new Set<string>() }, show: [] });
    sequencer.on('submit', (me, { text }) => {
      if (me.state.seen.has(text)) return;
      me.send(users, 'post', { text, n: me.state.seen.add(text).size });
    });
  }

  sim.network({
    link: totalAndFifo ? 'fifo' : 'unordered',
    latency: [3, 12],
    tailLatency: { probability: 0.25, latency: [20, 35] },
  });

  const precedes = (screen: string[], a: string, b: string): boolean =>
    screen.includes(a) && screen.indexOf(a) < screen.indexOf(b);
  const followsQ1 = (text: string): boolean =>
    users.states.every(({ screen }) => !screen.includes(text) || precedes(screen, 'Q1', text));
  sim.always(FIFO, () => followsQ1('Q2'));
  const id = 'causal-q1-before-its-answer';
  sim.always(CAUSAL, () => followsQ1('Q2') && followsQ1('A1'), { id });
  // A crash erases a screen, so these claims also read the marks.
  sim.atEnd<string[]>(TOTAL, ({ marks }) => {
    const screens = [...users.states.map(({ screen }) => screen), ...marks.map(({ data }) => data)];
    const occurs = (a: string, b: string) => screens.some((screen) => precedes(screen, a, b));
    return screens.every((s) => s.every((a) => s.every((b) => !occurs(a, b) || !occurs(b, a))));
  });
  sim.atEnd<string[]>('every post is delivered', ({ marks }) =>
    users.nodes.every(({ name, isUp, state }) => {
      const earlier = marks.filter(({ label, node }) => label === 'screen' && node === name);
      const seen = [...state.screen, ...earlier.flatMap(({ data }) => data)];
      return !isUp || ['Q1', ...marks.flatMap(({ data }) => data)].every((t) => seen.includes(t));
    }),
  );

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'FIFO, causal and total order',
    setting: `Alice posts questions Q1 and Q2, Bob answers Q1 with A1 as soon as he sees it, and
      Carol only reads. Messages can overtake each other.`,
    explanation: `FIFO order constrains one sender’s posts. Causal order also constrains a post and
      the posts that its author had seen. Total order gives everybody one sequence. Total order does
      not imply FIFO, and causal order does not imply total order.`,
    fix: {
      variant: 'sequencer with FIFO links',
      text: `Causal delivery is enough to put the answer after its question. A sequencer adds total
        order. FIFO links bring it each author’s posts in order, and an answer reaches it only after
        its question.`,
    },
    seed: 14,
    variants: {
      FIFO: {
        kind: 'tempting',
        ends: 'an answer precedes its question',
        rule: 'A user holds a post back until its author’s earlier posts are delivered.',
      },
      'deliver on arrival': {
        kind: 'buggy',
        ends: 'any order occurs',
        rule: 'A user delivers each post when it arrives.',
      },
      causal: {
        kind: 'fixed',
        ends: 'causes come first',
        rule: 'A user holds a post back until all posts that its author had seen are delivered.',
      },
      'sequencer without FIFO links': {
        kind: 'tempting',
        ends: 'Q2 precedes Q1 everywhere',
        rule: 'A sequencer numbers the posts as they arrive, and users deliver them by number.',
      },
      'sequencer with FIFO links': {
        kind: 'fixed',
        ends: 'one causal order',
        rule: 'Here links keep their order, and users deliver posts as a sequencer numbers them.',
      },
    },
  });

  sim.question(
    'Alice posts her two questions 3 ms apart.',
    {
      'Somebody sees Q2 before Q1': {
        violates: FIFO,
        because: 'Q2 can overtake Q1.',
        whyNot: 'Q2 is held back until Q1 is delivered.',
      },
      'Carol sees the answer before Q1': {
        violates: CAUSAL,
        because: 'Q1 and its answer have different senders.',
        whyNot: 'The answer is held back until all that Bob had seen is delivered.',
        often: 'In how many of 100 runs does Carol see the answer first?',
      },
      'Two users see Q2 and the answer in different orders': {
        event: { violated: TOTAL },
        because: 'Nothing orders these two posts.',
      },
      'Everybody sees the same order': { because: 'The messages may happen to arrive alike.' },
    },
    { variants: ['FIFO', 'causal'], stop: { receive: 'post' }, order: [1, 0, 2, 3] },
  );

  sim.step('Alice posts her first question, Q1.', {
    send: true,
    node: 'Alice',
    label: 'Alice posts Q1',
  });
  sim.step('Bob has delivered Q1, and posts his answer, A1.', {
    send: true,
    node: 'Bob',
    label: 'Bob answers',
  });
  sim.step('{node} receives {post.text} too early, and keeps it in the hold-back queue.', {
    draw: 'span start',
    label: 'A post is held back',
    earlier: { post: { receive: 'post' } },
  });
  sim.step('{node} delivers the second question, Q2, before Q1.', {
    violated: FIFO,
    label: 'Q2 before Q1',
  });
  sim.step('{node} delivers a post before Q1, which its author had already seen or sent.', {
    violated: CAUSAL,
    label: 'An effect comes first',
  });
  sim.step('The users have delivered the same posts in different orders.', {
    violated: TOTAL,
    label: 'The screens differ',
    looksBeyond: true,
  });
});
