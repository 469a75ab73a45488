/**
 * Assignment: two-phase-commit. Only the code of the role `participant` is graded.
 * It may add fields to its state, but it may not use timers, clocks or choices.
 */
import { protocol, type Node } from '#lightcone';

type Outcome = 'commit' | 'abort';
type Messages = {
  prepare: { isValid: boolean };
  vote: { yes: boolean };
  decision: { outcome: Outcome };
  ask: object;
  apply: { outcome: Outcome };
};

export default protocol<Messages>('Recovery in two-phase commit', (sim) => {
  const coordinator = sim.role('coordinator', {
    state: { isValid: false, outcome: null as Outcome | null },
  });
  // Records what the participants do. Applying the same outcome twice is harmless.
  const database = sim.role('database', {
    state: { commit: new Set<string>(), abort: new Set<string>() },
  });
  const participant = sim.role('participant', {
    count: 2,
    state: { log: 'empty' as 'empty' | 'prepared' | Outcome },
    durable: ['log'],
    show: ['log'],
  });

  function finish(me: Node<typeof participant>, outcome: Outcome): void {
    me.state.log = outcome;
    me.send(database, 'apply', { outcome });
  }

  participant.on('prepare', (me, { isValid }) => {
    const yes = isValid && me.state.log === 'empty';
    if (yes) me.state.log = 'prepared';
    else finish(me, 'abort');
    me.reply('vote', { yes });
  });
  participant.on('decision', (me, { outcome }) => finish(me, outcome));
  // The coordinator answers `ask` with its `decision`. A participant may crash more than once.
  participant.onRestart((_me) => {
    // BEGIN SOLUTION: only the log has survived. Messages that arrived during the crash are lost.
    const { log } = _me.state;
    // SURVIVOR `true`: Asking is always safe, and this coordinator never crashes.
    if (log === 'prepared') _me.send(coordinator, 'ask');
    else finish(_me, log === 'empty' ? 'abort' : log);
    // END SOLUTION
  });

  // The grader uses its own copy of everything below.
  sim.assignment({
    role: participant,
    task: `Write what a participant does when it restarts. Wherever it crashed, it must apply the
      transaction’s outcome, and never the other one.`,
    source: 'Gray and Lamport (2006)',
    sends: ['vote', 'ask', 'apply'],
    forbids: ['timers', 'clocks', 'choices', 'marks', 'peers', 'durable'],
  });
  // In a long run, P1 votes yes and then crashes this many times, always just before an answer.
  const long = sim.parameter('long run', 0, { min: 0, max: 100 });
  coordinator.run((me) => {
    const isValid = long > 0 || me.chance(0.8, 'the transaction is valid');
    me.state.isValid = isValid;
    const votes = me.callMany(participant, 'prepare', { isValid }, { reply: 'vote', timeout: 50 });
    const outcome = votes.filter(({ body }) => body.yes).length === 2 ? 'commit' : 'abort';
    me.state.outcome = outcome;
    me.send(participant, 'decision', { outcome });
  });
  coordinator.on('ask', (me) => {
    // A coordinator that has not decided yet will tell everyone when it does.
    if (me.state.outcome) me.reply('decision', { outcome: me.state.outcome });
  });
  database.on('apply', (me, { outcome }, { from }) => void me.state[outcome].add(from));

  const times = sim.parameter('crashes', 4, { min: 1, max: 8, explore: 2 });
  if (long > 0) {
    sim.network({ latency: 5 });
    sim.crash('P1', { at: 7, for: 20, every: 22, times: long });
    // In every other long run, P2 also crashes and misses the request, so the transaction aborts.
    if (long % 2 === 1) sim.crash('P2', { at: 1, for: 20, every: 22, times: long });
  } else sim.crash(participant, { count: 1, at: [0, 25], for: [1, 30], every: [1, 20], times });

  const findRebel = () => {
    const { outcome } = coordinator.state;
    const other = outcome === 'commit' ? 'abort' : 'commit';
    const [name] = database.state[other];
    return name && `${name} applied ${other}, but the coordinator decided ${outcome ?? 'nothing'}.`;
  };
  sim.always('participants follow the decision', () => !findRebel(), { explain: findRebel });
  sim.always(
    'an invalid transaction never commits',
    () => coordinator.state.isValid || database.state.commit.size === 0,
    { explain: () => 'The transaction is invalid, but a participant committed it.' },
  );
  const findIdle = () => {
    const { commit, abort } = database.state;
    const name = participant.names.find((one) => !commit.has(one) && !abort.has(one));
    return (
      name && `The coordinator decided ${coordinator.state.outcome}, but ${name} never applies it.`
    );
  };
  sim.atEnd('every participant finishes', () => !findIdle(), { explain: findIdle });
  sim.possible('the transaction commits', () => database.state.commit.size === 2);
});
