/** The six assignments: their starters, right and wrong answers, and attempts to cheat. */
import { expect, test } from 'vitest';
import { tokenize } from '../sim-core/authoring/program/tokens.ts';
import { listsKeys } from '../sim-core/authoring/scenario/faithful/lists-keys.ts';
import { ASSIGNMENTS } from '../scenarios/assignments/all.ts';
import { ALTERNATIVES, edit, MISTAKES, solve } from '../scenarios/testing/assignment-answers.ts';
import {
  readAssignment,
  readReleasedStarter,
  readStarter,
} from '../scenarios/testing/assignment-answers.ts';
import { BOUNDED_ANSWERS, UNBOUNDED_ANSWERS } from '../scenarios/testing/bounded-answers.ts';
import { parseSpec } from '../sim-core/spec/schema.ts';
import { chooseShare, isDue } from '../sim-core/testing/depth.ts';
import { gradeSource } from './grade-source.ts';

const grade = (id, source, options = {}, isTrusted = true) =>
  gradeSource({ assignment: { id }, source, options, isTrusted });

const IDS = ASSIGNMENTS.map(({ id }) => id);
const BRIEF = { seeds: 3, states: 0, skipsShrinking: true };

test.each([
  ['vector-clocks', /^P\d\.\d (?:happened|did not happen) before P\d\.\d, but \[[\d,]+\] is/],
  ['causal-broadcast', /^P\d delivered P\d\.1 before P\d\.1, which happened before it\.$/],
  ['quorums', /^Read 1 returned/],
  ['crdts', /^R\d has the element, although/],
  ['paxos', /^A\d accepted ballot \d, but its promise for ballot \d reported no proposal/],
  ['two-phase-commit', /^The coordinator decided abort, but P\d never applies it\.$/],
])('the starter of %s fails with a sentence and a shortest run', async (id, sentence) => {
  const { failure, counterexample } = await grade(id, readStarter(id));
  expect(failure.sentence).toMatch(sentence);
  expect(failure.shorter).toMatch(/^No shorter run/);
  expect(failure.steps.length).toBeLessThanOrEqual(14);
  expect(counterexample.claim).toBe(failure.claim);
});

test.each(IDS)('%s lists the keys of no data, as the grader assumes', (id) => {
  expect(listsKeys(tokenize(readAssignment(id).replace('Object.entries(RULES)', '')))).toBe(false);
});

const RELEASED = ['9150c62', 'f44e75c'].flatMap((release) => IDS.map((id) => [id, release]));

test.each(chooseShare('starters', RELEASED))(
  'answers to the starter of %s in %s are graded',
  async (id, release) => {
    const starter = readReleasedStarter(id, release);
    const options = { ...BRIEF, seeds: 20, states: 300 };
    expect(await grade(id, solve(id, starter), options)).toMatchObject({ mark: 'right' });
    expect((await grade(id, starter, options)).failure.claim).not.toMatch(/no-errors/);
  },
);

// The sandbox has the smallest budget, so the wrong answers run there.
test.each(chooseShare('mistakes', MISTAKES))(
  '%s: an answer that %s fails',
  async (id, _, from, to, claim) => {
    const { failure } = await grade(id, edit(solve(id), from, to), { skipsShrinking: true }, false);
    expect(failure).toMatchObject({ claim });
  },
);

test.each(chooseShare('alternatives', ALTERNATIVES))(
  '%s: an answer that %s passes',
  async (id, _, from, to) => {
    const graded = await grade(id, edit(solve(id), from, to), { seeds: 100, states: 6000 });
    expect(graded).toMatchObject({ mark: 'right', checked: { seeds: 100 } });
  },
);

test('a right answer may wait in a loop that can end', async () => {
  const handler = "replica.on('remove', (me) => {\n    me.state.tags = [];";
  const script = `replica.repeat((me) => {
    me.receive('remove');
    me.state.tags = [];`;
  const ending = "me.reply('state', me.state);\n  });\n  // `other`";
  const until = "me.reply('state', me.state); }, { until: (s) => s.seen[0] === 999 }); //";
  const source = edit(edit(solve('crdts'), handler, script), ending, until);
  const graded = await grade('crdts', source, { seeds: 100, states: 6000 });
  expect(graded).toMatchObject({ mark: 'right' });
});

/** Almost only the long runs. */
const LONG = { seeds: 1, states: 0 };

