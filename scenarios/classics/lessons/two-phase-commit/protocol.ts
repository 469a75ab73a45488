/** Two-phase commit. A coordinator collects votes and announces one outcome. It crashes once. */
import { protocol, type Mark, type Node, type ProtocolHistory, type Sim } from '#lightcone';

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
const count = (marks: readonly Mark[], ...labels: string[]) =>
  new Set(marks.filter(({ label }) => labels.includes(label)).map(({ node }) => node)).size;

const ALIKE = 'all decide alike';
const ALL_DECIDE = 'all decide';

export default protocol<Messages>('Two-phase commit', (sim) => {
  const staysDown = sim.variant('coordinator stays down', { breaks: { [ALL_DECIDE]: 0.58 } });
  const noLog = sim.variant('no log', { breaks: { [ALIKE]: 0.08 } });
  const impatient = sim.variant('abort on timeout', { breaks: { [ALIKE]: 0.1 } });
  sim.defaultVariant('log and resend');

  const coordinator = sim.role('coordinator', {
    state: {
      transaction: 1,
      prepared: new Set<string>(),
      acked: new Set<string>(),
      outcome: null as Outcome | null,
    },
    durable: noLog ? ['transaction'] : ['transaction', 'outcome'],
    show: [],
  });
  const participants = sim.role('participant', {
    count: sim.parameter('participants', 3, { min: 2, max: 6, explore: 2 }),
    state: {
      transaction: 1,
      vote: null as boolean | null,
      outcome: null as Outcome | null,
      nextVote: null as boolean | null,
    },
    durable: ['transaction', 'vote', 'outcome', 'nextVote'],
    show: [],
  });

  // Phase 1: the coordinator asks for votes.
  function prepare(me: Node<typeof coordinator>): void {
    me.send(participants, 'prepare', tag(me.state));
    me.setTimer('deadline', 50);
  }
  coordinator.onStart(prepare);
  participants.on('prepare', (me, { transaction }) => {
    if (!join(me, transaction)) return;
    // A participant votes once, and repeats that vote if the request is duplicated.
    const isFirst = me.state.vote === null;
    const yes = (me.state.vote ??= me.state.outcome === null && castVote(me));
    me.record(yes ? 'yes' : 'no', tag(me.state));
    me.reply('vote', { yes, ...tag(me.state) });
    if (!yes) finish(me, 'abort');
    else if (isFirst) awaitDecision(me);
  });
  // A yes is a promise to commit if asked, so the participant may no longer decide alone.
  function awaitDecision(me: Node<typeof participants>): void {
    if (!me.state.vote || me.state.outcome !== null) return;
    me.draw.startSpan('in doubt');
    if (impatient) me.setTimer('give up', 30);
  }
  participants.onRestart(awaitDecision);

  // Phase 2: the outcome is durable, so it reaches the disk before any message leaves.
  function decide(me: Node<typeof coordinator>, outcome: Outcome): void {
    if (me.state.outcome === null) me.draw.flag(`${noLog ? 'chooses' : 'logs'} ${outcome}`);
    me.state.outcome = outcome;
    me.cancelTimer('deadline');
    for (const p of participants.names)
      if (!me.state.acked.has(p)) me.send(p, 'decision', { outcome, ...tag(me.state) });
    me.setTimer('resend', 100);
  }
  coordinator.on('vote', (me, { yes, transaction = 1 }, { from }) => {
    if (transaction !== me.state.transaction || me.state.outcome !== null) return;
    if (!yes) return decide(me, 'abort');
    me.state.prepared.add(from);
    if (me.state.prepared.size === participants.count) decide(me, 'commit');
  });
  coordinator.onTimer('deadline', (me) => decide(me, 'abort'));
  // Recovery: if the log has no decision, no participant can have committed.
  coordinator.onRestart((me) => decide(me, me.state.outcome ?? 'abort'));
  coordinator.onTimer('resend', (me) => decide(me, me.state.outcome ?? 'abort'));
  coordinator.on('ack', (me, { transaction = 1 }, { from }) => {
    if (transaction !== me.state.transaction) return;
    if (me.state.acked.add(from).size === participants.count) me.cancelTimer('resend');
  });

  function finish(me: Node<typeof participants>, outcome: Outcome): void {
    me.record(me.state.outcome ?? outcome, tag(me.state));
    if (me.state.outcome !== null) return;
    me.state.outcome = outcome;
    me.draw.endSpan('in doubt');
    me.draw.flag(`${outcome}s`);
  }
  participants.on('decision', (me, { outcome, transaction }) => {
    if (!join(me, transaction)) return;
    finish(me, outcome);
    me.reply('ack', tag(me.state));
  });
  participants.onTimer('give up', (me) => finish(me, 'abort'));

  // The commands of a live run. A transaction begins when all have acknowledged the previous one.
  coordinator.command('transaction', (me) => {
    me.invoke('transaction');
    const isOver = () => me.state.acked.size === participants.count;
    if (!isOver()) me.note('The coordinator waits until all acknowledge the previous transaction');
    me.waitUntil(isOver);
    const transaction = me.state.transaction + 1;
    me.state = { transaction, prepared: new Set(), acked: new Set(), outcome: null };
    me.record('begins', { transaction });
    prepare(me);
    me.waitUntil(() => me.state.outcome);
    me.record(`reports ${me.state.outcome}`, { transaction });
    me.ok(me.state.outcome);
  });
  participants.command('vote', { answer: ['no', 'yes'] }, (me, { answer }) => {
    me.state.nextVote = answer === 'yes';
    me.note(`${me.name} will vote ${answer} when it is next asked`);
  });
  // The vote is a user’s choice. Otherwise it is yes, except by chance in the first transaction.
  function castVote(me: Node<typeof participants>): boolean {
    const { nextVote, transaction } = me.state;
    me.state.nextVote = null;
    return nextVote ?? (transaction > 1 || me.chance(0.92, 'its vote'));
  }
  // Moves on to a newer transaction. Returns false for a late message of an older one.
  function join(me: Node<typeof participants>, transaction = 1): boolean {
    if (transaction > me.state.transaction)
      me.state = { ...me.state, transaction, vote: null, outcome: null };
    return transaction === me.state.transaction;
  }

  sim.network({ latency: [3, 14], tailLatency: { probability: 0.12, latency: [25, 40] } });
  sim.crash(coordinator, staysDown ? { at: [8, 45] } : { at: [8, 45], for: [2, 6] });
  sim.explore({ longTimers: ['resend'] });

  const inEachTransaction =
    (holds: (marks: Mark[]) => boolean) =>
    ({ marks }: ProtocolHistory<Tag | null>) => {
      const numberOf = ({ data }: Mark<Tag | null>) => data?.transaction ?? 1;
      const numbers = [...new Set([1, ...marks.map(numberOf)])];
      return numbers.every((n) => holds(marks.filter((mark) => numberOf(mark) === n)));
    };
  const isAlike = (marks: Mark[]) =>
    count(marks, 'commit', 'reports commit') === 0 || count(marks, 'abort', 'reports abort') === 0;
  const isValid = (marks: Mark[]) =>
    count(marks, 'commit') === 0 || count(marks, 'yes') === participants.count;
  const isDecided = (marks: Mark[]) => count(marks, 'commit', 'abort') === participants.count;
  sim.always(ALIKE, inEachTransaction(isAlike));
  sim.always('a commit needs every yes', inEachTransaction(isValid));
  sim.atEnd(ALL_DECIDE, inEachTransaction(isDecided));
  const id = 'a-participant-votes';
  sim.atEnd('a participant votes or decides', ({ marks }) => marks.length > 0, { id });

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Two-phase commit',
    setting: `A coordinator asks participants P1, P2 and P3 to vote, and announces commit only if
      all vote yes. The coordinator crashes once.`,
    explanation: `A participant that has voted yes is in doubt: the others may have committed or
      aborted, so it must not decide alone. With a logged decision, a crash of the coordinator can
      block two-phase commit, but it cannot split the outcome.`,
    fix: {
      variant: 'log and resend',
      text: `A log prevents a split outcome, but it does not cure blocking. Here the coordinator
        restarts, and resends its logged decision, or abort, until all acknowledge it. Participants
        stay in doubt while it is down.`,
    },
    seed: 1,
    variants: {
      'coordinator stays down': {
        kind: 'correct',
        ends: 'participants wait forever',
        rule: `It logs its decision but never restarts, and participants that have voted yes wait
          for it.`,
      },
      'no log': {
        kind: 'buggy',
        ends: 'the outcome is split',
        rule: 'It keeps its decision in memory only, and announces abort when it restarts.',
      },
      'abort on timeout': {
        kind: 'tempting',
        ends: 'the outcome is split',
        rule: 'It logs its decision and restarts, but a participant aborts 30 ms after voting yes.',
      },
      'log and resend': {
        kind: 'fixed',
        ends: 'all decide alike',
        rule: 'It logs its decision, restarts, and resends the decision until all acknowledge it.',
      },
    },
  });

  sim.question(
    'The coordinator has asked for votes, and will crash at some moment.',
    {
      'One participant commits and another aborts': {
        violates: ALIKE,
        because: 'The crash interrupts the second phase.',
        why: `One participant got the commit, and another aborted on a timeout or a second
          decision.`,
        whyNot: `The coordinator decides once, and a participant that voted yes follows only that
          decision.`,
      },
      'A participant waits forever': {
        event: { violated: ALL_DECIDE },
        because: 'The coordinator crashes before it decides.',
        whyNot: 'The coordinator restarts, and sends an outcome to every participant.',
        often: 'In how many of 100 runs does a participant wait forever?',
      },
      'All participants commit': {
        event: { flag: 'commits' },
        because: 'All vote yes before the crash.',
      },
      'All participants abort': {
        because: 'The coordinator does not get three yes votes.',
        why: 'No participant learned of a commit, so all of them aborted.',
      },
    },
    {
      variants: ['coordinator stays down', 'no log', 'abort on timeout', 'log and resend'],
      stop: { receive: 'prepare' },
      order: [1, 2, 0, 3],
    },
  );
  declareSteps(sim);
});

