/** Single-decree Paxos. P1 proposes x and P2 proposes y to three acceptors. */
import { protocol, type ProtocolHistory, type Sim } from '#lightcone';

type Ballot = { ballot: number };
type Proposal = { ballot: number; value: string };
type Phase1 = { prepare: Ballot; promise: { last: Proposal | null }; reject: Ballot };
type Phase2 = { accept: Proposal; accepted: Proposal; chosen: Ballot };

const CHOSEN = 'a value is chosen in time';

export default protocol<Phase1 & Phase2>('Paxos', (sim) => {
  const ownValue = sim.variant('proposes its own value', { breaks: { agreement: 0.45 } });
  const breaksPromise = sim.variant('breaks its promise', { breaks: { agreement: 0.45 } });
  const forgets = sim.variant('forgetful acceptors', { breaks: { agreement: 0.28 } });
  const duels = sim.variant('retries at once', { breaks: { [CHOSEN]: 0.48 } });
  const hasLeader = sim.variant('distinguished proposer');
  sim.defaultVariant('random backoff');
  const lastBallot = sim.parameter('ballots', 100, { min: 2, max: 100, explore: 2, liveness: 1e6 });
  // The learner does not affect which value is chosen, so the search for safety leaves it out.
  const learners = sim.parameter('learners', 1, { min: 0, max: 1, explore: 0, liveness: 1 });
  sim.duration(sim.parameter('deadline', 170, { min: 150, max: 1000, unit: 'ms' }));

  const proposers = sim.role('proposer', {
    count: 2,
    state: { ballot: 0, isDone: false, requests: [] as string[] },
    durable: ['ballot'], // A proposer must never use a ballot twice.
    show: ['ballot'],
  });
  const acceptors = sim.role('acceptor', {
    count: 3,
    state: { promised: 0, accepted: null as Proposal | null },
    durable: forgets ? [] : ['promised', 'accepted'],
    show: ['promised'],
  });
  const learner = sim.role('learner', { state: { votes: {} as Record<number, string[]> } });
  const count = acceptors.majority;

  proposers.repeat((me) => {
    const isFollower = hasLeader && me.index > 0; // Only P1 proposes.
    const isOver = me.state.isDone || me.state.ballot + 2 > lastBallot;
    if (isFollower || isOver) me.waitUntil(() => me.state.requests.length > 0);
    // P1 uses the odd ballots, and P2 the even ones.
    const ballot = me.state.ballot === 0 ? me.index + 1 : me.state.ballot + 2;
    if (me.state.ballot === 0) me.sleep([0, 50]);
    else if (!duels) me.sleep([30, 90]);
    me.state.ballot = ballot;
    const timeout = 30 + 10 * ballot; // It grows until it suits even a slow network.

    // Phase 1: a majority must promise to accept no lower ballot.
    const reply = ['promise', 'reject'] as const;
    const answers = me.callMany(acceptors, 'prepare', { ballot }, { reply, count, timeout });
    const promises = answers.filter((answer) => answer.type === 'promise');
    if (promises.length < count) return;
    me.draw.quorum(`ballot ${ballot}`, promises);

    // Phase 2: the accepted value with the highest ballot may be chosen already, so adopt it.
    const reported = promises.flatMap(({ body }) => body.last ?? []);
    const [highest] = reported.sort((a, b) => b.ballot - a.ballot);
    const own = me.state.requests[0] ?? (me.index === 0 ? 'x' : 'y');
    const value = highest && !ownValue ? highest.value : own;
    if (me.state.requests[0] && value !== own)
      me.note(`${me.name} must adopt ${value}, which an acceptor has already accepted`);
    me.sleep(20); // A slow proposer gives its rival time to interrupt.
    me.send(acceptors, 'accept', { ballot, value });
    const where = ({ body }: { body: Ballot }) => body.ballot === ballot;
    me.state.isDone = me.receive(['chosen', 'reject'], { where, timeout })?.type === 'chosen';

    if (!me.state.isDone || !me.state.requests.shift()) return;
    me.ok(value);
    if (me.state.requests[0]) me.invoke('propose', { value: me.state.requests[0] });
  });
  for (const late of ['chosen', 'reject'] as const) proposers.on(late, () => {});
  // In a live run, a request replaces x or y. It returns the chosen value, which may be another.
  proposers.command('propose', { value: 'v#' }, (me, { value }) => {
    if (me.state.requests.length === 0) me.invoke('propose', { value });
    if (hasLeader && me.index > 0) me.fail('only P1 proposes');
    else me.state.requests.push(value);
  });

  acceptors.on('prepare', (me, { ballot }) => {
    if (ballot < me.state.promised) return me.reply('reject', { ballot });
    if (me.state.promised === 0) me.record('promises');
    me.state.promised = ballot;
    me.reply('promise', { last: me.state.accepted });
  });
  acceptors.on('accept', (me, { ballot, value }) => {
    if (ballot < me.state.promised && !breaksPromise) return me.reply('reject', { ballot });
    me.state = { promised: Math.max(me.state.promised, ballot), accepted: { ballot, value } };
    me.record(`accepts ballot ${ballot}`, value);
    if (learners > 0) me.send(learner, 'accepted', { ballot, value });
  });

  // No acceptor knows when a value is chosen. The learner hears without delay, so it shows when.
  learner.on('accepted', (me, { ballot, value }, { from }) => {
    const voters = (me.state.votes[ballot] ??= []);
    if (voters.includes(from) || voters.push(from) !== count) return;
    me.draw.flag(`${value} is chosen`);
    me.send(ballot % 2 === 1 ? 'P1' : 'P2', 'chosen', { ballot });
  });
  // FIFO links only keep the search with a crash small.
  sim.network({ link: forgets ? 'fifo' : 'unordered', latency: [8, 12] });
  sim.network({ to: learner, latency: 0 });
  if (forgets) sim.crash(acceptors, { at: 107, for: 2 });
  sim.explore({ maxTimeouts: 1, maxCrashes: forgets ? 1 : 0, longTimers: ['wait timeout'] });

  // A value is chosen once a majority has accepted it in one ballot, even if they all forget it.
  function countChosen({ marks }: ProtocolHistory): number {
    const votes: Record<string, number> = {};
    const addVote = (proposal: string) => (votes[proposal] = (votes[proposal] ?? 0) + 1);
    const deciding = marks.filter(
      ({ label, data }) => data && addVote(`${label} ${data}`) === count,
    );
    return new Set(deciding.map(({ data }) => data)).size;
  }
  sim.always('agreement', (history) => countChosen(history) <= 1);
  // This claim relies on the latencies. By FLP, no protocol can guarantee it without them.
  sim.atEnd(CHOSEN, (history) => countChosen(history) > 0, {
    timed: true,
    explain: () => 'No majority has accepted a value in one ballot',
  });
  // An acceptance is a promise too.
  const hasMajority = ({ marks }: ProtocolHistory) =>
    new Set(marks.map((m) => m.node)).size >= count;
  sim.atEnd('a majority promises', hasMajority, { timed: forgets, id: 'every-acceptor-promises' });

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Paxos and FLP',
    setting: `Proposers P1 and P2 each need promises and then acceptances from two of the acceptors
      A1, A2 and A3, and a learner watches. An acceptor rejects any ballot below its latest
      promise.`,
    explanation: `Each new ballot invalidates the rival’s promises, so two proposers can interrupt
      each other forever. Agreement still holds. FLP shows that no deterministic consensus protocol
      can guarantee termination in an asynchronous system if one node may crash.`,
    fix: {
      variant: 'random backoff',
      text: `A rejected proposer waits for a random time, so its rival can finish both phases. This
        makes a long duel unlikely, but not impossible.`,
    },
    seed: 18,
    variants: {
      'retries at once': {
        kind: 'tempting',
        ends: 'nothing is chosen',
        rule: `A rejected proposer retries at once with a higher ballot, and adopts any value that
          is reported to it.`,
      },
      'proposes its own value': {
        kind: 'buggy',
        ends: 'two values are chosen',
        rule: 'This Paxos has one bug: a proposer ignores the values that acceptors report.',
      },
      'breaks its promise': {
        kind: 'buggy',
        ends: 'two values are chosen',
        rule: 'This Paxos has one bug: in phase 2, an acceptor ignores its promise.',
      },
      'forgetful acceptors': {
        kind: 'buggy',
        ends: 'two values are chosen',
        rule: 'The acceptors keep their state in memory only, and a power cut restarts all three.',
      },
      'random backoff': {
        kind: 'fixed',
        ends: 'one value is chosen',
        rule: 'A rejected proposer waits 30 to 90 ms before it retries.',
      },
      'distinguished proposer': {
        kind: 'fixed',
        ends: 'one value is chosen',
        rule: 'Only P1 proposes, as if it had been elected.',
      },
    },
  });

  sim.question(
    'P1 wants x, and P2 wants y. No message is lost, and the run lasts 170 ms.',
    {
      'Both x and y are chosen': {
        violates: 'agreement',
        because: 'Each proposer can get a majority.',
        whyNot:
          'Majorities overlap, so a later ballot learns of a chosen value and proposes it again.',
      },
      'An acceptor accepts a value, but nothing is chosen': {
        event: { send: 'accepted' },
        when: () => Object.values(learner.state.votes).every(({ length }) => length < count),
        because: 'The rival’s prepare reaches the other acceptors first.',
      },
      'No acceptor ever accepts a value': {
        event: { violated: CHOSEN },
        because: 'The proposers keep interrupting each other.',
        often: 'In how many of 100 runs does no acceptor accept a value?',
      },
      'Exactly one value is chosen': {
        because: 'One proposer finishes before the other interrupts.',
      },
    },
    { variants: ['retries at once'], stop: { receive: 'prepare' }, order: [1, 3, 0, 2] },
  );
  declareSteps(sim);
});

