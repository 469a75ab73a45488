/** A soak with a fixed number of tasks has the same result on any number of machines. */
import { describe, expect, test } from 'vitest';
import { reportSoak } from '../../cli/shards/soak-result.ts';
import { parseSoakOptions } from './options.ts';
import { toPlannedStage, runStages, type Stage } from './tasks.ts';
import { randomRunStage, SCENARIOS } from './stages.ts';

describe.each([1, 2, 3, 8, 30])('%i machines', (machines) => {
  test('run every task once', async () => {
    const out = 'seed 1\nfirst: 7 tasks.\nsecond: 12 tasks.';
    expect(await runSharded(createStages([]), machines)).toEqual({ out, errors: [], exit: 0 });
  });

  test('report the first failed task and nothing after it', async () => {
    const out = 'seed 1\nfirst: 7 tasks.\nsecond 4';
    const stages = createStages(['second 9', 'second 4', 'second 5']);
    expect(await runSharded(stages, machines)).toEqual({ out, errors: [], exit: 1 });
    expect((await runSharded(createStages(['second 0', 'first 6']), machines)).out).toBe(
      'seed 1\nfirst 6',
    );
  });
});

test('a task that throws fails', async () => {
  const throws = () => JSON.parse('{');
  const { out, exit } = await runSharded([{ ...createStages([])[0]!, tasks: [throws] }], 2);
  expect([exit, out]).toEqual([1, expect.stringMatching(/first, task 1\n.*Uncaught error/s)]);
});

test('the number of random runs is exact', async () => {
  expect(randomRunStage(SCENARIOS, 1, 101).tasks).toHaveLength(3);
  expect((await runSharded([randomRunStage(SCENARIOS, 1, 3)], 2)).out).toMatch(
    /in 3 random runs, with [1-9]/,
  );
});

describe('option parsing', () => {
  const read = (line: string) => parseSoakOptions(line.split(' '), [], 77);

  test('defaults to a timed soak with a seed from the clock', () => {
    expect(read('--each 1')).toMatchObject({ value: { minutes: 5, seed: 77 } });
    expect(read('--shard 3/8')).toMatchObject({ value: { minutes: null, runs: 10_000, seed: 1 } });
    expect(read('--only runs,walks')).toMatchObject({ value: { stages: ['walks', 'runs'] } });
  });

  test.each(['--faults 9', '--faults=9'])('accepts %s', (line) => {
    expect(read(line)).toMatchObject({ value: { minutes: null } });
    expect(read(line)).toEqual(read('--faults=9'));
  });

  test.each([
    ['--minutes 5 --shard 3/8', '--shard needs a fixed count. Use --runs'],
    ['--runs many', '--runs should be a whole number'],
    ['--only walk', '--only takes a comma-separated list'],
    ['models/two-faze', 'Unknown lesson'],
    ['--only seeds', 'needs a seed count'],
    ['--shards 3/8', 'Did you mean --shard'],
  ])('rejects %s', (line, message) => {
    expect(read(line)).toEqual({ ok: false, error: expect.stringContaining(message) });
  });
});

/** @param wrong the tasks that fail, by stage name and index */
function createStages(wrong: readonly string[]): Stage[] {
  return Object.entries({ first: 7, second: 12 }).map(([name, size]) => {
    const tasks = Array.from({ length: size }, (_, index) => () => {
      const task = `${name} ${index}`;
      return wrong.includes(task) ? { wrong: task } : { counts: { tasks: 1 } };
    });
    return { name, size, sentence: `${name}: {tasks} tasks.`, tasks };
  });
}

async function runSharded(stages: readonly Stage[], of: number) {
  const silent = { onTask: () => undefined, onStage: () => undefined };
  const found = await Promise.all(
    Array.from({ length: of }, (_, n) => runStages(stages, { part: n + 1, of }, silent)),
  );
  return reportSoak({ seed: 1, stages: stages.map(toPlannedStage) }, found, false);
}