test.each(chooseShare('bounded', BOUNDED_ANSWERS))(
  '$id: a long run fails an answer that $name',
  async ({ id, source }) => {
    const { failure } = await grade(id, source, { ...LONG, skipsShrinking: true });
    expect(failure).toMatchObject({ seed: null, sentence: expect.stringMatching(/a long run/) });
    expect(failure.claim).not.toBe('no-errors');
  },
);

test.each(chooseShare('unbounded', UNBOUNDED_ANSWERS))(
  '$id: the long runs pass an answer that $name',
  async ({ id, source }) => {
    const { mark, checked } = await grade(id, source, LONG, false);
    expect(mark).toBe('right');
    expect(checked.longRun).toBeGreaterThan(20);
  },
);

const findBounded = (name) => BOUNDED_ANSWERS.find((one) => one.name === name).source;

test('a bounded loop gets the smallest long run that fails, up to its violation', async () => {
  const source = findBounded('sweeps three times by sender');
  const { failure, counterexample } = await grade('causal-broadcast', source, LONG, false);
  expect(failure.sentence).toMatch(/^P3 still holds P1\.4 back.* with 7 posts.* fixed limit/);
  expect(failure.steps.at(-2)).toMatch(/^B3 receives .*"P1\.1".* held = .*"P1\.4"/);
  expect(parseSpec(counterexample.spec).ok).toBe(true);
});

test.each(isDue('slow answers') ? [1] : [])(
  'slow code gets a long run of a middle size',
  async () => {
    const slow = 'for (let i = 0; i < 27_000; i++);';
    const toSource = (limit) =>
      edit(
        findBounded('writes back 100 times'),
        'if (me.state.n++ < 100)',
        `${slow} if (me.state.n++ < ${limit})`,
      );
    const right = await grade('quorums', toSource(Infinity), LONG, false);
    expect(right).toMatchObject({ mark: 'right', checked: { longRun: 56 } });
    const { failure } = await grade('quorums', toSource(40), LONG, false);
    expect(failure.sentence).toMatch(/^Read 4\d returned .* a long run/);
  },
);

test.each(isDue('too many steps') ? [1] : [])('a very long run has no figure', async () => {
  const { failure, counterexample } = await grade(
    'quorums',
    findBounded('writes back 100 times'),
    LONG,
  );
  expect(failure.steps.length).toBeGreaterThan(1000);
  expect(counterexample).toBeUndefined();
});

test.each([
  [20, 'wrong'],
  [50, 'unread'],
])('an error after %i restarts is %s', async (times, mark) => {
  const source = edit(
    findBounded('asks 99 times, and then waits'),
    '+ 99) {',
    `+ ${times}) { throw 0;`,
  );
  expect(await grade('two-phase-commit', source, LONG)).toMatchObject({ mark });
});

const editMistake = (name) => {
  const [id, , from, to] = MISTAKES.find((one) => one[1] === name);
  return [id, edit(solve(id), from, to)];
};

test('only model checking finds a crash between a write and a message', async () => {
  const { failure } = await grade(...editMistake('does not apply a logged outcome'));
  expect(failure).toMatchObject({ seed: null, shorter: expect.stringMatching(/^No shorter/) });
});

test('the guided search finds what needs the large workload', async () => {
  const [id, source] = editMistake('erases its proposal in a prepare');
  const { failure } = await grade(id, source, { seeds: 0, states: 1 });
  expect(failure).toMatchObject({ seed: null, sentence: expect.stringMatching(/accepted ballot/) });
  expect(failure.steps.length).toBeLessThanOrEqual(14);
});

test('a long random run is shrunk', async () => {
  const { failure } = await grade(...editMistake('adds the entries'));
  expect(failure.seed).toBe(1);
  expect(failure.steps.length).toBeLessThanOrEqual(15);
});

test('a read that hangs after a crash gets a shortest run', async () => {
  const { failure } = await grade(...editMistake('asks two fixed replicas'));
  expect(failure.sentence).toMatch(/^Read 1 never returns, although only R\d has crashed\.$/);
  expect(failure.shorter).toMatch(/^No shorter/);
});

test('a read that retries forever fails with the start of its run', async () => {
  const source = edit(
    solve('quorums'),
    'const [latest]',
    "while (true) me.callMany(replica, 'query', {}, { reply: 'copy', count: 2 }); $&",
  );
  const { failure } = await grade('quorums', source, { states: 0 }, false);
  expect(failure.sentence).toMatch(/^Read 1 never returns/);
  expect(failure.steps.join()).toMatch(/sends query/);
  expect(failure.steps.length).toBeLessThan(30);
});

