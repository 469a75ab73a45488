/**
 * Assignment: crdts. Only the code of the role `replica` is graded.
 * It may add fields to its state, but it may not use timers, clocks or choices.
 */
import { protocol, type ScriptNode } from '#lightcone';

/** Names the `count`th add at the replica with the index `origin`. */
type Tag = { origin: number; count: number };
/** The set has one possible element, which is present if it has a tag. `seen` counts the adds. */
type OrSet = { tags: Tag[]; seen: number[] };
type Messages = { add: object; remove: object; merge: OrSet; state: OrSet; gossip: View };

export default protocol<Messages>('Merging an OR-set', (sim) => {
  const replica = sim.role('replica', { count: 2, state: { tags: [], seen: [0, 0] } as OrSet });

  replica.on('add', (me) => {
    const count = (me.state.seen[me.index] ?? 0) + 1;
    me.state.seen[me.index] = count;
    me.state.tags = [{ origin: me.index, count }];
    me.reply('state', me.state);
  });
  replica.on('remove', (me) => {
    me.state.tags = [];
    me.reply('state', me.state);
  });
  // `other` has the two fields of the other replica's state. It may be old, and may come again.
  replica.on('merge', (me, other) => {
    // BEGIN SOLUTION: a union brings back what a replica has removed.
    // SURVIVOR `origin === tag.origin`: An older tag stays only beside a newer one of the same
    //   origin, and whatever removes the newer one removes both.
    // SURVIVOR `true`: Without the count, this compares only origins, like the mutant above.
    const has = ({ tags }: OrSet, tag: Tag) =>
      tags.some(({ origin, count }) => origin === tag.origin && count === tag.count);
    const isNew = ({ seen }: OrSet, tag: Tag) => tag.count > Number(seen[tag.origin]);
    me.state.tags = [
      ...me.state.tags.filter((tag) => has(other, tag) || isNew(other, tag)),
      ...other.tags.filter((tag) => isNew(me.state, tag)),
    ];
    me.state.seen = me.state.seen.map((own, i) => Math.max(own, Number(other.seen[i])));
    // STARTER: me.state.tags.push(...other.tags);
    // END SOLUTION
    me.reply('state', me.state);
  });

  // The grader uses its own copy of everything below.
  sim.assignment({
    role: replica,
    task: `Write the merge of an observed-remove set that keeps no tombstones. A remove must cancel
      the adds that its replica had seen, and no others.`,
    source: 'Bieniusa and others (2012)',
    sends: ['state'],
    forbids: ['timers', 'clocks', 'choices', 'marks', 'peers'],
  });
  // The two users share the steps. Many short runs find more mistakes than a few long ones.
  const steps = sim.parameter('steps', 8, { min: 1, max: 30, explore: 3 });
  // In some runs U1 starts with this many adds, so that its count gets two digits.
  const burst = sim.parameter('burst', 9, { min: 0, max: 12, explore: 0 });
  // In a long run, U1 adds this many times before U2 hears of it again. Then old states arrive.
  const long = sim.parameter('long run', 0, { min: 0, max: 110 });
  const view: View = { set: { tags: [], seen: [0, 0] }, adds: new Set(), removed: new Set() };
  const user = sim.role('user', {
    count: 2,
    mayWaitForever: true,
    state: { step: 0, replies: 0, isWaiting: false, view, old: [] as View[] },
    show: [],
  });

  function perform(
    me: ScriptNode<typeof user>,
    action: 'add' | 'remove' | 'merge',
    other?: View,
  ): void {
    const own = `R${me.index + 1}`;
    me.state.isWaiting = true;
    const { tags, seen } = me.call(own, action, other?.set ?? {}, { reply: 'state' }).body;
    const { adds, removed } = me.state.view;
    const count = [...adds].filter((id) => id.endsWith(own)).length;
    if (action === 'add') adds.add(`add ${count + 1} at ${own}`);
    for (const id of other?.adds ?? []) adds.add(id);
    for (const id of action === 'remove' ? adds : (other?.removed ?? [])) removed.add(id);
    me.state.view.set = { tags, seen };
    me.state.isWaiting = false;
    me.draw.flag(`${action}: ${tags.length > 0 ? 'present' : 'absent'}`);
  }

  function takeLongStep(me: ScriptNode<typeof user>): void {
    const plan = me.index === 0 ? planLongRun(long) : [];
    const step = plan[me.state.step++];
    if (step === undefined) return perform(me, 'merge', me.receive('gossip').body);
    if (step === 'add' || step === 'remove') return perform(me, step);
    const { set, adds, removed } = me.state.view;
    if (step === 'keep')
      return void me.state.old.push({ set, adds: new Set(adds), removed: new Set(removed) });
    me.broadcast('gossip', (step !== 'send' && me.state.old[step]) || me.state.view);
    me.sleep(3);
  }

  user.repeat((me) => {
    if (long > 0) return takeLongStep(me);
    const isFirst = me.index === 0 && me.state.step === 0 && me.state.view.adds.size === 0;
    if (isFirst && burst > 0 && me.choose([true, false], { weights: [1, 7], shared: 'bursts' }))
      for (let n = 0; n < burst; n++) perform(me, 'add');
    const isDone = 2 * me.state.step + me.index >= steps;
    const other = (isDone ? me.receive('gossip') : me.receive('gossip', { timeout: [1, 30] }))
      ?.body;
    if (!other) me.state.step++;
    const weights = me.state.view.set.tags.length > 0 ? [1, 9] : [4, 1];
    const action = other ? 'merge' : me.choose(['add', 'remove'] as const, { weights });
    perform(me, action, other);
    // Only an add is always sent at once, so many messages are out of date.
    const mayTell = other ? 2 * me.state.replies + me.index < steps - 1 : action === 'remove';
    const tells = action === 'add' || (mayTell && me.chance(other ? 0.8 : 0.3, 'sends its state'));
    if (tells && other) me.state.replies++;
    if (tells) me.broadcast('gossip', me.state.view);
  });

  sim.network({ latency: 1 });
  const tailLatency = { probability: 0.7, latency: [30, 200] } as const;
  if (long === 0) sim.network({ from: user, to: user, latency: [1, 30], tailLatency });
  sim.explore({ maxTimeouts: steps });
  // The replicas are independent, so a search need not interleave their steps.
  const countWaiting = () => user.states.filter(({ isWaiting }) => isWaiting).length;
  sim.constraint('one request at a time', () => countWaiting() <= 1);
  sim.duration(10_000);

  const explain = () => user.states.flatMap((one, i) => judge(`R${i + 1}`, one.view)).at(0);
  const story = ` In this run, R2 misses ${long} adds, and then gets new and old states.`;
  sim.always('a remove cancels exactly the adds it saw', () => !explain(), {
    explain: () => explain() + (long > 0 ? story : ''),
  });
  sim.atEnd('every request is answered', () => countWaiting() === 0, {
    explain: () => 'A user waits forever, because its replica does not reply.',
  });
});

/** A replica's state, the adds that the replica should know of, and those that were removed. */
type View = { set: OrSet; adds: Set<string>; removed: Set<string> };

/** U1's steps. `keep` saves its state, and a number sends a saved state. */
function planLongRun(size: number) {
  const repeat = <const T>(step: T) => Array<T>(size).fill(step);
  const news = ['add', 'keep', 'send', ...repeat('add'), 'keep', 'remove', 'send'] as const;
  const rounds = repeat(['add', 'send', 'remove', 'send'] as const).slice(0, Math.ceil(size / 4));
  return [...news, ...repeat(0), 1, ...rounds.flat()] as const;
}

function judge(name: string, { set, adds, removed }: View): string[] {
  const kept = [...adds].findLast((id) => !removed.has(id));
  if (set.tags.length > 0 === (kept !== undefined)) return [];
  if (kept) return [`${name} lacks the element, although no remove that it knows of saw ${kept}.`];
  return [`${name} has the element, although it knows of no add that was not removed.`];
}
