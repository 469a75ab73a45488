/** The six assignments: their starters, solutions and typical mistakes, and attempts to cheat. */
import { expect, test } from 'vitest';
import { loadTrustedProgram } from '../../sim-core/authoring/source/load-trusted.ts';
import { finish } from '../../sim-core/base/computation.ts';
import { gradeCode } from '../../sim-core/teaching/grading/grade-code.ts';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
import { ASSIGNMENTS } from './all.ts';
import { loadTask } from './load.ts';
import { edit, MISTAKES, readStarter, solve } from '../testing/assignment-answers.ts';

function grade(id, source, effort = {}) {
  const task = { ...loadTask(ASSIGNMENTS.find((one) => one.id === id)), ...effort };
  return finish(gradeCode(task, loadTrustedProgram(source), packCode(source))).failure;
}

const IDS = ASSIGNMENTS.map(({ id }) => id);

test.each(IDS)('the starter of %s fails, with a counterexample', (id) => {
  const failure = grade(id, readStarter(id));
  expect(failure.claim, failure.sentence).not.toMatch(/no-errors/);
  expect(failure.steps.length).toBeGreaterThan(0);
});

test.each(IDS)('the solution of %s passes a complete search', (id) => {
  expect(grade(id, solve(id))).toBeNull();
});

test.each(MISTAKES)('%s: an answer that %s fails', (id, _, from, to, claim) => {
  // Skips the search for a shorter run, which the starters cover.
  expect(grade(id, edit(solve(id), from, to), { states: 0 })).toMatchObject({ claim });
});

test.each([
  ['causal-broadcast', 'count <= counts[i]', 'true', 'causes-are-delivered-first'],
  ['paxos', 'if (proposal.ballot < me.state.promised) return;', '', 'agreement'],
  ['two-phase-commit', 'finish(_me, log);', 'return;', 'every-participant-finishes'],
])('%s: only model checking finds a rare mistake', (id, from, to, claim) => {
  const failure = grade(id, edit(solve(id), from, to));
  expect(failure).toMatchObject({ claim, seed: null });
  expect(failure.shorter).toMatch(/^No shorter run/);
});

test('a search that does not finish is not a pass', () => {
  expect(grade('paxos', solve('paxos'), { states: 50 }).sentence).toMatch(/did not finish/);
});

const PROMISE = "me.reply('promise', { accepted: null });";

test.each([
  ['deletes the claims', /sim\.always\('agreement'[^]*\n\}\);/, '});', /agreement/],
  ['removes a proposer', 'count: 2', "names: ['P1']", /should have the nodes/],
  [
    'changes the budgets',
    'const values',
    'sim.explore({ maxTimeouts: 0 }); const values',
    /agreement/,
  ],
  ['makes a field durable', 'count: 3,', "count: 3, durable: ['promised'],", /durable fields/],
  [
    'declares a traitor',
    'const values',
    'sim.byzantine(acceptor, { lies: { accepted: [{}] } }); const values',
    /cannot be Byzantine/,
  ],
  ['does nothing', PROMISE, '', /highest-ballot/],
  ['reports a constant', 'accepted: null }', 'accepted: { ballot: 1, value: 10 } }', /validity/],
  ['ignores a proposer', PROMISE, `if (_request.ballot === 2) ${PROMISE}`, /both-proposers/],
  ['loops', PROMISE, 'for (;;);', /no-errors/],
  ['reads true time', PROMISE, 'me.trueTime();', /may not use clocks/],
  ['chooses', PROMISE, 'me.choose([1, 2]);', /may not use clocks/],
  ['shares a choice', PROMISE, "me.choose([1, 2], { shared: 'value' });", /may not use clocks/],
  ['marks', PROMISE, "me.mark('decided');", /may not record/],
  ['talks to its peers', PROMISE, "me.broadcast('accept', {});", /to each other/],
  ['sends another type', PROMISE, "me.reply('prepare', {});", /may send only/],
])('a submission that %s fails', (_, from, to, reason) => {
  const failure = grade('paxos', edit(readStarter('paxos'), from, to), { states: 0 });
  expect(`${failure.claim} ${failure.sentence}`).toMatch(reason);
});

test('a submission that removes the crash still meets it', () => {
  const source = edit(readStarter('two-phase-commit'), /sim\.crash.*/, '');
  expect(grade('two-phase-commit', source).claim).toBe('every-participant-finishes');
});