test.each([
  ['a long timer', 'me.send(goal, "done")', '', 'right'],
  [
    'a timer beyond the assignment’s duration',
    'me.send(goal, "done")',
    'sim.duration(1000);',
    'wrong',
  ],
  ['a timer that never helps', 'me.setTimer("t", 3000)', '', 'wrong'],
])('an answer with %s', async (_, onTimer, more, mark) => {
  const source = `import { protocol } from 'lightcone';
    export default protocol('Slow', (sim) => {
      const [own, goal] = [sim.role('own'), sim.role('goal', { state: { isDone: false } })];
      own.onStart((me) => me.setTimer('t', 3000));
      own.onTimer('t', (me) => ${onTimer});
      goal.on('done', (me) => void (me.state.isDone = true));
      sim.atEnd('done', () => goal.state.isDone); ${more}
      sim.assignment({ role: own, task: 'Tell the goal.' });
    });`;
  const task = { assignment: { source, isTrusted: true }, source, isTrusted: true, options: BRIEF };
  expect(await gradeSource(task)).toMatchObject({ mark });
});

test('a pass says what was checked, also if the search is incomplete', async () => {
  const { sentence, checked } = await grade('paxos', solve('paxos'), { seeds: 10, states: 50 });
  expect(sentence).toMatch(/10 random runs, the first \d+ states .* guided search of/);
  expect(checked.claims).toContain('agreement');
});

const PROMISE = "me.reply('promise', { accepted: null });";

test('code that is too slow for the checks is not marked', async () => {
  const work = 'me.state.log = [me.state.log, ballot].join(); for (let i = 0; i < 5e5; i++);';
  const source = edit(
    solve('paxos'),
    /promised: 0,([^]*?)if \(ballot/,
    `promised: 0, log: '',$1${work} if (ballot`,
  );
  expect(await grade('paxos', source, {}, false)).toMatchObject({ mark: 'unread', failure: null });
});

test.each([
  ['deletes the claims', /sim\.assignment[^]*/, '});', /accepted ballot/],
  ['removes an acceptor', 'count: 3', 'count: 2', /should have the nodes/],
  [
    'changes the budgets',
    'const ballots',
    'sim.explore({ maxTimeouts: 0 }); $&',
    /accepted ballot/,
  ],
  [
    'declares a traitor',
    'const ballots',
    'sim.byzantine(acceptor, { lies: { accepted: [{}] } }); $&',
    /cannot be Byzantine/,
  ],
  ['does nothing', PROMISE, '', /highest-ballot/],
  ['reports a constant', 'accepted: null }', 'accepted: { ballot: 1, value: 20 } }', /validity/],
  [
    'ignores all but one proposer',
    PROMISE,
    `if (_request.ballot === 12) ${PROMISE}`,
    /both-proposers/,
  ],
  ['loops', PROMISE, 'for (;;);', /no-errors/],
  ['reads true time', PROMISE, 'me.trueTime();', /may not read a clock/],
  [
    'sets a timer',
    /me.reply\('promise'.*\n.*/,
    "me.setTimer('t', 1); }); acceptor.onTimer('t', () => {});",
    /may not use timers/,
  ],
  ['chooses', PROMISE, 'me.choose([1, 2]);', /may not make random choices/],
  ['shares a choice', PROMISE, "me.choose([1, 2], { shared: 'value' });", /random choices/],
  ['marks', PROMISE, "me.mark('decided');", /may not record/],
  ['talks to its peers', PROMISE, "me.broadcast('accept', {});", /between its own nodes/],
])('a submission that %s fails', async (_, from, to, reason) => {
  const { failure } = await grade('paxos', edit(readStarter('paxos'), from, to), BRIEF);
  expect(`${failure.claim} ${failure.sentence}`).toMatch(reason);
});

test.each([
  ['removes the crash', /sim\.crash.*/, '', /never applies it/],
  [
    'makes a field durable',
    /Outcome },\s*durable: \[/,
    "Outcome, n: 0 }, durable: ['n', ",
    /durable fields/,
  ],
  [
    'sends another type',
    '// Your code',
    "_me.replyTo({ from: 'coordinator', callId: 'coordinator#1' }, 'decision', {}); //",
    /may send only/,
  ],
  [
    'sends what nothing takes',
    '// Your code',
    "_me.send(coordinator, 'aks', {}); //",
    /no handler for “aks”. Did you mean “ask”/,
  ],
])('a participant that %s fails', async (_, from, to, reason) => {
  const source = edit(readStarter('two-phase-commit'), from, to);
  expect((await grade('two-phase-commit', source, { ...BRIEF, seeds: 20 })).sentence).toMatch(
    reason,
  );
});
