import { expect, it } from 'vitest';
import { getText } from './calls.ts';

it('reads a value, and returns EINVAL for references and directories', () => {
  const read = (val: object | null) => getText({ payload: { val: val as null } });
  expect(read({ type: 'val', data: 'a\n' })).toBe('a');
  // `WATCH_APPEND` with `WATCH_FULL` or `WATCH_UNIQ` sends this after its first response.
  expect(read({ type: 'valref', data: ['hash-1', 'hash-2'] })).toBe('EINVAL');
  expect(read({ type: 'dir', data: {} })).toBe('EINVAL');
});

it('returns an empty string for a sentinel or an error response', () => {
  expect(getText({ payload: { val: null } })).toBe('');
  expect(getText({ payload: {} })).toBe('');
});