function declareSteps(sim: Sim<Messages>): void {
  sim.step('{node} votes yes, which is a promise to commit if it is asked to.', {
    draw: 'span start',
    label: 'A yes vote: in doubt',
  });
  sim.step('The coordinator crashes, and loses all that it holds only in memory.', {
    crash: 'coordinator',
    label: 'The coordinator crashes',
  });
  sim.step(
    `The coordinator restarts, and announces abort unless a decision to commit has survived the
      crash, which requires a log.`,
    { restart: 'coordinator', label: 'It restarts' },
  );
  sim.step('The coordinator announces the outcome: {outcome}.', {
    send: 'decision',
    label: 'It sends {outcome}',
  });
  sim.step('{node} casts the third vote: {yes}.', {
    send: 'vote',
    nth: 3,
    label: '{node} votes {yes}',
  });
  sim.step('{commit.node} has committed, but {abort.node} has aborted.', {
    violated: ALIKE,
    label: 'The outcome is split',
    earlier: { commit: { mark: 'commit' }, abort: { mark: 'abort' } },
  });
  sim.step('{voter.node} has voted yes, and never learns the outcome.', {
    violated: ALL_DECIDE,
    label: 'Blocked forever',
    earlier: { voter: { draw: 'span start' } },
    looksBeyond: true,
  });
}
