/** `grade` on threads: a crash, an interruption, the number of cores, and the test of a grader. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isDue } from '../../../sim-core/testing/depth.ts';
import { grade } from '../grade.ts';
import { openTerminal } from '../../terminal/terminal.ts';
import { write } from './testing/folder.ts';

const SOLUTION = `import { protocol } from 'lightcone';
export default protocol('A counter', (sim) => {
  const server = sim.role('server', { state: { count: 0, last: 0 } });
  server.on('add', (me) => {
    // BEGIN SOLUTION
    me.state.count++;
    // END SOLUTION
  });
  sim.role('client').onStart((me) => me.send(server, 'add'));
  sim.atEnd('counted', () => server.state.count === 1);
  sim.assignment({ role: server, task: 'Count.' });
});`;

const SILENT = { isTTY: false, write() {} };

function call(folder, ...args) {
  const options = ['--protocol', join(folder, 'mine.ts'), '--seeds', '3', '--states', '0'];
  return grade([...args, ...options], { lessons: [] }, openTerminal(SILENT, SILENT, {}));
}

test('a thread that ends leaves one answer unmarked, on any number of cores', async () => {
  const exit = `Object.constructor('return this')().process.exit(3);`;
  const folder = write({
    'mine.ts': SOLUTION,
    'Ada/a.ts': SOLUTION.replace('me.state.count++;', exit),
    'Bob/a.ts': SOLUTION,
    'Cy/a.ts': SOLUTION.replace('++', '--'),
  });
  const one = await call(folder, folder, '--trust', '--cores', '1');
  expect(one.out).toMatch(/^Ada +0 of 1 +\? +Not marked: The grader stopped\..* code 3\.$/m);
  expect(one.out).toMatch(/^Bob +1 of 1 +✓\nCy +0 of 1 +✕$/m);
  expect(one.out).toContain('A pass checks');
  expect(one.out).not.toContain('playground/protocol');
  expect(await call(folder, folder, '--trust', '--cores', '2')).toEqual(one);
});

test.each([
  ['SIGINT', '--csv', /^Ada,,,1,1,1,.*\r\nBob,,,not graded,1,not graded,.*interrupted/m],
  ['SIGTERM', '--json', /"isPartial": true[^]*"right": 1,[^]*"isGraded": false,\s+"right": null/],
  ['SIGINT', '--steps', /results are partial[^]*^Ada +1 of 1 +✓\nBob +not graded +! Not graded/m],
])('%s keeps the finished rows with %s', async (signal, format, rows) => {
  const folder = write({
    'mine.ts': SOLUTION,
    'Ada/a.ts': SOLUTION,
    'Bob/a.ts': SOLUTION.replace('++', '--'),
  });
  const others = process.listeners(signal);
  const interrupt = () => process.listeners(signal).find((one) => !others.includes(one))();
  const progress = (line) => line.startsWith('Grading code: 1 of 2') && interrupt();
  const args = [folder, format, '--protocol', join(folder, 'mine.ts'), '--seeds', '3', '--trust'];
  const terminal = { ...openTerminal(SILENT, SILENT, {}), progress };
  const { out, errors, exit } = await grade([...args, '--states', '0'], { lessons: [] }, terminal);
  expect(out).toMatch(rows);
  expect(errors).toEqual([expect.stringMatching(/partial: 1 of 2 students is not graded/)]);
  expect(exit).toBe(2);
  // A duplicate of the signal is still caught, but only for a moment.
  expect(process.listeners(signal)).toHaveLength(others.length + 1);
  await expect.poll(() => process.listeners(signal), { timeout: 30_000 }).toEqual(others);
});

if (isDue('weak grader')) {
  test('--mutants fails a grader that lets a mutant pass without a reason', async () => {
    const unchecked = SOLUTION.replace('count++;', 'count++;\n    me.state.last = me.state.count;');
    const { out, exit } = await call(write({ 'mine.ts': unchecked }), '--mutants');
    expect(out).toMatch(/^The solution passes, and the starter fails\./);
    expect(out).toMatch(/line 7 +`me\.state\.last = me\.state\.count;?` is removed\n +No reason/);
    expect(exit).toBe(1);
    const strict = await call(write({ 'mine.ts': SOLUTION }), '--mutants', '--json');
    expect(JSON.parse(strict.out)).toMatchObject({ survivors: [], problems: [] });
    expect(strict.exit).toBe(0);
  });
}
