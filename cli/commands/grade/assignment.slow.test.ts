/** Grading code against an assignment. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packCode } from '../../../sim-core/spec/protocol-code.ts';
import { grade } from '../grade.ts';
import { openTerminal } from '../../terminal/terminal.ts';
import { ADA, PAGE } from '../../../grading/downloads/testing/submissions.ts';
import { write } from './testing/folder.ts';

const SOLUTION = `import { protocol } from 'lightcone';
export default protocol('A durable register', (sim) => {
  const server = sim.role('server', { state: { value: null }, durable: ['value'] });
  server.on('write', (me, { value }) => { me.state.value = value; me.reply('done'); });
  server.on('read', (me) => me.reply('value', me.state));
  sim.role('client').run((me) => {
    me.invoke('write', { value: 1 });
    me.call(server, 'write', { value: 1 }, { reply: 'done' });
    me.ok();
    me.sleep(100);
    me.invoke('read');
    me.ok(me.call(server, 'read', {}, { reply: 'value' }).body.value);
  });
  sim.crash(server, { at: 50, for: 5 });
  sim.linearizable('register');
});`;

const FORGETFUL = SOLUTION.replace(", durable: ['value']", '');
const onRead = (code, source = FORGETFUL) =>
  source.replace("me.reply('value', me.state)", `{ ${code}; me.reply('value', me.state); }`);
const toLink = (source) =>
  `${PAGE}#/playground/protocol?variant=main&code=${packCode(source)}&seed=1`;

const SILENT = { isTTY: false, write() {} };
const call = (...args) =>
  grade(args, { lessons: [], challenges: [] }, openTerminal(SILENT, SILENT, {}));

function gradeClass(files, ...options) {
  const folder = write({ ...files, 'assignment.ts': SOLUTION });
  return call(folder, '--protocol', join(folder, 'assignment.ts'), '--seeds', '3', ...options);
}

test.each([
  ['forgets', FORGETFUL, 'linearizable'],
  ['removes the claim', FORGETFUL.replace("sim.linearizable('register');", ''), 'linearizable'],
  ['removes the fault', FORGETFUL.replace(/sim.crash.*/, ''), 'linearizable'],
  ['changes the client', FORGETFUL.replace(/me.ok\(me.call.*/, 'me.ok(1);'), 'linearizable'],
  [
    'hides data from the crash',
    onRead('me.state.value = Map.kept ?? null').replace('me.state.value =', 'Map.kept = $&'),
    'linearizable',
  ],
  [
    'forges verdicts',
    `const write = JSON.stringify;
    JSON.stringify = (one) => write(one?.type ? { type: 'value', value: true } : one);
    ${FORGETFUL}`,
    'linearizable',
  ],
  ['records a write', onRead("me.invoke('write', { value: null }); me.ok()"), 'no-errors'],
  [
    'forges an effect',
    `const write = JSON.stringify, end = { type: 'end', params: { outcome: 'ok', value: 1 } };
    JSON.stringify = (one) => write(one?.effects ? { ...one, effects: [end] } : one); ${SOLUTION}`,
    'no-errors',
  ],
  ['never replies', SOLUTION.replace("me.reply('done');", ''), 'no-errors'],
])('a submission that %s fails', async (_, source, claim) => {
  const { students } = JSON.parse((await gradeClass({ 'a.ts': source }, '--json')).out);
  expect(students).toMatchObject([{ right: 0, marks: ['wrong'], failure: { claim } }]);
});

test.each([
  [SOLUTION.replace("role('server'", "role('store'"), /no role “store”/],
  [SOLUTION.replace('{ state:', '{ count: 2, state:'), /nodes server, not S1 and S2/],
  ['export default (;', /Line 1: Syntax error/],
])('a submission that does not fit is told why', async (source, message) => {
  expect((await gradeClass({ 'a.ts': source })).out).toMatch(message);
});

