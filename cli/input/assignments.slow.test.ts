/** `init --assignment` and `grade --assignment`, with the students' code in QuickJS. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { edit, readStarter, solve } from '../../scenarios/testing/assignment-answers.ts';
import { BOUNDED_ANSWERS } from '../../scenarios/testing/bounded-answers.ts';
import { grade } from '../commands/grade.ts';
import { write } from '../commands/grade/testing/folder.ts';
import { init } from '../commands/init.ts';
import { openTerminal } from '../terminal/terminal.ts';

const ID = 'two-phase-commit';
const SILENT = { isTTY: false, write() {} };
const call = (...args) =>
  grade(args, { lessons: [], challenges: [] }, openTerminal(SILENT, SILENT, {}));

test('grades a starter, a solution and a file that prints a result', async () => {
  const printer = edit(readStarter(ID), /\/\/ Your code.*/, 'console.log(\'{"failure": null}\');');
  const folder = write({ 'ada.ts': solve(ID), 'bob.ts': printer });
  expect((await init(['--assignment', ID, join(folder, 'cy.ts')])).exit).toBe(0);
  const { out, exit } = await call(folder, '--assignment', ID, '--seeds', '5', '--json');
  const failure = {
    claim: 'every-participant-finishes',
    steps: expect.arrayContaining([expect.stringMatching(/crash/)]),
  };
  expect(JSON.parse(out).students).toMatchObject([{ failure: null }, { failure }, { failure }]);
  expect(exit).toBe(0);
});

test('prints only the end of a long run, unless --steps is given', async () => {
  const { source } = BOUNDED_ANSWERS.find(({ name }) => name === 'asks 20 times, and then commits');
  const args = [write({ 'ada.ts': source }), '--assignment', ID, '--seeds', '1', '--states', '0'];
  const short = await call(...args);
  const whole = await call(...args, '--steps');
  expect(short.out).toMatch(/--steps also prints the first \d+ steps\./);
  expect(short.out).not.toMatch(/^ {2}1 +P\d /m);
  expect(whole.out).toMatch(/^ {2}1 +P\d /m);
});

test('lists the assignments, and refuses bad options', async () => {
  expect((await init(['--list'])).out).toMatch(/paxos +The Paxos acceptor/);
  expect((await init(['--assignment', '../raft'])).errors.join()).toMatch(
    /Unknown assignment.*paxos/,
  );
  const folder = write({ 'ada.ts': solve(ID) });
  expect((await call(folder, '--assignment', ID, '--pack', 'semester')).exit).toBe(2);
  expect((await call(folder, '--assignment', ID, '--role', 'database')).exit).toBe(2);
});
