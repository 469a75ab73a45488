/**
 * Assignment: causal-broadcast. Only the code of the role `buffer` is graded.
 * It may add fields to its state, but it may not use timers, clocks or choices.
 */
import { protocol, type ScriptNode } from '#lightcone';

/**
 * `clock[sender]` numbers the sender's posts from 1. Any other `clock[i]` counts the posts of
 * process i that the sender had delivered.
 */
type Post = { id: string; sender: number; clock: number[] };
type Messages = { post: Post; arrived: Post; deliver: { ids: string[] } };

export default protocol<Messages>('Causal broadcast', (sim) => {
  // A process hands every post to its buffer, including its own posts.
  const buffer = sim.role('buffer', { count: 3, state: { counts: [0, 0, 0], held: [] as Post[] } });

  buffer.on('arrived', (me, post) => {
    // BEGIN SOLUTION: reply with the ids of all posts that can be delivered now, in order, or none.
    const { counts, held } = me.state;
    const isReady = ({ sender, clock }: Post) =>
      counts.every((count, i) => Number(clock[i]) <= (i === sender ? count + 1 : count));
    const ids = [];
    held.push(post);
    for (let next = held.find(isReady); next; next = held.find(isReady)) {
      held.splice(held.indexOf(next), 1);
      counts[next.sender] = Number(next.clock[next.sender]);
      ids.push(next.id);
    }
    me.reply('deliver', { ids });
    // STARTER: me.reply('deliver', { ids: [post.id] });
    // END SOLUTION
  });

  // The grader uses its own copy of everything below.
  sim.assignment({
    role: buffer,
    task: `Write the hold-back rule. Every process must deliver every post once, as soon as it has
      delivered all the posts that happen before it.`,
    source: 'Birman, Schiper and Stephenson (1991)',
    sends: ['deliver'],
    forbids: ['timers', 'clocks', 'choices', 'marks', 'peers'],
  });
  const posts = sim.parameter('posts', 4, { min: 1, max: 12, explore: 1 });
  // In some runs P1 posts this many more, so that its count has two digits.
  const burst = sim.parameter('burst', 7, { min: 0, max: 12, explore: 0 });
  // In a long run, P1 and P2 answer each other with this many posts. P3 gets the first one last.
  const long = sim.parameter('long run', 0, { min: 0, max: 128 });
  const member = sim.role('process', {
    count: 3,
    mayWaitForever: true,
    state: { arrived: new Set(), delivered: [], sent: [], late: [], isWaiting: false } as View,
    show: [],
  });

  /** Returns a post that has arrived, or nothing if it is time to write one. */
  function wait(me: ScriptNode<typeof member>): Post | undefined {
    const { length } = me.state.sent;
    if (long > 0) return isTurn(me.index, me.state, long) ? undefined : me.receive('post').body;
    const mayBurst = me.index === 0 && length >= posts && length < posts + burst;
    const isDone = length >= posts && !(mayBurst && me.choose([true, false], BURSTS));
    return (isDone ? me.receive('post') : me.receive('post', { timeout: [1, 40] }))?.body;
  }

  function write(me: ScriptNode<typeof member>): Post {
    const { delivered, sent } = me.state;
    const known = member.names.map((name) =>
      name === me.name ? sent.map(({ id }) => id) : delivered.filter((id) => id.startsWith(name)),
    );
    const clock = known.map(({ length }, i) => (i === me.index ? length + 1 : length));
    const post = { id: `${me.name}.${sent.length + 1}`, sender: me.index, clock };
    sent.push({ id: post.id, causes: known.flatMap((ids) => ids.slice(-1)) });
    const late = long > 0 && sent.length === 1 ? LATE[me.name] : undefined;
    const others = me.peers.filter((name) => name !== late);
    me.send(others, 'post', post);
    if (late) me.state.late.push({ to: late, post });
    if (late) me.setTimer('late post', (late === 'P3' ? 20 : 1) * long);
    return post;
  }
  if (long > 0)
    member.onTimer('late post', (me) =>
      me.state.late.forEach(({ to, post }) => me.send(to, 'post', post)),
    );

  member.repeat((me) => {
    const post = wait(me) ?? write(me);
    me.state.isWaiting = true;
    const { ids } = me.call(`B${me.index + 1}`, 'arrived', post, { reply: 'deliver' }).body;
    me.state.isWaiting = false;
    me.state.arrived.add(post.id);
    me.state.delivered.push(...ids);
    const list = ids.length > 15 ? `${ids.length} posts` : ids.join(', ');
    if (ids.length > 0) me.draw.flag(`delivers ${list}`);
  });

  sim.network({ latency: 1 });
  if (long > 0) {
    sim.network({ from: member, to: 'P3', latency: [1, 10 * long] });
    sim.duration(100 * long);
  } else {
    const tailLatency = { probability: 0.2, latency: [50, 200] } as const;
    sim.network({ from: member, to: member, latency: [1, 20], tailLatency });
    // P3 gets long chains of posts in any order.
    sim.network({ from: member, to: 'P3', latency: [1, 250] });
  }
  sim.explore({ maxTimeouts: posts + burst });
  // The buffers are independent, so a search need not interleave their steps.
  const countWaiting = () => member.states.filter(({ isWaiting }) => isWaiting).length;
  sim.constraint('one request at a time', () => countWaiting() <= 1);

  const delays = 'P3.1 reaches P2 late, and P1.1 reaches P3 late';
  const story = ` In this run, P1 and P2 answer each other with ${long} posts. ${delays}.`;
  for (const [claim, find] of Object.entries(RULES)) {
    const explain = () => {
      const { nodes } = member;
      const sent = nodes.flatMap(({ state }) => state.sent);
      return nodes.flatMap(({ name, state }) => find(name, state, sent)).at(0);
    };
    sim.always(claim, () => !explain(), { explain: () => explain() + (long > 0 ? story : '') });
  }
  sim.atEnd('every request is answered', () => countWaiting() === 0, {
    explain: () => 'A process waits forever, because its buffer does not reply.',
  });
});