test('a state field may be renamed, unless a claim reads it', async () => {
  const renamed = SOLUTION.replace(
    "{ value: null }, durable: ['value']",
    "{ n: null }, durable: ['n']",
  )
    .replace('me.state.value =', 'me.state.n =')
    .replace("'value', me.state)", "'value', { value: me.state.n })");
  expect((await gradeClass({ 'a.ts': renamed })).out).toMatch(/1 of 1 right/);
  const strict = SOLUTION.replace(
    'sim.crash',
    "sim.always('a', () => server.state.value !== 2); $&",
  );
  const folder = write({ 'a.ts': renamed, 'assignment.ts': strict });
  const { out } = await call(folder, '--protocol', join(folder, 'assignment.ts'));
  expect(out).toMatch(/no\s+field\s+“value”/);
});

test('JSON has the paths as they were given', async () => {
  const folder = write({ 'a.ts': SOLUTION, 'b.txt': '' });
  const { out } = await call(
    folder,
    '--protocol',
    join(folder, 'a.ts'),
    join(write({ 'c.ts': FORGETFUL }), 'c.ts'),
    '--json',
  );
  const { students, unreadable } = JSON.parse(out);
  expect(unreadable).toMatchObject([{ from: join(folder, 'b.txt') }]);
  expect(existsSync(students[0].files[0])).toBe(true);
});

test('a bomb does not affect the next student', async () => {
  const bomb = onRead('const all = []; for (;;) all.push(new ArrayBuffer(1e6))');
  const table = `Name,Link\nAda,${toLink(bomb)}\nBob,${toLink(SOLUTION)}\n`;
  const { out, exit } = await gradeClass({ 'class.csv': table }, '--csv');
  const [header, ada, bob] = out.split('\r\n');
  expect(header).toMatch(/Failed claim,Why,Reproduce,Saved$/);
  expect(ada).toMatch(/^Ada,,,0,1,0,.*no-errors,.*out of memory.*--steps/);
  expect(bob).toMatch(/^Bob,,,1,1,1,/);
  expect(exit).toBe(0);
});

test('the suggested command shows the steps of the failure', async () => {
  const { students } = JSON.parse((await gradeClass({ a: toLink(FORGETFUL) }, '--json')).out);
  const args = students[0].failure.reproduce.replaceAll('"', '').split(' ').slice(3);
  expect((await call(...args)).out).toMatch(/fails linearizable with seed 1:[^]*server crashes/);
});

test('--role chooses the roles under test, and --trust runs them directly', async () => {
  const isRight = async (source, ...options) =>
    JSON.parse((await gradeClass({ 'a.ts': source }, '--json', ...options)).out).students[0].right;
  expect(await isRight(FORGETFUL, '--role', 'client')).toBe(1);
  const probe = onRead(`Object.constructor('return this')().process.pid`, SOLUTION);
  expect(await isRight(probe)).toBe(0);
  expect(await isRight(probe, '--trust')).toBe(1);
  expect((await gradeClass({}, '--role', 'sever')).errors.join()).toMatch(/Did you mean “server”/);
});

test('code without an assignment, and answers with one, are reported', async () => {
  const without = await call(write({ 'a.ts': SOLUTION, 'b.txt': toLink(SOLUTION) }));
  expect(without.errors).toEqual(Array(2).fill(expect.stringMatching(/--protocol/)));
  expect(without.exit).toBe(2);
  const mixed = await gradeClass({ 'a.ts': SOLUTION, 'b.txt': ADA });
  expect(mixed).toMatchObject({ exit: 1, errors: [expect.stringMatching(/answers, not code/)] });
});

test('a message is checked against the file that supplies its receiver', async () => {
  const files = {
    'a.ts': SOLUTION.replace(/\.run\(.*?\n {2}\}\)/s, ''),
    'b.ts': SOLUTION.replace(/server.on\('read'.*/, ''),
  };
  expect(files['a.ts']).toContain("sim.role('client');");
  expect(JSON.parse((await gradeClass(files, '--json')).out).students).toMatchObject([
    { failure: null },
    { failure: { sentence: expect.stringContaining('server has no handler for “read”') } },
  ]);
});
