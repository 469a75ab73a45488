/** Undo histories in the tab's storage. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStorage } from '../../testing/fake-storage.ts';
import { joinHistory, readTabHistory, splitHistory, writeTabHistory } from './tab-history.ts';

let storage: FakeStorage;

beforeEach(() => {
  storage = new FakeStorage();
  vi.stubGlobal('sessionStorage', storage);
});

afterEach(() => vi.unstubAllGlobals());

test.each([
  ['c', ['a', 'b'], ['e', 'a']],
  ['b', ['a'], ['e', 'a', 'c']],
  ['a', [], ['e', 'a', 'c', 'b']],
  ['e', ['a', 'b', 'c', 'a'], []],
  ['x', [], []],
])('a link to the state %s can undo %j and redo %j', (shown, undo, redo) => {
  writeTabHistory('undo', joinHistory(['a', 'b'], 'c', ['e', 'a']));
  expect(splitHistory(readTabHistory('undo'), (state) => state === shown)).toEqual({ undo, redo });
});

test('a full storage keeps the latest steps', () => {
  storage.quota = 2000;
  const states = [...'abcdefgh'].map((letter) => letter.repeat(500));
  writeTabHistory('undo', { states, position: 7 });
  expect(readTabHistory('undo')).toEqual({ states: states.slice(-3), position: 2 });
});

test('a damaged history is empty', () => {
  storage.setItem('undo', '{"patches":[7]}');
  expect(readTabHistory('undo').states).toEqual([]);
});
