/** Model checks every lesson again, and compares the result with its `searched.json`. */
import { afterAll, expect, it } from 'vitest';
import { openSearchPool } from '../scripts/update/search-pool.ts';
import { largestFirst } from '../scripts/update/searches.ts';
import { SCENARIOS } from './all.ts';

const pool = await openSearchPool();
afterAll(() => pool.close());

it.concurrent.each(largestFirst(SCENARIOS))('$lesson.id', async ({ lesson, searched }) => {
  const hint = `npm run update -- ${lesson.id}`;
  expect(await pool.search(lesson.id), hint).toEqual({ searched, differences: [] });
});
