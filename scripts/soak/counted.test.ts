/** A soak with a fixed number of tasks has the same result on any number of machines. */
import { describe, expect, test } from 'vitest';
import { soakAnswer } from '../../cli/soak-answer.ts';
import { readAsked } from './asked.ts';
import { planned, workThrough, type Stage } from './counted.ts';
import { randomRunsHold } from './stages.ts';

describe.each([1, 2, 3, 8, 30])('%i machines', (machines) => {
  test('run every task once', async () => {
    const out = 'seed 1\nfirst: 7 tasks.\nsecond: 12 tasks.';
    expect(await soaked(toy([]), machines)).toEqual({ out, errors: [], exit: 0 });
  });

  test('report the first failed task and nothing after it', async () => {
    const out = 'seed 1\nfirst: 7 tasks.\nsecond 4';
    const stages = toy(['second 9', 'second 4', 'second 5']);
    expect(await soaked(stages, machines)).toEqual({ out, errors: [], exit: 1 });
    expect((await soaked(toy(['second 0', 'first 6']), machines)).out).toBe('seed 1\nfirst 6');
  });
});

test('a task that throws fails', async () => {
  const throws = () => JSON.parse('{');
  const { out, exit } = await soaked([{ ...toy([])[0]!, tasks: [throws] }], 2);
  expect([exit, out]).toEqual([1, expect.stringMatching(/first, task 1\n.*Uncaught error/s)]);
});

test('the number of random runs is exact', async () => {
  expect(randomRunsHold(1, 101).tasks).toHaveLength(3);
  expect((await soaked([randomRunsHold(1, 3)], 2)).out).toMatch(/in 3 random runs, with [1-9]/);
});

describe('option parsing', () => {
  const read = (line: string) => readAsked(line.split(' '), [], 77);

  test('defaults to a timed soak with a seed from the clock', () => {
    expect(read('--each 1')).toMatchObject({ value: { minutes: 5, seed: 77 } });
    expect(read('--shard 3/8')).toMatchObject({ value: { minutes: null, runs: 10_000, seed: 1 } });
    expect(read('--only runs,walks')).toMatchObject({ value: { stages: ['walks', 'runs'] } });
  });

  test.each(['--faults 9', '--struck 9', '--struck=9'])('accepts %s', (line) => {
    expect(read(line)).toMatchObject({ value: { minutes: null } });
    expect(read(line)).toEqual(read('--faults=9'));
  });

  test.each([
    ['--minutes 5 --shard 3/8', '--shard needs a fixed count. Use --runs'],
    ['--runs many', '--runs should be a whole number'],
    ['--only walk', '--only takes a comma-separated list'],
    ['--only seeds', 'needs a seed count'],
    ['--shards 3/8', 'Did you mean --shard'],
  ])('rejects %s', (line, sentence) => {
    expect(read(line)).toEqual({ ok: false, error: expect.stringContaining(sentence) });
  });
});

/** @param wrong the tasks that fail, by stage name and index */
function toy(wrong: readonly string[]): Stage[] {
  return Object.entries({ first: 7, second: 12 }).map(([name, size]) => {
    const tasks = Array.from({ length: size }, (_, place) => () => {
      const task = `${name} ${place}`;
      return wrong.includes(task) ? { wrong: task } : { counts: { tasks: 1 } };
    });
    return { name, size, sentence: `${name}: {tasks} tasks.`, tasks };
  });
}

async function soaked(stages: readonly Stage[], of: number) {
  const deaf = { onTask: () => undefined, onStage: () => undefined };
  const found = await Promise.all(
    Array.from({ length: of }, (_, n) => workThrough(stages, { part: n + 1, of }, deaf)),
  );
  return soakAnswer({ seed: 1, stages: stages.map(planned) }, found, false);
}
