/** `explore --swarm` on lessons, models and protocol files, on several cores and in shards. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { getMaxTimeouts } from '../../../sim-core/lesson/budgets.ts';
import { isDue } from '../../../sim-core/testing/depth.ts';
import { loadKnownLessons, loadMatchingScenarios } from '../../input/library.ts';
import { merge } from '../merge.ts';
import { loadProtocolArguments } from '../../protocol/arguments.ts';
import { runLightcone } from '../../testing/command.ts';
import { replayLink } from '../replay.ts';
import { exploreSwarm } from './swarm.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-swarm-'));
afterAll(() => rmSync(folder, { recursive: true }));

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 100, progress: () => undefined };

/** Runs the built command. In this process, each worker thread would compile the sources. */
async function swarm(line: string, ...more: string[]) {
  const { out, error, exit } = await runLightcone([
    'explore',
    ...line.split(' '),
    '--swarm',
    ...more,
  ]);
  return { out: out.replace(/\n$/, ''), errors: error.split('\n').slice(0, -1), exit };
}

async function mergeFiles(...args: string[]) {
  return merge(args, { lessons: await loadKnownLessons(), load: loadMatchingScenarios }, terminal);
}

test('a violation is the same on any cores and shards, and its link replays', async () => {
  const [id, ...options] = isDue('swarm of Raft')
    ? ['raft/forgotten-vote']
    : ['models/two-phase', '--variant forgets-a-vote --steps 60'];
  const line = [id, ...options, '--searches 12 --json'].join(' ');
  const alone = await swarm(`${line} --cores 1`);
  expect(await swarm(`${line} --cores 2`)).toEqual(alone);
  const files = [1, 2].map((part) => join(folder, `violation-${part}.json`));
  for (const [index, file] of files.entries()) {
    const shard = await swarm(`${line} --cores 1 --shard ${index + 1}/2`, '--out', file);
    expect(shard.exit).toBe(0);
  }
  expect(await mergeFiles('--json', ...files)).toEqual(alone);
  const again = await swarm(`${line} --cores 2 --shard 1/2`);
  expect(`${again.out}\n`).toBe(readFileSync(files[0]!, 'utf8'));

  const { swarm: extent, claims } = JSON.parse(alone.out);
  expect([alone.exit, claims[0].outcome]).toEqual([1, 'violated']);
  expect(extent.searches).toBeGreaterThan(2);
  const scenarios = await loadMatchingScenarios(id);
  const replayed = replayLink([claims[0].run.link], scenarios, terminal);
  expect(replayed.exit).toBe(0);
  expect(replayed.out).toContain(claims[0].run.sentence);
});

test('a swarm without a violation claims no proof, also if a shard has no search', async () => {
  const line = 'models/two-phase --searches 2 --cores 1';
  const alone = await swarm(line);
  expect(alone.exit).toBe(0);
  expect(alone.out).toContain('not found in 2 searches');
  expect(alone.out).toContain('at most 128 MB');
  expect(alone.out).not.toMatch(/holds|✓|model-checked|minimal/);
  const files = [1, 2, 3].map((part) => join(folder, `model-${part}.json`));
  for (const [index, file] of files.entries()) {
    await swarm(`${line} --shard ${index + 1}/3`, '--out', file);
  }
  expect(await mergeFiles(...files)).toEqual(alone);
});

test('a fault that the lesson assumes away is added only on request, and is named', async () => {
  const line = 'ring/resize --variant as-written --claim executed-twice --searches 32 --cores 1';
  expect((await swarm(line)).exit).toBe(0);
  const { exit, out } = await swarm(`${line} --crashes 1`);
  expect(exit).toBe(1);
  expect(out.replace(/\s+/g, ' ')).toContain(
    'exceeds the model’s own limits: 1 crash (the model allows 0)',
  );
});

