/** The result of `check` for each protocol in `testdata/`. Version 0.2.0 got all of them wrong. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadSource } from '../../../sim-core/testing/authoring/user-protocol.ts';
import { loadProtocolArguments } from '../../protocol/arguments.ts';
import { checkProtocols } from '../check.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-inputs-'));
afterAll(() => rmSync(folder, { recursive: true }));

// The files are stored as text, because a user's code need not follow this project's rules.
const TESTDATA = join(import.meta.dirname, 'testdata');
const toPath = (name) => join(folder, `${name}.ts`);
const NAMES = readdirSync(TESTDATA, { recursive: true })
  .filter((file) => file.endsWith('.ts.txt'))
  .map((file) => file.replace('.ts.txt', '').replaceAll('\\', '/'));
for (const name of NAMES) cpSync(join(TESTDATA, `${name}.ts.txt`), toPath(name));

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 1000, progress() {} };

async function check(name, ...flags) {
  const loaded = await loadProtocolArguments('check', [toPath(name), '--seeds', '20', ...flags]);
  if (!loaded.ok) return { exit: 2, text: loaded.error };
  const { exit, out, errors } = await checkProtocols(loaded.value, terminal, 1);
  return { exit, text: [out, ...errors].join('\n') };
}

const PROVED = [
  ...['free-duplicate', 'own-timers', 'second-file', 'npm-import', 'class-in-state'],
  ...['bigint-state', 'infinity', 'undefined-field', 'mongo-update', 'namespace', 'console-assert'],
  ...['engines/set-union', 'engines/namespace', 'engines/console-assert'],
  ...['sentinel', 'stale-ref-deep'],
];

const FAILED = [
  ['wrong-holds-order', 1, /✕ .*Violated/],
  ['wrong-holds-alias', 1, /✕ .*Violated/],
  ['deadlock', 1, /✕ +no-errors .*ends in a deadlock. A1 and A2 are waiting in line 5 for m/s],
  ['engines/private-field', 1, /Line 2: “#n” is declared outside the nodes/],
  ['engines/exported-counter', 1, /Line 2: “n” is declared outside the nodes/],
  ['never-returns', 1, /✕ +every-operation-returns .*\n +search +Violated in 1 step/],
  ['random-small', 1, /✕ +not-all .*\n +search +Violated.*\n.*\n.*a rare choice or random draw\./],
  ['claim-throws-some', 1, /✕ +fine .*The claim has an error.*line 6.*oops/is],
  ['after-sending', 1, /timing +.*moved/],
  ['one-at-a-time', 1, /timing +.*sim\.maxDown/],
  ['async', 2, /Line 5: .*me\.sleep/],
  ['engines/sort-tie', 1, /✕ +the-value-is-1/],
  ['engines/text-encoder', 1, /Line 6: .*TextEncoder/],
];

test.each(PROVED)('%s is proved without a warning', async (name) => {
  const text = expect.stringMatching(/All \d expectations are met/);
  expect(await check(name, '--strict')).toEqual({ exit: 0, text });
});

test('the summary says that a proof holds only within a constraint', async () => {
  const source = `import { protocol } from 'lightcone';
    export default protocol('Counter', (sim) => {
      const a = sim.role('a', { state: { n: 0 } });
      a.onStart((me) => me.setTimer('tick', 100));
      a.onTimer('tick', (me) => { me.state.n++; me.setTimer('tick', 100); });
      sim.explore({ maxTimeouts: Infinity });
      sim.constraint('small', () => a.state.n <= 3);
      sim.always('positive', () => a.state.n >= 0);
    });`;
  writeFileSync(toPath('constrained'), source);
  expect((await check('constrained')).text).toContain('within the budgets and constraints)');
});

test('among several protocols, each error names its file once', async () => {
  const { text } = await check('infinity', toPath('namespace'), '--variant', 'absent');
  expect(text.match(/\w+\.ts/g)).toEqual(['infinity.ts', 'namespace.ts']);
});

test.each(FAILED)('%s exits with %i', async (name, exit, pattern) => {
  expect(await check(name)).toEqual({ exit, text: expect.stringMatching(pattern) });
});

test.each([
  [
    'claim-throws-some',
    /search +The claim threw an error in line 6.*fine \(the claim threw/s,
    /Violated|found a run/,
  ],
  ['engines/text-encoder', /Violated at the start/, /0 steps|timing|Raise --states/],
])('%s is worded as what it is', async (name, wanted, unwanted) => {
  const { text } = await check(name);
  expect(text).toMatch(wanted);
  expect(text).not.toMatch(unwanted);
});

test('one-at-a-time holds with sim.maxDown', () => {
  const source = readFileSync(toPath('one-at-a-time'), 'utf8');
  const limited = source.replace('sim.always', 'sim.maxDown(1); a.onRestart(() => {}); $&');
  const rows = loadSource(limited).check();
  expect(rows.filter(({ ok, unchecked }) => !ok || unchecked)).toEqual([]);
});

test('every protocol has a case', () => {
  const names = [...PROVED, ...FAILED.map(([name]) => name), 'lib/quorum'];
  expect(names.sort()).toEqual(NAMES.toSorted());
});