function declareSteps(sim: Sim<Phase1 & Phase2>): void {
  sim.step(
    `{node} has promises for {name} from {nodes.0} and {nodes.1}, a majority, so it may start phase
      2.`,
    { draw: 'quorum', label: 'A majority for {name}' },
  );
  sim.step(
    `{node} completes phase 1 of {name} with {nodes.0} and {nodes.1}, a majority that overlaps the
      first one.`,
    { draw: 'quorum', nth: 2, label: 'A majority for {name}' },
  );
  sim.step('{node} has promised a higher ballot, so it rejects {peer}’s ballot {ballot}.', {
    send: 'reject',
    label: 'Ballot {ballot} is rejected',
  });
  sim.step('{node} has retried with {name}, and has promises from {nodes.0} and {nodes.1}.', {
    draw: 'quorum',
    nth: 3,
    label: '{node} is back: {name}',
  });
  sim.step(
    'With {vote.peer}, a majority has accepted {vote.value} in ballot {vote.ballot}, so {text}.',
    {
      flag: true,
      label: 'A value is chosen',
      // Naming the request puts it in the figure, before the votes that it causes.
      earlier: { request: { receive: 'accept' }, vote: { receive: 'accepted' } },
    },
  );
  sim.step(
    'A1 restarts with no promise and no accepted value, because it keeps them in memory only.',
    { restart: 'A1', label: 'A1 restarts' },
  );
  sim.step(
    `{node} {label} with the value {data}, so a majority has now accepted a second value, which
      breaks agreement.`,
    { violated: 'agreement', label: '{data} is chosen too' },
  );
}
