/** A coordinator collects votes and announces one outcome. It crashes once in each run. */
import { protocol, type Node } from 'lightcone';

type Outcome = 'commit' | 'abort';
type Messages = { prepare: object; vote: { yes: boolean }; decision: { outcome: Outcome } };

export default protocol<Messages>('Two-phase commit', (sim) => {
  const noLog = sim.variant('no log', { breaks: 'all decide alike' });
  const staysDown = sim.variant('coordinator stays down', { breaks: 'all decide' });

  const coordinator = sim.role('coordinator', {
    state: { prepared: new Set<string>(), outcome: null as Outcome | null },
    durable: noLog ? [] : ['outcome'],
  });
  const participants = sim.role('participant', {
    count: sim.parameter('participants', 3, { min: 2, max: 6 }),
    state: { outcome: null as Outcome | null },
  });

  function decide(me: Node<typeof coordinator>, outcome: Outcome): void {
    me.state.outcome = outcome;
    me.cancelTimer('deadline');
    me.send(participants, 'decision', { outcome });
  }

  coordinator.onStart((me) => {
    me.send(participants, 'prepare');
    me.setTimer('deadline', 50);
  });
  coordinator.on('vote', (me, { yes }, { from }) => {
    if (me.state.outcome !== null) return;
    if (!yes) return decide(me, 'abort');
    me.state.prepared.add(from);
    if (me.state.prepared.size === participants.count) decide(me, 'commit');
  });
  coordinator.onTimer('deadline', (me) => decide(me, 'abort'));
  // Without a logged decision, no participant can have committed.
  coordinator.onRestart((me) => decide(me, me.state.outcome ?? 'abort'));

  participants.on('prepare', (me) => {
    const yes = me.chance(0.9, 'its vote');
    if (!yes) me.state.outcome = 'abort';
    me.reply('vote', { yes });
  });
  participants.on('decision', (me, { outcome }) => {
    me.state.outcome ??= outcome;
  });

  sim.network({ latency: [1, 20] });
  sim.crash(coordinator, staysDown ? { at: [0, 50] } : { at: [0, 50], for: [1, 5] });

  const some = (outcome: Outcome | null) => participants.states.some((p) => p.outcome === outcome);
  sim.always('all decide alike', () => !(some('commit') && some('abort')));
  sim.atEnd('all decide', () => !some(null));
  sim.possible('a commit', () => some('commit'));
});