test('a protocol’s file is searched, and its shard merges without the file', async () => {
  const starter = fileURLToPath(new URL('../../../examples/starter.ts', import.meta.url));
  const typed = ['--swarm', starter, '--variant', 'forgets requests', '--cores', '1'];
  const loaded = await loadProtocolArguments('explore', typed);
  if (!loaded.ok) throw new Error(loaded.error);
  const { args, protocols } = loaded.value;
  const alone = await exploreSwarm(args, protocols, terminal);
  expect(alone.exit).toBe(1);
  expect(alone.out).toMatch(/✕ +applied-at-most-once +violated \(counterexample: 3 steps\)/);
  const file = join(folder, 'protocol.json');
  await exploreSwarm([...args, '--shard', '1/1', '--out', file], protocols, terminal);
  expect(await mergeFiles(file)).toEqual(alone);
});

test('a swarm whose searches all run out of memory exits with 2', async () => {
  const line = 'raft/figure-8 --claim election-safety --searches 2 --memory 1 --cores 1';
  const { out, exit } = await swarm(line);
  expect(out.replace(/\s+/g, ' ')).toContain('this limit ended 2 searches early');
  expect(exit).toBe(2);
});

test.each(['', ' --crashes 1'])('a variant without a minimal model says so%s', async (flags) => {
  const target = 'ring/master-dies --variant standby --claim two-masters';
  const line = `${target} --steps 400 --cores 1${flags}`;
  const { out, exit } = await swarm(line);
  expect(exit).toBe(1);
  expect(out).not.toMatch(/model’s|^ +model /m);
  const text = out.replace(/\s+/g, ' ');
  expect(text).toContain('ignoring durations) This variant has no minimal model. It depends on');
  expect(text).toContain('which the lesson’s timing may rule out');
  const json = JSON.parse((await swarm(`${line} --json`)).out);
  expect(json).toMatchObject({
    smallest: false,
    modelBudgets: null,
    noMinimalModel: {
      reasons: [expect.stringMatching(/^It depends on timing/)],
      warning: expect.stringContaining('ignore durations'),
    },
    claims: [{ outcome: 'violated', beyondModel: null }],
  });
});

test.each([
  ['S1/raft/electionTimeout=5', [5, 3, 2, 2]],
  ['S3/raft/electionTimeout=0', [3, 3, 0, 2]],
  ['raft/electionTimeout=1', [1, 1, 1, 2]],
  ['S2/raft/electionTimeout=4 --timeouts raft/electionTimeout=1', [1, 4, 1, 2]],
  ['1', [1, 1, 1, 1]],
  ['raft/electionTimeout=4 --timeouts 0', [4, 4, 4, 0]],
])('--timeouts %s replaces only the limits of the timers that it names', async (flags, limits) => {
  const line = `raft/election --searches 1 --steps 1 --cores 1 --json --timeouts ${flags}`;
  const { budgets } = JSON.parse((await swarm(line)).out);
  const timers = ['S1', 'S2', 'S3'].map((node) => [node, 'raft/electionTimeout'] as const);
  const all = [...timers, ['S1', 'raft/another'] as const];
  expect(all.map(([node, timer]) => getMaxTimeouts(budgets, node, timer))).toEqual(limits);
});

test('the progress line uses the singular for one search and one step', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 60_000));
  onTestFinished(() => clock.mockRestore());
  const progress = vi.fn<(line: string) => void>();
  const args = 'models/two-phase --swarm --searches 1 --steps 1 --cores 1'.split(' ');
  await exploreSwarm(args, await loadMatchingScenarios(args[0]!), { ...terminal, progress });
  expect(progress).toHaveBeenCalledWith(expect.stringMatching(/^1 of 1 search, 1 step;/));
});

test.each([
  ['--searches 0', /^--searches should be a whole number from 1 /],
  ['--steps many', /^--steps should be a whole number from 1 /],
  ['--seed -1', /^--seed should be a whole number from 0 /],
  ['--cores 0', /^--cores should be a whole number from 1 /],
  ['--seeds 10', /^--seeds cannot be combined with --swarm\.$/],
  ['--claim nothing', /^Unknown claim/],
  ['--shard 3/2', /^--shard should be/],
])('%s is invalid input', async (flags, message) => {
  const errors = [expect.stringMatching(message)];
  const args = `store/counter ${flags} --swarm`.split(' ');
  const scenarios = await loadMatchingScenarios('store/counter');
  expect(await exploreSwarm(args, scenarios, terminal)).toEqual({ out: '', errors, exit: 2 });
});
