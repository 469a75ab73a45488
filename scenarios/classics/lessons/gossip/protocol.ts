/** Gossip. Every replica holds x, and R1 deletes it. Each round, each replica calls one other. */
import { protocol, type Node } from '#lightcone';

/** From oldest to newest. A tombstone is newer than the value that it deletes. */
const ENTRIES = ['nothing', 'x', 'tombstone'] as const;
type Entry = (typeof ENTRIES)[number];
type Messages = { push: { entry: Entry }; pull: { entry: Entry } };

const GONE = 'x is gone everywhere';
const STAYS = 'a deleted entry stays deleted';

const isNewer = (a: Entry, b: Entry): boolean => ENTRIES.indexOf(a) > ENTRIES.indexOf(b);

export default protocol<Messages>('Gossip, anti-entropy and tombstones', (sim) => {
  const expires = sim.variant('tombstones expire', { breaks: { [GONE]: 0.42, [STAYS]: 0.42 } });
  const outright = sim.variant('delete outright', { breaks: { [GONE]: 1, [STAYS]: 1 } });
  const rumour = sim.variant('rumour mongering', { breaks: { [GONE]: 0.39 } });
  const keeps = sim.defaultVariant('push-pull with tombstones');
  const rounds = sim.parameter('rounds', 6, { min: 1, max: 30, explore: 1 });

  const replicas = sim.role('replica', {
    count: sim.parameter('replicas', 4, { min: 3, max: 8, explore: 3 }),
    state: { entry: 'x' as Entry, round: 0, toCall: [] as string[], isHot: false },
    durable: keeps ? ['entry'] : [],
    show: ['entry'],
    symmetric: false,
  });

  function merge(me: Node<typeof replicas>, entry: Entry): void {
    if (!isNewer(entry, me.state.entry)) return;
    me.mark(entry === 'x' ? 'store' : 'delete');
    if (entry === 'x') me.draw.flag('x is back');
    me.state.entry = entry === 'tombstone' && outright ? 'nothing' : entry;
    if (entry === 'tombstone' && rumour) me.state.isHot = true;
    // The delete was at time 0, and every copy of its tombstone expires 50 ms later.
    if (entry === 'tombstone' && expires) me.setTimer('expire', Math.max(0, 50 - me.now()));
  }
  replicas.onTimer('expire', (me) => void (me.state.entry = 'nothing'));

  // Anti-entropy calls all peers in a random order, and then starts again. Rumour mongering calls
  // any peer, but only while the replica's news is hot.
  function call(me: Node<typeof replicas>): void {
    if (rumour && !me.state.isHot) return;
    const candidates = rumour || me.state.toCall.length === 0 ? me.peers : me.state.toCall;
    const peer = me.choose(candidates, { label: 'peer' });
    if (!rumour) me.state.toCall = candidates.filter((name) => name !== peer);
    me.send(peer, 'push', { entry: me.state.entry });
  }

  function start(me: Node<typeof replicas>): void {
    if (me.name === 'R1') merge(me, 'tombstone');
    me.setTimer('round', [5, 24]);
  }
  replicas.onStart(start);
  replicas.onRestart((me) => {
    start(me);
    // A replica that has lost its tombstone in the crash has x again.
    if (me.state.entry === 'x') me.mark('store');
  });
  replicas.onTimer('round', (me) => {
    call(me);
    me.state.round = Math.min(rounds, me.state.round + 1);
    // Real anti-entropy never ends. To end the run, the fix omits the calls that can pull no news.
    if (me.state.round < rounds || (keeps && me.state.entry === 'x')) me.setTimer('round', 20);
  });

  // Push-pull: after an exchange, both replicas have the newer entry.
  replicas.on('push', (me, { entry }) => {
    const own = me.state.entry;
    if (rumour ? own === entry : isNewer(own, entry)) me.reply('pull', { entry: own });
    merge(me, entry);
  });
  replicas.on('pull', (me, { entry }) => {
    merge(me, entry);
    if (!me.state.isHot) return;
    // The first call to a replica that already knows the rumour makes the caller lose interest.
    me.state.isHot = false;
    me.draw.flag('stops');
  });

  sim.network({ latency: [3, 7] });
  if (!rumour) sim.partition(replicas.names.slice(-1), { at: 0, for: [10, 64] });
  sim.explore({ maxTimeouts: rounds });

  sim.forAllPairs(STAYS, (a, b) => {
    const isDeletedFirst = a.label === 'delete' && a.node === b.node && sim.happensBefore(a, b);
    return !isDeletedFirst || b.label !== 'store';
  });
  // Gossip needs enough rounds after the partition heals, so only seeds can check this claim.
  sim.atEnd(GONE, () => replicas.states.every(({ entry }) => entry !== 'x'), { timed: true });
  const haveRun = () => replicas.nodes.every(({ isUp, state }) => !isUp || state.round === rounds);
  sim.atEnd('every round runs', haveRun, { timed: true });

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Anti-entropy and tombstones',
    setting: `Replicas R1 to R4 hold x, and R1 deletes it. Every 20 ms, each replica calls a peer,
      and both keep the newer entry.`,
    explanation: `Gossip spreads whatever a replica has, so an absence cannot spread. A delete must
      leave a tombstone. If the tombstone expires before every replica has it, a replica that missed
      it spreads the old value again.`,
    fix: {
      variant: 'push-pull with tombstones',
      text: `Replicas keep the tombstone on disk, and the calls continue until every replica has it.
        When the partition heals, R4 gets the tombstone from any peer that has it.`,
    },
    seed: 6,
    variants: {
      'tombstones expire': {
        kind: 'tempting',
        ends: 'x comes back',
        rule: 'R4 is cut off for up to 64 ms, and all tombstones expire 50 ms after the delete.',
      },
      'delete outright': {
        kind: 'buggy',
        ends: 'x comes back',
        rule: 'R4 is cut off for a while, and a delete leaves no tombstone.',
      },
      'rumour mongering': {
        kind: 'tempting',
        ends: 'a replica keeps x',
        rule: `Only replicas with the tombstone call, and each stops after calling a peer that has
          it.`,
      },
      'push-pull with tombstones': {
        kind: 'fixed',
        ends: 'x is gone everywhere',
        rule: 'R4 is cut off for a while, and tombstones never expire.',
      },
    },
  });

  sim.question(
    'R1 has replaced x with a tombstone. The replicas make six calls each.',
    {
      'x comes back before any tombstone expires': {
        event: { flag: 'x is back' },
        unless: { timer: 'expire' },
        because: 'R4 keeps spreading it.',
        whyNot: 'A tombstone is newer than x, so a replica that has one ignores x.',
      },
      'x comes back at a replica that had deleted it': {
        violates: STAYS,
        because: 'R4 misses the tombstone.',
        often: 'In how many of 100 runs does x come back?',
      },
      'x is gone everywhere': {
        when: () => replicas.states.every(({ entry }) => entry !== 'x'),
        because: 'The tombstone reaches every replica in time.',
      },
    },
    { variants: ['tombstones expire'], stop: { send: 'push' }, order: [2, 1, 0] },
  );

  sim.step('R1 deletes its copy of x.', { mark: 'delete', node: 'R1', label: 'R1 deletes x' });
  sim.step('{node} learns of the delete.', {
    mark: 'delete',
    nth: 2,
    label: 'The tombstone spreads',
  });
  sim.step('{node} drops its tombstone, and no longer knows that x was deleted.', {
    timer: 'expire',
    label: 'The tombstone expires',
  });
  sim.step('The tombstone reaches R4.', {
    mark: 'delete',
    node: 'R4',
    label: 'R4 learns of the delete',
  });
  sim.step('{node} has called a replica that knew the rumour, and stops spreading it.', {
    flag: 'stops',
    label: '{node} loses interest',
  });
  sim.step('{node} has no tombstone, so it takes x for a new entry.', {
    violated: STAYS,
    label: 'x comes back',
  });
});
