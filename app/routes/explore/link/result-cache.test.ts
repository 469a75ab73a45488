import { expect, it } from 'vitest';
import { createResultCache } from './result-cache.ts';

const KB = 1000;
const result = (kilobytes: number) => ({ runs: [{ trace: new Uint8Array(kilobytes * KB) }] });

it('drops the oldest results when it is full', () => {
  const cache = createResultCache(100 * KB);
  for (const key of ['a', 'b', 'a', 'c']) cache.set(key, result(40));
  expect(['a', 'b', 'c'].filter((key) => cache.get(key))).toEqual(['a', 'c']);
});

it('counts a replaced result once', () => {
  const cache = createResultCache(100 * KB);
  cache.set('first', result(40));
  for (let update = 0; update < 10; update++) cache.set('growing', result(40 + update));
  expect(cache.get('first')).toBeDefined();
});

it.each([
  ['a typed array', result(101)],
  ['a text', 'x'.repeat(51 * KB)],
  ['a map', new Map([['seed', result(101)]])],
])('keeps the other results instead of %s that is too large', (_, large) => {
  const cache = createResultCache(100 * KB);
  cache.set('small', result(1));
  cache.set('large', result(1));
  cache.set('large', large);
  expect(['small', 'large'].filter((key) => cache.get(key))).toEqual(['small']);
});
