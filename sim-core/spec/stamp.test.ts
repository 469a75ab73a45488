import { expect, it } from 'vitest';
import { packStamp, unpackStamp } from './stamp.ts';

it('reads the revision and the format separately', () => {
  expect(unpackStamp(4002)).toEqual({ format: 2, revision: 4 });
  expect(unpackStamp(2)).toEqual({ format: 2 });
});

it('keeps every number that a link may have', () => {
  const all = Array.from({ length: 999_999 }, (_, index) => index + 1);
  expect(all.find((packed) => packStamp(unpackStamp(packed)) !== packed)).toBeUndefined();
});