const BURSTS = { weights: [1, 5], shared: 'bursts' };
/** By sender: the process that gets its first post last in a long run. */
const LATE: Record<string, string> = { P1: 'P3', P3: 'P2' };

/** `causes` has the latest post of each process that happened before this one. */
type Sent = { id: string; causes: string[] };
type View = {
  arrived: Set<string>;
  delivered: string[];
  sent: Sent[];
  late: { to: string; post: Post }[];
  isWaiting: boolean;
};

/** In a long run, P3 starts with a few posts. Then P1 and P2 take turns. */
function isTurn(index: number, { delivered, sent }: View, posts: number): boolean {
  const opening = Math.max(1, Math.floor(posts / 4));
  if (index === 2) return sent.length < opening;
  const turn = 2 * sent.length + index;
  return turn < posts && delivered.length >= opening + turn;
}

const findPositions = (ids: string[]) => new Map(ids.map((id, i) => [id, i] as const).toReversed());

/** Each rule lists its violations at one process. */
const RULES: Record<string, (name: string, view: View, posts: Sent[]) => string[]> = {
  'causes are delivered first': (name, { delivered }, posts) => {
    const positions = findPositions(delivered);
    return posts.flatMap(({ id, causes }) => {
      const position = positions.get(id) ?? -1;
      const cause = causes.find(
        (one) => position >= 0 && (positions.get(one) ?? Infinity) > position,
      );
      return cause ? `${name} delivered ${id} before ${cause}, which happened before it.` : [];
    });
  },
  'only arrived posts are delivered, once': (name, { arrived, delivered }) =>
    delivered.flatMap((id, position) => {
      if (!arrived.has(id)) return `${name} delivered ${id}, but no post with that id has arrived.`;
      return delivered.indexOf(id) < position ? `${name} delivered ${id} twice.` : [];
    }),
  'every post is delivered': (name, { arrived, delivered }, posts) => {
    const done = new Set(delivered);
    return posts
      .filter(
        ({ id, causes }) =>
          arrived.has(id) && !done.has(id) && causes.every((one) => done.has(one)),
      )
      .map(({ id }) => `${name} still holds ${id} back, although no earlier post is missing.`);
  },
};
