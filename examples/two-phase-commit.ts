/** A coordinator collects votes and announces one outcome. It crashes once in each run. */
import { protocol, type Mark, type Node, type ProtocolHistory, type Sim } from 'lightcone';

type Outcome = 'commit' | 'abort';
/** Only a live run has several transactions. Messages name each one after the first. */
type Tag = { transaction?: number };
type Messages = {
  prepare: Tag;
  vote: Tag & { yes: boolean };
  decision: Tag & { outcome: Outcome };
  ack: Tag;
};

const tag = ({ transaction = 1 }: Tag) => (transaction > 1 ? { transaction } : undefined);

function addParticipants(sim: Sim<Messages>) {
  const participants = sim.role('participant', {
    count: sim.parameter('participants', 3, { min: 2, max: 6, explore: 2 }),
    state: {
      transaction: 1,
      vote: null as boolean | null,
      outcome: null as Outcome | null,
      nextVote: null as boolean | null,
    },
    durable: ['transaction', 'vote', 'outcome', 'nextVote'],
    show: ['vote', 'outcome'],
  });
  participants.on('prepare', (me, { transaction }) => {
    if (!join(me, transaction)) return;
    const yes = (me.state.vote ??= me.state.outcome === null && castVote(me));
    if (!yes) me.record((me.state.outcome ??= 'abort'), tag(me.state));
    me.reply('vote', { yes, ...tag(me.state) });
  });
  participants.on('decision', (me, { outcome, transaction }) => {
    if (!join(me, transaction)) return;
    me.state.outcome ??= outcome;
    me.record(me.state.outcome, tag(me.state));
    me.reply('ack', tag(me.state));
  });
  participants.command('vote', { answer: ['no', 'yes'] }, (me, { answer }) => {
    me.state.nextVote = answer === 'yes';
    me.note(`${me.name} will vote ${answer} when it is next asked`);
  });
  // The vote is a user’s choice. Otherwise it is yes, except by chance in the first transaction.
  function castVote(me: Node<typeof participants>): boolean {
    const { nextVote, transaction } = me.state;
    me.state.nextVote = null;
    return nextVote ?? (transaction > 1 || me.chance(0.9, 'its vote'));
  }
  // Moves on to a newer transaction. Returns false for a late message of an older one.
  function join(me: Node<typeof participants>, transaction = 1): boolean {
    if (transaction > me.state.transaction)
      me.state = { ...me.state, transaction, vote: null, outcome: null };
    return transaction === me.state.transaction;
  }
  return participants;
}

export default protocol<Messages>('Two-phase commit', (sim) => {
  const noLog = sim.variant('no log', { breaks: 'all decide alike' });
  const staysDown = sim.variant('coordinator stays down', { breaks: 'all decide' });
  const coordinator = sim.role('coordinator', {
    state: {
      transaction: 1,
      prepared: new Set<string>(),
      acks: new Set<string>(),
      outcome: null as Outcome | null,
    },
    durable: noLog ? ['transaction'] : ['transaction', 'outcome'],
    show: ['outcome'],
  });
  const participants = addParticipants(sim);

  function decide(me: Node<typeof coordinator>, outcome: Outcome): void {
    me.state.outcome = outcome;
    me.cancelTimer('deadline');
    me.send(participants, 'decision', { outcome, ...tag(me.state) });
    me.setTimer('resend', 50);
  }

  function prepare(me: Node<typeof coordinator>): void {
    me.send(participants, 'prepare', tag(me.state));
    me.setTimer('deadline', 50);
  }
  coordinator.onStart(prepare);
  coordinator.on('vote', (me, { yes, transaction = 1 }, { from }) => {
    if (transaction !== me.state.transaction || me.state.outcome !== null) return;
    if (!yes) return decide(me, 'abort');
    me.state.prepared.add(from);
    if (me.state.prepared.size === participants.count) decide(me, 'commit');
  });
  coordinator.onTimer('deadline', (me) => decide(me, 'abort'));
  // Without a logged decision, no participant can have committed.
  coordinator.onRestart((me) => decide(me, me.state.outcome ?? 'abort'));
  coordinator.onTimer('resend', (me) => decide(me, me.state.outcome ?? 'abort'));
  coordinator.on('ack', (me, { transaction = 1 }, { from }) => {
    if (transaction !== me.state.transaction) return;
    if (me.state.acks.add(from).size === participants.count) me.cancelTimer('resend');
  });

  // In a live run, a transaction begins when all have acknowledged the previous one.
  coordinator.command('transaction', (me) => {
    me.invoke('transaction');
    const isOver = () => me.state.acks.size === participants.count;
    if (!isOver()) me.note('The coordinator waits until all acknowledge the previous transaction');
    me.waitUntil(isOver);
    const transaction = me.state.transaction + 1;
    me.state = { transaction, prepared: new Set(), acks: new Set(), outcome: null };
    me.record('begins', { transaction });
    prepare(me);
    me.waitUntil(() => me.state.outcome);
    me.record(`${me.state.outcome}`, { transaction });
    me.ok(me.state.outcome);
  });

  sim.network({ latency: [1, 20] });
  sim.crash(coordinator, staysDown ? { at: [0, 50] } : { at: [0, 50], for: [1, 5] });
  sim.explore({ longTimers: ['resend'] });

  const has = (marks: readonly Mark[], outcome: Outcome) => marks.some((m) => m.label === outcome);
  const inEachTransaction =
    (holds: (marks: Mark[]) => boolean) =>
    ({ marks }: ProtocolHistory<Tag | null>) => {
      const numberOf = ({ data }: Mark<Tag | null>) => data?.transaction ?? 1;
      const numbers = [...new Set([1, ...marks.map(numberOf)])];
      return numbers.every((n) => holds(marks.filter((mark) => numberOf(mark) === n)));
    };
  const isAlike = (marks: Mark[]) => !has(marks, 'commit') || !has(marks, 'abort');
  const isDecided = (marks: Mark[]) =>
    participants.names.every((p) => marks.some(({ node }) => node === p));
  sim.always('all decide alike', inEachTransaction(isAlike));
  sim.atEnd('all decide', inEachTransaction(isDecided));
  sim.possible('a commit', ({ marks }) => has(marks, 'commit'));
});
