/** A cart holds milk. The phone removes it and may add it again, while the laptop adds eggs. */
import { protocol, type Mark, type Node, type ProtocolHistory, type Sim } from '#lightcone';

/** Each add has a unique tag, such as "milk#2". `time` is a Lamport clock. */
type Cart = { added: string[]; removed: string[]; time: number; by: string };
type Messages = { sync: { cart: Cart }; ack: { time: number } };

const EQUAL = 'the carts converge';
const KEPT = 'no add is lost';
const GONE = 'a removed item stays removed';

const itemOf = (tag: string): string => tag.slice(0, tag.lastIndexOf('#'));
const union = (a: string[], b: string[]): string[] => [...new Set([...a, ...b])].sort();

export default protocol<Messages>('CRDTs and the shopping cart', (sim) => {
  const plainUnion = sim.variant('union', { breaks: { [GONE]: 0.48, [EQUAL]: 0.11 } });
  const lastWins = sim.variant('last write wins', { breaks: { [KEPT]: 0.13, [GONE]: 0.26 } });
  const twoPhase = sim.variant('two-phase set', { breaks: { [KEPT]: 0.52 } });
  sim.defaultVariant('OR-set');

  const first: Cart = { added: ['milk#0'], removed: [], time: 0, by: '' };
  const devices = sim.role('device', {
    names: ['phone', 'laptop'],
    state: { cart: first, hasSynced: false, sent: 0 },
    durable: ['cart', 'hasSynced'],
    show: [],
  });

  // A two-phase set removes an item forever. An OR-set removes only the tags that it has observed.
  function liveTags({ added, removed }: Cart): string[] {
    if (twoPhase) return added.filter((tag) => !removed.map(itemOf).includes(itemOf(tag)));
    return added.filter((tag) => !removed.includes(tag));
  }
  const tagsOf = (cart: Cart, item: string) => liveTags(cart).filter((t) => itemOf(t) === item);

  // The merge is commutative, associative and idempotent, so order and duplicates do not matter.
  function merge(a: Cart, b: Cart): Cart {
    const latest = b.time > a.time || (b.time === a.time && b.by < a.by) ? b : a;
    if (lastWins) return latest;
    return { ...latest, added: union(a.added, b.added), removed: union(a.removed, b.removed) };
  }

  function store(me: Node<typeof devices>, cart: Cart): void {
    me.state.cart = cart;
    const live = liveTags(cart);
    const tags = cart.added.map((tag) => (live.includes(tag) ? tag : `†${tag}`));
    me.draw.value(tags.join(' ') || 'empty');
  }

  function edit(
    me: Node<typeof devices>,
    action: 'add' | 'remove',
    item: string,
    suffix = '',
  ): void {
    const cart = { ...me.state.cart, time: me.state.cart.time + 1, by: me.name };
    const observed = cart.added.filter((tag) => itemOf(tag) === item);
    if (action === 'add') cart.added = union(cart.added, [`${item}#${cart.time}${suffix}`]);
    // The bug: a removal without a tombstone looks like an add that has not arrived yet.
    else if (plainUnion || lastWins) cart.added = cart.added.filter((t) => !observed.includes(t));
    else cart.removed = union(cart.removed, observed);
    me.mark(action, item);
    store(me, cart);
    sync(me);
  }

  // Every edit must reach the other device, so a device resends its cart until it is acknowledged.
  function sync(me: Node<typeof devices>): void {
    me.state.sent = me.state.cart.time;
    me.broadcast('sync', { cart: me.state.cart });
    me.setTimer('resend', 40);
  }
  devices.onTimer('resend', sync);
  devices.onRestart(sync);
  devices.on('ack', (me, { time }) => time >= me.state.sent && me.cancelTimer('resend'));

  // After a restart, the user makes these edits again.
  devices.run((me) => {
    me.sleep([2, 30]);
    if (me.name === 'laptop') return edit(me, 'add', 'eggs');
    if (tagsOf(me.state.cart, 'milk').some((tag) => tag.includes('@'))) remove(me, 'milk');
    else edit(me, 'remove', 'milk');
    me.sleep([8, 30]);
    if (me.chance(0.5, 'adds the milk again')) edit(me, 'add', 'milk');
  });
  devices.on('sync', (me, { cart }) => {
    store(me, merge(me.state.cart, cart));
    me.state.hasSynced = true;
    me.reply('ack', { time: cart.time });
  });

  // In a live run, both devices can add an item at one time, so the tag also names the device.
  devices.command('add', { item: 'milk' }, (me, { item }) => {
    me.invoke('add', { item });
    edit(me, 'add', item, `@${me.name}`);
    me.ok();
  });
  devices.command('remove', { item: 'milk' }, (me, { item }) => remove(me, item));
  // A removal that involves a command returns the tags that it cancels, for the claims.
  function remove(me: Node<typeof devices>, item: string): void {
    me.invoke('remove', { item });
    const tags = tagsOf(me.state.cart, item);
    if (tags.length === 0) return me.fail('not in this cart');
    edit(me, 'remove', item);
    me.ok(tags);
  }

  sim.network({ latency: [4, 16], duplicationRate: 0.1 });
  sim.explore({ maxDuplicates: 1, maxTimeouts: 0 });

  const carts = () => devices.states.map(({ cart }) => [...new Set(liveTags(cart).map(itemOf))]);
  // An add wins over a concurrent remove, so only a later edit of the item can undo it.
  function findLost({ marks }: ProtocolHistory<string>): string | undefined {
    const undoes = (b: Mark, a: Mark) =>
      a.data === b.data && (a.node === b.node || sim.happensBefore(a, b));
    const adds = marks.filter(
      (a, index) => a.label === 'add' && !marks.slice(index + 1).some((b) => undoes(b, a)),
    );
    return adds.find(({ data }) => carts().some((cart) => !cart.includes(data)))?.data;
  }
  // A removed item may return only by an add that no removal has cancelled.
  function findRevived({ marks, operations }: ProtocolHistory<string>): string | undefined {
    const cancelled = operations.flatMap(({ value }) => value ?? []);
    const removed = new Set(marks.filter((m) => m.label === 'remove').map((m) => m.data));
    return [...removed].find((item) => {
      const edits = marks.filter(({ data }) => data === item);
      const isAdded = devices.names.some(
        (d) => edits.findLast((m) => m.node === d)?.label === 'add',
      );
      const tags = devices.states.flatMap(({ cart }) => tagsOf(cart, item));
      return tags.length > 0 && (!isAdded || tags.every((tag) => cancelled.includes(tag)));
    });
  }
  const list = (device: number) => carts()[device]?.join(' + ') || 'nothing';
  sim.atEnd(EQUAL, () => new Set(carts().map((cart) => JSON.stringify(cart.sort()))).size === 1, {
    explain: () => `The phone has ${list(0)}, but the laptop has ${list(1)}`,
  });
  sim.atEnd<string>(KEPT, (history) => !findLost(history), {
    explain: (history) => `A cart lacks “${findLost(history)}”, which was added and not removed`,
  });
  sim.atEnd<string>(GONE, (history) => !findRevived(history), {
    explain: (history) => `A cart still has “${findRevived(history)}”, which was removed`,
  });
  sim.atEnd('both devices sync', () => devices.states.every(({ hasSynced }) => hasSynced));

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'CRDTs',
    setting: `A cart with milk in it is replicated on a phone and a laptop, which send each other
      the whole cart after each edit. The phone removes the milk and may add it again, while the
      laptop adds eggs.`,
    explanation: `A merge cannot tell a removed item from one that has not arrived yet, unless the
      removal leaves a record, such as a tombstone. If each add has a unique tag, a remove can
      cancel exactly the adds that it has seen.`,
    fix: {
      variant: 'OR-set',
      text: `Each add gets a unique tag, and a remove leaves tombstones for the tags that it has
        observed. A new add has a new tag, so it survives.`,
    },
    seed: 1,
    variants: {
      union: {
        kind: 'buggy',
        ends: 'the milk comes back',
        rule: 'A remove deletes the item, and a merge takes the union.',
      },
      'last write wins': {
        kind: 'buggy',
        ends: 'an edit is lost',
        rule: 'A merge keeps the whole cart that has the later timestamp.',
      },
      'two-phase set': {
        kind: 'tempting',
        ends: 'the second add is lost',
        rule: 'A remove leaves a permanent tombstone for the item, and a merge takes the union.',
      },
      'OR-set': {
        kind: 'fixed',
        ends: 'every edit counts',
        rule: `A remove leaves tombstones for the adds that it has seen, and a merge takes the
          union.`,
      },
    },
  });

  sim.question(
    'Every message arrives, and some arrive twice.',
    {
      'An added item is lost': {
        event: { violated: KEPT },
        because: 'The other device overwrites it.',
        why: 'A later cart replaced the one with the add, or an old tombstone covers the item.',
        whyNot: 'A union keeps every add, and no tombstone covers a new tag.',
      },
      'The carts end up different': {
        event: { violated: EQUAL },
        because: 'The devices merge in different orders.',
        why: 'A union cannot carry a removal, so only the laptop still has the milk.',
        whyNot:
          'An edit only advances the state, and the merge gives the same result in any order.',
      },
      'The removed milk comes back in both carts': {
        event: { violated: GONE },
        because: 'The laptop’s cart still has it.',
        whyNot: 'The tombstone is part of every merged cart.',
        often: 'In how many of 100 runs does the milk come back in both carts?',
      },
      'Both carts end as the user wants': {
        because: 'The edits concern different items.',
        why: 'The merges kept the last edit of each item in this run.',
      },
    },
    {
      variants: ['union', 'last write wins', 'two-phase set', 'OR-set'],
      stop: { mark: true },
      order: [2, 0, 1, 3],
    },
  );
  declareSteps(sim);
});

function declareSteps(sim: Sim<Messages>): void {
  sim.step('The phone removes the milk, and sends its cart.', {
    mark: 'remove',
    node: 'phone',
    data: 'milk',
    label: 'The phone removes milk',
  });
  sim.step('The laptop adds eggs, and sends its cart.', {
    mark: 'add',
    node: 'laptop',
    data: 'eggs',
    label: 'The laptop adds eggs',
  });
  sim.step('The phone adds milk again, with a new tag.', {
    mark: 'add',
    node: 'phone',
    data: 'milk',
    label: 'Milk is added again',
  });
  sim.step('The milk is still in a cart at the end, although the phone’s last edit removed it.', {
    violated: GONE,
    label: 'The milk is still there',
    looksBeyond: true,
  });
  sim.step('A cart ends without an item that was added and not removed afterwards.', {
    violated: KEPT,
    label: 'An add is lost',
    looksBeyond: true,
  });
}
