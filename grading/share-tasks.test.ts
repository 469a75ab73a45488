/** The queue of the executors, with graders that the test controls. */
import { expect, test } from 'vitest';
import { shareTasks } from './share-tasks.ts';

const toTasks = (...sources) => sources.map((source) => ({ assignment: { id: 'paxos' }, source }));

/** A grade's sentence is its source. A longer source takes longer, and “crash” ends the grader. */
function createGraders() {
  const seen = { sources: [], open: 0, mostOpen: 0 };
  const start = () => {
    let hasCrashed = false;
    seen.mostOpen = Math.max(seen.mostOpen, ++seen.open);
    const grade = async ({ source }, onText) => {
      seen.sources.push(source);
      onText(`Checking ${source}`);
      for (const _ of source) await Promise.resolve();
      if (source === 'endless') await new Promise(() => {});
      if ((hasCrashed ||= source === 'crash')) throw new Error('Out of memory.');
      return { mark: 'right', sentence: source };
    };
    return { grade, close: () => seen.open-- };
  };
  return { seen, start };
}

test.each([1, 2, 9])('%i graders keep the order, and survive a crash', async (limit) => {
  const { seen, start } = createGraders();
  const grades = await shareTasks(limit, start)(toTasks('a slow answer', 'crash', 'b', 'c', 'b'));
  expect(grades.map(({ sentence }) => sentence)).toEqual([
    'a slow answer',
    'The grader stopped. Out of memory.',
    'b',
    'c',
    'b',
  ]);
  expect(grades[1].mark).toBe('unread');
  expect(seen.sources).toHaveLength(4);
  expect(seen).toMatchObject({ open: 0, mostOpen: Math.min(limit, 4) });
});

test('progress counts the tasks, and has the text of a single task', async () => {
  const listProgress = async (...sources) => {
    const lines = [];
    await shareTasks(1, createGraders().start)(toTasks(...sources), ({ grades, text }) => {
      lines.push(grades.map(Boolean).map(Number).join('') + text);
    });
    return lines;
  };
  expect(await listProgress('a', 'b', 'a')).toEqual(['000', '101', '111']);
  expect(await listProgress('a')).toEqual(['0', '0Checking a', '1']);
});

test('a later job reuses the known grades, but not a crash', async () => {
  const { seen, start } = createGraders();
  const known = new Map();
  await shareTasks(1, start, undefined, known)(toTasks('a', 'crash'));
  const grades = await shareTasks(1, start, undefined, known)(toTasks('b', 'a', 'crash'));
  expect(grades.slice(0, 2).map(({ sentence }) => sentence)).toEqual(['b', 'a']);
  expect(seen.sources).toEqual(['a', 'crash', 'b', 'crash']);
});

test('a stop closes the graders, and starts no further task', async () => {
  const { seen, start } = createGraders();
  const stopper = new AbortController();
  const grades = shareTasks(1, start, stopper.signal)(toTasks('endless', 'a'));
  stopper.abort(new Error('Stopped.'));
  await expect(grades).rejects.toThrow('Stopped.');
  expect(seen).toMatchObject({ sources: ['endless'], open: 0 });
});
