/** `check` on protocols: its summary, `--strict`, `--effort`, several files and shards. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runJob } from '../../../sim-core/jobs/execute.ts';
import { byDepth, isDue } from '../../../sim-core/testing/depth.ts';
import { loadProtocolArguments } from '../../protocol/arguments.ts';
import { checkProtocols } from '../check.ts';
import { merge } from '../merge.ts';
import { shrink } from '../shrink.ts';
import { CheckProgress } from './progress.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-check-'));
afterAll(() => rmSync(folder, { recursive: true }));

function save(name, source) {
  writeFileSync(join(folder, name), source);
  return join(folder, name);
}

const STARTER = readFileSync('examples/starter.ts', 'utf8');
const starter = save('starter.ts', STARTER);
/** No seed shows the planted bug, because no message is slow enough for a retry. */
const rare = save('rare.ts', STARTER.replace('[1, 20]', '[1, 2]'));
/** The exhaustive search stops before it reaches the bug. */
const DEEP = ['--states', '2', '--effort', '0.01'];

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 1000, progress() {} };

async function check(...args) {
  const loaded = await loadProtocolArguments('check', [...args, '--seeds', '10']);
  return checkProtocols(loaded.value, terminal, 1);
}

test('only a complete check says that all expectations are met', async () => {
  const whole = await check('--strict', starter);
  expect(whole.out).toMatch(/model-checked +main: no-errors.*\n\nAll 6 expectations are met\.$/s);
  expect(whole.exit).toBe(0);
  const { out, exit } = await check(rare, ...DEEP);
  expect(out).toMatch(/not found +main: .*model checking to depth 1; [\d,]+ guided steps/);
  expect(out).toMatch(/\nNo expectation failed, but 5 of 6 are not fully checked\.\n.*--effort/);
  expect(out).toMatch(/guided +Violated in \d+ steps, as the variant declares\. A shorter run/);
  expect(out).toContain('It let client/retry fire ');
  expect(out).not.toMatch(/All \d|Shortest|model-checked/);
  expect(exit).toBe(0);
});

test('a search that stops early gives its depth, and does not blame a timer', async () => {
  const file = save(
    'ticks.ts',
    `import { protocol } from 'lightcone';
    export default protocol('Ticks', (sim) => {
      const node = sim.role('node', { count: 4, symmetric: false, state: { ticks: 0 } });
      node.onStart((me) => me.setTimer('tick', 900));
      node.onTimer('tick', (me) => { me.state.ticks++; me.setTimer('tick', 900); });
      sim.always('counts', () => node.states.every(({ ticks }) => ticks >= 0));
    });`,
  );
  const early = await check(file, '--states', '5', '--effort', '0');
  expect(early.out).toMatch(/\? +counts .*\n +search +Stopped early\. .* up to \d steps?\./);
  expect(early.out).not.toMatch(/maxTimeouts|guided/);
  const { out } = await check(file, '--effort', '0');
  expect(out.match(/beyond these bounds.*fires at most 3 times/g)).toHaveLength(1);
  expect(out).toMatch(/bounds are the same as for no-errors.*model-checked/s);
  expect(out).not.toMatch(/Not checked|maxTimeouts/);
});

test('the suggested command and Show the bug find what only the guided search finds', async () => {
  const [, command] = /lightcone shrink \S+ (.*)/.exec((await check(rare, ...DEEP)).out);
  const { args, protocols } = (await loadProtocolArguments('shrink', [rare, ...command.split(' ')]))
    .value;
  expect(shrink(args, protocols, terminal).out).toMatch(/by the guided search.*may be a shorter/s);
  expect(shrink([...args.slice(0, -1), '0'], protocols, terminal).exit).toBe(1);
  const spec = { scenario: protocols[0].lesson.id, variant: 'forgets-requests' };
  const request = { job: 'bug', spec, seeds: 1, states: 2, effort: 0.01 };
  expect(runJob(request, protocols).value.report.isGuided).toBe(true);
});

const add = (name, line) => save(name, STARTER.replace("  sim.always('applied", `${line};\n$&`));

test.each([
  ['skipped', [starter, '--states', '0'], 'The search was skipped.'],
  ['incomplete', [rare, ...DEEP], 'did not cover every run.'],
  [
    'not judged',
    [add('timed.ts', "sim.always('soon', () => true, { timed: true })")],
    'soon: The model checker did not check the claim.',
  ],
  [
    undefined,
    [
      add(
        'idle.ts',
        `bank.onTimer('x', () => {}); bank.onStart((me) => me.setTimer('x', 1e4));
        sim.duration(2000)`,
      ),
    ],
    'warning: ',
  ],
])('--strict fails a check that passes: %s', async (unchecked, args, reason) => {
  expect((await check(...args)).exit).toBe(0);
  const { out, exit } = await check('--strict', ...args);
  expect([exit, out.split('because of --strict')[1]]).toEqual([1, expect.stringContaining(reason)]);
  const failed = JSON.parse((await check(...args, '--strict', '--json')).out).find(({ ok }) => !ok);
  expect([failed.unchecked, failed.failsStrict.length]).toEqual([unchecked, 1]);
});

