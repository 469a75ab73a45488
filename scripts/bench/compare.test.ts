import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { extractCommit } from './measure/baseline.ts';
import { runTasks, toComparison } from './compare.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-compare-'));
afterAll(() => rmSync(folder, { recursive: true }));

const TASKS = [0, 1].map((round) => ({ do: 'raft', mode: 'recorded', round }));

/** Writes a task runner that gives the same result for every task. */
function writeRunner(cpuSeconds, outcome) {
  const path = join(folder, `${outcome}-${cpuSeconds}.mjs`);
  const line = JSON.stringify({ cpuSeconds, work: 100, outcome });
  writeFileSync(path, `process.stdin.on('data', () => process.stdout.write('${line}\\n'));`);
  return path;
}

it('reports both builds and their ratio', async () => {
  const pairs = await runTasks({ before: writeRunner(4, 'a'), after: writeRunner(1, 'a') }, TASKS);
  expect(toComparison('x', 'rate', pairs)).toEqual({
    'x.before.rate': 25,
    'x.after.rate': 100,
    'x.speedUp': 4,
  });
});

it('reports only the current build if there is no earlier one', async () => {
  const pairs = await runTasks({ before: null, after: writeRunner(1, 'a') }, TASKS);
  expect(toComparison('x', 'cpuSeconds', pairs)).toEqual({ 'x.after.cpuSeconds': 2 });
});

it('fails if the results differ', async () => {
  const builds = { before: writeRunner(1, 'a'), after: writeRunner(1, 'b') };
  await expect(runTasks(builds, TASKS)).rejects.toThrow(/differ[^]*before: a\nafter: {2}b/);
});

it('extracts nothing for an unknown commit', () => {
  const empty = mkdtempSync(join(folder, 'commit-'));
  expect(extractCommit('no-such-commit', empty).ok).toBe(false);
  expect(readdirSync(empty)).toEqual([]);
});
