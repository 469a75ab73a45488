import { expect, it } from 'vitest';
import { pendingLoads } from '../../ui/page/loads.ts';
import { enqueueTask } from './task-queue.ts';

it('runs one task at a time and never starts a cancelled task', async () => {
  const log: string[] = [];
  const ends = new Map<string, () => void>();
  const before = pendingLoads();
  const [, second, third] = ['first', 'second', 'third'].map((name) =>
    enqueueTask((over) => {
      log.push(name);
      ends.set(name, over);
      return () => log.push(`${name} stopped`);
    }),
  );
  await Promise.resolve();
  expect([log, pendingLoads() - before]).toEqual([['first'], 3]);
  second!();
  ends.get('first')!();
  await Promise.resolve();
  third!();
  expect([log, pendingLoads() - before]).toEqual([['first', 'third', 'third stopped'], 0]);
});