test('a long link gives way to the command that prints it', async () => {
  const file = save(
    'long.ts',
    `import { protocol } from 'lightcone';
    import { z } from 'zod';
    export default protocol('Long', (sim) => {
      const a = sim.role('a', { state: { n: 0 } });
      a.run((me) => { me.state.n = z.number().parse(1); if (me.chance(1e-5)) me.receive('m'); });
      sim.always('zero', () => a.state.n === 0);
    });`,
  );
  const { out } = await check(file, '--strict');
  expect(out).not.toContain('#/');
  const commands = [...out.matchAll(/kB\. To print it: node lightcone check \S+ (.*) --seeds 10/g)];
  expect(commands).toHaveLength(3);
  const rows = JSON.parse((await check(file, ...commands[0][1].split(' '))).out);
  expect(rows.find(({ ok }) => !ok).example.link.length).toBeGreaterThan(10_000);
});

test('a file that does not load is named, and the others are checked', async () => {
  const files = [save('broken.ts', 'export default 1 +'), starter, join(folder, 'rar*.ts')];
  const { out, errors, exit } = await check(...files, '--json', '--variant', 'forgets requests');
  expect([exit, errors]).toEqual([2, [expect.stringContaining(`${files[0]}: `)]]);
  expect([...new Set(JSON.parse(out).map(({ file }) => file))]).toEqual([starter, rare]);
  expect((await check(...files)).out).toMatch(
    /Summary\n +error +\S+broken\.ts: .*\n1 protocol could not be checked\. All 12 /s,
  );
  expect((await check(starter, rare)).exit).toBe(0);
  expect((await check(starter, rare, '--variant', 'none')).errors).toEqual(
    [starter, rare].map((file) => expect.stringContaining(file)),
  );
});

if (isDue('several files')) {
  test('several files share the threads, and the progress names the file', async () => {
    const effort = ['--effort', byDepth('0.1', '1')];
    const args = [starter, rare, '--seeds', '10', ...effort];
    const loaded = await loadProtocolArguments('check', args);
    const lines = [];
    const progress = (line) => lines.push(line);
    expect(await checkProtocols(loaded.value, { ...terminal, progress }, 2)).toEqual(
      await check(starter, rare, ...effort),
    );
    expect([...new Set(lines.map((line) => line.split(': ')[0]))]).toEqual([starter, rare, '']);
  });
}

test.each([
  [[rare, '--shard', '1/2'], '--shard takes one protocol at a time.'],
  [['--shard', '1/2', '--strict'], 'Give --strict to merge instead.'],
  [['store/counter'], 'Check lessons in another command.'],
  [['--effort', '-1'], '--effort should be a number from 0 to 10000, not -1.'],
  [['--effort', 'much'], 'not “much”.'],
])('refuses %j', async (args, message) => {
  expect(await check(starter, ...args)).toMatchObject({
    exit: 2,
    errors: [expect.stringContaining(message)],
  });
});

test('merge prints what one machine prints, also with --strict', async () => {
  const shards = [1, 2, 3].map((part) => join(folder, `${part}.json`));
  for (const [index, out] of shards.entries())
    await check(rare, ...DEEP, '--shard', `${index + 1}/3`, '--out', out);
  const merged = await merge([...shards, '--trust', '--strict'], { lessons: [] }, terminal);
  expect(merged).toEqual(await check(rare, ...DEEP, '--strict'));
  await check(rare, '--states', '2', '--effort', '0', '--shard', '1/3', '--out', shards[0]);
  expect((await merge(shards, { lessons: [] }, terminal)).errors[0]).toContain('differ in effort');
});

test('the progress line gives the share of the guided searches, whichever thread reports', () => {
  const lines = [];
  const progress = new CheckProgress((line) => lines.push(line));
  const tasks = (variant, index) =>
    [1, 3].map((work, at) => ({ variant, index, guided: { search: at + 1, work } }));
  const part = (...guided) => ({ tally: { runs: 0 }, guided });
  progress.addTasks([...tasks('main', 0), ...tasks('bug', 1)]);
  progress.addPart([part({ search: 1 }), part()]);
  progress.setDetail('Search 2');
  progress.addPart([part(), part({ search: 1, isFinal: true })]);
  expect(lines.map((line) => /\d+%/.exec(line)[0])).toEqual(['12%', '12%', '62%']);
});
