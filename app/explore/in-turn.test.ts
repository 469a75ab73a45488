import { expect, it } from 'vitest';
import { pendingLoads } from '../page/loads.ts';
import { inTurn } from './in-turn.ts';

it('runs one task at a time and never starts a cancelled task', async () => {
  const said: string[] = [];
  const ends = new Map<string, () => void>();
  const before = pendingLoads();
  const [, second, third] = ['first', 'second', 'third'].map((name) =>
    inTurn((over) => {
      said.push(name);
      ends.set(name, over);
      return () => said.push(`${name} stopped`);
    }),
  );
  await Promise.resolve();
  expect([said, pendingLoads() - before]).toEqual([['first'], 3]);
  second!();
  ends.get('first')!();
  await Promise.resolve();
  third!();
  expect([said, pendingLoads() - before]).toEqual([['first', 'third', 'third stopped'], 0]);
});
