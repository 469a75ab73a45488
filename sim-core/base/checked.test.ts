import { expect, it } from 'vitest';
import { getInt, getItem, getUint } from './checked.ts';

it.each([
  ['getItem', (index: number) => getItem([0, 7], index)],
  ['getInt', (index: number) => getInt(Int32Array.of(0, 7), index)],
  ['getUint', (index: number) => getUint(Uint8Array.of(0, 7), index)],
])('%s returns an item, and throws for an index that has none', (_, read) => {
  expect([read(0), read(1)]).toEqual([0, 7]);
  for (const index of [-1, 0.5, 2]) {
    expect(() => read(index)).toThrow(`no index ${index} in a list of 2`);
  }
});
